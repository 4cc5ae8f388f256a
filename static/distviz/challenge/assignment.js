// Assignment pages: copies the link and shows times in the browser's time zone.

import { copy } from "../lib/clipboard.js";

export function start(root) {
  for (const time of root.querySelectorAll("time[data-local]")) {
    time.textContent = new Date(time.dateTime).toLocaleString(document.documentElement.lang, {
      dateStyle: "medium",
      timeStyle: "short",
    });
  }
  const behind = root.querySelector("[name=behind_min]");
  const due = root.querySelector("[name=due]");
  due?.addEventListener(
    "change",
    () => (behind.value = due.value ? new Date(due.value).getTimezoneOffset() : 0),
  );
  if (due?.value) behind.value = new Date(due.value).getTimezoneOffset();
  for (const button of root.querySelectorAll("[data-sure]"))
    button.addEventListener(
      "click",
      (event) => window.confirm(button.dataset.sure) || event.preventDefault(),
    );
  root.querySelector("[data-copy]")?.addEventListener("click", async (event) => {
    root.querySelector("[data-copied]").textContent = await copy(event.currentTarget.dataset.copy);
  });
}
