// The symbol of a message: its shape gives its kind, and its colour its ballot or term.

import { disc } from "./letter.js";

/** The shape of a message whose kind has no symbol of its own: a dot. */
export const PLAIN = -1;

const star = Array.from({ length: 10 }, (_, nth) =>
  [Math.sin, (angle) => -Math.cos(angle)].map(
    (wave) => wave((nth * Math.PI) / 5) * (nth % 2 ? 0.55 : 1.2),
  ),
);
const OUTLINES = [
  [
    [0, -1.1],
    [1.1, 0.85],
    [-1.1, 0.85],
  ],
  [
    [-0.85, -0.85],
    [0.85, -0.85],
    [0.85, 0.85],
    [-0.85, 0.85],
  ],
  [
    [0, -1.15],
    [1.15, 0],
    [0, 1.15],
    [-1.15, 0],
  ],
  star,
  [
    [0, 1.1],
    [-1.1, -0.85],
    [1.1, -0.85],
  ],
  [
    [-0.4, -1.1],
    [0.4, -1.1],
    [0.4, -0.4],
    [1.1, -0.4],
    [1.1, 0.4],
    [0.4, 0.4],
    [0.4, 1.1],
    [-0.4, 1.1],
    [-0.4, 0.4],
    [-1.1, 0.4],
    [-1.1, -0.4],
    [-0.4, -0.4],
  ],
  [
    [-1, -1],
    [1, -1],
    [-1, 1],
    [1, 1],
  ],
  [
    [1.1, 0],
    [-0.85, 1.1],
    [-0.85, -1.1],
  ],
  [
    [-1.1, 0],
    [0.85, -1.1],
    [0.85, 1.1],
  ],
  [
    [-1.2, -0.55],
    [1.2, -0.55],
    [1.2, 0.55],
    [-1.2, 0.55],
  ],
  [
    [-1, -1],
    [-1, 1],
    [1, -1],
    [1, 1],
  ],
  [
    [-0.55, -1.2],
    [0.55, -1.2],
    [0.55, 1.2],
    [-0.55, 1.2],
  ],
];
/** Once the outlines are used up, they are used again with a bar below, above, or both. */
const BARS = [[], [1], [-1], [1, -1]];

export const OUTLINE_COUNT = OUTLINES.length;
/** Family n has the shapes 2n, filled, and 2n + 1, hollow. */
export const FAMILY_COUNT = OUTLINES.length * BARS.length;

/** Draws the symbol number `shape`, or PLAIN, with a radius of about `size`. */
export function drawSymbol(context, x, y, size, shape, colour, theme) {
  if (shape === PLAIN) return disc(context, x, y, Math.min(size, 4), colour);
  const hollow = shape % 2 === 1;
  const bars = BARS[Math.floor((shape >> 1) / OUTLINE_COUNT)];
  const reach = size * (1 - 0.15 * bars.length) - Number(hollow) / (1 + bars.length);
  const middle = bars.length === 1 ? y - 0.2 * size * bars[0] : y;
  context.fillStyle = colour;
  for (const side of bars)
    context.fillRect(x - 0.85 * size, y + side * 1.15 * size - 0.7, 1.7 * size, 1.4);
  context.beginPath();
  for (const [dx, dy] of OUTLINES[(shape >> 1) % OUTLINE_COUNT])
    context.lineTo(x + dx * reach, middle + dy * reach);
  context.closePath();
  if (hollow) context.fillStyle = theme.surface;
  context.fill();
  if (!hollow) return undefined;
  Object.assign(context, {
    strokeStyle: colour,
    lineWidth: Math.max(1.5, size * 0.28),
    lineJoin: "round",
  });
  return context.stroke();
}
