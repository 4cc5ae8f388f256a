// Lines over time, each with its name and its latest value at its end.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { markers, scale, ticks, timeAxis, valueText } from "./axes.js";
import { clamp, largest, marginFor, spread } from "./geometry.js";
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

export function chart(scene, frame) {
  const { width, time, siblings } = frame,
    margin = marginFor(width),
    max = scene.max || 1,
    font = width < 480 ? TAG : STRONG;
  const levels = ticks(0, max, 5),
    labels = siblings.flatMap((other) => other.lines.map((line) => line.label));
  const unitAbove = widthOf(scene.unit, SMALL) > 24,
    nameOf = (value) => valueText(value, unitAbove ? "" : scene.unit);
  // The margins rarely depend on the content, so that the time axes of stacked charts line up.
  const room = Math.max(
    clamp(width * 0.15, 64, 110),
    Math.min(width * 0.24, widestWord(labels, font)),
  );
  const left = Math.max(width < 480 ? 46 : 62, 12 + widest(levels.map(nameOf), SMALL)),
    right = width - margin / 2 - room - 10;
  const xOf = scale(time.from_ms, time.until_ms, left, right),
    instants = markers(scene, frame, xOf);
  const pitch = (mostLines(labels, room, font) + 1) * LINE + 2,
    top = instants.height + (unitAbove ? 22 : 6);
  const bottom =
    top + Math.max(PLOT_HEIGHT, pitch * largest(siblings.map((other) => other.lines.length)));
  const background = (high, yOf) =>
    html`<g>
      ${ticks(0, high, 5).map((value) => [
        rule(left, yOf(value), right, yOf(value), "lp-grid"),
        text(nameOf(value), left - 6, yOf(value), { font: SMALL, anchor: "end" }),
      ])}
      ${timeAxis(time, xOf, bottom, width)}
      ${unitAbove && text(scene.unit, margin, top - 16, { font: SMALL })}
    </g>`;
  const linesAt = (t_ms) =>
    scene.lines
      .map((line) => ({ ...line, points: upTo(line.points, t_ms) }))
      .filter((line) => line.points.length);

  function draw(t_ms, concealed) {
    // An axis that reached far above the lines would tell the learner where they are going.
    const peak = largest(linesAt(t_ms).flatMap((line) => line.points.map(([, value]) => value)));
    const high = (concealed && [max / 4, max / 2].find((limit) => peak <= limit)) || max,
      yOf = scale(0, high, bottom, top);
    const lines = linesAt(t_ms).map((line) => ({
      ...line,
      path: line.points.map(([at_ms, value]) => ({ x: xOf(at_ms), y: yOf(value) })),
    }));
    const ends = lines.map((line) => ({ ...line, ...line.path.at(-1) })).sort((a, b) => a.y - b.y);
    const places = spread(
      ends.map((end) => end.y),
      pitch,
      top + pitch / 2 - 10,
      bottom - pitch / 2 + 2,
    );
    const label = ({ label: name, tone, points }, index) => {
      const parts = [
        [name, { font }],
        [nameOf(points.at(-1)[1]), { font: SMALL }],
      ];
      return paragraphs(parts, xOf(t_ms) + 10, places[index], room, { tone, look: "halo" });
    };
    return [
      background(high, yOf),
      instants.draw(t_ms, bottom),
      lines.map(({ path, dashed, tone }) =>
        stroke(path, `lp-line ${dashed ? "lp-dashed" : ""}`, tone),
      ),
      ends.map(
        ({ x, y, tone }) =>
          html`<circle class="lp-solid" data-tone=${tone} cx=${x} cy=${y} r="3.5" />`,
      ),
      ends.map(label),
    ];
  }

  function describeLine({ label, points }) {
    const values = points.map(([, value]) => value);
    const [now, low, high] = [values.at(-1), Math.min(...values), largest(values)].map((value) =>
      valueText(value, scene.unit),
    );
    return detailed(label, [now, low !== high && t("between {low} and {high}", { low, high })]);
  }

  return {
    height: bottom + 30,
    draw,
    describe: (t_ms) => [...linesAt(t_ms).map(describeLine), ...instants.describe(t_ms)],
  };
}

/**
 * The points up to a time.
 * The last value is held until then, because a slope would reveal the next one.
 */
function upTo(points, t_ms) {
  const past = points.filter(([at_ms]) => at_ms <= t_ms);
  return past.length && past.length < points.length ? [...past, [t_ms, past.at(-1)[1]]] : past;
}
