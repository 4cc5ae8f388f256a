// CodeMirror for one file of a Draft at a time. Its colours are in style/editor.css.

import * as cm from "../../vendor/codemirror.js";
import { listBasics } from "../controls/code_basics.js";
import { annotate, annotations } from "./annotations.js";
import { listChanges } from "./differences.js";
import { hangingIndent, highlighting } from "./highlighting.js";
import { isLogText } from "./intake.js";

const fromDraft = cm.Annotation.define();

export class TextEditor {
  #draft;
  #onLog;
  #view = new cm.EditorView();
  #path = null;
  /** By path: the cursor and the scroll position of a file that is not shown. */
  #places = new Map();

  /** `onLog(text)` gets a log that is pasted into the text. */
  constructor(draft, onLog) {
    this.#onLog = onLog;
    this.#draft = draft;
    this.element = this.#view.dom;
  }

  /** Another path removes all annotations. */
  show(path, text) {
    if (path !== this.#path) return this.#switchTo(path, text);
    const shown = this.#view.state.doc.toString();
    if (shown === text) return;
    const changes = listChanges(shown, text);
    const anchor = changes[0].from + changes[0].insert.length;
    this.#view.dispatch({
      changes,
      selection: { anchor },
      effects: cm.EditorView.scrollIntoView(anchor, { yMargin: 80 }),
      annotations: fromDraft.of(true),
    });
  }

  /** See annotations.js. A note above the cursor does not move the line that is being typed. */
  annotate(layer, items) {
    const view = this.#view;
    const findCursor = () => view.coordsAtPos(view.state.selection.main.head)?.top;
    const before = layer === "note" && view.hasFocus ? findCursor() : undefined;
    view.dispatch({ effects: annotate(layer, items) });
    if (before !== undefined) view.scrollDOM.scrollTop += (findCursor() ?? before) - before;
  }

  /** Scrolls only the editor, never the page, to a line and its note. Resolves when it is drawn. */
  async reveal(line) {
    const { scrollDOM } = this.#view;
    // The heights of lines that have not been drawn are estimates, so the second pass corrects.
    for (let pass = 0; pass < 2; pass += 1) {
      await new Promise(requestAnimationFrame);
      const { top } = this.#view.lineBlockAt(this.#findLine(line).from);
      // A note belongs to the block of the next line.
      const { bottom } = this.#view.lineBlockAt(this.#findLine(line + 1).from);
      const spare = Math.max(0, scrollDOM.clientHeight - (bottom + 16 - top));
      const isVisible = top - spare <= scrollDOM.scrollTop && scrollDOM.scrollTop <= top;
      if (!isVisible) scrollDOM.scrollTop = top - spare / 2;
    }
    await new Promise(requestAnimationFrame);
  }

  focusLine(line) {
    this.#view.dispatch({ selection: { anchor: this.#findLine(line).to } });
    this.#view.focus();
  }

  /** Focuses the button of the block that is shown, or else the block. */
  focusBlock() {
    const block = this.element.querySelector(".config-note");
    (block?.querySelector("button") ?? block)?.focus();
  }

  /** After a button has gone. On a touch screen that would only raise the keyboard. */
  takeFocus() {
    if (!matchMedia("(pointer: coarse)").matches) this.#view.focus();
  }

  destroy() {
    this.#view.destroy();
  }

  #findLine(line) {
    const { doc } = this.#view.state;
    return doc.line(Math.max(1, Math.min(doc.lines, line)));
  }

  #switchTo(path, doc) {
    const view = this.#view;
    const { head } = view.state.selection.main;
    this.#places.set(this.#path, {
      head,
      scroll: view.scrollSnapshot(),
      size: view.state.doc.length,
    });
    this.#path = path;
    const place = this.#places.get(path);
    const isUnchanged = place?.size === doc.length;
    // A single line was typed on the empty page, and goes on here.
    const start = doc.includes("\n") ? 0 : doc.length;
    const selection = { anchor: isUnchanged ? place.head : start };
    const extensions = this.#listExtensions(path, doc);
    view.setState(cm.EditorState.create({ doc, selection, extensions }));
    view.setTabFocusMode(true);
    if (isUnchanged) view.dispatch({ effects: place.scroll });
    else view.scrollDOM.scrollTop = 0;
  }

  #listExtensions(path, doc) {
    const draft = this.#draft;
    const travel = { historyUndo: () => draft.undo(), historyRedo: () => draft.redo() };
    return [
      listBasics([{ key: "Enter", run: enterBlock }]),
      highlighting,
      hangingIndent,
      annotations,
      cm.indentUnit.of(doc.match(/^(\t| {2,4})(?=[^\s#])/m)?.[1] ?? "    "),
      cm.EditorView.lineWrapping,
      cm.EditorView.contentAttributes.of({
        "aria-label": path,
        "aria-describedby": "config-keys",
        tabindex: "0",
      }),
      cm.EditorView.domEventHandlers({
        paste: ({ clipboardData }) => {
          const text = clipboardData.getData("text/plain");
          return isLogText(text) && (this.#onLog(text), true);
        },
        // from the browser's own menu
        beforeinput: ({ inputType }) => inputType in travel && (travel[inputType](), true),
        drop: ({ dataTransfer }) => dataTransfer.files.length > 0, // the page adds them as files
      }),
      cm.EditorView.updateListener.of(({ docChanged, transactions, state }) => {
        if (docChanged && !transactions.some((change) => change.annotation(fromDraft)))
          draft.type(path, state.doc.toString());
      }),
    ];
  }
}

/** A new first line of a block is indented like the line below it. Otherwise Enter is as usual. */
function enterBlock(view) {
  const { doc, selection } = view.state;
  const line = doc.lineAt(selection.main.from);
  if (!selection.main.empty || selection.main.from < line.to || line.number === doc.lines)
    return false;
  const [own, below] = [line, doc.line(line.number + 1)].map(({ text }) => text.match(/^\s*/)[0]);
  if (below.length <= own.length) return false;
  view.dispatch(view.state.replaceSelection(`\n${below}`), { scrollIntoView: true });
  return true;
}
