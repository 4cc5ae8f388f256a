// The keyboard and the clipboard of the diagram editor.

import { keyName, typing } from "../../../lib/keys.js";
import { t } from "../../../lib/text.js";

const STEPS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
const STEP_PX = 16;

/** The commands that apply to the selection: [{key, keys, title, run}]. */
export function editCommands(editor) {
  const { selected } = editor;
  const [single] = selected.length === 1 ? selected : [];
  const all = () =>
    editor.choose({ components: editor.diagram.peek().parts.map(({ name }) => name) });
  return [
    single && ["rename", ["F2"], t("Rename"), () => (editor.renaming.value = single)],
    single &&
      editor.component(single).kind !== "store" && [
        "connect",
        ["A"],
        t("Connect to…"),
        () => editor.connectFrom(single),
      ],
    selected.length > 0 && [
      "duplicate",
      ["Ctrl+D"],
      t("Duplicate"),
      () => editor.paste(editor.copy()),
    ],
    editor.selection.peek() && [
      "delete",
      ["Delete", "Backspace"],
      t("Remove"),
      () => editor.removeSelection(),
    ],
    ["select-all", ["Ctrl+A"], t("Select all components"), all],
    ["tidy", [], t("Tidy up"), () => editor.tidy()],
    ["undo", ["Ctrl+Z"], t("Undo"), () => editor.undo()],
    ["redo", ["Ctrl+Shift+Z", "Ctrl+Y"], t("Redo"), () => editor.redo()],
  ]
    .filter(Boolean)
    .map(([key, keys, title, run]) => ({ key, keys, title, run }));
}

/**
 * Handles a key anywhere in the editor. In a field, only undo and redo apply.
 * Arrow keys move cards while the canvas has the focus.
 */
export function pressKey(editor, event) {
  if (
    event.defaultPrevented ||
    event.isComposing ||
    event.target.closest?.("dialog, .menu, [data-own-input] input")
  )
    return;
  const name = keyName(event);
  const command = editCommands(editor).find(
    ({ key, keys }) =>
      keys.includes(name) && (!typing(event.target) || key === "undo" || key === "redo"),
  );
  const run = command?.run ?? (!typing(event.target) && canvasKey(editor, name, event.target));
  if (!run) return;
  event.preventDefault();
  run();
}

function canvasKey(editor, name, target) {
  if (name === "Escape" && editor.connecting.peek())
    return () => editor.choose(editor.selection.peek());
  if (name === "Escape" && editor.selection.peek()) return () => editor.choose(null);
  const step = editor.selected.length > 0 && target.closest?.(".diagram-canvas") && STEPS[name];
  const { positions } = editor.layers.peek() ? editor.geometry.peek() : editor.current;
  return (
    step &&
    (() =>
      editor.place(
        editor.moved(
          positions,
          step.map((sign) => sign * STEP_PX),
        ),
        `move ${editor.selected}`,
      ))
  );
}

/** Handles a copy, cut or paste event, unless it is about text. */
export function transfer(editor, event) {
  if (typing(event.target) || typing(document.activeElement)) return;
  if (event.type === "paste")
    return void (editor.paste(event.clipboardData.getData("text/plain")) && event.preventDefault());
  const text = document.getSelection().isCollapsed && editor.copy();
  if (!text) return;
  event.preventDefault();
  event.clipboardData.setData("text/plain", text);
  if (event.type === "cut") editor.removeSelection();
}
