// The form of a class: keeps each chapter's checkbox and due date consistent.

export function start(root) {
  const rows = [...root.querySelectorAll(".class-chapters > li")].map((row) => [row.querySelector("[type=checkbox]"), row.querySelector("[type=date]")]);
  for (const [assigned, due] of rows) {
    due.addEventListener("change", () => (assigned.checked ||= Boolean(due.value)));
    assigned.addEventListener("change", () => assigned.checked || (due.value = ""));
  }
  const selectAll = root.querySelector("[data-select-all]");
  selectAll.hidden = false;
  selectAll.addEventListener("click", () => rows.forEach(([assigned]) => (assigned.checked = true)));
}
