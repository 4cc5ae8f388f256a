// Text drawing helpers.

import { fitText, textWidth } from "../../lib/canvas.js";

/** Draws `text` vertically centred on y and truncated to `room`. Returns its width. */
export function caption(
  context,
  text,
  x,
  y,
  theme,
  { size = 12, weight = 500, colour = theme.ink2, align = "left", room = Infinity } = {},
) {
  context.font = `${weight} ${size}px ${theme.font}`;
  context.textAlign = align;
  context.textBaseline = "middle";
  context.fillStyle = colour;
  const fitted = fitText(context, text, room);
  context.fillText(fitted, x, y);
  return textWidth(context, fitted);
}

/** Whether `text` fits without truncation. */
export function fits(context, text, theme, { size = 12, weight = 500, room }) {
  context.font = `${weight} ${size}px ${theme.font}`;
  return textWidth(context, text) <= room;
}
