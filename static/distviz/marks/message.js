// The symbol of a message: its shape gives its kind, and its colour its ballot or term.

import { disc } from "./letter.js";

/** The shape of a message whose kind has no symbol of its own: a dot. */
export const PLAIN = -1;

const star = Array.from({ length: 10 }, (_, nth) => [Math.sin, (angle) => -Math.cos(angle)].map((wave) => wave((nth * Math.PI) / 5) * (nth % 2 ? 0.55 : 1.2)));
const OUTLINES = [
  [[0, -1.1], [1.1, 0.85], [-1.1, 0.85]],
  [[-0.85, -0.85], [0.85, -0.85], [0.85, 0.85], [-0.85, 0.85]],
  [[0, -1.15], [1.15, 0], [0, 1.15], [-1.15, 0]],
  star,
  [[0, 1.1], [-1.1, -0.85], [1.1, -0.85]],
  [[-0.4, -1.1], [0.4, -1.1], [0.4, -0.4], [1.1, -0.4], [1.1, 0.4], [0.4, 0.4], [0.4, 1.1], [-0.4, 1.1], [-0.4, 0.4], [-1.1, 0.4], [-1.1, -0.4], [-0.4, -0.4]],
  [[-1, -1], [1, -1], [-1, 1], [1, 1]],
  [[1.1, 0], [-0.85, 1.1], [-0.85, -1.1]],
  [[-1.1, 0], [0.85, -1.1], [0.85, 1.1]],
];

/** Each outline is used twice, filled and then hollow, so that a request and its reply often share one. */
export const SHAPE_COUNT = 2 * OUTLINES.length;

/** Draws the symbol number `shape`, or PLAIN, with a radius of about `size`. */
export function drawSymbol(context, x, y, size, shape, colour, theme) {
  if (shape === PLAIN) return disc(context, x, y, Math.min(size, 4), colour);
  const hollow = shape % 2 === 1;
  const reach = hollow ? size - 1 : size;
  context.beginPath();
  for (const [dx, dy] of OUTLINES[shape >> 1]) context.lineTo(x + dx * reach, y + dy * reach);
  context.closePath();
  context.fillStyle = hollow ? theme.surface : colour;
  context.fill();
  if (!hollow) return undefined;
  Object.assign(context, { strokeStyle: colour, lineWidth: Math.max(1.5, size * 0.28), lineJoin: "round" });
  return context.stroke();
}
