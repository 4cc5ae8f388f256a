// A self-contained SVG of texts and charts in the page's theme, which can be saved as
// it is or as PNG.

import { saveBlob } from "../controls/file_transfer.js";
import { readTheme } from "../lib/canvas.js";

const SVG = "http://www.w3.org/2000/svg";
export const MARGIN = 24;
const PNG_SCALE = 3;
const MAX_NAME = 80;
const LEGEND_LINE = 20;
export const HEADLINE = { size: 22, weight: 700, ink: "ink" };
export const TITLE = { size: 16, weight: 700, ink: "ink" };
export const BODY = { size: 13, weight: 400, ink: "ink2" };
export const SMALL = { size: 12, weight: 400, ink: "ink3" };

/** What a stylesheet may set on a chart's elements. */
const PAINT = [
  "fill",
  "fill-opacity",
  "stroke",
  "stroke-width",
  "stroke-dasharray",
  "stroke-linejoin",
  "font-size",
  "font-weight",
];

/** Saves `picture` in a file named after `title`. extension: "svg" or "png". */
export async function savePicture(picture, title, extension) {
  const name = [...title.replace(/[^\p{L}\p{N}]+/gu, "-")]
    .slice(0, MAX_NAME)
    .join("")
    .replace(/^-|-$/g, "");
  saveBlob(
    `${name}.${extension}`,
    extension === "png"
      ? await rasterise(picture)
      : new Blob([picture.source], { type: "image/svg+xml" }),
  );
}

async function rasterise({ source, width, height }) {
  const image = new Image();
  // the server's content security policy allows no blob: image
  image.src = `data:image/svg+xml,${encodeURIComponent(source)}`;
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), {
    width: width * PNG_SCALE,
    height: height * PNG_SCALE,
  });
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
}

/** An SVG that is filled from the top. Each method that draws returns the y below what it drew. */
export class Picture {
  constructor(width, title) {
    this.width = width;
    this.theme = readTheme();
    this.measure = document.createElement("canvas").getContext("2d");
    this.root = element("svg", { role: "img", "font-family": this.theme.font });
    this.root.append(
      element("title", {}, title),
      element("rect", { width: "100%", height: "100%", fill: this.theme.surface }),
    );
  }

  /** Wraps `text` to `width`. Draws nothing if it is empty. */
  text(text, { size, weight, ink }, x, top, width) {
    if (!text) return top;
    this.measure.font = `${weight} ${size}px ${this.theme.font}`;
    const [lines, pitch] = [wrap(this.measure, text, width), Math.round(1.4 * size)];
    const look = { x, "font-size": size, "font-weight": weight, fill: this.theme[ink] };
    this.root.append(
      ...lines.map((line, index) =>
        element("text", { ...look, y: top + size + index * pitch }, line),
      ),
    );
    return top + lines.length * pitch + 4;
  }

  /** The lanes' shapes and whole titles, which a chart may shorten. A single lane needs none. */
  legend(lanes, top) {
    if (lanes.length < 2) return top;
    const tokens = getComputedStyle(document.documentElement);
    this.measure.font = `700 12px ${this.theme.font}`;
    let [x, y] = [0, top + LEGEND_LINE / 2];
    for (const { title, colour, shape } of lanes) {
      const fill = tokens.getPropertyValue(colour.slice("var(".length, -1)).trim();
      for (const [index, line] of wrap(this.measure, title, this.width - 16).entries()) {
        const width = 16 + this.measure.measureText(line).width;
        if (x && (index || x + width > this.width)) [x, y] = [0, y + LEGEND_LINE];
        if (!index)
          this.root.append(
            element("path", { d: shape, fill, transform: `translate(${MARGIN + x + 5} ${y})` }),
          );
        this.root.append(
          element(
            "text",
            { x: MARGIN + x + 16, y: y + 4, fill, "font-size": 12, "font-weight": 700 },
            line,
          ),
        );
        x += Math.ceil(width) + 20;
      }
    }
    return y + LEGEND_LINE / 2 + 4;
  }

  /** A copy of what the page's `svg` shows. */
  drawing(svg, x, top) {
    const group = element("g", { transform: `translate(${x} ${top})` });
    group.append(...[...svg.children].flatMap(paintedCopies));
    this.root.append(group);
    return top + Number(svg.getAttribute("height"));
  }

  shape(name, attributes) {
    this.root.append(element(name, attributes));
  }

  rule(top) {
    this.root.append(
      element("path", { d: `M${MARGIN} ${top + 8.5}h${this.width}`, stroke: this.theme.line }),
    );
    return top + 22;
  }

  finish(bottom) {
    const [width, height] = [this.width + 2 * MARGIN, Math.ceil(bottom) + MARGIN / 2];
    setAttributes(this.root, { width, height, viewBox: `0 0 ${width} ${height}` });
    // Users' titles may hold characters that XML forbids.
    const source = new XMLSerializer()
      .serializeToString(this.root)
      .replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, "");
    return { source, width, height };
  }
}

/** A text's halo becomes a copy behind it, because office programs ignore `paint-order`. */
function paintedCopies(original) {
  const copy = original.cloneNode(original.children.length === 0);
  const style = getComputedStyle(original);
  copy.removeAttribute("class");
  setAttributes(
    copy,
    Object.fromEntries(PAINT.map((name) => [name, style.getPropertyValue(name)])),
  );
  copy.append(...[...original.children].flatMap(paintedCopies));
  if (original.tagName !== "text" || style.stroke === "none") return [copy];
  const halo = setAttributes(copy.cloneNode(true), { "aria-hidden": "true" });
  return [halo, setAttributes(copy, { stroke: "none" })];
}

/**
 * Lines of at most `width` in the context's font.
 * Chinese may break after any character, but not before its punctuation.
 */
function wrap(context, text, width) {
  const lines = [""];
  for (const word of text.match(/[^\s\u2e80-\uffef]{1,40}\s*|[^][，。；：、）]*\s*/gu) ?? []) {
    if (lines.at(-1) && context.measureText(lines.at(-1) + word.trimEnd()).width > width)
      lines.push("");
    lines[lines.length - 1] += word;
  }
  return lines.map((line) => line.trimEnd());
}

function element(name, attributes, text = "") {
  return setAttributes(
    Object.assign(document.createElementNS(SVG, name), { textContent: text }),
    attributes,
  );
}

function setAttributes(node, attributes) {
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  return node;
}
