// A 2D context that paints nothing: it keeps the marks (shapes and texts) of its latest frame, and
// measures text by a fixed metric.

import { checkText, round } from "./text.js";

const STYLES = {
  fillStyle: "#000000",
  strokeStyle: "#000000",
  font: "10px sans-serif",
  globalAlpha: 1,
  lineWidth: 1,
  lineCap: "butt",
  lineJoin: "miter",
  lineDashOffset: 0,
  textAlign: "start",
  textBaseline: "alphabetic",
  globalCompositeOperation: "source-over",
  shadowBlur: 0,
  shadowColor: "",
  shadowOffsetX: 0,
  shadowOffsetY: 0,
};
const LETTER_EM = 0.53;
const ASCENT_EM = { top: 0.1, middle: 0.6, alphabetic: 0.9, bottom: 1.1 };
const contexts = new WeakMap();

/** The contexts of the page's canvases that were drawn on. Whoever reads them clears this. */
export const drawnOn = new Set();

/** Keeps the kinds of its segments, and the points that span them. */
class Path {
  kinds = new Set();
  points = [];

  constructor(svgData) {
    if (svgData) this.extend("icon", 0, 0);
  }

  extend(kind, ...points) {
    if (!points.every(Number.isFinite)) return this; // as a real canvas does
    this.kinds.add(kind);
    this.points.push(...points);
    return this;
  }

  moveTo(x, y) {
    if (Number.isFinite(x + y)) this.points.push(x, y);
  }

  lineTo(x, y) {
    this.extend("line", x, y);
  }

  arc(x, y, radius, from, to) {
    const kind =
      Math.abs(to - from) > 6.28 ? "circle" : `arc ${round(((to - from) * 180) / Math.PI)}°`;
    this.extend(kind, x - radius, y - radius, x + radius, y + radius);
  }

  arcTo(x1, y1, x2, y2, radius) {
    this.extend(`corner r${round(radius)}`, x1, y1, x2, y2);
  }

  ellipse(x, y, radiusX, radiusY) {
    this.extend("ellipse", x - radiusX, y - radiusY, x + radiusX, y + radiusY);
  }

  rect(x, y, width, height) {
    return this.extend("rect", x, y, x + width, y + height);
  }

  roundRect(x, y, width, height, radii = 0) {
    const corners = Array.isArray(radii) ? radii.map((radius) => round(radius)) : round(radii);
    this.extend(`rect r${corners}`, x, y, x + width, y + height);
  }

  bezierCurveTo(...points) {
    this.extend("curve", ...points);
  }

  quadraticCurveTo(...points) {
    this.extend("curve", ...points);
  }

  addPath({ kinds, points }) {
    for (const kind of kinds) this.kinds.add(kind);
    this.points = this.points.concat(points);
  }

  closePath() {}
}

class Context extends Path {
  marks = [];
  style = { ...STYLES, dash: [], matrix: [1, 0, 0, 1, 0, 0] };
  #saved = [];
  #frame_ms = null;

  constructor(canvas) {
    super();
    this.canvas = canvas;
  }

  #beginFrame() {
    if (this.#frame_ms !== performance.now()) this.marks = [];
    this.#frame_ms = performance.now();
    if (this.canvas instanceof Element) drawnOn.add(this);
  }

  #mark(paint, { kinds, points }, text) {
    this.#beginFrame();
    const { fillStyle, strokeStyle, globalAlpha, lineWidth, dash, font, textAlign, matrix } =
      this.style;
    const colour = paint === "stroke" ? strokeStyle : fillStyle;
    if (points.length)
      this.marks.push({
        paint,
        kinds,
        points,
        text,
        colour,
        globalAlpha,
        lineWidth,
        dash,
        font,
        textAlign,
        matrix,
      });
  }

  save() {
    this.#saved.push({ ...this.style });
  }

  restore() {
    this.style = this.#saved.pop() ?? this.style;
  }

  beginPath() {
    this.kinds = new Set();
    this.points = [];
  }

  fill(path) {
    this.#mark("fill", path instanceof Path ? path : this);
  }

  stroke(path = this) {
    this.#mark("stroke", path);
  }

  clip(path) {
    this.#mark("clip", path instanceof Path ? path : this);
  }

  fillRect(...box) {
    this.fill(new Path().rect(...box));
  }

  strokeRect(...box) {
    this.stroke(new Path().rect(...box));
  }

  clearRect() {
    this.#beginFrame();
  }

  fillText(text, x, y) {
    checkText(String(text));
    this.#mark("text", { points: [x, y] }, String(text));
  }

  strokeText(_text, x, y) {
    this.stroke(new Path().extend("text halo", x, y));
  }

  setLineDash(dash) {
    this.style.dash = dash;
  }

  setTransform(...matrix) {
    this.style.matrix = matrix;
  }

  getTransform() {
    return { a: this.style.matrix[0] };
  }

  transform(a, b, c, d, e, f) {
    const [A, B, C, D, E, F] = this.style.matrix;
    this.setTransform(
      A * a + C * b,
      B * a + D * b,
      A * c + C * d,
      B * c + D * d,
      A * e + C * f + E,
      B * e + D * f + F,
    );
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

  measureText(text) {
    const size = Number(/([\d.]+)px/.exec(this.style.font)[1]);
    return {
      width: String(text).length * size * LETTER_EM,
      actualBoundingBoxAscent: 0.7 * size,
      actualBoundingBoxDescent: 0.2 * size,
      fontBoundingBoxAscent: (ASCENT_EM[this.style.textBaseline] ?? ASCENT_EM.alphabetic) * size,
    };
  }

  createPattern() {
    return { setTransform() {}, toString: () => "pattern" };
  }

  getImageData(_x, _y, width, height) {
    return new ImageData(width, height);
  }

  putImageData(_image, x, y) {
    this.#mark("copy", new Path().extend("pixels", x, y));
  }

  drawImage(_canvas, x, y) {
    this.#mark("copy", new Path().extend("image", x, y));
  }
}

for (const name of Object.keys(STYLES)) {
  Object.defineProperty(Context.prototype, name, {
    get() {
      return this.style[name];
    },
    set(value) {
      this.style[name] = value;
    },
  });
}

function getContext() {
  if (!contexts.has(this)) contexts.set(this, new Context(this));
  return contexts.get(this);
}

globalThis.HTMLCanvasElement.prototype.getContext =
  globalThis.OffscreenCanvas.prototype.getContext = getContext;
globalThis.Path2D = Path;
