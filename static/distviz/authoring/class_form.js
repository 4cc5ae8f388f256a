// The form of a class: keeps each chapter's checkbox and due date consistent, and keeps the input
// when the course changes.

import { ignoreSecondClick } from "../lib/double_click.js";

export function start(root) {
  root.addEventListener("click", ignoreSecondClick);
  const rows = [...root.querySelectorAll(".class-chapters > li")].map((row) => [
    row.querySelector("[type=checkbox]"),
    row.querySelector("[type=date]"),
  ]);
  for (const [assigned, due] of rows) {
    due.addEventListener("change", () => (assigned.checked ||= Boolean(due.value)));
    assigned.addEventListener("change", () => assigned.checked || (due.value = ""));
  }
  for (const link of root.querySelectorAll("[aria-labelledby=course-label] a"))
    link.addEventListener("click", () => carryInput(link));
  const selectAll = root.querySelector("[data-select-all]");
  selectAll.hidden = false;
  selectAll.addEventListener("click", () =>
    rows.forEach(([assigned]) => (assigned.checked = true)),
  );
}

/** Puts the form's fields into the query of a link to another course. */
function carryInput(link) {
  const fields = [...new FormData(link.closest("form"))].filter(
    ([name, value]) => name === "title" || (value && /^(assign-|due-|revision$)/.test(name)),
  );
  link.search = new URLSearchParams([
    ["course", new URLSearchParams(link.search).get("course")],
    ...fields,
  ]);
}
