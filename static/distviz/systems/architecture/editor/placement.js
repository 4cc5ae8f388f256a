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
const [ACROSS, DOWN] = [CARD.width + 88, CARD.height + 56];
const GRID = 8;

export const snapped = (value) => Math.round(value / GRID) * GRID;

/**
 * [x, y] for a component of `kind`. `cards`: the rectangles in use, each with its `kind`.
 * `view`: the visible rectangle.
 */
export function freePlace(kind, cards, view) {
  const upright = view.height > view.width;
  const anchor = cards.find((card) => card.kind === "clients");
  const [x, y] = anchor
    ? [anchor.x, anchor.y]
    : upright
      ? [view.x + (view.width - CARD.width) / 2, view.y + 96]
      : [view.x + 24, view.y + (view.height - CARD.height) / 2];
  const rows =
    kind === "cache"
      ? [-1, 0, 1]
      : kind === "store" || kind === "attacker"
        ? [1, 0, -1]
        : [0, 1, -1];
  for (let step = 0; ; step += 1) {
    const row = rows[step] ?? (step % 2 ? 1 : -1) * Math.ceil(step / 2);
    const place = upright
      ? [x + row * (CARD.width + 24), y + COLUMNS[kind] * DOWN]
      : [x + COLUMNS[kind] * ACROSS, y + row * DOWN];
    if (!cards.some((card) => overlap(card, padded({ x: place[0], y: place[1], ...CARD }, 16))))
      return place.map(snapped);
  }
}
