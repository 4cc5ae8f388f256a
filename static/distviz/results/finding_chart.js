// The small chart of a finding: a line, bars, events or confidence intervals, with a series for
// each lane and direct labels.

import {
  brief,
  fixed,
  number,
  percent,
  quantity,
  roundStep,
  span,
  three,
  timeStep,
  timeTick,
} from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";

const HEIGHT = 154;
const [TOP, BOTTOM, RIGHT] = [34, 24, 14];
const LINE_HEIGHT = 15;
const IN_SECONDS_NS = 600e9; // as in the report's sentences
const MAX_EVENTS = 60; // a report lists no more of them
const NS = { ns: 1, ms: 1e6, s: 1e9 };

/**
 * lanes: from `lanesOfReport`; marks: those of the report; finding: optional, for its time
 * window. `bare`: without the caption and the titles of the lanes. `width`: in pixels, instead of
 * its container's.
 */
export function FindingChart(props) {
  return html`<${isLoneFigure(props.chart) ? LoneFigure : Drawing} ...${props} />`;
}

/** A single bar would compare nothing, so it is shown as a number. */
export function isLoneFigure({ kind, series, limit }) {
  return kind === "bars" && series.length === 1 && limit === null;
}

function Drawing({ chart, lanes, marks = [], finding = {}, bare = false, width: fixedWidth }) {
  const [box, available] = useWidth(160, 400);
  const width = fixedWidth ?? available;
  const series = chart.series.map((one) => ({
    ...one,
    ...lanes[one.lane],
    ...((bare || lanes.length < 2) && { title: "" }),
  }));
  const { height, content, labels } = KINDS[chart.kind]({ chart, series, width, finding, marks });
  return html`<figure class="report-chart" ref=${box}>
    ${!bare && chart.title !== finding.title && html`<figcaption>${chart.title}</figcaption>`}
    <svg
      width=${width}
      height=${height}
      role="img"
      aria-label=${t("{what}: {counts}.", { what: chart.title, counts: labels.join(t("; ")) })}
    >
      ${content}
    </svg>
  </figure>`;
}

function LoneFigure({
  chart: {
    title,
    unit,
    series: [
      {
        values: [value],
      },
    ],
  },
}) {
  return (
    Boolean(value) &&
    html`<figure class="report-chart">
      <figcaption>${title}</figcaption>
      <p class="report-figure">${valueText(value, unit)}</p>
    </figure>`
  );
}

/** A moment, as the report's sentences write it. */
export function timeText(ns) {
  return ns >= 1e9 && ns < IN_SECONDS_NS ? `${three(ns / 1e9)} s` : span(ns);
}

function valueText(value, unit) {
  if (value === null || value === undefined) return t("n/a");
  if (unit === "share") return percent(value, 1);
  if (unit in NS) return value ? timeText(value * NS[unit]) : `0 ${unit}`;
  return quantity(Math.abs(value) >= 1e6 ? brief(value) : three(value), unit);
}

const KINDS = { line, bars, events, intervals };
const named = ({ title }, text) =>
  title ? t("{what}: {value}", { what: title, value: text }) : text;

/** An estimate for bold text of 12 px. */
const widthOf = (text) =>
  [...text].reduce((sum, letter) => sum + (letter > "\u2e7f" ? 12 : 7.4), 0);

function shortened(text, room) {
  if (widthOf(text) <= room) return text;
  const letters = [...text];
  while (letters.length > 1 && widthOf(letters.join("")) > room - 10) letters.pop();
  return `${letters.join("")}…`;
}

const linear = (low, high, from, to) => (value) =>
  Math.round(10 * (from + ((to - from) * (value - low)) / (high - low || 1))) / 10;

function multiples(low, high, step) {
  const first = Math.ceil(low / step - 1e-9);
  return Array.from(
    { length: Math.floor(high / step + 1e-9) - first + 1 },
    (_, index) => (first + index) * step || 0,
  );
}

/** About `wanted` round values. Counts get no fractions. */
function ticksOf(low, high, wanted, values) {
  return multiples(
    low,
    high,
    Math.max(values.every(Number.isInteger) ? 1 : 0, roundStep(high - low, wanted)),
  );
}

const label = (x, y, text, colour, anchor = "start") =>
  html`<text class="label" x=${x} y=${y} fill=${colour} text-anchor=${anchor}>${text}</text>`;
const marker = ({ shape, colour }, x, y) =>
  html`<path d=${shape} fill=${colour} transform=${`translate(${x} ${y}) scale(0.85)`} />`;

/** ticks: [[x, text]]. A text at the edge is moved inside. */
function axis(ticks, left, width, y) {
  const inside = (x, text) =>
    Math.max(widthOf(text) / 2.2, Math.min(width - widthOf(text) / 2.2, x));
  return html`
    <path
      class="axis"
      d=${`M${left} ${y}H${width - RIGHT}${ticks.map(([x]) => `M${x} ${y}v4`).join("")}`}
    />
    ${ticks.map(
      ([x, text]) =>
        html`<text class="tick" x=${inside(x, text)} y=${y + 19} text-anchor="middle">
          ${text}
        </text>`,
    )}
  `;
}

/**
 * The axis, and the actions in view.
 * A title that has no room before the next action goes on a second line, or is left to the tooltip.
 */
function timeAxis({ chart: { from_ns, until_ns }, marks, series, width }, x, left, bottom) {
  const step_ns =
    1e9 * timeStep(Math.max(1, until_ns - from_ns) / 1e9, Math.max(2.5, (width - left) / 80));
  const ticks = multiples(from_ns, until_ns, step_ns).map((at_ns) => [
    x(at_ns),
    timeTick(at_ns, until_ns < IN_SECONDS_NS ? 0 : until_ns),
  ]);
  const shown = marks
    .filter(({ at_ns }) => at_ns >= from_ns && at_ns <= until_ns)
    .map(({ at_ns, title }) => ({ at: x(at_ns), title }));
  // the right end of the second line, where several lanes would need room for their titles
  let taken = 0;
  return html`
    ${axis(ticks, left, width, bottom)}
    ${shown.map(({ at, title }, index) => {
      const [before, after] = [index ? 0 : at - 10, (shown[index + 1]?.at ?? width + 6) - at - 16];
      const isLow =
        series.length === 1 &&
        widthOf(title) > 1.12 * Math.max(before, after) &&
        at > taken &&
        at + widthOf(title) < 0.75 * width;
      const goesLeft = !isLow && widthOf(title) > after && before > after;
      const room = isLow ? Infinity : goesLeft ? before : after;
      taken = isLow ? at + widthOf(title) + 10 : taken;
      return html`<g class="mark">
        <title>${title}</title>
        <path class="stem" d=${`M${at} 14V${bottom}`} />
        <path d=${`M${at} 4l5 5-5 5-5-5z`} />
        ${
          room > 70 &&
          html`<text
            x=${at + (goesLeft ? -10 : isLow ? 4 : 10)}
            y=${isLow ? 28 : 13}
            text-anchor=${goesLeft ? "end" : "start"}
          >
            ${shortened(title, 1.12 * room)}
          </text>`
        }
      </g>`;
    })}
  `;
}

const band = (from, to, bottom) =>
  html`<rect
    class="band"
    x=${from}
    y=${TOP}
    width=${Math.max(0, to - from)}
    height=${bottom - TOP}
  />`;

function line(given) {
  const {
    chart: { unit, limit, limit_title, from_ns, until_ns },
    series,
    width,
    finding,
  } = given;
  const values = series.flatMap((one) => one.values).filter(Number.isFinite);
  const [low, high] = [Math.min(0, ...values), Math.max(limit ?? 0, ...values) || 1];
  const ticks = ticksOf(low, high, 3.5, values).map((value) => [
    value,
    unit === "share" || unit in NS || value < 1e4 ? valueText(value, unit) : brief(value),
  ]);
  const [left, bottom] = [6 + Math.max(...ticks.map(([, text]) => widthOf(text))), HEIGHT - BOTTOM];
  const [x, y] = [
    linear(from_ns, until_ns, left, width - RIGHT),
    linear(low, high, bottom, TOP + 4),
  ];
  const curves = series
    .map((one) => {
      const known = one.t_ns.flatMap((at_ns, index) =>
        one.values[index] === null ? [] : [[x(at_ns), y(one.values[index])]],
      );
      const value = valueText(one.values.findLast(Number.isFinite), unit);
      const text = named(
        { title: shortened(one.title, width - left - 40 - widthOf(value)) },
        value,
      );
      return { ...one, known, end: known.at(-1), text, full: named(one, value) };
    })
    .filter(({ end }) => end);
  const isEpisode =
    finding.severity !== "note" &&
    finding.kind !== "growing" &&
    finding.until_ns - finding.from_ns < 0.8 * (until_ns - from_ns);
  const filled = curves.find(({ lane }) => lane === (finding.lanes?.[0] ?? 0));
  const content = html`
    ${isEpisode && band(x(finding.from_ns), x(finding.until_ns), bottom)}
    ${ticks.map(
      ([value, text]) => html`
        <path class="grid" d=${`M${left} ${y(value)}H${width - RIGHT}`} />
        <text class="tick" x=${left - 7} y=${y(value) + 4} text-anchor="end">${text}</text>
      `,
    )}
    ${timeAxis(given, x, left, bottom)}
    ${
      filled &&
      !isEpisode &&
      html`<path
        class="area"
        fill=${filled.colour}
        d=${`M${filled.known[0][0]},${y(0)}L${filled.known.join("L")}V${y(0)}z`}
      />`
    }
    ${curves.map(
      (curve) =>
        html`
          <path class="curve" stroke=${curve.colour} d=${`M${curve.known.join("L")}`} />
          ${marker(curve, ...curve.end)}
        `,
    )}
    ${
      limit !== null &&
      html`
        <path class="limit" d=${`M${left} ${y(limit)}H${width - RIGHT}`} />
        <text class="limit-title" x=${left + 4} y=${y(limit) - 5}>${limit_title}</text>
      `
    }
    ${endLabels(curves, bottom)}
  `;
  return { height: HEIGHT, content, labels: curves.map(({ full }) => full) };
}

/**
 * Each label is as near to the end of its curve as it can be without covering one, if possible.
 * They keep the order of the ends.
 */
function endLabels(curves, bottom) {
  const points = curves.flatMap(({ known }) => known);
  let y = TOP - 6 - LINE_HEIGHT;
  return curves
    .toSorted((a, b) => a.end[1] - b.end[1])
    .map(({ end, text, colour }, index) => {
      const right = Math.max(end[0] - 8, widthOf(text));
      const below = points.filter(([x]) => x > right - widthOf(text) && x < right + 4);
      const cost = (at) =>
        Math.abs(at - 4 - end[1]) +
        (at > end[1] ? 6 : 0) +
        (below.some(([, point]) => point > at - 13 && point < at + 6) ? 40 : 0);
      const places = multiples(
        y + LINE_HEIGHT,
        bottom - 5 - LINE_HEIGHT * (curves.length - 1 - index),
        1,
      );
      y = places.reduce((best, at) => (cost(at) < cost(best) ? at : best), y + LINE_HEIGHT);
      return label(right, y, text, colour, "end");
    });
}

/**
 * A row for each series, with its title on the left, or above if that would leave too little room.
 * `y(index)`: the middle of its marks.
 */
function rowsOf({ series, width }, top, least) {
  const longest = Math.max(...series.map(({ title }) => widthOf(title)));
  const isAbove = longest > 0.36 * width;
  const pitch = Math.max(isAbove ? 38 : 24, least / series.length);
  const y = (index) => top + (index + 0.5) * pitch + (isAbove ? 7 : 0);
  const thickness = Math.min(28, pitch - (isAbove ? 22 : 8));
  const titles = series.map(
    ({ title, colour }, index) =>
      title &&
      label(
        isAbove ? 12 : 0,
        y(index) + (isAbove ? -thickness / 2 - 5 : 4),
        shortened(title, width - 12),
        colour,
      ),
  );
  return {
    left: isAbove || !longest ? 8 : longest + 16,
    bottom: top + pitch * series.length,
    y,
    thickness,
    titles,
  };
}

function bars(given) {
  const {
    chart: { unit, limit, limit_title },
    series,
    width,
  } = given;
  const { left, bottom, y, thickness, titles } = rowsOf(given, TOP, HEIGHT - TOP - BOTTOM);
  const values = series.map((one) => one.values[0] ?? 0);
  const texts = series.map((one) => valueText(one.values[0], unit));
  const high = Math.max(limit ?? 0, ...values) || 1;
  const x = linear(0, high, left, width - 12 - Math.max(...texts.map(widthOf)));
  const ticks = ticksOf(0, high, Math.max(2, (x(high) - left) / 70), values).map((value) => [
    x(value),
    valueText(value, unit),
  ]);
  const half = widthOf(limit_title) / 2.2;
  const bar = ({ colour }, index) => {
    const [end, within, top] = [
      x(Math.max(0, values[index])),
      x(Math.max(0, Math.min(values[index], limit ?? high))),
      y(index) - thickness / 2,
    ];
    const excess =
      end > within
        ? t("{value} above the limit", { value: valueText(values[index] - limit, unit) })
        : "";
    const crossesLimit =
      limit !== null && end <= x(limit) && end + 8 + widthOf(texts[index]) > x(limit);
    return html`
      <rect
        x=${left}
        y=${top}
        width=${Math.max(0, within - left)}
        height=${thickness}
        fill=${colour}
      />
      ${
        excess &&
        html`<rect
          class="excess"
          x=${within}
          y=${top + 0.5}
          width=${end - within}
          height=${thickness - 1}
          fill=${colour}
          stroke=${colour}
        />`
      }
      ${
        excess &&
        widthOf(excess) + 8 < end - within &&
        html`<text
          class="excess-title"
          x=${(within + end) / 2}
          y=${y(index) + 4}
          fill=${colour}
          text-anchor="middle"
        >
          ${excess}
        </text>`
      }
      ${label((crossesLimit ? x(limit) : end) + 8, y(index) + 4, texts[index], colour)}
    `;
  };
  const content = html`
    <path class="grid" d=${ticks.map(([at]) => `M${at} ${TOP}V${bottom}`).join("")} />
    ${axis(ticks, left, width, bottom)}
    ${series.map(bar)}
    ${
      limit !== null &&
      html`
        <path class="limit" d=${`M${x(limit)} ${TOP - 4}V${bottom}`} />
        <text
          class="limit-title"
          x=${Math.max(half, Math.min(width - half, x(limit)))}
          y=${TOP - 12}
          text-anchor="middle"
        >
          ${limit_title}
        </text>
      `
    }
    ${titles}
  `;
  return {
    height: bottom + BOTTOM,
    content,
    labels: [...series.map((one, index) => named(one, texts[index])), limit_title].filter(Boolean),
  };
}

/**
 * A violation is one of the crosses, and gets a ring.
 * Other findings are about the period of all of them.
 */
function events(given) {
  const { chart, series, width, finding } = given;
  const { left, bottom, y, titles } = rowsOf(given, TOP, Math.min(2, series.length) * 48);
  const texts = series.map(({ t_ns }) => {
    const count = `${t_ns.length < MAX_EVENTS ? "" : "≥ "}${number(t_ns.length)}`;
    return finding.evidence?.failed && !finding.evidence.unknown
      ? t("{count} failed", { count })
      : t("{count} in total", { count });
  });
  const x = linear(
    chart.from_ns,
    chart.until_ns,
    left,
    width - 16 - Math.max(...texts.map(widthOf)),
  );
  const times = series.flatMap(({ t_ns }) => t_ns);
  const [first, last] = [
    Math.max(chart.from_ns, Math.min(finding.from_ns ?? Infinity, ...times)),
    Math.max(chart.from_ns, ...times),
  ].map(x);
  const stacked = (t_ns, at) => {
    const [first, count] = [
      t_ns.indexOf(t_ns[at]),
      t_ns.filter((other) => other === t_ns[at]).length,
    ];
    return (at - first - (count - 1) / 2) * Math.min(9, 36 / count);
  };
  const crosses = ({ t_ns }, index) =>
    t_ns
      .map(
        (at_ns, at) =>
          `M${(x(at_ns) - 3.5).toFixed(1)} ${y(index) + stacked(t_ns, at) - 3.5}l7 7m0-7l-7 7`,
      )
      .join("");
  const emphasis =
    finding.severity === "violation"
      ? html`<circle class="ring" cx=${x(finding.at_ns)} cy=${y(finding.lanes[0] ?? 0)} r="10" />`
      : times.length > 1 && band(first, last + 6, bottom);
  const content = html`
    <g class="is-failure">${emphasis}</g>
    ${timeAxis(given, x, left, bottom)}
    <path class="crosses" d=${series.map(crosses).join("")} />
    ${series.map(({ colour }, index) =>
      label(last + 16, y(index) + 4, texts[index], series.length > 1 ? colour : "var(--ink-2)"),
    )}
    ${titles}
  `;
  return {
    height: bottom + BOTTOM,
    content,
    labels: series.map((one, index) => named(one, texts[index])),
  };
}

/** A plain mean has as many decimals as its margin. */
function intervalText([mean, low, high], unit) {
  const margin = (high - low) / 2;
  if (!(margin > 0)) return valueText(mean, unit);
  if (unit === "share" || unit in NS || mean >= 1e6)
    return `${valueText(mean, unit)} ± ${valueText(Number(margin.toPrecision(2)), unit)}`;
  const decimals = margin >= 10 ? 0 : Math.min(6, Math.max(1, -Math.floor(Math.log10(margin))));
  return quantity(`${fixed(mean, decimals)} ± ${fixed(margin, decimals)}`, unit);
}

/** The values of a series are [mean, low, high]. */
function intervals(given) {
  const {
    chart: { unit },
    series,
    width,
  } = given;
  const { left, bottom, y, titles } = rowsOf(given, 0, 26 * series.length);
  const values = series.flatMap((one) => one.values).filter(Number.isFinite);
  const [least, most] = values.length ? [Math.min(...values), Math.max(...values)] : [0, 0];
  const widest = Math.max(0, ...series.map(({ values: [, from, to] }) => to - from || 0));
  // room for the labels
  const margin = Math.max(
    0.12 * (most - least || Math.abs(most) || 8),
    (3.5 * widest - (most - least)) / 2,
  );
  const low = least >= 0 ? Math.max(0, least - margin) : least;
  const high = low + most - least + 2 * margin;
  const x = linear(low, high, left + 6, width - RIGHT);
  const ticks = ticksOf(low, high, Math.max(2.5, (width - left) / 70), values).map((value) => [
    x(value),
    valueText(value, unit),
  ]);
  const texts = series.map((one) => intervalText(one.values, unit));
  const mark = (one, index) => {
    if (!Number.isFinite(one.values[0]))
      return label(left + 6, y(index) + 4, texts[index], one.colour);
    const [mean, from, to] = [0, 1, 2].map((at) => x(one.values[at] ?? one.values[0]));
    const [before, after] = [from - left, width - to];
    const place =
      Math.max(before, after) < widthOf(texts[index]) + 4
        ? [mean, y(index) - 6, "middle"]
        : before > after
          ? [from - 9, y(index) + 4, "end"]
          : [to + 9, y(index) + 4, "start"];
    return html`
      <path
        class="interval"
        stroke=${one.colour}
        d=${`M${from} ${y(index)}H${to}m0-5v10M${from} ${y(index) - 5}v10`}
      />
      ${label(place[0], place[1], texts[index], one.colour, place[2])}
      ${marker(one, mean, y(index))}
    `;
  };
  const content = html`${axis(ticks, left, width, bottom + 4)}${series.map(mark)}${titles}`;
  return {
    height: bottom + 4 + BOTTOM,
    content,
    labels: series.map((one, index) => named(one, texts[index])),
  };
}
