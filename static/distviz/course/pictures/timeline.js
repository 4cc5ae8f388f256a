// Lanes over time, with spans, downtime and messages.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { markers, onTracks, scale, timeAxis, timeText, trackCount } from "./axes.js";
import { along, around, isNarrow, largest, marginFor, straight, sum } from "./geometry.js";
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
  const { width, time, siblings } = frame;
  const plot = layOutPlot(frame);
  const { left, xOf } = plot;
  const instants = markers(scene, frame, xOf);
  const top = instants.height;
  const { lanes, bottom } = lanesOf(scene, siblings, plot, top);
  const allLanes = [...lanes.values()];
  const cuts = periods(scene.cuts).map((cut) => ({ ...cut, levels: levelsOf(cut, lanes) }));
  const flights = flightsOf(scene, (message) => {
    const { levels } = latest(cuts, message.sent_ms);
    return barrier(endsOf(message, lanes), levels);
  });
  const labelArea = { x: left, y: top, w: width - left - 2, h: bottom - top - 4 };
  const arrows = arrowsOf(flights, lanes, plot, labelArea);
  const axis = html`<g>${timeAxis(time, xOf, bottom, width)}</g>`;
  const lanesAt = (t_ms) => presentAt(scene.nodes, t_ms).map((node) => lanes.get(node.id));

  function draw(t_ms) {
    const sent = arrows.filter((arrow) => arrow.sent_ms <= t_ms);
    const cursor = t_ms < time.until_ms && rule(xOf(t_ms), top, xOf(t_ms), bottom, "lp-axis");
    // From back to front: an arrow's shaft passes behind the spans, and its head stays visible.
    return [
      axis,
      lanesAt(t_ms).map((lane) => drawLane(lane, plot)),
      drawCuts(cuts, plot, t_ms),
      cursor,
      instants.draw(t_ms, bottom),
      sent.map((arrow) => drawShaft(arrow, t_ms)),
      allLanes.map((lane) => drawDowntimes(lane, xOf, t_ms)),
      allLanes.map((lane) => drawSpans(lane, xOf, t_ms)),
      sent.map((arrow) => [arrow.caption_ms <= t_ms && arrow.caption, drawHead(arrow, t_ms)]),
    ];
  }

  function describe(t_ms) {
    const describeLane = ({ node, spans }) =>
      describeNode(node, t_ms, [], describeSpans(spans, t_ms, time));
    return [
      ...lanesAt(t_ms).map(describeLane),
      ...instants.describe(t_ms),
      ...describeNetwork(scene, flights, t_ms, time),
    ];
  }

  return { height: bottom + 30, draw, describe };
}

/** Time runs from `left` to `right`. Before it, `names` px are for the names of lanes and cuts. */
function layOutPlot({ width, time, siblings }) {
  const margin = marginFor(width);
  const font = isNarrow(width) ? STRONG : NAME;
  const cutWords = siblings.flatMap((other) => other.cuts.map(cutWord));
  const labels = siblings.flatMap((other) => other.nodes.map((node) => node.label));
  const needed = Math.max(widestWord(cutWords, TAG), widest(labels, font));
  const names = Math.min(width * 0.26, needed);
  const left = margin + names + 12;
  const right = width - margin;
  const xOf = scale(time.from_ms, time.until_ms, left, right);
  return { left, right, xOf, time, margin, names, font };
}

function drawLane({ node, y }, { left, right, margin, names, font }) {
  const name = paragraphs([[node.label, { font, tone: "plain" }]], margin, y, names);
  return [rule(left, y, right, y, "lp-grid"), name];
}

/**
 * {lanes: by node id, bottom}. The scene's lanes are stretched to the height of the tallest
 * sibling. Spans stack upwards (`side` -1), except in the last lane, where that would put their
 * labels among the messages. That lane is "turned", and its spans take the `foot` below it.
 */
function lanesOf(scene, siblings, plot, top) {
  const messages = siblings.flatMap((other) => other.messages);
  const talkers = new Set(messages.flatMap(({ src, dst }) => [src, dst]));
  const talks = talkers.size > 0;
  const { heights, foot } = measureLanes(siblings, plot, talks);
  const extentOf = (nodes) => sum(nodes.map((node) => heights.get(node.id)));
  const total = largest(siblings.map((other) => extentOf(other.nodes)));
  const allNodes = siblings.flatMap((other) => other.nodes);

  const lanes = new Map();
  scene.nodes.forEach((node, index) => {
    const earlier = scene.nodes.slice(0, index);
    const y = top + (extentOf([...earlier, node]) * total) / extentOf(scene.nodes) - 14;
    const side = foot && isTurned(scene, index, talks) ? 1 : -1;
    const own = packed(scene, node.id, plot);
    // A downtime is named on the side opposite to the spans, or above if nothing else is there.
    const isBusyAbove = own.spans.length > 0 || earlier.some(({ id }) => !talks || talkers.has(id));
    const labelY = isBusyAbove ? y - 16 * side : y - 16;
    const downtimes = downtimesOf(node, labelY, plot);
    // Other labels avoid the downtimes of all runs, so that their places do not announce a crash.
    const inAllRuns = allNodes.filter(({ id }) => id === node.id);
    const reserved = inAllRuns.flatMap((other) => downtimesOf(other, labelY, plot));
    lanes.set(node.id, { node, y, side, downtimes, reserved, ...own });
  });
  return { lanes, bottom: top + total + foot + 10 };
}

function isTurned({ nodes }, index, talks) {
  return talks && index > 0 && index === nodes.length - 1;
}

/** {heights: by node id, the most px that any sibling needs above that lane, foot}. */
function measureLanes(siblings, plot, talks) {
  const hasCuts = siblings.some((other) => other.cuts.length);
  const leastApart = talks || hasCuts ? 60 : 38;
  const heights = new Map();
  let foot = 0;
  for (const other of siblings) {
    for (const [index, { id, label }] of other.nodes.entries()) {
      const { h } = packed(other, id, plot);
      const turned = isTurned(other, index, talks);
      if (turned) foot = Math.max(foot, h - 24);
      const least = index ? leastApart : 36;
      const forSpans = turned ? 0 : h + 14;
      const forName = wrap(label, plot.names, plot.font).length * LINE + 8;
      heights.set(id, largest([least, forSpans, forName], heights.get(id)));
    }
  }
  return { heights, foot };
}

/**
 * A lane's spans on tracks: {spans, sequential, pitch: of the tracks, h}. A span's bar goes from
 * `left` to `right`. Its label, at `x` and `w` wide, is outside the bar, so it can be longer.
 */
function packed(scene, lane, { left, right, xOf }) {
  const own = scene.spans.filter((span) => span.lane === lane);
  own.sort((a, b) => a.from_ms - b.from_ms);
  const legendExplainsFailure = scene.legend.some((item) => item.tone === "failed");
  const spans = own.map((span) => {
    const w = Math.min(right - left, widthOf(wordsOf(span, true), TAG));
    const [start, end] = [xOf(span.from_ms), xOf(span.until_ms ?? Infinity)];
    const x = Math.min(start + 2, right - w);
    const crossed = span.tone === "failed" && !legendExplainsFailure;
    return { ...span, w, crossed, x, left: start, right: end };
  });
  const placed = assignTracks(spans);
  const tracks = trackCount(placed);
  // Spans that follow each other stay on the lane, where their messages start; only their
  // labels are stacked.
  const sequential = trackCount(onTracks(spans)) === 1;
  const trackHeight = placed.some((span) => span.w) ? 30 : BAR + 3;
  const pitch = sequential ? LINE : Math.min(trackHeight, MAX_LANE_HEIGHT / tracks);
  return { spans: placed, sequential, pitch, h: trackHeight + Math.max(0, tracks - 1) * pitch };
}

/**
 * If few tracks suffice, each span reserves room for its label. Otherwise only the bars count, and
 * labels are dropped (`w` 0): those that have no room, or all if there are still many tracks.
 */
function assignTracks(spans) {
  const withLabel = (span) => {
    const labelEnd = span.w ? span.x + span.w + 4 : 0;
    return { ...span, left: span.x - 2, right: Math.max(span.right, labelEnd) };
  };
  const labelled = onTracks(spans.map(withLabel));
  if (trackCount(labelled) <= MAX_LABELLED_TRACKS) return labelled;
  const placed = onTracks(spans);
  const crowded = trackCount(placed) > MAX_LABELLED_TRACKS;
  const labelEnds = [];
  for (const span of placed) {
    if (crowded || span.x < (labelEnds[span.track] ?? 0)) span.w = 0;
    else labelEnds[span.track] = span.x + span.w + 6;
  }
  return placed;
}

/** The spans that have begun. Earlier ones are drawn on top. */
function drawSpans(lane, xOf, t_ms) {
  const begun = lane.spans.filter((span) => span.from_ms <= t_ms);
  return begun.reverse().map((span) => drawSpan(span, lane, xOf, t_ms));
}

/** A span is a grey outline until it ends, so that it does not give away its result. */
function drawSpan(span, lane, xOf, t_ms) {
  const { side, pitch } = lane;
  const ended = hasEnded(span, t_ms);
  const tone = ended ? span.tone : "muted";
  const trackY = lane.y + side * span.track * pitch;
  const y = lane.sequential ? lane.y : trackY;
  const x = xOf(span.from_ms);
  const w = Math.max(3, xOf(ended ? span.until_ms : t_ms) - x - 1);
  const h = Math.min(BAR, pitch * 0.8);
  const name = ended ? "lp-solid" : "lp-outline";
  const bar = rectangle({ x, y: y - h / 2, w, h }, name, tone, Math.min(3, w / 4));
  if (!span.w) {
    const failure = ended && span.crossed && cross({ x: x + w + 3, y });
    return html`<g class="lp-span">${bar}${failure}</g>`;
  }
  const barEdge = y + (side * h) / 2;
  const leaderLine = trackY !== y && rule(x + 1, trackY + side * 7, x + 1, barEdge, "lp-axis");
  const words = shortened(wordsOf(span, ended), span.w, TAG);
  const label = text(words, span.x, trackY + side * 14, { font: TAG, tone, look: "halo" });
  return html`<g class="lp-span">${bar}${leaderLine}${label}</g>`;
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

function drawDowntimes({ downtimes, y }, xOf, t_ms) {
  const begun = downtimes.filter((state) => state.at_ms <= t_ms);
  return begun.map((state) => drawDowntime(state, y, xOf, t_ms));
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

function drawShaft({ start, pointAt, tone }, t_ms) {
  const name = tone === "response" ? "lp-arrow lp-dashed" : "lp-arrow";
  return stroke([start, pointAt(t_ms)], name, tone);
}

function drawHead(arrow, t_ms) {
  const { start, tone } = arrow,
    point = arrow.pointAt(t_ms);
  if (hasFailed(arrow, t_ms)) return cross(point);
  return t_ms < arrow.end_ms
    ? mark(point, { tone, radius: 4.5 })
    : arrowhead(along([start, point], 1), tone);
}
