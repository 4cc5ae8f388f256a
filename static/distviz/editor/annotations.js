// What the text editor shows about lines. A layer is a list of {line, className, block}, where
// `block` is Preact content to show below the line. It moves with the text until it is set again.

import * as cm from "../../vendor/codemirror.js";
import { render } from "../lib/html.js";

const setLayer = cm.StateEffect.define();
const LAYERS = Object.fromEntries(
  ["changes", "grey", "typos", "note", "error"].map((name) => [name, defineLayer(name)]),
);

export const annotations = Object.values(LAYERS);

/** The effect that replaces the layer `name`. */
export function annotate(name, items) {
  return setLayer.of({ name, items });
}

function defineLayer(name) {
  return cm.StateField.define({
    create: () => ({ lines: cm.Decoration.none, gutter: cm.RangeSet.empty }),
    update({ lines, gutter }, { effects, changes, newDoc }) {
      const set = effects.findLast((effect) => effect.is(setLayer) && effect.value.name === name);
      if (set) return buildLayer(set.value.items, newDoc);
      const moved = { lines: lines.map(changes), gutter: gutter.map(changes) };
      return name === "grey" ? dropEditedLines(moved, changes, newDoc) : moved;
    },
    provide: (field) => [
      cm.EditorView.decorations.from(field, ({ lines }) => lines),
      cm.gutterLineClass.from(field, ({ gutter }) => gutter),
    ],
  });
}

/** Nothing is known about a line once it has been typed in. */
function dropEditedLines({ lines, gutter }, changes, doc) {
  const edited = [];
  changes.iterChangedRanges((_fromA, _toA, from, to) => edited.push([doc.lineAt(from).from, to]));
  const filter = (at) => !edited.some(([from, to]) => from <= at && at <= to);
  return { lines: lines.update({ filter }), gutter: gutter.update({ filter }) };
}

function buildLayer(items, doc) {
  const [lines, gutter] = [[], []];
  for (const { line, className, block } of items) {
    const { from, to } = doc.line(Math.max(1, Math.min(doc.lines, line)));
    lines.push(cm.Decoration.line({ class: className }).range(from));
    gutter.push(new GutterClass(className).range(from));
    if (block) lines.push(placeBlock(block, to, doc));
  }
  return { lines: cm.Decoration.set(lines, true), gutter: cm.RangeSet.of(gutter, true) };
}

/**
 * Above the next line, if there is one. With a block that hangs on the end of a line, CodeMirror
 * loses the line break when it reads a character that was typed there.
 */
function placeBlock(content, end, doc) {
  const [at, side] = end < doc.length ? [end + 1, -1] : [end, 1];
  return cm.Decoration.widget({ widget: new Block(content), block: true, side }).range(at);
}

class GutterClass extends cm.GutterMarker {
  constructor(className) {
    super();
    this.elementClass = className;
  }
}

class Block extends cm.WidgetType {
  constructor(content) {
    super();
    this.content = content;
  }

  toDOM() {
    const element = Object.assign(document.createElement("div"), { className: "config-block" });
    render(this.content, element);
    return element;
  }

  /** Keeps the element, and so the focus in it. */
  updateDOM(element) {
    render(this.content, element);
    return true;
  }

  destroy(element) {
    render(null, element);
  }
}
