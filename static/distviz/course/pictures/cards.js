// A node's card: its name, its health, a text and cells.

import { html } from "../../lib/html.js";
import { cellGrid } from "./cells.js";
import { clamp, largest } from "./geometry.js";
import {
  LINE,
  mostLines,
  NAME,
  NOTE,
  paragraphs,
  STRONG,
  TAG,
  text,
  widest,
  widestWord,
  widthOf,
  wrap,
} from "./labels.js";
import { rectangle } from "./shapes.js";
import { healthTone, healthWord } from "./states.js";

const PADDING = 12;

/** The width below which a word on one of these nodes' cards would be broken. */
export function leastCardWidth(nodes) {
  const states = nodes.flatMap((node) => node.states);
  const cells =
    widestWord(
      states.flatMap((state) => state.cells.flatMap((cell) => [cell.label, cell.note])),
      STRONG,
    ) + 10;
  return (
    PADDING +
    largest([
      widestWord(
        nodes.map((node) => node.label),
        NAME,
      ),
      widestWord(
        states.map((state) => state.text),
        NOTE,
      ),
      cells,
    ])
  );
}

/** One size, at most `room` wide, for every state of these nodes. */
export function cardSize(nodes, room) {
  const states = nodes.flatMap((node) => node.states),
    names = nodes.map((node) => node.label),
    texts = states.map((state) => state.text);
  const grid = cellGrid(states, room - PADDING);
  const w = Math.min(
    room,
    largest([widest(names, NAME), widest(texts, NOTE), grid.w, 56]) + 2 * PADDING,
  );
  const lines = mostLines(names, w - PADDING, NAME) + mostLines(texts, w - PADDING, NOTE);
  return { w, h: Math.max(40, 20 + lines * LINE + (grid.h && grid.h + 5)), grid };
}

/**
 * A card's outline.
 * Its health is a tag on the upper edge, so that no empty line inside announces a crash.
 */
export function cardFrame(box, state, name = state.tone === "plain" ? "" : "lp-tinted") {
  if (!healthWord(state)) return rectangle(box, `lp-card ${name}`, state.tone);
  return [rectangle(box, "lp-card lp-unwell", healthTone(state)), healthTag(box, state)];
}

export function healthBox(box, state) {
  const w = widthOf(healthWord(state), TAG) + 10;
  return { x: box.x + clamp((box.w - w) / 2, -w, 8), y: box.y - 8, w, h: 15 };
}

function healthTag(box, state) {
  const tag = healthBox(box, state);
  const word = text(healthWord(state), tag.x + tag.w / 2, tag.y + tag.h / 2, {
    font: TAG,
    anchor: "middle",
    look: "inverse",
  });
  return [rectangle(tag, "lp-solid", healthTone(state), 7), word];
}

export function card(node, state, box) {
  const { grid } = box,
    x = box.x + box.w / 2,
    room = box.w - PADDING,
    tone = healthWord(state) ? "muted" : state.tone;
  const note = state.text === healthWord(state) ? "" : state.text,
    cells = grid.heightFor(state.cells.length);
  const parts = [
    [node.label, { font: NAME, tone }],
    [note, { tone: tone === "plain" ? "muted" : tone }],
  ];
  const lines = wrap(node.label, room, NAME).length + wrap(note, room, NOTE).length,
    y = box.y + (box.h - (cells && cells + 5)) / 2;
  return html`<g data-node=${node.id}>
    ${cardFrame(box, state)}
    ${paragraphs(parts, x, y, room, { anchor: "middle" })}
    ${grid.draw(state.cells, x - grid.widthFor(state.cells.length) / 2, y + (lines * LINE) / 2 + 5)}
  </g>`;
}
