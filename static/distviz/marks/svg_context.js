// An SVG backend for the subset of CanvasRenderingContext2D that marks and pictures use.
//
// Everything is drawn once: clearing a part of the canvas is a no-op, because nothing is there yet,
// and clearing all of it starts over.

import { escaped } from "./pen.js";

const ANCHORS = { left: "start", start: "start", center: "middle", right: "end", end: "end" };
const FULL_TURN = 2 * Math.PI;
const IDENTITY = [1, 0, 0, 1, 0, 0];
const KEPT = [
  "fillStyle",
  "strokeStyle",
  "globalAlpha",
  "lineWidth",
  "lineCap",
  "lineJoin",
  "font",
  "textAlign",
  "textBaseline",
  "matrix",
  "dash",
  "groups",
];
const FONT = /^(?:(italic) )?(\w+) ([\d.]+)px (.+)$/;

export class SvgContext {
  /**
   * `measure`: a canvas context, used to measure text and normalise colours.
   * `name`: the prefix of clip path ids.
   */
  constructor(measure, name) {
    Object.assign(this, {
      measure,
      name,
      clips: 0,
      colours: new Map(),
      rises: new Map(),
      stack: [],
      parts: [],
    });
    Object.assign(this, {
      fillStyle: "#000000",
      strokeStyle: "#000000",
      globalAlpha: 1,
      lineWidth: 1,
      lineCap: "butt",
      lineJoin: "miter",
      font: "400 10px sans-serif",
      textAlign: "left",
      textBaseline: "alphabetic",
      matrix: IDENTITY,
      dash: [],
      groups: 0,
    });
    this.beginPath();
  }

  /** The SVG elements drawn so far. */
  done() {
    return [...this.parts, ...Array(this.groups).fill("</g>")].join("\n");
  }

  // State

  save() {
    this.stack.push(Object.fromEntries(KEPT.map((name) => [name, this[name]])));
  }

  restore() {
    const before = this.stack.pop();
    if (!before) return;
    for (let open = this.groups; open > before.groups; open -= 1) this.parts.push("</g>");
    Object.assign(this, before);
  }

  /** Ignores the device pixel ratio, which a file does not have. */
  setTransform() {
    this.matrix = IDENTITY;
  }

  transform(a, b, c, d, e, f) {
    const [A, B, C, D, E, F] = this.matrix;
    this.matrix = [
      A * a + C * b,
      B * a + D * b,
      A * c + C * d,
      B * c + D * d,
      A * e + C * f + E,
      B * e + D * f + F,
    ];
  }

  translate(x, y) {
    this.transform(1, 0, 0, 1, x, y);
  }

  scale(x, y) {
    this.transform(x, 0, 0, y, 0, 0);
  }

  rotate(angle) {
    this.transform(Math.cos(angle), Math.sin(angle), -Math.sin(angle), Math.cos(angle), 0, 0);
  }

  setLineDash(dash) {
    this.dash = dash;
  }

  // Paths

  beginPath() {
    this.steps = [];
    /** The path as a basic SVG shape, if it is exactly one, so that it can be edited as such. */
    this.shape = null;
  }

  #add(step, shape = null) {
    this.shape = this.steps.length ? null : shape;
    this.steps.push(step);
  }

  moveTo(x, y) {
    this.#add(`M${px(x)} ${px(y)}`);
  }

  lineTo(x, y) {
    this.#add(`${this.steps.length ? "L" : "M"}${px(x)} ${px(y)}`);
  }

  quadraticCurveTo(...points) {
    this.#add(`Q${points.map(px).join(" ")}`);
  }

  bezierCurveTo(...points) {
    this.#add(`C${points.map(px).join(" ")}`);
  }

  closePath() {
    this.#add("Z");
  }

  rect(x, y, width, height) {
    this.#add(
      `M${px(x)} ${px(y)}h${px(width)}v${px(height)}h${px(-width)}Z`,
      box(x, y, width, height),
    );
  }

  roundRect(x, y, width, height, radius) {
    const r = Math.max(0, Math.min(radius, width / 2, height / 2));
    const across = width - 2 * r;
    const down = height - 2 * r;
    const corner = (dx, dy) => `a${px(r)} ${px(r)} 0 0 1 ${px(dx)} ${px(dy)}`;
    // Clockwise from the top edge: each edge, and the corner at its end.
    const outline = [
      `M${px(x + r)} ${px(y)}`,
      `h${px(across)}${corner(r, r)}`,
      `v${px(down)}${corner(-r, r)}`,
      `h${px(-across)}${corner(-r, -r)}`,
      `v${px(-down)}${corner(r, -r)}`,
      "Z",
    ];
    this.#add(outline.join(""), `${box(x, y, width, height)} rx="${px(r)}"`);
  }

  arc(x, y, radius, from, until, back = false) {
    this.ellipse(x, y, radius, radius, 0, from, until, back);
  }

  ellipse(x, y, across, down, turned, from, until, back = false) {
    const [cos, sin] = [Math.cos(turned), Math.sin(turned)];
    const at = (angle) => {
      const [dx, dy] = [across * Math.cos(angle), down * Math.sin(angle)];
      return `${px(x + dx * cos - dy * sin)} ${px(y + dx * sin + dy * cos)}`;
    };
    const arc = `A${px(across)} ${px(down)} ${px((turned * 180) / Math.PI)}`;
    const begin = `${this.steps.length ? "L" : "M"}${at(from)}`;
    const sweep = back ? from - until : until - from;
    if (sweep >= FULL_TURN - 1e-6) {
      // SVG omits an arc that ends where it starts, so a whole ellipse takes two halves.
      const shape = across === down ? `circle cx="${px(x)}" cy="${px(y)}" r="${px(across)}"` : null;
      return this.#add(`${begin}${arc} 1 1 ${at(from + Math.PI)}${arc} 1 1 ${at(from)}`, shape);
    }
    const angle = ((sweep % FULL_TURN) + FULL_TURN) % FULL_TURN;
    const largeFlag = angle > Math.PI ? 1 : 0;
    const clockwiseFlag = back ? 0 : 1;
    return this.#add(`${begin}${arc} ${largeFlag} ${clockwiseFlag} ${at(until)}`);
  }

  // Drawing

  fill() {
    if (!this.steps.length) return;
    const { colour, alpha } = this.#colour(this.fillStyle);
    this.filled = {
      steps: this.steps,
      count: this.steps.length,
      place: this.parts.length,
      alpha,
      style: `fill="${colour}"${faded("fill-opacity", alpha)}`,
    };
    this.#put(this.filled.style);
  }

  /** A stroke that directly follows a fill of the same path is merged into that element. */
  stroke() {
    if (!this.steps.length) return;
    const { steps, count, place, alpha, style } = this.filled ?? {};
    const same =
      steps === this.steps &&
      count === steps.length &&
      place === this.parts.length - 1 &&
      alpha === 1 &&
      this.globalAlpha === 1;
    if (same) this.parts.pop();
    this.#put(`${same ? style : 'fill="none"'} ${this.#edge()}`);
  }

  /** Strokes SVG path data, for which a canvas takes a Path2D. */
  strokePathData(data) {
    this.parts.push(`<path d="${data}" fill="none" ${this.#edge()}${this.#moved()}/>`);
  }

  fillRect(x, y, width, height) {
    const { colour, alpha } = this.#colour(this.fillStyle);
    this.parts.push(
      `<${box(x, y, width, height)} fill="${colour}"${faded("fill-opacity", alpha)}${this.#moved()}/>`,
    );
  }

  strokeRect(x, y, width, height) {
    this.parts.push(`<${box(x, y, width, height)} fill="none" ${this.#edge()}${this.#moved()}/>`);
  }

  clearRect(x, y) {
    if (x === 0 && y === 0 && !this.stack.length) this.parts = [];
  }

  clip() {
    this.clips += 1;
    const id = `${this.name}-clip-${this.clips}`;
    this.parts.push(
      `<clipPath id="${id}"><path d="${this.steps.join("")}"${this.#moved()}/></clipPath><g clip-path="url(#${id})">`,
    );
    this.groups += 1;
  }

  fillText(text, x, y) {
    const { colour, alpha } = this.#colour(this.fillStyle);
    this.#write(text, x, y, `fill="${colour}"${faded("fill-opacity", alpha)}`);
  }

  /** The halo behind a text, hidden from screen readers so that it is not read twice. */
  strokeText(text, x, y) {
    this.#write(text, x, y, `fill="none" ${this.#edge()} aria-hidden="true"`);
  }

  measureText(text) {
    this.measure.font = this.font;
    return this.measure.measureText(text);
  }

  #put(style) {
    const shape = this.shape ?? `path d="${this.steps.join("")}"`;
    this.parts.push(`<${shape} ${style}${this.#moved()}/>`);
  }

  #write(text, x, y, style) {
    if (String(text).trim() === "") return;
    const place = `x="${px(x)}" y="${px(y + this.#rise())}"`;
    this.parts.push(
      `<text ${place} ${this.#type()} ${style}${this.#moved()}>${escaped(text)}</text>`,
    );
  }

  /** The attributes of the font and the alignment, without those that are SVG's defaults. */
  #type() {
    const [, slant, weight, size, family] = FONT.exec(this.font);
    const anchor = ANCHORS[this.textAlign];
    let attributes = `font-family="${escaped(family)}" font-size="${size}"`;
    if (weight !== "400" && weight !== "normal") attributes += ` font-weight="${weight}"`;
    if (slant) attributes += ' font-style="italic"';
    if (anchor !== "start") attributes += ` text-anchor="${anchor}"`;
    return attributes;
  }

  /**
   * The offset from `textBaseline` down to the alphabetic baseline, which every SVG
   * renderer supports.
   */
  #rise() {
    const key = `${this.textBaseline}/${this.font}`;
    if (!this.rises.has(key)) {
      const { measure } = this;
      measure.font = this.font;
      const above = ["alphabetic", this.textBaseline].map((line) => {
        measure.textBaseline = line;
        return measure.measureText("x").fontBoundingBoxAscent;
      });
      measure.textBaseline = "alphabetic";
      this.rises.set(key, above[0] - above[1]);
    }
    return this.rises.get(key);
  }

  /** The attributes of a stroke, without those that are SVG's defaults. */
  #edge() {
    const { colour, alpha } = this.#colour(this.strokeStyle);
    let attributes = `stroke="${colour}" stroke-width="${px(this.lineWidth)}"`;
    attributes += faded("stroke-opacity", alpha);
    if (this.lineCap !== "butt") attributes += ` stroke-linecap="${this.lineCap}"`;
    if (this.lineJoin !== "miter") attributes += ` stroke-linejoin="${this.lineJoin}"`;
    if (this.dash.length) attributes += ` stroke-dasharray="${this.dash.map(px).join(" ")}"`;
    return attributes;
  }

  /** A colour in a portable notation, and its opacity. */
  #colour(written) {
    if (!this.colours.has(written)) {
      this.measure.fillStyle = "#000000";
      this.measure.fillStyle = written;
      const [, mixed, alpha = "1"] = /^rgba\((.+), ([\d.]+)\)$/.exec(this.measure.fillStyle) ?? [];
      this.colours.set(
        written,
        mixed
          ? { colour: `rgb(${mixed})`, alpha: Number(alpha) }
          : { colour: this.measure.fillStyle, alpha: 1 },
      );
    }
    const { colour, alpha } = this.colours.get(written);
    return { colour, alpha: alpha * this.globalAlpha };
  }

  #moved() {
    return this.matrix.every((value, index) => value === IDENTITY[index])
      ? ""
      : ` transform="matrix(${this.matrix.map((value) => Math.round(value * 1e5) / 1e5).join(" ")})"`;
  }
}

/** An SVG rectangle. A canvas accepts a negative width or height, but SVG does not. */
function box(x, y, width, height) {
  const left = Math.min(x, x + width);
  const top = Math.min(y, y + height);
  const size = `width="${px(Math.abs(width))}" height="${px(Math.abs(height))}"`;
  return `rect x="${px(left)}" y="${px(top)}" ${size}`;
}

function px(value) {
  return Math.round(value * 100) / 100;
}

function faded(name, alpha) {
  return alpha < 1 ? ` ${name}="${px(alpha)}"` : "";
}
