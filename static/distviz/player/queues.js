// A small picture of a load balancer: requests in flight, and each server's queue as one
// dot per request.
//
// Travel time is stretched to be visible, whatever the network delay was.
// A dot reaches and leaves its server when the request did.

import { pointOn, sCurve } from "../lib/bezier.js";
import { roundRect } from "../lib/canvas.js";
import { t } from "../lib/text.js";
import { dot, prepare, stroke } from "../marks/dots.js";
import { frame } from "../trace/frame.js";

const TRAVEL_NS = 5e8;
const TO_BALANCER = 0.35; // fraction of the path
const ROWS = 5; // rows of dots in a queue
const LONG_QUEUE = 10; // a longer queue is drawn in the failure colour
const LABEL_FROM = 25;

/**
 * The layout for `width` x `height`: {balancer: {x, y}, servers: [{x, y, width, height}], heap: x
 * where the queues begin, dot: dot pitch}.
 */
export function layOut(count, width, height) {
  const gap = (height - 12) / count;
  const size = { width: Math.min(58, width * 0.15), height: Math.min(gap - 6, 22) };
  const x = width * (width < 420 ? 0.27 : 0.32);
  return {
    balancer: { x: width * 0.13, y: height / 2 },
    heap: x + size.width + 8,
    dot: Math.min(gap / ROWS, 5.4),
    servers: Array.from({ length: count }, (_, index) => ({
      x,
      y: 6 + (index + 0.5) * gap - size.height / 2,
      ...size,
    })),
  };
}

/**
 * Draws `trace` at `at_ns` on a canvas of `width` x `height`.
 * Returns the frame, or null if that time is not loaded.
 */
export function draw(context, { trace, at_ns, width, height, theme }) {
  const now = frame(trace, at_ns);
  context.clearRect(0, 0, width, height);
  if (!now) return null;
  const spots = layOut(now.servers.length, width, height);
  drawLinks(context, spots, theme);
  drawRequests(context, { trace, at_ns, spots, theme });
  balancer(context, spots.balancer, theme);
  const fastest = Math.max(...now.servers.map(({ speed }) => speed));
  now.servers.forEach((server, index) => {
    drawServer(context, {
      server,
      slow: server.speed < fastest || server.slow > 1,
      spot: spots.servers[index],
      theme,
    });
    heap(context, {
      waiting: Math.round(now.queue[index]),
      spot: spots.servers[index],
      spots,
      width,
      theme,
    });
  });
  return now;
}

function drawLinks(context, { balancer: { x, y }, servers }, theme) {
  context.strokeStyle = theme.line;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(0, y);
  context.lineTo(x, y);
  for (const spot of servers) {
    const [, a, b, end] = wireTo(spot, { x, y });
    context.moveTo(x, y);
    context.bezierCurveTo(a.x, a.y, b.x, b.y, end.x, end.y);
  }
  context.stroke();
}

/** The curve from the balancer to the left edge of a server's box. */
function wireTo(spot, balancer) {
  return sCurve(balancer, { x: spot.x, y: spot.y + spot.height / 2 });
}

/** The position at `share` (0 to 1) of the path from the left edge to a server. */
function positionAt(share, balancer, spot) {
  if (share < TO_BALANCER) return { x: (balancer.x * share) / TO_BALANCER, y: balancer.y };
  const shareOfWire = (share - TO_BALANCER) / (1 - TO_BALANCER);
  return pointOn(wireTo(spot, balancer), shareOfWire);
}

function drawRequests(context, { trace, at_ns, spots, theme }) {
  const signs = { out: [], home: [] };
  const number = trace.shownAt(at_ns);
  for (const near of [number - 1, number, number + 1]) {
    for (const { sign, time, server } of trace.has(near) ? visits(trace, near) : []) {
      const ago = sign === "out" ? time - at_ns : at_ns - time;
      if (ago >= 0 && ago < TRAVEL_NS)
        signs[sign].push(positionAt(1 - ago / TRAVEL_NS, spots.balancer, spots.servers[server]));
    }
  }
  for (const [sign, items] of Object.entries(signs)) {
    prepare(context, sign, 3, theme);
    for (const { x, y } of items) stroke(context, x, y, sign, 3);
  }
}

const visitCache = new WeakMap(); // requests -> visits

/**
 * The times at which requests reached ("out") and left ("home") a server within segment `number`.
 */
function visits(trace, number) {
  const requests = trace.requests(number);
  if (!requests) return [];
  if (!visitCache.has(requests))
    visitCache.set(requests, collectVisits(trace.segment(number), requests));
  return visitCache.get(requests);
}

function collectVisits(
  { from_ns, until_ns },
  { sent_ns: sent, at_server: arrived, depart, server },
) {
  const items = [];
  const note = (sign, time, row) =>
    time > from_ns && time <= until_ns && items.push({ sign, time, server: server[row] });
  for (let row = 0; row < sent.length; row += 1) {
    note("out", sent[row] + arrived[row], row); // NaN if it never arrived
    note("home", sent[row] + depart[row], row);
  }
  return items;
}

function balancer(context, { x, y }, theme) {
  context.beginPath();
  context.arc(x, y, 13, 0, 2 * Math.PI);
  context.fillStyle = theme.surface;
  context.strokeStyle = theme.ink;
  context.lineWidth = 2.2;
  context.fill();
  context.stroke();
}

function drawServer(context, { server, slow, spot, theme }) {
  const down = server.state !== "up";
  const [fill, edge] = down
    ? [theme.failedSoft, theme.failed]
    : slow
      ? [theme.unknownSoft, theme.unknown]
      : [theme.surface, theme.ink3];
  roundRect(context, spot.x, spot.y, spot.width, spot.height, 5);
  context.fillStyle = fill;
  context.strokeStyle = edge;
  context.lineWidth = slow || down ? 1.8 : 1;
  context.fill();
  context.stroke();
  context.fillStyle = slow || down ? edge : theme.ink2;
  context.font = `600 ${Math.min(11.5, spot.height * 0.72)}px ${theme.font}`;
  context.textAlign = "center";
  context.textBaseline = "middle";
  const name = server.id.replace(/^server-/, "");
  context.fillText(
    down ? `× ${name}` : slow ? t("slow") : name,
    spot.x + spot.width / 2,
    spot.y + spot.height / 2 + 0.5,
  );
}

/** A queue as columns of dots. A long queue is followed by its length as a number. */
function heap(context, { waiting, spot, spots: { heap: left, dot: pitch }, width, theme }) {
  const label = waiting < LABEL_FROM ? "" : t("{count} queued", { count: waiting });
  context.font = `650 12px ${theme.font}`;
  const room = width - left - 8 - context.measureText(label).width;
  const columns = Math.max(0, Math.floor(room / pitch));
  const shown = Math.min(waiting, columns * ROWS);
  const overloaded = waiting > LONG_QUEUE;
  const colours = { ...theme, unknown: overloaded ? theme.failed : theme.unknown };
  const middle = spot.y + spot.height / 2;
  for (let index = 0; index < shown; index += 1) {
    const [column, row] = [Math.floor(index / ROWS), index % ROWS];
    const high = Math.min(ROWS, shown);
    dot(
      context,
      left + (column + 0.5) * pitch,
      middle + (row - (high - 1) / 2) * pitch,
      "out",
      pitch * 0.42,
      colours,
    );
  }
  if (!label) return;
  context.fillStyle = theme.failed;
  context.textAlign = "left";
  context.textBaseline = "middle";
  context.fillText(label, left + Math.ceil(shown / ROWS) * pitch + 4, middle);
}
