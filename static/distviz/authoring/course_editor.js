// The admin's course editor. It only moves rows: the form submits its checkboxes in document order.

import { ignoreSecondClick } from "../lib/double_click.js";
import { t } from "../lib/text.js";

export function start(root) {
  root.addEventListener("click", ignoreSecondClick);
  const editor = root.querySelector(".course-editor");
  const announce = (row) => {
    const rows = [...row.parentElement.children];
    root.querySelector("[data-moved]").textContent = t("{title}, position {number}", {
      title: row.dataset.row,
      number: rows.indexOf(row) + 1,
    });
  };
  editor.addEventListener("click", ({ target }) => {
    const button = target.closest("[data-step]");
    if (!button) return;
    const row = button.closest("[data-row]");
    step(row, Number(button.dataset.step));
    announce(row);
    summarise(editor);
  });
  editor.addEventListener("change", () => summarise(editor));
  if (!editor.disabled) enableDragging(editor, announce);
  summarise(editor);
}

/** Moves the neighbour instead of the row, so that the pressed button keeps the focus. */
function step(row, direction) {
  if (direction < 0 && row.previousElementSibling) row.after(row.previousElementSibling);
  if (direction > 0 && row.nextElementSibling) row.before(row.nextElementSibling);
  row.firstElementChild.scrollIntoView({ block: "nearest" });
}

/** A dragged row takes the place of the sibling on which it is dropped. */
function enableDragging(editor, announce) {
  let dragged = null;
  const siblingAt = (target) =>
    dragged &&
    [...dragged.parentElement.children].find((row) => row !== dragged && row.contains(target));
  const sideOf = (row) =>
    dragged.compareDocumentPosition(row) & row.DOCUMENT_POSITION_FOLLOWING ? "after" : "before";
  const clearMark = () => editor.querySelector("[data-drop]")?.removeAttribute("data-drop");
  editor.addEventListener("dragstart", (event) => {
    dragged = event.target.closest?.("[data-row]") ?? null; // selected text has no `closest`
    if (dragged) event.dataTransfer.setData("application/x-distviz-row", dragged.dataset.row);
  });
  editor.addEventListener("dragover", (event) => {
    clearMark();
    const row = siblingAt(event.target);
    if (!row) return;
    event.preventDefault();
    row.dataset.drop = sideOf(row);
  });
  editor.addEventListener("drop", (event) => {
    const row = siblingAt(event.target);
    if (!row) return;
    event.preventDefault();
    row[sideOf(row)](dragged);
    announce(dragged);
    summarise(editor);
  });
  editor.addEventListener("dragend", () => {
    clearMark();
    dragged = null;
  });
}

/** Lists each chapter's selected concepts in its summary line. */
function summarise(editor) {
  for (const summary of editor.querySelectorAll("[data-summary]")) {
    const titles = [...summary.parentElement.querySelectorAll("[data-row]:has(:checked)")].map(
      (row) => row.dataset.row,
    );
    summary.textContent = titles.join(" · ") || t("No concept is selected");
  }
}
