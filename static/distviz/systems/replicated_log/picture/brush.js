// A canvas pen with the shapes that this picture repeats: boxes, labels that fit their space, and
// offset markers.

import { fitText, roundRect, textWidth } from "../../../lib/canvas.js";
import { CanvasPen } from "../../../marks/pen.js";

export class Brush extends CanvasPen {
  /** The text colour of a tone. */
  ink(tone) {
    const { failed, unknown, ink, ink2 } = this.theme;
    return { bad: failed, warn: unknown, strong: ink, active: ink }[tone] ?? ink2;
  }

  /** The background colour of a tone. */
  tint(tone, otherwise) {
    return { bad: this.theme.failedSoft, warn: this.theme.unknownSoft }[tone] ?? otherwise;
  }

  box({ x, y, width, height }, { fill, stroke, dash, radius = 6, line = 1, alpha = 1 }) {
    const { context } = this;
    if (width <= 0 || height <= 0) return;
    if (fill) this.rect(x, y, width, height, fill, alpha, radius);
    if (!stroke || width <= line || height <= line) return;
    roundRect(context, x + line / 2, y + line / 2, width - line, height - line, radius);
    Object.assign(context, { strokeStyle: stroke, lineWidth: line });
    context.setLineDash(dash ? [3, 2] : []);
    context.stroke();
    context.setLineDash([]);
  }

  width(text, size = 11, weight = 400) {
    this.context.font = `${weight} ${size}px ${this.theme.font}`;
    return textWidth(this.context, text);
  }

  /**
   * Writes the first of `texts` that fits into `room`.
   * If none does, the last is truncated, or with `whole` omitted. Returns the width used.
   */
  label(
    x,
    y,
    texts,
    {
      room = Infinity,
      size = 11,
      weight = 400,
      colour = this.theme.ink2,
      align = "left",
      whole = false,
    } = {},
  ) {
    const options = [texts].flat().filter(Boolean);
    const fitting = options.find((option) => this.width(option, size, weight) <= room);
    const text =
      fitting ?? (whole || !options.length ? "" : fitText(this.context, options.at(-1), room));
    if (!text) return 0;
    Object.assign(this.context, { fillStyle: colour, textAlign: align, textBaseline: "middle" });
    this.context.fillText(text, x, y + 0.5);
    return textWidth(this.context, text);
  }

  /** A triangle that points up at (x, y): filled for a committed offset, hollow for a position. */
  marker(x, y, filled, colour) {
    this.poly([x, y, x - 6, y + 10, x + 6, y + 10], colour);
    if (!filled) this.poly([x, y + 3, x - 3.4, y + 8.5, x + 3.4, y + 8.5], this.theme.surface);
  }

  /** A request is an amber dot and a response a blue diamond. */
  message(x, y, isResponse) {
    if (isResponse) this.poly([x, y - 4.5, x + 4.5, y, x, y + 4.5, x - 4.5, y], this.theme.ok);
    else this.ring(x, y, 3.5, null, 0, this.theme.unknown);
  }
}
