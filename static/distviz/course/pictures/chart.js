// Lines over time, each with its name and its latest value at its end.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { markers, scale, ticks, timeAxis, valueText } from "./axes.js";
import { clamp, isNarrow, largest, marginFor, spread } from "./geometry.js";
import {
  LINE,
  mostLines,
  paragraphs,
  SMALL,
  STRONG,
  TAG,
  text,
  widest,
  widestWord,
  widthOf,
} from "./labels.js";
import { rule, stroke } from "./shapes.js";
import { detailed } from "./states.js";

const PLOT_HEIGHT = 140;
const TICKS = 5;

export function chart(scene, frame) {
  const plot = layOutPlot(scene, frame);
  const { max, top, bottom, xOf, instants } = plot;

  function linesAt(t_ms) {
    const lines = scene.lines.map((line) => ({ ...line, points: upTo(line.points, t_ms) }));
    return lines.filter((line) => line.points.length);
  }

  function draw(t_ms, concealed) {
    const shown = linesAt(t_ms);
    const high = concealed ? concealedTop(shown, max) : max;
    const yOf = scale(0, high, bottom, top);
    const toPoint = ([at_ms, value]) => ({ x: xOf(at_ms), y: yOf(value) });
    const lines = shown.map((line) => ({ ...line, path: line.points.map(toPoint) }));
    const ends = lines.map((line) => ({ ...line, ...line.path.at(-1) }));
    ends.sort((a, b) => a.y - b.y);
    return [
      drawAxes(plot, frame, scene.unit, high, yOf),
      instants.draw(t_ms, bottom),
      lines.map(drawLine),
      ends.map(drawEnd),
      drawEndLabels(ends, xOf(t_ms) + 10, plot),
    ];
  }

  function describe(t_ms) {
    const lines = linesAt(t_ms).map((line) => describeLine(line, scene.unit));
    return [...lines, ...instants.describe(t_ms)];
  }

  return { height: bottom + 30, draw, describe };
}

/**
 * The plot's edges and scales. The values of the axis are to its left, the markers above it, and
 * the lines' labels, `labelRoom` wide and `labelPitch` apart, to its right.
 */
function layOutPlot(scene, frame) {
  const { width, time, siblings } = frame;
  const margin = marginFor(width);
  const max = scene.max || 1;
  const font = isNarrow(width) ? TAG : STRONG;
  const labels = siblings.flatMap((other) => other.lines.map((line) => line.label));
  // A long unit is written once above the axis, not at every tick.
  const unitAbove = widthOf(scene.unit, SMALL) > 24;
  const format = (value) => valueText(value, unitAbove ? "" : scene.unit);

  // The margins rarely depend on the content, so that the time axes of stacked charts line up.
  const usualLabelRoom = clamp(width * 0.15, 64, 110);
  const neededLabelRoom = Math.min(width * 0.24, widestWord(labels, font));
  const labelRoom = Math.max(usualLabelRoom, neededLabelRoom);
  const usualLeft = isNarrow(width) ? 46 : 62;
  const tickTexts = ticks(0, max, TICKS).map(format);
  const left = Math.max(usualLeft, 12 + widest(tickTexts, SMALL));
  const right = width - margin / 2 - labelRoom - 10;
  const xOf = scale(time.from_ms, time.until_ms, left, right);

  const instants = markers(scene, frame, xOf);
  const labelLines = mostLines(labels, labelRoom, font) + 1; // the last is the value
  const labelPitch = labelLines * LINE + 2;
  const mostLabels = largest(siblings.map((other) => other.lines.length));
  const top = instants.height + (unitAbove ? 22 : 6);
  const bottom = top + Math.max(PLOT_HEIGHT, labelPitch * mostLabels);
  const edges = { margin, left, right, top, bottom };
  return { ...edges, max, xOf, instants, unitAbove, format, font, labelRoom, labelPitch };
}

/** An axis that reached far above the lines would tell the learner where they are going. */
function concealedTop(lines, max) {
  const values = lines.flatMap((line) => line.points.map(([, value]) => value));
  const peak = largest(values);
  return [max / 4, max / 2].find((limit) => peak <= limit) ?? max;
}

function drawAxes(plot, { width, time }, unit, high, yOf) {
  const { margin, left, right, top, bottom, xOf, unitAbove, format } = plot;
  const drawLevel = (value) => {
    const y = yOf(value);
    const label = text(format(value), left - 6, y, { font: SMALL, anchor: "end" });
    return [rule(left, y, right, y, "lp-grid"), label];
  };
  return html`<g>
    ${ticks(0, high, TICKS).map(drawLevel)}
    ${timeAxis(time, xOf, bottom, width)}
    ${unitAbove && text(unit, margin, top - 16, { font: SMALL })}
  </g>`;
}

function drawLine({ path, dashed, tone }) {
  return stroke(path, `lp-line ${dashed ? "lp-dashed" : ""}`, tone);
}

function drawEnd({ x, y, tone }) {
  return html`<circle class="lp-solid" data-tone=${tone} cx=${x} cy=${y} r="3.5" />`;
}

/** `ends` are sorted from top to bottom. Each label is as near its end as the others allow. */
function drawEndLabels(ends, x, { top, bottom, format, font, labelRoom, labelPitch }) {
  const wanted = ends.map((end) => end.y);
  const highest = top + labelPitch / 2 - 10;
  const lowest = bottom - labelPitch / 2 + 2;
  const ys = spread(wanted, labelPitch, highest, lowest);
  return ends.map(({ label, tone, points }, index) => {
    const [, value] = points.at(-1);
    const parts = [
      [label, { font }],
      [format(value), { font: SMALL }],
    ];
    return paragraphs(parts, x, ys[index], labelRoom, { tone, look: "halo" });
  });
}

function describeLine({ label, points }, unit) {
  const values = points.map(([, value]) => value);
  const now = valueText(values.at(-1), unit);
  const low = valueText(Math.min(...values), unit);
  const high = valueText(largest(values), unit);
  return detailed(label, [now, low !== high && t("between {low} and {high}", { low, high })]);
}

/**
 * The points up to a time.
 * The last value is held until then, because a slope would reveal the next one.
 */
function upTo(points, t_ms) {
  const past = points.filter(([at_ms]) => at_ms <= t_ms);
  return past.length && past.length < points.length ? [...past, [t_ms, past.at(-1)[1]]] : past;
}
