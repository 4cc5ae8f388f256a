// What every CodeMirror editor of ours has: line numbers, the usual keys, and no trap for Tab.

import * as cm from "../../vendor/codemirror.js";

/**
 * Extensions. `keys` take precedence over the usual ones. Tab indents only after a click or
 * typing, so call `setTabFocusMode(true)` on a new view.
 */
export function listBasics(keys) {
  return [
    cm.lineNumbers(),
    cm.highlightActiveLineGutter(),
    cm.highlightSpecialChars(),
    cm.keymap.of([
      { key: "Escape", run: (view) => view.setTabFocusMode(true) },
      ...keys,
      ...cm.defaultKeymap,
      cm.indentWithTab,
    ]),
    cm.EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
    // Whoever only tabs through the page must neither get stuck nor change the code.
    cm.EditorView.domEventObservers({
      blur: (_event, view) => view.setTabFocusMode(true),
      pointerdown: (_event, view) => view.setTabFocusMode(false),
      keydown: ({ key }, view) =>
        ["Tab", "Shift", "Escape"].includes(key) || view.setTabFocusMode(false),
    }),
  ];
}

/** Chromium would keep the old text's colour in an inline style, which our CSP forbids. */
function typeOverSelection({ inputType, data, cancelable }, view) {
  const { state } = view;
  const { from, to, empty } = state.selection.main;
  if (inputType !== "insertText" || !data || !cancelable || empty || state.readOnly) return false;
  const insert = () =>
    state.update(state.replaceSelection(data), { scrollIntoView: true, userEvent: "input.type" });
  const handlers = state.facet(cm.EditorView.inputHandler); // such as the one that closes brackets
  if (!handlers.some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
  return true;
}
