// A finding or a whole report as a self-contained image, in the page's theme and at a size that does not depend on the window.

import { saveBlob } from "../controls/file_transfer.js";
import { readTheme } from "../lib/canvas.js";
import { html, render } from "../lib/html.js";
import { FindingChart, isLoneFigure } from "./finding_chart.js";

const SVG = "http://www.w3.org/2000/svg";
const [COLUMN, MARGIN, GAP] = [560, 24, 36];
const PNG_SCALE = 3;
const MAX_NAME = 80;
const LEGEND_LINE = 20;
const HEADLINE = { size: 22, weight: 700, ink: "ink" };
const TITLE = { size: 16, weight: 700, ink: "ink" };
const BODY = { size: 13, weight: 400, ink: "ink2" };
const SMALL = { size: 12, weight: 400, ink: "ink3" };

/** What style/report.css may set on a chart's elements. */
const PAINT = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "stroke-linejoin", "font-size", "font-weight"];

/** {source, width, height} of one finding: its title, chart and legend, above the conditions of its report. */
export function findingPicture(finding, report, lanes) {
  const picture = new Picture(COLUMN, finding.title);
  const bottom = picture.legend(lanes, picture.finding(finding, report, lanes, MARGIN, MARGIN));
  return picture.finish(picture.text(report.conditions, SMALL, MARGIN, bottom, COLUMN));
}

/** The same for the verdict and all findings, in two columns. */
export function reportPicture(report, lanes) {
  const width = 2 * COLUMN + GAP;
  const picture = new Picture(width, report.headline);
  let y = picture.text(report.headline, HEADLINE, MARGIN, MARGIN, width);
  for (const line of [report.conditions, report.basis, ...report.warnings]) y = picture.text(line, BODY, MARGIN, y, width);
  y = picture.legend(lanes, y);
  for (let first = 0; first < report.findings.length; first += 2) {
    const top = picture.rule(y);
    const row = report.findings.slice(first, first + 2);
    y = Math.max(...row.map((finding, column) => picture.finding(finding, report, lanes, MARGIN + column * (COLUMN + GAP), top)));
  }
  return picture.finish(y);
}

/** Saves `picture` in a file named after `title`. extension: "svg" or "png". */
export async function savePicture(picture, title, extension) {
  const name = [...title.replace(/[^\p{L}\p{N}]+/gu, "-")].slice(0, MAX_NAME).join("").replace(/^-|-$/g, "");
  saveBlob(`${name}.${extension}`, extension === "png" ? await rasterise(picture) : new Blob([picture.source], { type: "image/svg+xml" }));
}

async function rasterise({ source, width, height }) {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(source)}`; // the server's content security policy allows no blob: image
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: width * PNG_SCALE, height: height * PNG_SCALE });
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
}

/** An SVG that is filled from the top. Each method that draws returns the y below what it drew. */
class Picture {
  constructor(width, title) {
    this.width = width;
    this.theme = readTheme();
    this.measure = document.createElement("canvas").getContext("2d");
    this.root = element("svg", { role: "img", "font-family": this.theme.font });
    this.root.append(element("title", {}, title), element("rect", { width: "100%", height: "100%", fill: this.theme.surface }));
  }

  /** Wraps `text` to `width`. Draws nothing if it is empty. */
  text(text, { size, weight, ink }, x, top, width) {
    if (!text) return top;
    this.measure.font = `${weight} ${size}px ${this.theme.font}`;
    const [lines, pitch] = [wrap(this.measure, text, width), Math.round(1.4 * size)];
    const look = { x, "font-size": size, "font-weight": weight, fill: this.theme[ink] };
    this.root.append(...lines.map((line, index) => element("text", { ...look, y: top + size + index * pitch }, line)));
    return top + lines.length * pitch + 4;
  }

  finding(finding, { marks }, lanes, x, top) {
    const { title, detail, chart } = finding;
    const below = this.text(detail, BODY, x, this.text(title, TITLE, x, top, COLUMN), COLUMN);
    if (!chart || isLoneFigure(chart)) return below;
    const y = this.text(chart.title === title ? "" : chart.title, SMALL, x, below + 4, COLUMN);
    const { group, height } = drawChart({ chart, finding, lanes, marks });
    group.setAttribute("transform", `translate(${x} ${y})`);
    this.root.append(group);
    return y + height + 10;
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
        if (!index) this.root.append(element("path", { d: shape, fill, transform: `translate(${MARGIN + x + 5} ${y})` }));
        this.root.append(element("text", { x: MARGIN + x + 16, y: y + 4, fill, "font-size": 12, "font-weight": 700 }, line));
        x += Math.ceil(width) + 20;
      }
    }
    return y + LEGEND_LINE / 2 + 4;
  }

  rule(top) {
    this.root.append(element("path", { d: `M${MARGIN} ${top + 8.5}h${this.width}`, stroke: this.theme.line }));
    return top + 22;
  }

  finish(bottom) {
    const [width, height] = [this.width + 2 * MARGIN, Math.ceil(bottom) + MARGIN / 2];
    setAttributes(this.root, { width, height, viewBox: `0 0 ${width} ${height}` });
    // Users' titles may hold characters that XML forbids.
    const source = new XMLSerializer().serializeToString(this.root).replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, "");
    return { source, width, height };
  }
}

/** Renders the chart out of sight, and copies it with the stylesheet's colours as attributes. */
function drawChart(props) {
  const card = Object.assign(document.createElement("div"), { className: `report-card is-${props.finding.severity}`, hidden: true });
  document.body.append(card);
  try {
    render(html`<${FindingChart} ...${props} width=${COLUMN} />`, card);
    const drawn = card.querySelector("svg");
    const group = element("g", {});
    group.append(...[...drawn.children].flatMap(paintedCopies));
    return { group, height: Number(drawn.getAttribute("height")) };
  } finally {
    render(null, card);
    card.remove();
  }
}

/** A text's halo becomes a copy behind it, because office programs ignore `paint-order`. */
function paintedCopies(original) {
  const copy = original.cloneNode(original.children.length === 0);
  const style = getComputedStyle(original);
  copy.removeAttribute("class");
  setAttributes(copy, Object.fromEntries(PAINT.map((name) => [name, style.getPropertyValue(name)])));
  copy.append(...[...original.children].flatMap(paintedCopies));
  if (original.tagName !== "text" || style.stroke === "none") return [copy];
  const halo = setAttributes(copy.cloneNode(true), { "aria-hidden": "true" });
  return [halo, setAttributes(copy, { stroke: "none" })];
}

/** Lines of at most `width` in the context's font. Chinese may break after any character, but not before its punctuation. */
function wrap(context, text, width) {
  const lines = [""];
  for (const word of text.match(/[^\s\u2e80-\uffef]{1,40}\s*|[^][，。；：、）]*\s*/gu) ?? []) {
    if (lines.at(-1) && context.measureText(lines.at(-1) + word.trimEnd()).width > width) lines.push("");
    lines[lines.length - 1] += word;
  }
  return lines.map((line) => line.trimEnd());
}

function element(name, attributes, text = "") {
  return setAttributes(Object.assign(document.createElementNS(SVG, name), { textContent: text }), attributes);
}

function setAttributes(node, attributes) {
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  return node;
}
