// CodeMirror for Python. Its colours are in style/program_editor.css.

import * as cm from "../../vendor/codemirror.js";
import { listBasics } from "../controls/code_basics.js";
import { t } from "../lib/text.js";
import { MAX_SOURCE } from "./code_link.js";

const { tags } = cm;
const HIGHLIGHTS = cm.HighlightStyle.define([
  { tag: tags.comment, class: "code-comment" },
  { tag: [tags.string, tags.escape], class: "code-string" },
  { tag: tags.keyword, class: "code-keyword" },
  { tag: [tags.number, tags.bool, tags.null], class: "code-constant" },
  {
    tag: [tags.function(tags.definition(tags.variableName)), tags.definition(tags.className)],
    class: "code-definition",
  },
]);

export class CodeEditor {
  #view;

  /** `onChange(source)` follows every edit, and `onTooLong()` one that was refused. */
  constructor(source, { onChange, onRun, onTooLong }) {
    this.#view = new cm.EditorView({
      doc: source,
      extensions: [
        cm.python(),
        cm.indentUnit.of("    "),
        cm.indentOnInput(),
        cm.syntaxHighlighting(HIGHLIGHTS),
        cm.history(),
        cm.bracketMatching(),
        cm.closeBrackets(),
        cm.autocompletion({ activateOnTyping: false, icons: false }),
        listBasics([
          { key: "Mod-Enter", run: () => (onRun(), true) },
          ...cm.closeBracketsKeymap,
          ...cm.historyKeymap,
        ]),
        cm.EditorView.contentAttributes.of({
          "aria-label": t("Python code"),
          "aria-describedby": "editor-keys",
          tabindex: "0",
        }),
        cm.EditorState.transactionFilter.of((change) =>
          change.newDoc.length <= MAX_SOURCE ? change : (onTooLong(), []),
        ),
        cm.EditorState.transactionExtender.of((change) =>
          change.docChanged ? cm.setDiagnostics(change.startState, []) : null,
        ),
        cm.EditorView.updateListener.of((update) => update.docChanged && onChange(this.source)),
      ],
    });
    this.#view.setTabFocusMode(true);
    this.element = this.#view.dom;
  }

  get source() {
    return this.#view.state.doc.toString();
  }

  /** The reader can undo it. */
  replace(source) {
    if (source !== this.source)
      this.#view.dispatch({
        changes: { from: 0, to: this.#view.state.doc.length, insert: source },
      });
  }

  /**
   * Underlines the line of `error`, {line, message}, until the next edit. Null removes the mark.
   */
  mark(error) {
    const marks = error
      ? [{ ...this.#range(error.line), severity: "error", message: error.message }]
      : [];
    this.#view.dispatch(cm.setDiagnostics(this.#view.state, marks));
    const { scrollDOM } = this.#view;
    if (error)
      scrollDOM.scrollTop = this.#view.lineBlockAt(marks[0].from).top - scrollDOM.clientHeight / 2;
  }

  goTo(line) {
    this.#view.dispatch({ selection: { anchor: this.#range(line).from }, scrollIntoView: true });
    this.#view.focus();
  }

  /** For keyboards without these keys: "indent", "outdent" or "undo". */
  press(key) {
    ({ indent: cm.indentMore, outdent: cm.indentLess, undo: cm.undo })[key](this.#view);
    this.#view.focus();
  }

  #range(number) {
    const { doc } = this.#view.state;
    const { to, text } = doc.line(Math.max(1, Math.min(doc.lines, number)));
    return { from: to - text.trimStart().length, to };
  }
}
