// The lists of hunts and experiments: the table comes from the server; here it gets its tools.

import { t } from "../lib/text.js";
import { askSure } from "../lib/rest.js";
import { ago } from "../controls/relative_time.js";
import { say } from "../controls/page_note.js";

function fillNumbers(table) {
  for (const time of table.querySelectorAll("time[data-ago]")) {
    time.title = new Date(time.dateTime).toLocaleString(document.documentElement.lang);
    time.textContent = ago(time.dateTime);
  }
}

async function remove(button) {
  const row = button.closest("tr");
  const title = row.querySelector("th a").textContent;
  if (!window.confirm(t("Permanently delete “{title}”? Links to it will stop working.", { title }))) return;
  button.disabled = true;
  try {
    if (await askSure("DELETE", `/api/${button.dataset.delete}/${row.dataset.id}/`)) window.location.reload();
    else button.disabled = false;
  } catch (error) {
    if (error.field === undefined) throw error;
    button.disabled = false;
    say(error.message);
  }
}

async function show(select) {
  const before = [...select.options].find((option) => option.defaultSelected).value;
  try {
    const shown = await askSure("PATCH", `/api/${select.dataset.visibility}/${select.closest("tr").dataset.id}/`, { visibility: select.value });
    if (!shown) select.value = before;
    for (const option of select.options) option.defaultSelected = option.selected;
  } catch (error) {
    if (error.field === undefined) throw error;
    select.value = before;
    say(error.message);
  }
}

export function start(root) {
  const table = root.querySelector("table");
  if (!table) return; // nothing has been run yet
  fillNumbers(table);
  table.addEventListener("click", (event) => event.target.matches("[data-delete]") && remove(event.target));
  table.addEventListener("change", (event) => event.target.matches("[data-visibility]") && show(event.target));
}
