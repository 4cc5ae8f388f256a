// Closes the header's menus, <details class="tools-menu">, on Escape and on a click or
// focus outside them.

const OPEN = "details.tools-menu[open]";

function closeOthers(target) {
  for (const menu of document.querySelectorAll(OPEN)) if (!menu.contains(target)) menu.open = false;
}

/** Call once. The listeners are on the document because the header may be replaced. */
export function keepMenus() {
  document.addEventListener("pointerdown", ({ target }) => closeOthers(target));
  document.addEventListener("focusin", ({ target }) => closeOthers(target));
  document.addEventListener("keydown", (event) => {
    const menu = event.key === "Escape" && document.querySelector(OPEN);
    if (!menu) return;
    menu.open = false;
    menu.querySelector("summary").focus();
  });
}
