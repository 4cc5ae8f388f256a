// Layout of the Gantt chart: one row per worker, with the masters and the client beside or above them.

import { way } from "../../layouts/ways.js";

const ROW = { least: 15, most: 88 };
const HEAD = 24; // px for the time axis
const FOOT = 24; // px for the legend
const STEPS = 24;
const CAREFUL_UP_TO = 24; // with more nodes, paths no longer avoid the boxes in between

/** {boxes: one per node, rows: Map from a worker's index to {y, height}, chart: {x, y, width, height}}; null if the workers do not fit. */
export function arrangeGantt(nodes, width, height) {
  const tall = width < 620;
  const workers = places(nodes, (role) => role === "worker");
  const others = places(nodes, (role) => role !== "worker");
  const top = tall ? 12 + Math.ceil(others.length / 2) * 40 + 14 : 0;
  const room = height - top - HEAD - FOOT;
  const row = Math.min(ROW.most, room / Math.max(1, workers.length));
  if (!workers.length || row < ROW.least) return null;
  const label = tall ? 44 : Math.min(124, Math.max(84, width * 0.1));
  const left = tall ? 34 : 16 + Math.min(172, width * 0.16) + Math.min(110, width * 0.09);
  const begin = top + HEAD + (room - row * workers.length) / 2;
  const boxes = [];
  const rows = new Map();
  workers.forEach((place, nth) => {
    const gap = row > 30 ? 5 : 2;
    const box = { x: left, y: begin + nth * row + gap / 2, width: label, height: row - gap };
    boxes[place] = box;
    rows.set(place, { y: box.y, height: box.height });
  });
  placeOthers(boxes, others, { tall, width, top: begin, height: row * workers.length });
  const x = left + label + 10;
  return { boxes, rows, chart: { x, y: begin, width: width - x - (tall ? 8 : 18), height: row * workers.length } };
}

function places(nodes, suits) {
  return nodes.flatMap(({ role }, index) => (suits(role) ? [index] : []));
}

/** Places the other nodes beside the workers, or above them in a narrow picture. */
function placeOthers(boxes, others, { tall, width, top, height }) {
  const each = Math.min(96, Math.max(40, height / others.length - 12));
  const gap = others.length > 1 ? Math.min(34, (height - each * others.length) / (others.length - 1)) : 0;
  const first = top + (height - each * others.length - gap * (others.length - 1)) / 2;
  others.forEach((place, nth) => {
    boxes[place] = tall
      ? { x: 10 + (nth % 2) * ((width - 14) / 2), y: 10 + Math.floor(nth / 2) * 40, width: (width - 26) / 2, height: 34 }
      : { x: 16, y: first + nth * (each + gap), width: Math.min(172, width * 0.16), height: each };
  });
}

/** The path of a message between the nodes a < b. Between workers it is an arc beside them that widens with their distance. */
export function ganttWay({ boxes, rows }, a, b, area) {
  if (!rows.has(a) || !rows.has(b)) return way(boxes, a, b, boxes.length <= CAREFUL_UP_TO ? area : null);
  const [from, to] = [boxes[a], boxes[b]];
  const [y0, y1] = [from.y + from.height / 2, to.y + to.height / 2];
  const depth = Math.min(from.x - 8, 16 + Math.abs(y1 - y0) * 0.28);
  const points = new Float32Array(2 * (STEPS + 1));
  for (let step = 0; step <= STEPS; step += 1) {
    const share = step / STEPS;
    points.set([from.x - depth * Math.sin(Math.PI * share), y0 + (y1 - y0) * share], 2 * step);
  }
  return { a, b, points };
}
