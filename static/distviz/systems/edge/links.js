// The links of an edge system: uplinks whose width shows their bandwidth, and hairlines from each
// site to its devices.

import { descent } from "./layout.js";
import { along, distance, way } from "../../layouts/ways.js";
import { rateText, uplinkText } from "./format.js";
import { widthOf } from "./sites.js";
import { drawWire } from "../../marks/wire.js";
import { connectedOf, fleetOf, isCut, uplinkOf } from "./fleet.js";
import { Wires } from "../../pictures/link_layer.js";

const TIERS = ["cloud", "region", "site", "device"];
const THICKEST = 11;
const LABELLED_UP_TO = 6;

/** The line width for a bandwidth, on a logarithmic scale. null means unlimited. */
export function thicknessOf(kb_s) {
  return Math.max(1, Math.min(THICKEST, 1 + 2.4 * Math.log10(kb_s ?? Infinity)));
}

export class Links extends Wires {
  constructor(plan, boxes, nodes, area) {
    super(boxes, nodes, { has: () => true }, area, { quiet: true });
    this.plan = plan;
    this.known = new Map();
    const index = new Map(nodes.map(({ id }, index) => [id, index]));
    const { cloud, region } = fleetOf(nodes);
    const above = ({ role, fields }) =>
      index.get({ region: cloud.id, site: region.id, device: fields.site }[role]);
    this.drawn = nodes.flatMap((node, index) =>
      above(node) === undefined ? [] : [this.between(index, above(node))],
    );
  }

  /** A path as in layouts/ways.js, plus `upper` and `lower`: its ends by tier. */
  between(from, other) {
    const [a, b] = from < other ? [from, other] : [other, from];
    const key = `${a} ${b}`;
    if (!this.known.has(key)) {
      const [upper, lower] = [a, b].sort(
        (first, second) =>
          TIERS.indexOf(this.nodes[first].role) - TIERS.indexOf(this.nodes[second].role),
      );
      const points = this.#route(upper, lower);
      this.known.set(key, { a, b, upper, lower, points: upper === a ? points : reversed(points) });
    }
    return this.known.get(key);
  }

  /**
   * A device's link ends at the top edge of its field; inside it, a packet would look
   * like a device.
   */
  #route(upper, lower) {
    const [from, to] = [this.boxes[upper], this.boxes[lower]];
    if (to.y < from.y + from.height) return way([from, to], 0, 1).points;
    const { role } = this.nodes[lower];
    const x = to.x + to.width / 2;
    const y = role === "device" ? this.plan.fields[0].y : to.y;
    // The links leave the middle 70 % of the upper card in the order of their lower ends.
    const [left, right] = this.#spanBelow(from, role);
    const position = Math.max(0, Math.min(1, (x - left) / (right - left)));
    return descent(from, 0.15 + 0.7 * position, [x, y]);
  }

  /** [left, right] of the nodes with `role` below `card`: the row of sites, or else one field. */
  #spanBelow(card, role) {
    const { fields, sites } = this.plan;
    if (role === "site") return [sites[0].x, sites.at(-1).x + sites[0].width];
    const middle = card.x + card.width / 2;
    const half = fields[0].width / 2;
    return [middle - half, middle + half];
  }

  /** A key of all link states. The links are redrawn when it changes. */
  sign({ nodes }) {
    return nodes
      .map((node) =>
        node.role === "device"
          ? Math.sign(connectedOf(node))
          : `${node.state}${node.fields.uplink}${node.fields.uplink_kb_s}`,
      )
      .join();
  }

  /** `marked`: the highlighted links, as "a->b". */
  paint(pen, { nodes, index, cut, links }, marked) {
    const { context, theme } = pen;
    const trunks = this.drawn.filter(({ lower }) => nodes[lower].role !== "device");
    const radios = this.#radios(nodes, cut);
    for (const { link, live } of radios)
      drawWire(context, link.points, theme.line2, live ? 1.25 : 1, live ? [] : [2, 4]);
    const states = trunks.map((trunk) => this.#trunk(pen, trunk, nodes, cut));
    const seen = new Set(
      [...trunks, ...radios.map(({ link }) => link)].flatMap((link) => [
        this.name(link, false),
        this.name(link, true),
      ]),
    );
    this.draw(
      context,
      { index, cut: cut.filter((pair) => seen.has(pair.join("->"))), links },
      marked,
      theme,
    );
    if (this.plan.sites.length <= LABELLED_UP_TO)
      trunks.forEach((trunk, nth) => this.#label(pen, trunk, nodes[trunk.lower], states[nth]));
  }

  /**
   * Devices in one column share a line: [{link: a representative, preferably a failed one; live:
   * whether any device is connected}].
   */
  #radios(nodes, cut) {
    const lines = new Map();
    for (const link of this.drawn.filter(({ lower }) => nodes[lower].role === "device")) {
      const { x } = this.boxes[link.lower];
      const severed = isCut(cut, nodes[link.upper].id, nodes[link.lower].id);
      const before = lines.get(x);
      lines.set(x, {
        link: severed || !before ? link : before.link,
        live: before?.live || (!severed && connectedOf(nodes[link.lower]) > 0),
      });
    }
    return [...lines.values()];
  }

  /** Draws an uplink or the link to the cloud, and returns its state. */
  #trunk({ context, theme }, link, nodes, cut) {
    const [upper, lower] = [nodes[link.upper], nodes[link.lower]];
    const state = lower.role === "site" ? uplinkOf(lower, upper, cut) : uplinkOf(upper, lower, cut);
    const narrowed =
      Math.min(
        1,
        this.plan.region.width / this.plan.sites.length / 22,
        this.plan.sites[0].width / 30,
      ) * this.plan.scale;
    const width =
      lower.role === "site"
        ? Math.max(1, thicknessOf(lower.fields.uplink_kb_s) * narrowed)
        : THICKEST * this.plan.scale;
    context.globalAlpha = state === "up" ? Math.min(0.6, 0.34 + 0.5 / width) : 0.75;
    drawWire(
      context,
      link.points,
      { up: theme.accent, down: theme.unknown }[state] ?? theme.failed,
      width,
      state === "up" ? [] : state === "down" ? [2, 4] : [4, 5],
    );
    context.globalAlpha = 1;
    return state;
  }

  /** Labels the lower end of an uplink with its bandwidth or its fault. */
  #label(pen, link, { role, fields }, state) {
    const { theme } = pen;
    const { scale, sites, region } = this.plan;
    if (role !== "site" || sites[0].y - region.y - region.height < (state === "up" ? 44 : 22))
      return;
    const look = {
      size: (state === "up" ? 11.5 : 13) * scale,
      weight: state === "up" ? 500 : 700,
      halo: theme.surface,
    };
    const text = state === "up" ? rateText(fields.uplink_kb_s) : uplinkText(state);
    const [x] = along(link, 1, link.upper !== link.a, [0, 0], 0);
    const side = x < region.x + region.width / 2 - 1 ? -1 : 1;
    const length = widthOf(pen, text, look.size, look.weight);
    const fits = length + 12 <= this.plan.column / 2;
    const colour = { up: theme.ink3, down: theme.unknown }[state] ?? theme.failed;
    if (!fits && length > sites[0].width) return;
    pen.text(fits ? x + side * 11 * scale : x, sites[0].y - 10 * scale, text, {
      ...look,
      colour,
      align: fits ? (side < 0 ? "right" : "left") : "center",
    });
  }

  at(x, y, reach) {
    let [best, found] = [reach, null];
    for (const link of this.drawn) {
      const [away, back] = distance(link, x, y);
      if (away < best) [best, found] = [away, this.name(link, back)];
    }
    return found;
  }
}

/** [x, y, x, y, ...] from the last point to the first. */
function reversed(points) {
  const lastX = points.length - 2;
  return points.map((_, at) => {
    const axis = at % 2;
    return points[lastX - (at - axis) + axis];
  });
}
