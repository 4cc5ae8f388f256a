// The keyboard: one table of keys for the page, silent while somebody types.

import { t } from "./text.js";

const TYPING = "input, textarea, select, [contenteditable=true], [data-typing]";
const PRESSABLE = "button, a, summary, [role=tab]";

/** True where a key belongs to the thing that has the focus: a field that is being typed in. */
export function typing(target) {
  return target instanceof Element && target.closest(TYPING) !== null;
}

/** How a key press is written in a table of keys: "Shift+N", "Ctrl+K", "Space", "ArrowLeft", "?". */
export function keyName(event) {
  const key = event.key === " " ? "Space" : event.key.length === 1 ? event.key.toUpperCase() : event.key;
  const command = event.ctrlKey || event.metaKey ? "Ctrl+" : "";
  // Shift is part of the sign in "?" and the like, and a modifier for letters and named keys.
  const shift = event.shiftKey && (key.length > 1 || /[A-Z]/.test(key)) ? "Shift+" : "";
  return command + (event.altKey ? "Alt+" : "") + shift + key;
}

/** A key of a table as it is shown to people: "ArrowLeft" is "←". */
export function keyLabel(name) {
  const signs = { Space: t("Space"), ArrowLeft: "←", ArrowRight: "→", Escape: "Esc", Delete: "Del" };
  return name.split("+").map((part) => signs[part] ?? (part.length === 1 ? part.toUpperCase() : part)).join("+");
}

/** Listen on `root` for the keys of `table()` (name -> function). Space and Enter are left to a
 *  focused button, link or tab, which they press; Space only if the keyboard put the focus there, or in a dialog or menu.
 *  Returns a function that stops listening. */
export function listen(root, table) {
  const listening = new AbortController();
  const hasPointerFocus = trackPointerFocus(root, listening.signal);
  const pressed = (event) => {
    if (event.defaultPrevented || event.isComposing) return;
    const name = keyName(event);
    if (typing(event.target) && name !== "Ctrl+K") return;
    const control = event.target.closest?.(PRESSABLE);
    if (control && name === "Enter") return;
    if (control && name === "Space" && (!hasPointerFocus(control) || control.closest("dialog, [role=menu]"))) return;
    const act = table()[name];
    if (!act) return;
    event.preventDefault();
    act(event);
  };
  root.addEventListener("keydown", pressed, { signal: listening.signal });
  return () => listening.abort();
}

/** Returns a test of whether an element owes its focus to a pointer. `:focus-visible` tells only until the next key press. */
function trackPointerFocus(root, signal) {
  let pointed = null;
  root.addEventListener("pointerdown", ({ target }) => (pointed = target.closest?.(PRESSABLE)), { capture: true, signal });
  root.addEventListener("focusin", ({ target }) => {
    if (target !== pointed) pointed = target.matches(":focus-visible") ? null : target;
  }, { signal });
  return (element) => element === pointed;
}
