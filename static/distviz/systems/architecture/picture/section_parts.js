// What the sections and panels of several explanations are drawn with; see explanations.js.

import { RADIUS } from "./card.js";

/** The tinted lower end of a card, from `y` down. */
export function drawFooter(pen, { width, height }, y, fill) {
  pen.box({ x: 0, y, width, height: height - y }, RADIUS, { fill });
  pen.box({ x: 0, y, width, height: RADIUS }, 0, { fill });
}

/** A caption on the left and a value on the right. */
export function drawRow(pen, { x = 12, width }, y, left, right, size = 12) {
  const used = pen.spans(right, width - 12, y, { align: "right", width: 0.55 * width });
  pen.spans(left, x, y, { size, width: width - x - 18 - used, least: 10 });
}
