// The links between nodes. They run only through gutters, so neither they nor their messages cover
// text: from clients to partition leaders, from leaders to followers, and below the strip of
// controllers and brokers.

import { cutChip, drawWire, oneWayChip } from "../../../marks/wire.js";
import { middleOf } from "./layout.js";
import { Polyline } from "./polyline.js";

const CLIENT_WIRES_AT_MOST = 120;
// controllers and brokers; with more, only the links of the active controller are drawn
const MESH_UP_TO = 12;

const pairOf = (a, b) => (a < b ? `${a} ${b}` : `${b} ${a}`);
const isClient = (id) => /^(producer|consumer)/.test(id);
const isController = (id) => id.startsWith("controller");

export class Wires {
  #byPair = new Map();

  /** `drawn`: [{a, b: node ids, line: from a to b}]. */
  constructor(scene, layout) {
    Object.assign(this, { layout, drawn: [] });
    this.#addReplication();
    this.#addClients(scene);
    const servers = [...scene.controllers, ...scene.brokers];
    servers.forEach((first, nth) =>
      servers.slice(nth + 1).forEach((second) => {
        const [a, b] = [first.node.id, second.node.id];
        if (
          !this.#byPair.has(pairOf(a, b)) &&
          (servers.length <= MESH_UP_TO || first.tone === "active" || second.tone === "active")
        )
          this.#add(this.#fallback(a, b));
      }),
    );
  }

  #add(wire, drawn = true) {
    const pair = pairOf(wire.a, wire.b);
    this.#byPair.set(pair, [...(this.#byPair.get(pair) ?? []), wire]);
    wire.drawn = drawn;
    if (drawn) this.drawn.push(wire);
  }

  #addReplication() {
    for (const {
      partition: { copies, head },
      rows,
      box,
    } of this.layout.panels) {
      if (!rows || !head) continue;
      const from = rows[copies.indexOf(head)];
      const followers = rows
        .filter((row) => row !== from)
        .sort((a, b) => Math.abs(a.y - from.y) - Math.abs(b.y - from.y));
      followers.forEach((row, nth) => {
        const [x, y0, y1] = [row.x - 8, middleOf(from)[1], middleOf(row)[1]];
        const bend = x - ((x - box.x - 9) * (nth + 1)) / followers.length;
        this.#add({
          a: head.node.id,
          b: copies[rows.indexOf(row)].node.id,
          line: new Polyline([x, y0, bend, y0, bend, y1, x, y1]),
          chip: [Math.min(bend, x - 2), y1],
        });
      });
    }
  }

  #addClients({ producers, consumers }) {
    const led = this.layout.panels.filter(({ partition, tile }) => partition.head && !tile);
    const wanted = [
      ...producers.flatMap(({ node }) => led.map((panel) => [node.id, panel])),
      ...consumers.flatMap(({ node, partitions }) =>
        led
          .filter(({ partition }) => partitions.includes(partition.name))
          .map((panel) => [node.id, panel]),
      ),
    ];
    if (wanted.length > CLIENT_WIRES_AT_MOST) return;
    for (const [
      id,
      {
        partition: { copies, head },
        rows,
        box,
      },
    ] of wanted) {
      this.#add({
        a: id,
        b: head.node.id,
        line: new Polyline(this.#toPanel(id, middleOf(rows?.[copies.indexOf(head)] ?? box)[1])),
      });
    }
  }

  /** The points from a client to the edge of the partitions at height `y`. */
  #toPanel(id, y) {
    const { wide, area, gutter, boxes } = this.layout;
    const box = boxes.get(id);
    const produces = id.startsWith("producer");
    const edge = produces ? area.x : area.x + area.width;
    const outwards = produces ? -1 : 1;
    if (wide) {
      const belowHeapY = box.y + (box.heap ?? 0) / 2 + box.height / 2;
      return Polyline.curve(edge + outwards * (gutter - 3), belowHeapY, edge + outwards * 2, y);
    }
    // From the strip of clients: along the bottom of the partitions, and then up their side.
    const [x] = middleOf(box);
    const side = edge + outwards * 7;
    const below = area.y + area.height + 6;
    return [x, below + 5, x, below, side, below, side, y, edge, y];
  }

  /** A link that ends at a node of the strip. */
  #fallback(first, second) {
    const { boxes, bus, area, wide } = this.layout;
    const [a, b] = isClient(second) ? [second, first] : [first, second];
    const stub = (id) => [middleOf(boxes.get(id))[0], bus - 6];
    if (!isClient(a))
      return {
        a,
        b,
        strip: true,
        line: new Polyline([...stub(a), stub(a)[0], bus, stub(b)[0], bus, ...stub(b)]),
      };
    const side = a.startsWith("producer")
      ? area.x - (wide ? 9 : 7)
      : area.x + area.width + (wide ? 9 : 7);
    const start = this.#toPanel(a, bus);
    const approach = wide ? [start[0], start[1], side, start[1]] : start.slice(0, 6);
    return { a, b, line: new Polyline([...approach, side, bus, stub(b)[0], bus, ...stub(b)]) };
  }

  /**
   * The wires between two nodes. A pair without one gets a wire that is drawn only while it is in
   * use. Clients have no links to each other.
   */
  between(a, b) {
    if (
      a === b ||
      (isClient(a) && isClient(b)) ||
      !this.layout.boxes.has(a) ||
      !this.layout.boxes.has(b)
    )
      return [];
    if (!this.#byPair.has(pairOf(a, b))) this.#add(this.#fallback(a, b), false);
    return this.#byPair.get(pairOf(a, b));
  }

  /** `marked`: the links to highlight, as "a->b". */
  draw(context, { cut, links }, marked, theme) {
    for (const { line } of this.drawn) drawWire(context, line.points, theme.line2);
    for (const { src, dst } of links)
      for (const { line } of this.between(src, dst))
        drawWire(context, line.points, theme.unknown, 2);
    const failed = this.#failedWires(cut);
    for (const { line } of failed) drawWire(context, line.points, theme.failed, 1.5, [4, 3]);
    for (const name of marked)
      for (const { line } of this.between(...name.split("->")))
        drawWire(context, line.points, theme.focus, 2.5);
    drawFailureChips(context, failed, cut, theme);
  }

  /**
   * The wires of the links in `cut`, each once. A link that is not drawn while it works appears
   * only if few links have failed and neither end is a controller.
   */
  #failedWires(cut) {
    const areFew = cut.length <= CLIENT_WIRES_AT_MOST;
    const isShown = ([a, b]) => {
      const isAlwaysDrawn = this.#byPair.get(pairOf(a, b))?.[0].drawn;
      return isAlwaysDrawn || (areFew && !isController(a) && !isController(b));
    };
    return new Set(cut.filter(isShown).flatMap(([a, b]) => this.between(a, b)));
  }

  /** The nearest link within `reach` px as "a->b", or null. Of overlapping ones, the shortest. */
  at(x, y, reach) {
    const [nearest] = this.drawn
      .map((wire) => ({ wire, away: Math.round(wire.line.distance(x, y)) }))
      .filter(({ away }) => away <= reach)
      .sort((p, q) => p.away - q.away || p.wire.line.length - q.wire.line.length);
    return nearest ? `${nearest.wire.a}->${nearest.wire.b}` : null;
  }

  /** Both directions of every link that a straight line crosses. */
  crossed(x0, y0, x1, y1) {
    const wires = this.drawn.filter(({ line }) => line.crosses(x0, y0, x1, y1));
    const names = wires.flatMap(({ a, b }) => [`${a}->${b}`, `${b}->${a}`]);
    return [...new Set(names)];
  }
}

/** A chip on each failed wire. If only one direction has failed, the chip points that way. */
function drawFailureChips(context, wires, cut, theme) {
  const directions = new Set(cut.map(([src, dst]) => `${src}->${dst}`));
  const failuresByNode = new Map();
  for (const id of cut.flat()) failuresByNode.set(id, (failuresByNode.get(id) ?? 0) + 1);
  for (const wire of wires) {
    const [x, y] = placeChip(wire, failuresByNode);
    const forth = directions.has(`${wire.a}->${wire.b}`);
    const back = directions.has(`${wire.b}->${wire.a}`);
    if (forth && back) {
      cutChip(context, x, y, 6, theme);
      continue;
    }
    const [x0, y0] = wire.line.at(0.45);
    const [x1, y1] = wire.line.at(0.55);
    const angle = Math.atan2(y1 - y0, x1 - x0) + (forth ? 0 : Math.PI);
    oneWayChip(context, x, y, 7, angle, theme);
  }
}

function placeChip({ a, b, line, strip, chip }, failuresByNode) {
  if (chip) return chip;
  if (!strip) return line.at(0.5);
  // Links in the strip overlap, so the chip goes below the node that is cut off from more others.
  const [belowA, belowB] = [line.points.slice(2, 4), line.points.slice(4, 6)];
  return failuresByNode.get(a) > failuresByNode.get(b) ? belowA : belowB;
}
