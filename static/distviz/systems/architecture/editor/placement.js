// Where a new component goes if the user did not drop it somewhere: in the column of its kind, in
// the nearest free row.

import { CARD } from "../picture/auto_layout.js";
import { overlap, padded } from "../picture/geometry.js";

const COLUMNS = {
  clients: 0,
  attacker: 0,
  balancer: 1,
  gateway: 1,
  service: 2,
  function: 2,
  cache: 3,
  queue: 3,
  store: 3,
};
/** The rows that are tried first. 0 is the clients' row, and -1 is above it. */
const FIRST_ROWS = { cache: [-1, 0, 1], store: [1, 0, -1], attacker: [1, 0, -1] };
const USUAL_FIRST_ROWS = [0, 1, -1];
const [ACROSS, DOWN] = [CARD.width + 88, CARD.height + 56];
const GRID = 8;

export const snapped = (value) => Math.round(value / GRID) * GRID;

/**
 * [x, y] for a component of `kind`. `cards`: the rectangles in use, each with its `kind`.
 * `view`: the visible rectangle. If that is upright, calls go down, so columns and rows swap.
 */
export function freePlace(kind, cards, view) {
  const upright = view.height > view.width;
  const origin = cards.find((card) => card.kind === "clients") ?? firstPlace(view, upright);
  const column = COLUMNS[kind];
  // This ends, because the rows lead ever further from the cards.
  for (let attempt = 0; ; attempt += 1) {
    const row = rowToTry(kind, attempt);
    const x = origin.x + (upright ? row * (CARD.width + 24) : column * ACROSS);
    const y = origin.y + (upright ? column : row) * DOWN;
    const needed = padded({ x, y, ...CARD }, 16);
    if (!cards.some((card) => overlap(card, needed))) return [snapped(x), snapped(y)];
  }
}

/** Where the clients would go: in the middle of the edge of the view at which calls start. */
function firstPlace(view, upright) {
  if (upright) return { x: view.x + (view.width - CARD.width) / 2, y: view.y + 96 };
  return { x: view.x + 24, y: view.y + (view.height - CARD.height) / 2 };
}

/** The first rows of the kind, and then 2, -2, 3, -3 and so on. */
function rowToTry(kind, attempt) {
  const first = FIRST_ROWS[kind] ?? USUAL_FIRST_ROWS;
  if (attempt < first.length) return first[attempt];
  const distance = Math.ceil(attempt / 2);
  return attempt % 2 ? distance : -distance;
}
