// Drawing primitives of the architecture picture, for a canvas or the SVG export.
// Colours are keys of the theme, or CSS colours.

import { fitText, roundRect } from "../../../lib/canvas.js";

const paths = new Map();
const widths = new Map();
const MOST_WIDTHS = 10_000;
const SHRINK = 0.85; // text gets this much smaller before it is cut

export class Pen {
  constructor(context, theme) {
    this.context = context;
    this.theme = theme;
  }

  colour(name) {
    return this.theme[name] ?? name;
  }

  /**
   * Calls `draw` with the origin at (x, y), scaled by `zoom`, and restores the state afterwards.
   */
  within({ x = 0, y = 0, zoom = 1, alpha = 1 }, draw) {
    const { context } = this;
    context.save();
    context.translate(x, y);
    context.scale(zoom, zoom);
    context.globalAlpha *= alpha;
    draw();
    context.restore();
  }

  #font(size, bold) {
    this.context.font = `${bold ? 700 : 400} ${size}px ${this.theme.font}`;
  }

  /** The width of spans [[text, colour, bold]]. */
  widthOf(spans, size = 12) {
    let width = 0;
    for (const [text, , bold] of spans) width += this.#width(text, size, bold);
    return width;
  }

  /** Setting a context's font is slow, so a known width is looked up without it. */
  #width(text, size, bold) {
    const key = `${size} ${Boolean(bold)} ${text}`;
    if (!widths.has(key)) {
      if (widths.size >= MOST_WIDTHS) widths.clear();
      this.#font(size, bold);
      widths.set(key, this.context.measureText(text).width);
    }
    return widths.get(key);
  }

  /**
   * Writes spans [[text, colour, bold]] on the baseline `y`, at most `width` wide.
   * Returns the width used.
   */
  spans(spans, x, y, { size = 12, align = "left", width = Infinity, least = size * SHRINK } = {}) {
    const { context } = this;
    const natural = this.widthOf(spans, size);
    const fitted =
      natural > width + 0.01
        ? Math.min(
            size,
            Math.max(Math.ceil(least * 2), Math.floor((2 * size * width) / natural)) / 2,
          )
        : size;
    const used = Math.min(width, fitted === size ? natural : this.widthOf(spans, fitted));
    const left = x - used * { left: 0, center: 0.5, right: 1 }[align];
    let done = 0;
    context.textAlign = "left";
    context.textBaseline = "alphabetic";
    for (const [text, colour, bold] of spans) {
      this.#font(fitted, bold);
      const whole = this.#width(text, fitted, bold);
      // a cut may split a pair
      const shown =
        whole <= used - done + 0.01
          ? text
          : fitText(context, text, used - done).replace(/\p{Surrogate}/u, "");
      context.fillStyle = this.colour(colour);
      context.fillText(shown, left + done, y);
      done += whole;
      if (shown !== text) break;
    }
    return used;
  }

  text(text, x, y, { colour = "ink3", bold = false, ...options } = {}) {
    return this.spans([[text, colour, bold]], x, y, options);
  }

  /**
   * `text` as at most `most` lines of `width`; the last line takes the rest.
   * Breaks after spaces and separators, else anywhere.
   */
  wrap(text, width, { size = 12, bold = false, most = 2 } = {}) {
    const fits = (line) => this.widthOf([[line.trimEnd(), "", bold]], size) <= width;
    const words = (
      text.match(/[\u2e80-\u9fff][，。：；”）]*|[^\s_\u2e80-\u9fff-]+[\s_-]*|[\s_-]+/gu) ?? []
    ).flatMap((word) => (fits(word) ? [word] : [...word]));
    const lines = [""];
    for (const word of words) {
      if (lines.at(-1) && lines.length < most && !fits(lines.at(-1) + word)) lines.push("");
      lines[lines.length - 1] += word;
    }
    return lines.map((line) => line.trimEnd());
  }

  /**
   * Writes `text` on two lines, the first on the baseline `y`.
   * Where a break at a separator leaves too much for the second, they are halves.
   */
  lines(text, x, y, options) {
    const { size, bold, width, least } = options;
    const [wrapped, signs] = [this.wrap(text, width, { size, bold }), [...text]];
    const halves = [
      signs.slice(0, signs.length >> 1).join(""),
      signs.slice(signs.length >> 1).join(""),
    ];
    const lines = this.widthOf([[wrapped.at(-1), "", bold]], least) <= width ? wrapped : halves;
    lines.forEach((line, row) => this.text(line, x, y + 1.08 * size * row, options));
  }

  box({ x, y, width, height }, radius, style) {
    if (!(width > 0 && height > 0)) return;
    roundRect(this.context, x, y, width, height, radius);
    this.paint(style);
  }

  disc(x, y, radius, style) {
    this.context.beginPath();
    this.context.arc(x, y, radius, 0, 2 * Math.PI);
    this.paint(style);
  }

  line(points, style) {
    this.context.beginPath();
    this.trace(points);
    this.paint(style);
  }

  /** Adds a polyline to the current path. */
  trace(points) {
    this.context.moveTo(points[0][0], points[0][1]);
    for (let at = 1; at < points.length; at += 1) this.context.lineTo(points[at][0], points[at][1]);
  }

  /** Fills and strokes the current path. */
  paint({ fill, stroke, weight = 1, dash, cap = "butt" }) {
    const { context } = this;
    if (fill) {
      context.fillStyle = this.colour(fill);
      context.fill();
    }
    if (!stroke) return;
    Object.assign(context, {
      strokeStyle: this.colour(stroke),
      lineWidth: weight,
      lineCap: cap,
      lineJoin: "round",
    });
    if (dash) context.setLineDash(dash);
    context.stroke();
    if (dash) context.setLineDash([]);
  }

  /** A bar of segments [[share, colour]] on a track. */
  bar(box, segments, { radius = box.height / 2, track = "line" } = {}) {
    const shown = segments.filter(([share]) => share > 0);
    if (shown.reduce((sum, [share]) => sum + share, 0) < 0.999)
      this.box(box, radius, { fill: track });
    let used = 0;
    shown.forEach(([share, fill], index) => {
      const width = Math.min(box.width - used, Math.max(2 * radius, share * box.width));
      this.box(
        { ...box, x: box.x + used, width: width - (index < shown.length - 1 ? 1.5 : 0) },
        radius,
        { fill },
      );
      used += width;
    });
  }

  /** Strokes the path `data` of a 24 x 24 icon, `size` wide. */
  icon(data, x, y, size, colour, weight = 1.8) {
    const { context } = this;
    this.within({ x, y, zoom: size / 24 }, () => {
      Object.assign(context, {
        strokeStyle: this.colour(colour),
        lineWidth: weight,
        lineCap: "round",
        lineJoin: "round",
      });
      if (context.strokePathData) return context.strokePathData(data);
      if (!paths.has(data)) paths.set(data, new Path2D(data));
      return context.stroke(paths.get(data));
    });
  }

  /** The width of a pill {text, sign, bold}. */
  pillWidth({ text, sign, bold = true }, size = 12) {
    return this.widthOf([[text, "", bold]], size) + size * (sign ? 2.9 : 1.4);
  }

  /**
   * A pill {text, sign, fill, ink, stroke, bold} that starts at `x` and is centred on `y`.
   * Returns its width.
   */
  pill(pill, x, y, { size = 12, width = Infinity } = {}) {
    const { text, sign, fill, ink = "surface", stroke, bold = true } = pill;
    const [used, height, indent] = [
      Math.min(width, this.pillWidth(pill, size)),
      size * 1.7,
      size * (sign ? 2.1 : 0.7),
    ];
    this.box({ x, y: y - height / 2, width: used, height }, height / 2, { fill, stroke });
    if (sign) this.icon(sign, x + size * 0.65, y - size * 0.55, size * 1.1, ink, 2.2);
    this.text(text, x + indent, y + size * 0.35, {
      size,
      bold,
      colour: ink,
      width: used - indent - size * 0.5,
    });
    return used;
  }
}
