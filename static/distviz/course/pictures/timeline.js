// Lanes over time, with spans, downtime and messages.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { markers, onTracks, scale, timeAxis, timeText, trackCount } from "./axes.js";
import { along, around, largest, marginFor, straight, sum } from "./geometry.js";
import {
  beside,
  LINE,
  NAME,
  paragraphs,
  placeLabel,
  shortened,
  STRONG,
  TAG,
  text,
  widest,
  widestWord,
  widthOf,
  wrap,
} from "./labels.js";
import { describeNetwork, flightsOf, hasFailed, shareAt } from "./messages.js";
import { sidesOf } from "./partition.js";
import { arrowhead, cross, hatching, mark, rectangle, rule, stroke } from "./shapes.js";
import { describeNode, healthTone, healthWord, latest, presentAt } from "./states.js";

const MAX_LABELLED_TRACKS = 4,
  MAX_LANE_HEIGHT = 120,
  MAX_DESCRIBED = 12,
  BAR = 10;
const hasEnded = (span, t_ms) => span.until_ms !== null && span.until_ms <= t_ms;
const wordsOf = (span, ended) => [span.label, ended && span.result].filter(Boolean).join(" → ");
const cutWord = ({ links }) =>
  sidesOf(links) ? t("partition") : links.length ? t("Blocked links") : "";
const periods = (changes) =>
  changes.map((change, index) => ({ ...change, until_ms: changes[index + 1]?.at_ms ?? Infinity }));

export function timeline(scene, frame) {
  const { width, time, siblings } = frame,
    margin = marginFor(width),
    font = width < 480 ? STRONG : NAME;
  const cutWords = widestWord(
    siblings.flatMap((other) => other.cuts.map(cutWord)),
    TAG,
  );
  const names = Math.min(
    width * 0.26,
    Math.max(
      cutWords,
      widest(
        siblings.flatMap((other) => other.nodes.map((one) => one.label)),
        font,
      ),
    ),
  );
  const left = margin + names + 12,
    right = width - margin,
    xOf = scale(time.from_ms, time.until_ms, left, right);
  const plot = { left, right, xOf, time, margin, names, font },
    instants = markers(scene, frame, xOf);
  const { lanes, bottom } = lanesOf(scene, siblings, plot, instants.height),
    all = [...lanes.values()];
  const cuts = periods(scene.cuts).map((cut) => ({ ...cut, levels: levelsOf(cut, lanes) }));
  const flights = flightsOf(scene, (message) =>
    barrier(endsOf(message, lanes), latest(cuts, message.sent_ms).levels),
  );
  const arrows = arrowsOf(flights, lanes, plot, {
    x: left,
    y: instants.height,
    w: width - left - 2,
    h: bottom - instants.height - 4,
  });
  const sent = (t_ms) => arrows.filter((arrow) => arrow.sent_ms <= t_ms);
  const background = html`<g>${timeAxis(time, xOf, bottom, width)}</g>`;
  const present = (t_ms) => presentAt(scene.nodes, t_ms).map((node) => lanes.get(node.id));
  const drawLane = ({ node, y }) => [
    rule(left, y, right, y, "lp-grid"),
    paragraphs([[node.label, { font, tone: "plain" }]], margin, y, names),
  ];

  const draw = (t_ms) => [
    background,
    present(t_ms).map(drawLane),
    drawCuts(cuts, plot, t_ms),
    t_ms < time.until_ms && rule(xOf(t_ms), instants.height, xOf(t_ms), bottom, "lp-axis"),
    instants.draw(t_ms, bottom),
    sent(t_ms).map((one) =>
      stroke(
        [one.start, one.pointAt(t_ms)],
        one.tone === "response" ? "lp-arrow lp-dashed" : "lp-arrow",
        one.tone,
      ),
    ),
    all.map((lane) =>
      lane.downtimes
        .filter((state) => state.at_ms <= t_ms)
        .map((state) => drawDowntime(state, lane.y, xOf, t_ms)),
    ),
    all.map((lane) =>
      lane.spans
        .filter((span) => span.from_ms <= t_ms)
        .reverse()
        .map((span) => drawSpan(span, lane, xOf, t_ms)),
    ),
    sent(t_ms).map((arrow) => [arrow.caption_ms <= t_ms && arrow.caption, drawHead(arrow, t_ms)]),
  ];
  const describe = (t_ms) => [
    ...present(t_ms).map(({ node, spans }) =>
      describeNode(node, t_ms, [], describeSpans(spans, t_ms, time)),
    ),
    ...instants.describe(t_ms),
    ...describeNetwork(scene, flights, t_ms, time),
  ];
  return { height: bottom + 30, draw, describe };
}

/**
 * Spans stack upwards (`side` -1), except in the last lane, where that would put their labels
 * among the messages.
 */
function lanesOf(scene, siblings, plot, top) {
  const talkers = new Set(
    siblings.flatMap((other) => other.messages.flatMap(({ src, dst }) => [src, dst])),
  );
  const talks = talkers.size > 0,
    least = talks || siblings.some((other) => other.cuts.length) ? 60 : 38;
  const heights = new Map(),
    isTurned = ({ nodes }, index) => talks && index > 0 && index === nodes.length - 1;
  let foot = 0;
  for (const other of siblings) {
    for (const [index, { id, label }] of other.nodes.entries()) {
      const { h } = packed(other, id, plot),
        turned = isTurned(other, index);
      if (turned) foot = Math.max(foot, h - 24);
      const needed = [
        index ? least : 36,
        turned ? 0 : h + 14,
        wrap(label, plot.names, plot.font).length * LINE + 8,
      ];
      heights.set(id, largest(needed, heights.get(id)));
    }
  }
  const extent = (nodes) => sum(nodes.map((node) => heights.get(node.id))),
    total = largest(siblings.map((other) => extent(other.nodes)));
  const lanes = new Map(
    scene.nodes.map((node, index) => {
      const y = top + (extent(scene.nodes.slice(0, index + 1)) * total) / extent(scene.nodes) - 14;
      const side = foot && isTurned(scene, index) ? 1 : -1,
        own = packed(scene, node.id, plot);
      const clearAbove =
        !own.spans.length &&
        !scene.nodes.slice(0, index).some(({ id }) => !talks || talkers.has(id));
      const downtimes = (one) => downtimesOf(one, y + (clearAbove ? -16 : -16 * side), plot);
      // Other labels avoid the downtimes of all runs, so that their places do not announce a crash.
      const reserved = siblings
        .flatMap((other) => other.nodes)
        .filter(({ id }) => id === node.id)
        .flatMap(downtimes);
      return [node.id, { node, y, side, downtimes: downtimes(node), reserved, ...own }];
    }),
  );
  return { lanes, bottom: top + total + foot + 10 };
}

/**
 * A lane's spans on tracks. A label is outside its bar, so it can be longer.
 * In a crowded lane, only labels that have room are kept.
 */
function packed(scene, lane, { left, right, xOf }) {
  const spans = scene.spans
    .filter((span) => span.lane === lane)
    .sort((a, b) => a.from_ms - b.from_ms)
    .map((span) => {
      const w = Math.min(right - left, widthOf(wordsOf(span, true), TAG)),
        start = xOf(span.from_ms);
      const crossed =
        span.tone === "failed" && !scene.legend.some((item) => item.tone === "failed");
      return {
        ...span,
        w,
        crossed,
        x: Math.min(start + 2, right - w),
        left: start,
        right: xOf(span.until_ms ?? Infinity),
      };
    });
  let placed = onTracks(
    spans.map((span) => ({
      ...span,
      left: span.x - 2,
      right: Math.max(span.right, span.w && span.x + span.w + 4),
    })),
  );
  if (trackCount(placed) > MAX_LABELLED_TRACKS) {
    placed = onTracks(spans);
    const ends = [],
      crowded = trackCount(placed) > MAX_LABELLED_TRACKS;
    for (const span of placed) {
      if (crowded || span.x < (ends[span.track] ?? 0)) span.w = 0;
      else ends[span.track] = span.x + span.w + 6;
    }
  }
  // Spans that follow each other stay on the lane, where their messages start; only their
  // labels are stacked.
  const sequential = trackCount(onTracks(spans)) === 1,
    tracks = trackCount(placed),
    first = placed.some((span) => span.w) ? 30 : BAR + 3;
  const pitch = sequential ? LINE : Math.min(first, MAX_LANE_HEIGHT / tracks);
  return { spans: placed, sequential, pitch, h: first + Math.max(0, tracks - 1) * pitch };
}

function drawSpan(span, lane, xOf, t_ms) {
  const ended = hasEnded(span, t_ms),
    tone = ended ? span.tone : "muted";
  const { side } = lane,
    level = lane.y + side * span.track * lane.pitch,
    y = lane.sequential ? lane.y : level;
  const x = xOf(span.from_ms),
    w = Math.max(3, xOf(ended ? span.until_ms : t_ms) - x - 1),
    h = Math.min(BAR, lane.pitch * 0.8);
  return html`<g class="lp-span">
    ${rectangle(
      { x, y: y - h / 2, w, h },
      ended ? "lp-solid" : "lp-outline",
      tone,
      Math.min(3, w / 4),
    )}
    ${
      span.w > 0 &&
      level !== y &&
      rule(x + 1, level + side * 7, x + 1, y + (side * h) / 2, "lp-axis")
    }
    ${ended && span.crossed && !span.w && cross({ x: x + w + 3, y })}
    ${
      span.w > 0 &&
      text(shortened(wordsOf(span, ended), span.w, TAG), span.x, level + side * 14, {
        font: TAG,
        tone,
        look: "halo",
      })
    }
  </g>`;
}

function describeSpans(spans, t_ms, time) {
  const begun = spans.filter((span) => span.from_ms <= t_ms),
    count = begun.length - MAX_DESCRIBED;
  return [
    count > 0 && t("{count} earlier", { count }),
    ...begun.slice(-MAX_DESCRIBED).map((span) => {
      const ended = hasEnded(span, t_ms);
      return `${wordsOf(span, ended)} (${timeText(span.from_ms, time)} – ${ended ? timeText(span.until_ms, time) : t("in progress")})`;
    }),
  ];
}

/**
 * The periods in which a node is not up, each with the box of its `label` unless an earlier one
 * is in the way.
 */
function downtimesOf(node, y, { xOf, right, time }) {
  const changes = node.states.filter(
    (state, index) => state.health !== node.states[index - 1]?.health,
  );
  let free = 0;
  return periods(changes)
    .filter((state) => healthWord(state) && state.until_ms > time.from_ms)
    .map((state) => {
      const w = widthOf(healthWord(state), TAG),
        x = Math.min(xOf(state.at_ms) + 2, right - w);
      const label = x >= free && { x, y: y - 6, w, h: 12 };
      if (label) free = x + w + 6;
      return { ...state, label };
    });
}

/** The band is taller than a span, so that it shows behind one. */
function drawDowntime(state, y, xOf, t_ms) {
  const { label } = state,
    tone = healthTone(state),
    x = xOf(state.at_ms);
  const box = { x, y: y - 8, w: Math.max(2, xOf(Math.min(t_ms, state.until_ms)) - x), h: 16 };
  const word =
    label && text(healthWord(state), label.x, label.y + 6, { font: TAG, tone, look: "halo" });
  return [rectangle(box, "lp-band", tone, 2), hatching(box, tone), word];
}

/** A cut has a line below each lane whose next affected lane is on another side. */
function levelsOf({ links }, lanes) {
  const side = sidesOf(links)?.[0],
    affected = [...lanes.keys()].filter((id) => links.flat().includes(id));
  return affected
    .slice(0, -1)
    .filter((id, index) => !side || side.includes(id) !== side.includes(affected[index + 1]))
    .map((id) => lanes.get(id).y + 30);
}

/** Lines are named among the lanes' names, where no message crosses the word. */
function drawCuts(cuts, { xOf, time, margin, names }, t_ms) {
  const begun = cuts.filter(
    (cut) => cut.levels.length && cut.at_ms < t_ms && cut.until_ms > time.from_ms,
  );
  const words = new Map(begun.map((cut) => [cut.levels[0], cutWord(cut)]));
  return [
    begun.map((cut) =>
      cut.levels.map((y) =>
        rule(xOf(cut.at_ms), y, xOf(Math.min(t_ms, cut.until_ms)), y, "lp-divider", "failed"),
      ),
    ),
    [...words].map(([y, word]) =>
      paragraphs([[word, { font: TAG, tone: "failed" }]], margin, y, names),
    ),
  ];
}

function endsOf(message, lanes) {
  const [src, dst] = [lanes.get(message.src), lanes.get(message.dst)],
    edge = (Math.sign(dst.y - src.y) * BAR) / 2;
  return [src.y + (src.spans.length && edge), dst.y - (dst.spans.length && edge)];
}

/** The share of the way that lies just before the first line of a cut. */
function barrier([from, to], levels) {
  return (
    Math.min(1, ...levels.map((y) => (y - from) / (to - from)).filter((share) => share > 0)) -
    8 / Math.abs(to - from)
  );
}

/**
 * A label is near the start of its arrow, if possible clear of all arrows, and appears when the
 * message gets there.
 */
function arrowsOf(flights, lanes, { xOf, time }, area) {
  const taken = [...lanes.values()].flatMap(({ spans, reserved, y, pitch, side }) => [
    { ...area, y: y - 5, h: 10 },
    ...reserved.flatMap((state) => state.label || []),
    ...spans.map((span) => ({
      x: span.x,
      y: y + side * (span.track * pitch + 8) - 13,
      w: span.w,
      h: 26,
    })),
  ]);
  const arrows = flights
    .filter((flight) => flight.end_ms >= time.from_ms)
    .map((flight) => {
      const [from, to] = endsOf(flight, lanes),
        first_ms = Math.max(flight.sent_ms, time.from_ms);
      const pointAt = (t_ms) => ({
        x: xOf(Math.min(t_ms, flight.end_ms)),
        y: from + (to - from) * shareAt(flight, t_ms),
      });
      const start = flight.sent_ms < first_ms ? pointAt(first_ms) : { x: xOf(first_ms), y: from };
      const share = Math.min(
        0.45,
        26 / Math.abs(to - from),
        50 / (xOf(flight.arrive_ms) - start.x),
      );
      const line = straight(start, { x: xOf(flight.arrive_ms), y: to });
      return {
        ...flight,
        pointAt,
        start,
        line,
        caption_ms: first_ms + share * (flight.arrive_ms - first_ms),
      };
    });
  const lines = arrows.flatMap((arrow) => arrow.line).map((point) => around(point, 1));
  return arrows.map((arrow) => {
    const place = (avoided) =>
      placeLabel(arrow, arrow.pointAt(arrow.caption_ms), taken, area, [beside], avoided);
    return { ...arrow, caption: place(lines) ?? place([]) };
  });
}

function drawHead(arrow, t_ms) {
  const { start, tone } = arrow,
    point = arrow.pointAt(t_ms);
  if (hasFailed(arrow, t_ms)) return cross(point);
  return t_ms < arrow.end_ms
    ? mark(point, { tone, radius: 4.5 })
    : arrowhead(along([start, point], 1), tone);
}
