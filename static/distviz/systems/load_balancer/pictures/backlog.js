// The space to the right of the servers: each server's queue, notes on the faulty ones, and a
// caption that says what is going wrong.

import { number, span } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { boxAt, rowOf, rowY } from "../layouts/fan.js";
import { LONG, drawHeap, heapOf, queueDot, smallestUnit } from "../marks/heap.js";
import { nameOf } from "../../../lib/node_names.js";
import { approximate, block, write, writeBlock } from "../marks/text.js";
import { waitAt } from "../trace/flow.js";
import {
  NARROW,
  POD_WORDS,
  drawNotes,
  failuresAt,
  headlineSize,
  isFailing,
  isHeap,
  stateOf,
} from "./notes.js";

export { failuresAt };

const DOMINANT = 0.6; // the share of all queued requests from which one queue is drawn as a heap
const BRACKET = 12; // px from the bracket to its caption
const PITCHES = [7, 6, 5]; // px between the dots of a row's queue, in order of preference
const SMALLEST_PITCH = 4;
const ONE_LINE = 21; // px; a queue up to this length is not folded into several lines

/**
 * The queues of a frame.
 *
 *   kind            "one" if one long queue holds most queued requests, "many" for a backlog
 *                   elsewhere, else "none"
 *   longest         the index of the server with the longest queue
 *   total           the requests queued at servers
 *   isLong(index)   whether that server's queue is long
 */
export function backlogOf({ servers, queue, queued }) {
  const isLong = (index) => queue[index] >= LONG * servers[index].slots;
  const longest = queue.indexOf(Math.max(...queue));
  const total = queue.reduce((sum, count) => sum + count, 0);
  const backlog = { longest, total, isLong };
  if (isLong(longest) && queue[longest] > DOMINANT * total) return { kind: "one", ...backlog };
  const isLongOverall = queued >= Math.max(LONG, (LONG / 2) * runningSlots(servers));
  const isAnyLong = servers.some((_, index) => isLong(index));
  return { kind: isAnyLong || isLongOverall ? "many" : "none", ...backlog };
}

/** How many requests the servers that are up can serve at once. */
export function runningSlots(servers) {
  return servers.reduce((sum, { state, slots }) => sum + (state === "up" ? slots : 0), 0);
}

/**
 * Draws the yard of `scene` (see fan.js). The queues come first, the notes go beside them, and the
 * caption gets the largest space that is left.
 */
export function drawBacklog(context, layout, scene, theme) {
  const { yard, scale } = layout;
  const size = yard.width < 170 ? 11 : 12 * scale;
  const { ends, unit } = drawRowQueues(context, layout, scene, theme);
  const notes = drawNotes(context, layout, scene, { size, ends }, theme);

  const isNarrow = yard.width < NARROW;
  const mayHaveBracket = scene.backlog.kind !== "one" && !isNarrow;
  const afterQueues = Math.max(...ends) + (mayHaveBracket ? BRACKET + 4 : 0);
  const left = Math.max(yard.x + (isNarrow ? 0 : 16), afterQueues);
  const free = { x: left, width: yard.x + yard.width - left, ...largestGap(yard, notes) };
  const caption = (requestsPerDot, shareOfHeight) => {
    const paragraphs = captionOf(scene, requestsPerDot, size, free.width, theme);
    const room = { width: free.width, height: free.height * shareOfHeight };
    return block(context, paragraphs, room, theme);
  };
  if (scene.backlog.kind === "one")
    return drawLongQueue(context, layout, scene, { free, caption }, theme);

  const words = caption(unit, 1);
  const middle = free.y + free.height / 2;
  const top = middle - words.height / 2;
  if (!mayHaveBracket || !concernsAllServers(scene) || !words.height)
    return writeBlock(context, words, free.x + free.width / 2, top, "center", theme);
  drawBracket(context, layout.servers, { x: left - BRACKET, middle, notes }, theme);
  return writeBlock(context, words, left, top, "left", theme);
}

const isAtBalancer = ({ held, backlog }) =>
  backlog.kind !== "one" && held.count >= Math.max(LONG, backlog.total);

/** Whether the caption reports queues or failures that are spread over the servers. */
function concernsAllServers(scene) {
  const { shown, flow, backlog } = scene;
  return (
    !isAtBalancer(scene) &&
    ((backlog.kind === "many" && backlog.total >= LONG) ||
      (flow.origin === null && isFailing(shown, flow) && !shown.deployment))
  );
}

/**
 * A bracket around all rows that points to the caption at `middle`.
 * It is interrupted by the `notes`.
 */
function drawBracket(context, { y, rows, pitch }, { x, middle, notes }, theme) {
  const top = Math.min(y + 1, middle);
  const bottom = Math.max(y + rows * pitch - 1, middle);
  const gaps = notes.map(([from, until]) => ({ from: from - 3, until: until + 3 }));
  const drawTick = (left, at) => {
    const isFree = gaps.every(({ from, until }) => at < from || at > until);
    if (isFree) context.fillRect(left, at - 0.75, 5.5, 1.5);
  };
  const drawStem = (from, until) => context.fillRect(x, from, 1.5, Math.max(0, until - from));

  context.fillStyle = theme.failed;
  drawTick(x - 4, top);
  drawTick(x - 4, bottom);
  drawTick(x + 1, middle);
  let from = top;
  for (const gap of gaps) {
    drawStem(from, Math.min(bottom, gap.from));
    from = gap.until;
  }
  drawStem(from, bottom);
}

/**
 * The queue of each row as dots, which fill one column after the other.
 * Returns {ends: the x at which each row's drawing ends, unit: requests per dot}.
 */
function drawRowQueues(context, { servers: rack, yard }, scene, theme) {
  const rows = queuesByRow(rack, scene);
  const grid = chooseGrid(rows, rack, yard, scene);
  const hasRoomForCounts = rack.pitch >= 12 && yard.width >= 150;
  const ends = rows.map(({ count, long }, row) => {
    const y = rowY(rack, row);
    const colour = long ? theme.failed : theme.unknown;
    context.fillStyle = colour;
    const end = drawQueueDots(context, count, yard.x, y, grid);
    // The short queues of a row of several servers may add up to a large number.
    const isNotable = rack.columns > 1 ? long : count >= LONG;
    if (!isNotable || !hasRoomForCounts) return end;
    const style = { size: 11, weight: 650, colour };
    return end + 3 + write(context, number(count), end, y, style, theme);
  });
  return { ends, unit: grid.unit };
}

/** [{count, long: whether one of its queues is long}] for the rows of the rack, without the heap. */
function queuesByRow(rack, { shown, backlog }) {
  const rows = Array.from({ length: rack.rows }, () => ({ count: 0, long: false }));
  shown.queue.forEach((count, index) => {
    if (isHeap(backlog, index)) return;
    const row = rows[rowOf(rack, index)];
    row.count += count;
    row.long ||= backlog.isLong(index);
  });
  return rows;
}

/**
 * The grid that all rows share: {width, pitch, lines, capacity: dots, unit: requests per dot}.
 * It has the largest dots at which the longest queue fits. If even the smallest are too large, a
 * dot stands for several requests, but only in a backlog of many, whose caption says so.
 */
function chooseGrid(rows, rack, yard, { backlog, longestElsewhere }) {
  const isMany = backlog.kind === "many";
  const most = Math.max(isMany ? longestElsewhere : 0, ...rows.map(({ count }) => count));
  const shareOfYard = isMany && yard.width > 250 ? 0.45 : 0.26;
  const width = yard.width < NARROW ? 8 : yard.width * shareOfYard;
  const gridAt = (pitch) => {
    const lines = Math.max(1, Math.floor((rack.pitch * 0.85) / pitch));
    return { width, pitch, lines, capacity: Math.max(1, lines * Math.floor(width / pitch)) };
  };
  const fits = (pitch) => pitch <= rack.pitch && gridAt(pitch).capacity >= most;
  const grid = gridAt(PITCHES.find(fits) ?? SMALLEST_PITCH);
  const unit = isMany ? smallestUnit((size) => most / size <= grid.capacity) : 1;
  return { ...grid, unit };
}

/** Draws a queue from `left`, centred on `middle`. Returns the x at which the next thing may start. */
function drawQueueDots(context, count, left, middle, grid) {
  const { pitch } = grid;
  const dots = Math.min(Math.ceil(count / grid.unit), grid.capacity);
  const isShort = dots * pitch <= Math.min(ONE_LINE, grid.width);
  const lines = isShort ? 1 : Math.min(grid.lines, dots);
  for (let place = 0; place < dots; place += 1) {
    const column = Math.floor(place / lines);
    const linesBelowMiddle = (place % lines) - (lines - 1) / 2;
    queueDot(context, left + (column + 0.5) * pitch, middle + linesBelowMiddle * pitch, pitch);
  }
  return left + Math.ceil(dots / lines) * pitch + (dots ? 3 : 0);
}

/** The {y, height} of the tallest part of the yard without a note. */
function largestGap(yard, taken) {
  const tops = [yard.y, ...taken.map(([, bottom]) => bottom + 5)];
  const gaps = tops.map((y, index) => ({
    y,
    height: Math.max(0, (taken[index] ? taken[index][0] - 5 : yard.y + yard.height) - y),
  }));
  return gaps.reduce((best, gap) => (gap.height >= best.height ? gap : best));
}

/** The paragraphs of the caption, most important first. */
function captionOf(scene, unit, size, width, theme) {
  const { shown, backlog, flow, held } = scene;
  const { kind, longest, total } = backlog;
  const plain = { size, colour: theme.failed };
  const title = { ...plain, size: headlineSize(size, width), weight: 700 };
  const queuedAt = (place, count, isExact) => [
    { ...title, text: t("{count} queued", { count: approximate(number(count), isExact) }) },
    { ...plain, weight: 600, text: place },
  ];
  // Failures at any other single server are in that server's note.
  const origin = isHeap(backlog, flow.origin) ? longest : null;
  const titleSize = kind === "none" ? title.size : size;
  const failures = failuresAt(origin, scene, { size, titleSize, width }, theme);

  if (isAtBalancer(scene))
    return [...queuedAt(t("at the balancer"), held.count, held.exact), ...failures];
  if (kind === "none" && !isFailing(shown, flow) && !shown.hanging.counts.length)
    return reassure(shown, width).map((text) => ({ ...title, colour: theme.ok, text }));
  if (kind === "none" || total < LONG) return failures;

  const count = kind === "one" ? shown.queue[longest] : total;
  const time = width >= 80 && waitText(scene);
  return [
    ...queuedAt(placeText(scene), count, shown.steady),
    unit > 1 && {
      size: size - 1,
      colour: theme.ink3,
      text: t("1 dot = {count} requests", { count: number(unit) }),
    },
    time && { ...plain, text: t("a new request waits about {time}", { time }) },
    ...failures,
  ];
}

/** A rollout is judged by its failures, and short queues do not make up for any. */
function reassure({ deployment, totals }, width) {
  if (!deployment) return [t("No long queue")];
  return totals.failed || width < POD_WORDS ? [] : [t("No failures")];
}

/** Where the requests of the backlog are queued. */
function placeText({ shown: { servers, queue, deployment }, backlog: { kind, longest, total } }) {
  if (kind !== "one" && queue[longest] !== total) {
    const values = { count: number(queue.filter(Boolean).length) };
    return deployment ? t("at {count} pods", values) : t("at {count} servers", values);
  }
  const server = nameOf(servers[longest]);
  const state = stateOf(servers[longest], queue[longest]);
  return state ? t("at {server} ({state})", { server, state }) : t("at {server}", { server });
}

/** How long a request that joins the heap waits; "" if that is unknown or not all of its wait. */
function waitText({ store, shown, backlog, held }) {
  if (backlog.kind !== "one" || held.count >= LONG) return "";
  const wait_ns = waitAt(store, shown, backlog.longest);
  return wait_ns ? span(Number(wait_ns.toPrecision(2))) : "";
}

/** The dominant queue as a heap below its caption, on a line that leads to its server. */
function drawLongQueue(context, { servers: rack }, scene, { free, caption }, theme) {
  const { longest } = scene.backlog;
  const heapBelow = (words) => {
    const height = Math.max(4, free.height - words.height - 8);
    return heapOf(scene.shown.queue[longest], free.width - 4, height, scene.longestElsewhere);
  };
  // The caption names the heap's unit, which depends on the room that the caption leaves.
  const trial = heapBelow(caption(1, 0.7));
  const words = caption(trial.unit, 0.7);
  const heap = heapBelow(words);

  // The heap stands level with its server, or lower if it needs the room.
  const box = boxAt(rack, longest);
  const server = { x: rack.x + rack.width, y: box.y + box.height - 1 };
  const highestBase = free.y + words.height + heap.height + 8;
  const y = Math.min(free.y + free.height, Math.max(server.y, highestBase));
  const halfWidth = Math.max(200, (heap.base * heap.pitch) / 2 + 4);
  const x = free.x + Math.min(free.width / 2, halfWidth);

  Object.assign(context, { strokeStyle: theme.failed, lineWidth: 1.5, lineJoin: "round" });
  context.beginPath();
  context.lineTo(server.x, server.y);
  context.lineTo(server.x + 4, server.y);
  context.lineTo(server.x + 4, y);
  context.lineTo(2 * x - free.x, y);
  context.stroke();
  drawHeap(context, heap, x, y - 2, theme.failed);
  writeBlock(context, words, x, y - heap.height - words.height - 7, "center", theme);
}
