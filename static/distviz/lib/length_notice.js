// Shows a notice when a field is full. The browser drops what exceeds `maxlength` without one.

import { number } from "./format.js";
import { t } from "./text.js";

/** The notice outlasts its field, which Enter may close right after a paste. */
const SHOWN_MS = 6000;

let notice = null;

/** Call once. */
export function watchLengths() {
  // a full field has no "input" event for further text
  for (const type of ["beforeinput", "input", "compositionend"])
    document.addEventListener(type, ({ target }) => update(target), true);
}

function update(field) {
  notice?.remove();
  if (!(field.maxLength > 0 && field.value.length >= field.maxLength)) return;
  const shown = Object.assign(document.createElement("p"), {
    className: "note warning length-notice",
    role: "alert",
    textContent: t("The limit is {most} characters. Further text is left out.", {
      most: number(field.maxLength),
    }),
  });
  (field.closest("dialog") ?? document.body).append(shown); // a modal dialog covers all else
  const { left, bottom } = field.getBoundingClientRect();
  shown.style.left = `${Math.max(0, Math.min(left, innerWidth - shown.offsetWidth))}px`;
  shown.style.top = `${Math.min(bottom + 4, innerHeight - shown.offsetHeight)}px`;
  setTimeout(() => shown.remove(), SHOWN_MS);
  notice = shown;
}
