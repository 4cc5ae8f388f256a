// The space to the right of the servers: each server's queue, notes on the faulty ones, and a
// caption that says what is going wrong.

import { number, span } from "../../../lib/format.js";
import { t, tn } from "../../../lib/text.js";
import { boxAt, rowOf, rowY } from "../layouts/fan.js";
import { LONG, drawHeap, heapOf, queueDot, smallestUnit } from "../marks/heap.js";
import { conditionWords, faultOf } from "../marks/server.js";
import { approximate, block, rateText, write, writeBlock } from "../marks/text.js";
import { outcomeTitle } from "../trace/outcomes.js";
import { waitAt } from "../trace/flow.js";

const DOMINANT = 0.6; // the share of all queued requests from which one queue is drawn as a heap
const NARROW = 110; // a narrower yard gets shorter texts
const NOTES_AT_MOST = 4;
const BRACKET = 12; // px from the bracket to its caption
const FAILING = 0.005; // the share of the load from which failures get a caption

/**
 * {kind: "one" if one long queue holds most queued requests, "many" for a backlog elsewhere, else
 * "none"; longest: a server's index;
 * total: queued at servers; isLong(index)} of a frame.
 */
export function backlogOf({ servers, queue, queued }) {
  const isLong = (index) => queue[index] >= LONG * servers[index].slots;
  const longest = queue.indexOf(Math.max(...queue));
  const total = queue.reduce((sum, count) => sum + count, 0);
  const slots = servers.reduce(
    (sum, server) => sum + (server.state === "up" ? server.slots : 0),
    0,
  );
  const many =
    servers.some((_, index) => isLong(index)) || queued >= Math.max(LONG, (LONG / 2) * slots);
  return {
    kind: isLong(longest) && queue[longest] > DOMINANT * total ? "one" : many ? "many" : "none",
    longest,
    total,
    isLong,
  };
}

/** Draws the yard of `scene` (see fan.js). */
export function drawBacklog(context, layout, scene, theme) {
  const { yard, scale } = layout;
  const size = yard.width < 170 ? 11 : 12 * scale;
  const rows = drawRowQueues(context, layout, scene, theme);
  const notes = drawNotes(context, layout, scene, { size, ends: rows.ends }, theme);
  const bracketed = scene.backlog.kind !== "one" && yard.width >= NARROW;
  const left = Math.max(
    yard.x + (yard.width < NARROW ? 0 : 16),
    ...rows.ends.map((end) => end + (bracketed ? BRACKET + 4 : 0)),
  );
  const free = { x: left, width: yard.x + yard.width - left, ...largestGap(yard, notes) };
  const caption = (unit, share) =>
    block(
      context,
      captionOf(scene, unit, size, free.width, theme),
      { width: free.width, height: free.height * share },
      theme,
    );
  if (scene.backlog.kind === "one")
    return drawLongQueue(context, layout, scene, { free, caption }, theme);
  const words = caption(rows.unit, 1);
  const middle = free.y + free.height / 2;
  if (!bracketed || !concernsAllServers(scene) || !words.height)
    return writeBlock(
      context,
      words,
      free.x + free.width / 2,
      middle - words.height / 2,
      "center",
      theme,
    );
  drawBracket(context, layout.servers, { x: left - BRACKET, middle, notes }, theme);
  return writeBlock(context, words, left, middle - words.height / 2, "left", theme);
}

/**
 * The paragraphs on the requests that fail at `origin` (see flowAt); none if they are few or
 * fail elsewhere.
 */
export function failuresAt(origin, { shown, flow }, { size, titleSize = size, width }, theme) {
  if (flow.origin !== origin || !isFailing(shown, flow)) return [];
  const values = { rate: rateText(flow.failingThere) };
  return [
    {
      size: titleSize,
      weight: 700,
      colour: theme.failed,
      text: width < 80 ? t("{rate}/s fail", values) : t("{rate} req/s fail", values),
    },
    {
      size,
      colour: theme.failed,
      text: flow.hasOneReason
        ? outcomeTitle(flow.reason)
        : t("most often: {reason}", { reason: outcomeTitle(flow.reason) }),
    },
  ];
}

const isFailing = (shown, flow) => flow.failing > FAILING * shown.rate_per_s;
const isAtBalancer = ({ held, backlog }) =>
  backlog.kind !== "one" && held.count >= Math.max(LONG, backlog.total);
const headlineSize = (size, width) => Math.max(size, Math.min(size * 1.6, width / 8));

/** Whether the caption reports queues or failures that are spread over the servers. */
function concernsAllServers(scene) {
  const { shown, flow, backlog } = scene;
  return (
    !isAtBalancer(scene) &&
    ((backlog.kind === "many" && backlog.total >= LONG) ||
      (flow.origin === null && isFailing(shown, flow)))
  );
}

/**
 * A bracket around all rows that points to the caption at `middle`.
 * It is interrupted by the `notes`.
 */
function drawBracket(context, { y, rows, pitch }, { x, middle, notes }, theme) {
  const [top, bottom] = [Math.min(y + 1, middle), Math.max(y + rows * pitch - 1, middle)];
  context.fillStyle = theme.failed;
  const isFree = (at) => notes.every(([from, until]) => at < from - 3 || at > until + 3);
  for (const [left, at] of [
    [x - 4, top],
    [x - 4, bottom],
    [x + 1, middle],
  ])
    if (isFree(at)) context.fillRect(left, at - 0.75, 5.5, 1.5);
  [top, ...notes.map(([, until]) => until + 3)].forEach((from, index) => {
    context.fillRect(
      x,
      from,
      1.5,
      Math.max(0, Math.min(bottom, (notes[index]?.[0] ?? Infinity) - 3) - from),
    );
  });
}

/**
 * The queue of each row as dots.
 * Returns {ends: the x at which each row's drawing ends, unit: requests per dot}.
 */
function drawRowQueues(
  context,
  { servers: rack, yard },
  { shown: { queue }, backlog, longestElsewhere },
  theme,
) {
  const rows = Array.from({ length: rack.rows }, () => ({ count: 0, long: false }));
  queue.forEach((count, index) => {
    if (backlog.kind === "one" && index === backlog.longest) return;
    rows[rowOf(rack, index)].count += count;
    rows[rowOf(rack, index)].long ||= backlog.isLong(index);
  });
  const most = Math.max(
    backlog.kind === "many" ? longestElsewhere : 0,
    ...rows.map(({ count }) => count),
  );
  const width =
    yard.width < NARROW
      ? 8
      : yard.width * (backlog.kind === "many" && yard.width > 250 ? 0.45 : 0.26);
  const linesAt = (pitch) => Math.max(1, Math.floor((rack.pitch * 0.85) / pitch));
  const capacity = (pitch) => Math.max(1, linesAt(pitch) * Math.floor(width / pitch));
  const pitch = [7, 6, 5].find((apart) => apart <= rack.pitch && capacity(apart) >= most) ?? 4;
  const unit = backlog.kind === "many" ? smallestUnit((size) => most / size <= capacity(pitch)) : 1;
  const ends = rows.map(({ count, long }, row) => {
    const dots = Math.min(Math.ceil(count / unit), capacity(pitch));
    const lines = Math.min(linesAt(pitch), dots * pitch <= Math.min(21, width) ? 1 : dots);
    const colour = long ? theme.failed : theme.unknown;
    context.fillStyle = colour;
    for (let place = 0; place < dots; place += 1) {
      queueDot(
        context,
        yard.x + (Math.floor(place / lines) + 0.5) * pitch,
        rowY(rack, row) + ((place % lines) - (lines - 1) / 2) * pitch,
        pitch,
      );
    }
    const end = yard.x + Math.ceil(dots / lines) * pitch + (dots ? 3 : 0);
    if ((rack.columns > 1 ? !long : count < LONG) || rack.pitch < 12 || yard.width < 150)
      return end;
    return (
      end +
      3 +
      write(context, number(count), end, rowY(rack, row), { size: 11, weight: 650, colour }, theme)
    );
  });
  return { ends, unit };
}

/**
 * The faults of the servers in words, worst first: [{index, name, title, text, bad, fails}].
 * More than two servers with the same fault share a note, but the server at which requests
 * fail has its own.
 */
function faultsOf({ shown, backlog, flow }, named, narrow) {
  const { servers, queue } = shown;
  const byText = new Map();
  const isHeap = (index) => backlog.kind === "one" && index === backlog.longest;
  const failing =
    isFailing(shown, flow) && servers[flow.origin] && !isHeap(flow.origin) ? [flow.origin] : [];
  servers.forEach((server, index) => {
    if (server.state === "removed" || isHeap(index) || failing.includes(index)) return;
    const text = stateOf(server, queue[index]);
    if (text || shown.hanging.counts[index]) byText.set(text, [...(byText.get(text) ?? []), index]);
  });
  const single = (index) => {
    const { id, state: now, known_down: known } = servers[index];
    const { title, state } = noteOf(shown, [index]);
    const rate = now === "down" && !known && !narrow && flow.rates?.[index];
    const text = rate
      ? t("{state}; still gets {rate} requests/s", { state, rate: rateText(rate) })
      : state;
    if (title) return { index, name: named ? "" : id, title, text };
    return {
      index,
      title,
      text: named ? text : text ? t("{server}: {state}", { server: id, state: text }) : id,
    };
  };
  const shared = (members) => {
    const { title, state } = noteOf(shown, members);
    const count = number(members.length);
    const index = members[members.length >> 1];
    if (title)
      return {
        index,
        name: tn("{count} server", "{count} servers", members.length, { count }),
        title,
        text: state,
      };
    return { index, title, text: t("{count} servers: {state}", { count, state }) };
  };
  const others = [...byText.values()]
    .flatMap((members) => (members.length <= 2 ? members.map(single) : [shared(members)]))
    .map((note) => ({ ...note, bad: note.title !== "" || servers[note.index].state === "down" }))
    .sort((a, b) => b.bad - a.bad);
  return [
    ...failing.map((index) => ({ ...single(index), bad: true, fails: true })),
    ...others,
  ].slice(0, NOTES_AT_MOST);
}

/**
 * {title, state} of servers in the same condition.
 * Errors and unreachability leave no heap to see from afar, so they get a title.
 */
function noteOf({ servers, queue, hanging }, members) {
  const [first] = members;
  const words = stateWords(servers[first], queue[first]);
  const title = faultOf(servers[first]) ? words.shift() : "";
  const count = members.reduce((sum, index) => sum + (hanging.counts[index] ?? 0), 0);
  if (count)
    words.unshift(t("{count} hanging", { count: approximate(number(count), hanging.exact) }));
  return { title, state: words.join(t(", ")) };
}

/** What is unusual about a server, or "". */
function stateOf(server, queued) {
  return stateWords(server, queued).join(t(", "));
}

function stateWords(server, queued) {
  const full = server.queue_limit > 0 && queued >= 0.9 * server.queue_limit;
  return [
    ...conditionWords(server),
    full && (queued >= server.queue_limit ? t("queue full") : t("queue almost full")),
  ].filter(Boolean);
}

/**
 * Writes each note beside its row, or just below the previous note.
 * Returns the [top, bottom] of those that fit.
 */
function drawNotes(context, { servers: rack, yard }, scene, { size, ends }, theme) {
  const taken = [];
  const named = rack.columns === 1 && rack.pitch >= 14 && rack.width >= 70;
  for (const { index, name, title, text, bad, fails } of faultsOf(
    scene,
    named,
    yard.width < NARROW,
  ).sort((a, b) => a.index - b.index)) {
    const y = rowY(rack, rowOf(rack, index));
    const x =
      Math.max(
        ...ends.filter((_, row) => Math.abs(rowY(rack, row) - y) < 3 * size + rack.pitch / 2),
      ) + 2;
    const width = yard.x + yard.width - x;
    const large = scene.backlog.kind === "none" ? headlineSize(size, width) : size;
    const [headline, reason] = fails
      ? failuresAt(index, scene, { size, titleSize: title ? size : large, width }, theme)
      : [];
    const state = text && { text, size, weight: 650, colour: bad ? theme.failed : theme.unknown };
    const bold = { size, weight: 700, colour: theme.failed };
    const paragraphs = title
      ? [
          name && { ...bold, text: name },
          { ...bold, size: large, text: hyphenated(title, width) },
          state,
          headline,
        ]
      : [headline, state, scene.shown.servers[index].state !== "down" && reason];
    const note = block(
      context,
      paragraphs,
      { width, height: fails ? yard.height : Infinity },
      theme,
    );
    const top = Math.max(
      taken.at(-1)?.[1] ?? yard.y - 3,
      Math.min(y - note.height / 2, yard.y + yard.height + 3 - note.height),
    );
    if (top + note.height > yard.y + yard.height + 4) break;
    writeBlock(context, note, x, top, "left", theme);
    taken.push([top, top + note.height]);
  }
  return taken;
}

/**
 * Blocks break a word only at a hyphen, and this one is wider than the yard of a lane on a phone.
 */
function hyphenated(title, width) {
  return width < 80 && title === t("unreachable") ? t("unreach-able") : title;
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
  const { shown, store, backlog, flow, held } = scene;
  const { kind, longest, total } = backlog;
  const plain = { size, colour: theme.failed };
  const title = { ...plain, size: headlineSize(size, width), weight: 700 };
  const origin = kind === "one" && flow.origin === longest ? longest : null;
  const failures = failuresAt(
    origin,
    scene,
    { size, titleSize: kind === "none" ? title.size : size, width },
    theme,
  );
  if (isAtBalancer(scene)) {
    return [
      {
        ...title,
        text: t("{count} queued", { count: approximate(number(held.count), held.exact) }),
      },
      { ...plain, weight: 600, text: t("at the balancer") },
      ...failures,
    ];
  }
  if (kind === "none" && !isFailing(shown, flow) && !shown.hanging.counts.length)
    return [{ ...title, colour: theme.ok, text: t("No long queue") }];
  if (kind === "none" || total < LONG) return failures;
  const server = shown.servers[longest];
  const state = stateOf(server, shown.queue[longest]);
  const wait_ns =
    kind === "one" && held.count < LONG && width >= 80 && waitAt(store, shown, longest);
  const time = wait_ns && span(Number(wait_ns.toPrecision(2)));
  const place = state
    ? t("at {server} ({state})", { server: server.id, state })
    : t("at {server}", { server: server.id });
  return [
    {
      ...title,
      text: t("{count} queued", {
        count: approximate(number(kind === "one" ? shown.queue[longest] : total), shown.steady),
      }),
    },
    {
      ...plain,
      weight: 600,
      text:
        kind === "one" || shown.queue[longest] === total
          ? place
          : t("at {count} servers", { count: number(shown.queue.filter(Boolean).length) }),
    },
    unit > 1 && {
      size: size - 1,
      colour: theme.ink3,
      text: t("1 dot = {count} requests", { count: number(unit) }),
    },
    time && { ...plain, text: t("a new request waits about {time}", { time }) },
    ...failures,
  ];
}

/** The dominant queue as a heap below its caption, on a line that leads to its server. */
function drawLongQueue(
  context,
  { servers: rack },
  { shown, backlog: { longest }, longestElsewhere },
  { free, caption },
  theme,
) {
  const heapBelow = (words) =>
    heapOf(
      shown.queue[longest],
      free.width - 4,
      Math.max(4, free.height - words.height - 8),
      longestElsewhere,
    );
  const words = caption(heapBelow(caption(1, 0.7)).unit, 0.7);
  const heap = heapBelow(words);
  const box = boxAt(rack, longest);
  const [start, from] = [rack.x + rack.width, box.y + box.height - 1];
  const y = Math.min(free.y + free.height, Math.max(from, free.y + words.height + heap.height + 8));
  const x = free.x + Math.min(free.width / 2, Math.max(200, (heap.base * heap.pitch) / 2 + 4));
  Object.assign(context, { strokeStyle: theme.failed, lineWidth: 1.5, lineJoin: "round" });
  context.beginPath();
  for (const point of [
    [start, from],
    [start + 4, from],
    [start + 4, y],
    [2 * x - free.x, y],
  ])
    context.lineTo(...point);
  context.stroke();
  drawHeap(context, heap, x, y - 2, theme.failed);
  writeBlock(context, words, x, y - heap.height - words.height - 7, "center", theme);
}
