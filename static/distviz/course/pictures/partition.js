// The line that separates the two sides of a partition.

import { bounds, overlap } from "./geometry.js";
import { blocks, pairsOf } from "./messages.js";

/** The two groups, if the links are exactly those between them, in both directions. */
export function sidesOf(links) {
  if (!links.length) return null;
  const [far, near] = links[0].map((end) =>
    links.filter(([src]) => src === end).map(([, dst]) => dst),
  );
  const complete = near.every((a) => far.every((b) => blocks(links, a, b) && blocks(links, b, a)));
  return complete && pairsOf(links).length === near.length * far.length ? [near, far] : null;
}

/**
 * A box without width or without height between the two sides; null if it would touch a card or one
 * of the `open` paths.
 */
export function dividerOf(links, boxes, open, blocked) {
  const sides = sidesOf(links)?.map((side) => bounds(side.map((id) => boxes.get(id))));
  if (!sides) return null;
  const all = bounds([...sides, ...blocked.flat()]);
  const obstacles = [
    ...boxes.values(),
    ...open.flatMap((path) => path.slice(1).map((point, index) => bounds([path[index], point]))),
  ];
  for (const [axis, length] of [
    ["x", "w"],
    ["y", "h"],
  ]) {
    const [first, second] = sides.toSorted((a, b) => a[axis] - b[axis]),
      edge = first[axis] + first[length];
    const line = {
      x: all.x - 10,
      y: all.y - 10,
      w: all.w + 20,
      h: all.h + 20,
      [axis]: (edge + second[axis]) / 2,
      [length]: 0,
    };
    const band = { ...line, [axis]: line[axis] - 1, [length]: 2 };
    if (edge < second[axis] && !obstacles.some((box) => overlap(band, box))) return line;
  }
  return null;
}
