// The chart of a cell: lines over the time of the run, with the fault as a band.

import { percent, quantity, roundStep, short, three, timeStep, timeTick } from "../lib/format.js";
import { html } from "../lib/html.js";
import { useWidth } from "../lib/width.js";
import { LABEL_HEIGHT, placeLabels } from "./chart_labels.js";

const HEIGHT = 204;
const [TOP, BOTTOM, RIGHT] = [22, 24, 14];
const HEADROOM = 1.15;
const NEUTRAL = ["var(--accent)", "var(--ink-3)", "var(--series-4)"];

let pen = null;

function measureText(text, weight = 400) {
  pen ??= document.createElement("canvas").getContext("2d");
  pen.font = `${weight} 11px ${getComputedStyle(document.body).fontFamily}`;
  return pen.measureText(text).width;
}

function formatValue(value, unit) {
  if (unit === "share") return percent(value, 3);
  return quantity(value >= 10_000 ? short(value) : three(value), unit);
}

function listTicks(step, most) {
  return Array.from({ length: Math.floor(most / step + 1e-9) + 1 }, (_, index) => index * step);
}

/** The scales and ticks of a chart that is `width` pixels wide. */
function layOut({ lines, step_s, unit }, width) {
  const until_s = step_s * Math.max(1, ...lines.map(({ values }) => values.length));
  const highest =
    Math.max(0, ...lines.flatMap(({ values }) => values)) || (unit === "share" ? 0.01 : 1);
  const most = highest * HEADROOM;
  const levels = listTicks(
    roundStep(most, 5),
    unit === "share" ? Math.min(most, Math.max(1, highest)) : most,
  );
  const left = 8 + Math.max(...levels.map((level) => measureText(formatValue(level, unit))));
  const plot = { left, right: width - RIGHT, top: TOP, bottom: HEIGHT - BOTTOM };
  return {
    plot,
    levels,
    until_s,
    times: listTicks(timeStep(until_s, 5), until_s),
    x: (at_s) => left + (Math.min(at_s, until_s) / until_s) * (plot.right - left),
    y: (value) => plot.bottom - (value / most) * (plot.bottom - TOP),
  };
}

/** An SVG path with a gap for each missing point. A lone point is a dot. */
function tracePath(points) {
  return points
    .map((point, index) => {
      if (!point) return "";
      const place = `${point.x.toFixed(1)} ${point.y.toFixed(1)}`;
      return points[index - 1] ? `L${place}` : `M${place}h0`;
    })
    .join("");
}

/** chart: a CellChart. colourOf(row key): a CSS colour, if the row has one. */
export function CellChart({ chart, colourOf }) {
  const [element, width] = useWidth(200, 320);
  const { plot, levels, times, until_s, x, y } = layOut(chart, width);
  const colours = chart.lines.map(({ row }) => colourOf(row));
  const lines = chart.lines.map(({ title, values }, index) => ({
    title,
    kind: index > 0 ? "is-reference" : "",
    width: measureText(title, 700),
    colour:
      colours[index] && colours.indexOf(colours[index]) === index
        ? colours[index]
        : NEUTRAL[index % NEUTRAL.length],
    points: values.map((value, step) =>
      value === null ? null : { x: x((step + 1) * chart.step_s), y: y(value) },
    ),
  }));
  const labels = placeLabels(lines, plot);
  const unlabelled = lines.filter((_, index) => !labels[index]);
  return html`<figure class="stress-chart" ref=${element}>
    <figcaption>${chart.title}</figcaption>
    <svg
      viewBox=${`0 0 ${width} ${HEIGHT}`}
      width=${width}
      height=${HEIGHT}
      role="img"
      aria-label=${[chart.title, ...lines.map(({ title }) => title)].join("; ")}
    >
      ${
        chart.until_s > chart.from_s &&
        html`<${Band}
          title=${chart.band_title}
          from=${x(chart.from_s)}
          until=${x(chart.until_s)}
          plot=${plot}
          width=${width}
        />`
      }
      ${levels.map(
        (level) => html`
          <path class="stress-grid" d=${`M${plot.left} ${y(level)}H${plot.right}`} />
          <text x=${plot.left - 6} y=${y(level) + 4} text-anchor="end">
            ${formatValue(level, chart.unit)}
          </text>
        `,
      )}
      ${times.map(
        (at_s) =>
          html`<text x=${x(at_s)} y=${HEIGHT - 6} text-anchor="middle">
            ${timeTick(at_s * 1e9, until_s * 1e9)}
          </text>`,
      )}
      ${lines
        .map(
          ({ points, colour, kind }) =>
            html`<path
              class=${`stress-line ${kind}`}
              d=${tracePath(points)}
              style=${{ stroke: colour }}
            />`,
        )
        .reverse()}
      ${lines.map(
        ({ title, colour }, index) =>
          labels[index] &&
          html`<text
            class="stress-label"
            x=${labels[index].left}
            y=${labels[index].top + LABEL_HEIGHT - 3}
            style=${{ fill: colour }}
          >
            ${title}
          </text>`,
      )}
    </svg>
    ${
      unlabelled.length > 0 &&
      html`<ul>
        ${unlabelled.map(
          ({ title, colour, kind }) =>
            html`<li class=${kind} style=${{ color: colour }}>${title}</li>`,
        )}
      </ul>`
    }
  </figure>`;
}

function Band({ title, from, until, plot, width }) {
  const start = Math.max(0, Math.min(from, width - measureText(title)));
  return html`
    <rect
      class="stress-band"
      x=${from}
      y=${plot.top}
      width=${Math.max(2, until - from)}
      height=${plot.bottom - plot.top}
    />
    <text x=${start} y=${plot.top - 7}>${title}</text>
  `;
}
