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
    // Whoever only tabs through the page must neither get stuck nor change the code.
    cm.EditorView.domEventObservers({
      blur: (_event, view) => view.setTabFocusMode(true),
      pointerdown: (_event, view) => view.setTabFocusMode(false),
      keydown: ({ key }, view) =>
        ["Tab", "Shift", "Escape"].includes(key) || view.setTabFocusMode(false),
    }),
  ];
}
