// A 2D context that paints nothing: it keeps the texts and a checksum of all calls, and measures text by a fixed metric.

import { letters, mix, word } from "./checksum.js";

const PATH_CALLS = ["moveTo", "lineTo", "arc", "arcTo", "ellipse", "rect", "roundRect", "bezierCurveTo", "quadraticCurveTo", "closePath"];
const OTHER_CALLS = ["beginPath", "fill", "stroke", "clip", "fillRect", "strokeRect", "clearRect", "strokeText", "translate", "rotate", "scale", "transform", "setLineDash"];
const STYLES = {
  fillStyle: "#000000", strokeStyle: "#000000", font: "10px sans-serif", globalAlpha: 1, lineWidth: 1, lineCap: "butt", lineJoin: "miter", lineDashOffset: 0,
  textAlign: "start", textBaseline: "alphabetic", globalCompositeOperation: "source-over", shadowBlur: 0, shadowColor: "", shadowOffsetX: 0, shadowOffsetY: 0,
};
const LETTER_EM = 0.53;
const contexts = new WeakMap();

/** The contexts of the page's canvases that were drawn on. Whoever reads them clears this. */
export const drawnOn = new Set();

class Recorder {
  checksum = 0;

  add(code, values) {
    let sum = word(this.checksum, code);
    for (let at = 0; at < values.length; at += 1) sum = mix(sum, values[at]);
    this.checksum = sum;
  }
}

class Path extends Recorder {
  constructor(...from) {
    super();
    this.add(0, from);
  }
}

class Context extends Recorder {
  calls = 0;
  texts = new Set();
  #saved = [];
  style = { ...STYLES, ratio: 1 };

  constructor(canvas) {
    super();
    this.canvas = canvas;
  }

  add(code, values) {
    if (this.calls === 0 && this.canvas instanceof Element) drawnOn.add(this);
    this.calls += 1;
    super.add(code, values);
  }

  save() {
    this.#saved.push({ ...this.style });
    this.add(1, []);
  }

  restore() {
    this.style = this.#saved.pop() ?? this.style;
    this.add(2, []);
  }

  fillText(...values) {
    this.texts.add(String(values[0]));
    this.add(3, values);
  }

  setTransform(...values) {
    this.style.ratio = values[0];
    this.add(4, values);
  }

  getTransform() {
    return { a: this.style.ratio };
  }

  measureText(text) {
    const size = Number(/([\d.]+)px/.exec(this.style.font)[1]);
    return { width: String(text).length * size * LETTER_EM, actualBoundingBoxAscent: 0.7 * size, actualBoundingBoxDescent: 0.2 * size };
  }

  createPattern(canvas) {
    const pattern = new Path(canvas.getContext("2d"));
    return Object.assign(pattern, { setTransform: ({ a, d, e, f }) => pattern.add(5, [a, d, e, f]) });
  }

  getImageData(_x, _y, width, height) {
    return new ImageData(width, height);
  }

  putImageData({ data }) {
    this.add(6, [{ checksum: new Int32Array(data.buffer).reduce(word, 0) }]);
  }

  drawImage(canvas, ...place) {
    this.add(7, [canvas.getContext("2d"), ...place]);
  }
}

for (const [kind, names] of [[Path, [...PATH_CALLS, "addPath"]], [Context, [...PATH_CALLS, ...OTHER_CALLS]]]) {
  for (const name of names) {
    const code = letters(0, name);
    kind.prototype[name] = function (...values) {
      this.add(code, values);
    };
  }
}

for (const name of Object.keys(STYLES)) {
  const code = letters(0, name);
  Object.defineProperty(Context.prototype, name, {
    get() {
      return this.style[name];
    },
    set(value) {
      this.style[name] = value;
      this.add(code, [value]);
    },
  });
}

function getContext() {
  if (!contexts.has(this)) contexts.set(this, new Context(this));
  return contexts.get(this);
}

globalThis.HTMLCanvasElement.prototype.getContext = globalThis.OffscreenCanvas.prototype.getContext = getContext;
globalThis.Path2D = Path;
