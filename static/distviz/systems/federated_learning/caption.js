// Words on a picture, in one call.

import { fitText, textWidth } from "../../lib/canvas.js";

/** Write `text` with its middle at the height y, cut to `room`. Returns how wide it is. */
export function caption(context, text, x, y, theme, { size = 12, weight = 500, colour = theme.ink2, align = "left", room = Infinity } = {}) {
  context.font = `${weight} ${size}px ${theme.font}`;
  context.textAlign = align;
  context.textBaseline = "middle";
  context.fillStyle = colour;
  const fitted = fitText(context, text, room);
  context.fillText(fitted, x, y);
  return textWidth(context, fitted);
}

/** Whether `text` can be written in full. */
export function fits(context, text, theme, { size = 12, weight = 500, room }) {
  context.font = `${weight} ${size}px ${theme.font}`;
  return textWidth(context, text) <= room;
}
