// Submits a form that starts a run and shows the resulting page without a full navigation.

import { openEarly } from "./socket.js";
import { show } from "./visit.js";

/**
 * Ignores repeated submits, which would start a second run.
 * `then()` is called once the new page is shown.
 */
export function runInPlace(form, then = () => {}) {
  form.addEventListener("submit", (event) => submitted(event, then));
}

async function submitted(event, then) {
  event.preventDefault();
  const { target: form, submitter } = event;
  if (form.dataset.busy) return;
  form.dataset.busy = "yes";
  submitter?.setAttribute("aria-disabled", "true");
  openEarly("/ws/");
  if (submitter?.hasAttribute("formaction")) form.action = submitter.formAction;
  // offline
  const response = await fetch(form.action, {
    method: "POST",
    body: new FormData(form),
    headers: { "Distviz-In-Place": "yes" },
  }).catch(() => null);
  if (!response?.ok) return form.submit(); // let the browser show the error
  await show(response);
  then();
}

window.addEventListener("pageshow", () => {
  for (const form of document.querySelectorAll("form[data-busy]")) delete form.dataset.busy;
  for (const button of document.querySelectorAll("form [aria-disabled], [form][aria-disabled]"))
    button.removeAttribute("aria-disabled");
});
