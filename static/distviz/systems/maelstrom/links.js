// The links of a test's picture, with partitions, loss and delay drawn so that they stay readable
// in a large cluster.

import { roundRect } from "../../lib/canvas.js";
import { STEPS, crosses, way } from "../../layouts/ways.js";
import { drawWire } from "../../marks/wire.js";
import { Wires } from "../../pictures/link_layer.js";
import { homeOf, impairedLinks, serverIds, sidesOf, suggestedLinks } from "./cluster.js";
import { HIDDEN } from "./layout.js";
import { PLACES } from "./segments.js";

const MAX_CURVED_NODES = 9;
const MAX_MESH_LINKS = 45;
const MAX_LABELS = 6;
const SETUP_PX = 34;

export class Links extends Wires {
  /** `pairs`: see `talkingPairs`. */
  constructor(boxes, nodes, pairs, config, area) {
    super(boxes, nodes, { has: () => true }, area);
    this.ids = serverIds(nodes);
    this.pairs = pairs.filter(([a, b]) => boxes[a] !== HIDDEN && boxes[b] !== HIDDEN);
    this.suggested = suggestedLinks(config, this.ids.length);
    /** Whether the last `draw` marked one side of a partition. */
    this.hasSides = false;
  }

  /**
   * The links in use between nodes and services.
   * Where they would be a tangle, only those of the suggested topology.
   */
  all() {
    if (this.drawn) return this.drawn;
    const count = this.ids.length;
    const used = this.pairs.filter(([a, b]) => a < count && homeOf(this.nodes[b], count) < 0);
    const [among, toServices] = [
      used.filter(([, b]) => b < count),
      used.filter(([, b]) => b >= count),
    ];
    const mesh = count <= MAX_CURVED_NODES && !this.suggested.length ? this.#serverPairs() : among;
    const shown =
      mesh.length && mesh.length <= Math.max(MAX_MESH_LINKS, 2.5 * count) ? mesh : this.suggested;
    this.drawn = [...shown, ...(toServices.length <= MAX_MESH_LINKS ? toServices : [])].map(
      ([a, b]) => this.between(a, b),
    );
    return this.drawn;
  }

  findWay(a, b) {
    const [from, to] = [this.boxes[a], this.boxes[b]];
    if (to === HIDDEN)
      return straight(
        a,
        b,
        [from.x + from.width - 8, from.y],
        [from.x + from.width + 4, from.y - SETUP_PX],
      );
    if (homeOf(this.nodes[b], this.ids.length) !== a)
      return way(this.boxes, a, b, this.ids.length <= MAX_CURVED_NODES ? this.area : null);
    const x = to.x + to.width / 2;
    return to.y < from.y
      ? straight(a, b, [x, from.y], [x, to.y + to.height])
      : straight(a, b, [x, from.y + from.height], [x, to.y]);
  }

  draw(context, { index, cut, links }, marked, theme) {
    const sides = cut.length ? sidesOf(this.ids, cut) : [];
    this.hasSides = sides.length > 1;
    for (const id of sides.slice(0, -1).flat()) drawSide(context, this.boxes[index.get(id)], theme);
    this.nodes.forEach((node, place) => {
      const home = homeOf(node, this.ids.length);
      if (home >= 0) drawWire(context, this.between(home, place).points, theme.line2);
    });
    const impaired = impairedLinks(links);
    const isGeneral = impaired.length > MAX_LABELS;
    const drawn = new Set(this.all().map(({ a, b }) => a * PLACES + b));
    const isDrawn = (ends) => {
      const [a, b] = ends.map((id) => index.get(id));
      return drawn.has(Math.min(a, b) * PLACES + Math.max(a, b));
    };
    const shownCut = cut.length > 2 * MAX_LABELS ? cut.filter(isDrawn) : cut;
    super.draw(context, { index, cut: shownCut, links: isGeneral ? [] : impaired }, marked, theme, {
      colour: theme.ink3,
    });
    if (isGeneral) this.#drawImpaired(context, impaired, cut, theme);
  }

  /**
   * Both directions of every link between two nodes of the program that a line crosses, whether or
   * not the link is drawn.
   */
  crossed(x0, y0, x1, y1) {
    this.direct ??= this.#serverPairs().map(([a, b]) =>
      straight(a, b, centreOf(this.boxes[a]), centreOf(this.boxes[b])),
    );
    // There is a link for every pair of nodes, and `crosses` tests each of its STEPS pieces.
    // Comparing bounding boxes first is cheaper.
    const lineBounds = boundsOf(x0, y0, x1, y1);
    const isNear = ({ points }) => {
      const linkBounds = boundsOf(points[0], points[1], points.at(-2), points.at(-1));
      return boundsTouch(lineBounds, linkBounds);
    };
    const found = this.direct.filter((link) => isNear(link) && crosses(link, x0, y0, x1, y1));
    return found.flatMap((link) => [this.name(link, false), this.name(link, true)]);
  }

  /** Colours the links without labelling each. The status line gives the amounts. */
  #drawImpaired(context, impaired, cut, theme) {
    const names = new Set(impaired.map(({ src, dst }) => `${src}->${dst}`));
    const down = new Set(cut.map((ends) => ends.join("->")));
    for (const link of this.all()) {
      const both = [this.name(link, false), this.name(link, true)];
      if (!both.some((name) => names.has(name)) || both.some((name) => down.has(name))) continue;
      drawWire(context, link.points, theme.unknown, 1.5);
      this.marks.add("altered");
    }
  }

  #serverPairs() {
    return this.ids.flatMap((_id, high) => Array.from({ length: high }, (_, low) => [low, high]));
  }
}

/** Marks a node on a smaller side of a partition. */
function drawSide(context, { x, y, width, height }, theme) {
  const out = Math.min(8, width / 10);
  roundRect(context, x - out, y - out, width + 2 * out, height + 2 * out, 8 + out / 2);
  Object.assign(context, {
    fillStyle: theme.failedSoft,
    strokeStyle: theme.failed,
    lineWidth: 1.5,
  }).fill();
  context.setLineDash([5, 3]);
  context.stroke();
  context.setLineDash([]);
}

function centreOf({ x, y, width, height }) {
  return [x + width / 2, y + height / 2];
}

/** The bounding box of a straight line. */
function boundsOf(x0, y0, x1, y1) {
  return {
    left: Math.min(x0, x1),
    right: Math.max(x0, x1),
    top: Math.min(y0, y1),
    bottom: Math.max(y0, y1),
  };
}

function boundsTouch(a, b) {
  const shareColumns = a.left <= b.right && b.left <= a.right;
  const shareRows = a.top <= b.bottom && b.top <= a.bottom;
  return shareColumns && shareRows;
}

/** A straight link between the nodes `a` and `b`, as in layouts/ways.js. */
function straight(a, b, [x0, y0], [x1, y1]) {
  const points = new Float32Array(2 * (STEPS + 1));
  for (let step = 0; step <= STEPS; step += 1) {
    points[2 * step] = x0 + ((x1 - x0) * step) / STEPS;
    points[2 * step + 1] = y0 + ((y1 - y0) * step) / STEPS;
  }
  return { a, b, points };
}
