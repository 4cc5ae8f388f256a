// The picture of a distributed file system: data nodes in the slots of their racks, with the blocks that they hold; and how the blocks are.

import { number, percent } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { arrangeRacks, cabinetAt } from "./racks.js";
import { blockAt, blockGrid, blocksOf } from "./blocks.js";
import { drawCabinet } from "./cabinet.js";
import { levelOf } from "../../marks/node.js";
import { blockArea, drawSlot, fullness, scaleOf, slotWords } from "./slot.js";
import { cutChip } from "../../marks/wire.js";
import { countOf, headOf, livenessOf, rackOf } from "./files.js";
import { hasGauge } from "../../trace/gauges.js";
import { movedSince } from "./moved.js";
import { apartFrom } from "../../trace/parted.js";
import { illsOf } from "../../trace/usual.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { Wires } from "../../pictures/link_layer.js";

export { adapt } from "./adapter.js";

const CUTS_DRAWN = 12;
const FEW_MESSAGES = 40;
const NEAR_PX = 7;
const BAR_LEAST = 78;

/** As the picture of any actor system; nodes that stand in no rack are cards, and where none does it is that picture. */
export class Picture extends Cards {
  place(nodes) {
    this.racked = nodes.map(rackOf);
    this.plan = this.racked.some((rack) => rack !== null) ? arrangeRacks(this.racked, this.width, this.height) : null;
    return this.plan ? this.plan.boxes : super.place(nodes);
  }

  wire(nodes) {
    return this.plan ? new Wires(this.boxes, nodes, this.talk, [this.width, this.height], { quiet: true }) : super.wire(nodes);
  }

  know(shown, { store }) {
    if (this.seen !== shown.nodes || this.seenIn !== this.plan) {
      Object.assign(this, { seen: shown.nodes, seenIn: this.plan, live: livenessOf(shown.nodes) });
      this.most = this.plan?.level === "blocks" ? mostBlocks(shown.nodes) : 0;
      this.digits = this.most ? digitsOf(shown.nodes) : 0;
      this.scale = this.plan && this.plan.level !== "blocks" ? scaleOf(shown.nodes) : 1;
      this.couriers.tiny = this.plan?.level === "cell";
    }
    this.moved = movedSince(store, shown)?.marked ?? null;
    if (this.cut !== shown.cut) Object.assign(this, { cut: shown.cut, apart: apartFrom(shown.nodes, shown.cut) });
  }

  particulars(node, place, { block }) {
    if (!this.#isSlot(place)) return {};
    return { live: this.live[node.id], chosen: block, moved: this.moved?.get(node.id), most: this.most, digits: this.digits, scale: this.scale, apart: this.apart.has(node.id) };
  }

  reachOf(box, place) {
    return this.#isSlot(place) ? 0.5 : super.reachOf(box, place);
  }

  drawOne(context, box, view, place) {
    if (this.#isSlot(place)) drawSlot(context, box, this.plan.level, view, this.theme);
    else super.drawOne(context, box, view, place);
  }

  underSign(shown, { rack }) {
    return this.plan ? `${rack ?? ""}/${this.scale}/${this.#upIn(shown.nodes).join()}` : "";
  }

  #upIn(nodes) {
    return this.plan.cabinets.map(({ places }) => places.filter((place) => nodes[place].state === "up").length);
  }

  drawUnder(context, shown, marked, { rack }) {
    if (!this.plan) return super.drawUnder(context, shown, marked);
    const { nodes, index, cut, links } = shown;
    const up = this.#upIn(nodes);
    this.plan.cabinets.forEach((cabinet, nth) => drawCabinet(context, cabinet, up[nth], rack === cabinet.rack, this.theme));
    this.wires.draw(context, { index, cut: cut.length > CUTS_DRAWN ? [] : cut, links }, marked, this.theme);
    if (cut.length > CUTS_DRAWN) this.#chips(context, nodes);
    if (this.scale < 1 && hasBars(this.plan, this.boxes)) this.#legend(context);
    return undefined;
  }

  /** What a full bar stands for, where it is not a full node. */
  #legend(context) {
    context.font = `400 11px ${this.theme.font}`;
    context.textAlign = "right";
    context.textBaseline = "alphabetic";
    context.fillStyle = this.theme.ink3;
    context.fillText(t("a full bar means {share} of a node's capacity", { share: percent(this.scale) }), this.width - 10, this.height - 3);
    context.textAlign = "left";
  }

  /** A chip at every cabinet, and at every card, of which all nodes are cut off from the others. */
  #chips(context, nodes) {
    const isApart = (place) => this.apart.has(nodes[place].id);
    for (const { places, x, y, width } of this.plan.cabinets) if (places.every(isApart)) cutChip(context, x + width - 2, y + 3, 7, this.theme);
    this.boxes.forEach(({ x, y, width }, place) => {
      if (!this.#isSlot(place) && isApart(place)) cutChip(context, x + width - 1, y + 1, 7, this.theme);
    });
  }

  #isSlot(place) {
    return this.plan !== null && this.racked[place] !== null;
  }

  drawTimers(context, shown, timers) {
    const cards = this.plan ? new Map([...timers].filter(([id]) => !this.#isSlot(shown.index.get(id)))) : timers;
    super.drawTimers(context, shown, cards);
  }

  /** What is at a point: as `Cards.hit`, or {node, block: its number}, or {rack: its number, nodes: ids}. */
  hit(x, y, shown, reach = 8) {
    if (!this.plan || !this.wires || !shown) return super.hit(x, y, shown, reach);
    const few = this.couriers.buffer.count <= FEW_MESSAGES ? this.couriers.at(x, y, NEAR_PX) : null;
    if (few !== null) return { message: few };
    const found = super.hit(x, y, shown, reach);
    if (found?.node !== undefined) return this.#within(found, x, y, shown);
    const cabinet = found?.message === undefined ? cabinetAt(this.plan.cabinets, x, y) : null;
    return cabinet ? { rack: cabinet.rack, nodes: cabinet.places.map((place) => shown.nodes[place].id) } : found;
  }

  /** The block of a node's slot that lies at a point, if any. */
  #within({ node }, x, y, shown) {
    const place = shown.index.get(node);
    const list = this.#isSlot(place) && this.plan.level === "blocks" ? blocksOf(shown.nodes[place].fields) : null;
    const grid = list && blockGrid(this.most, blockArea(this.boxes[place]), this.digits);
    const nth = grid ? blockAt(grid, list.length, x, y) : -1;
    return nth < 0 ? { node } : { node, block: list[nth].block };
  }

  levelOf(node, shown) {
    const place = shown?.index.get(node);
    if (place === undefined || !this.boxes?.[place]) return null;
    return this.#isSlot(place) ? this.plan.level : levelOf(this.boxes[place]);
  }

  tip({ node, block, rack, nodes }, shown) {
    if (rack !== undefined) return `${t("Rack {number}", { number: rack })}: ${t("{up} of {all} up", { up: nodes.filter((id) => shown.nodes[shown.index.get(id)].state === "up").length, all: nodes.length })}`;
    const place = node === undefined ? undefined : shown.index.get(node);
    if (place === undefined || !this.#isSlot(place)) return null;
    const one = shown.nodes[place];
    const share = fullness(one.fields);
    const words = [
      slotWords(one, illsOf(one, this.usual.get(node)), this.live[node]), typeof one.fields.replicas === "number" && tn("{count} replica", "{count} replicas", one.fields.replicas, { count: number(one.fields.replicas) }),
      share !== null && t("{share} full", { share: percent(share) }), block !== undefined && t("block {number}", { number: block }),
    ];
    return `${node}: ${words.filter(Boolean).join(t(", "))}`;
  }
}

/** Whether there are bars to be explained: narrow slots have room for numbers alone. */
function hasBars({ level, cabinets }, boxes) {
  return level === "cell" || boxes[cabinets[0].places[0]].width >= BAR_LEAST;
}

/** How many blocks there is room for in every slot: as many as the fullest node holds, and a few more. */
function mostBlocks(nodes) {
  const most = Math.max(1, ...nodes.map(({ fields }) => blocksOf(fields)?.length ?? 0));
  return Math.ceil((most + 1) / 3) * 3;
}

/** How long the numbers of blocks are. */
function digitsOf(nodes) {
  const highest = nodes.reduce((high, { fields }) => (blocksOf(fields) ?? []).reduce((found, { block }) => Math.max(found, block), high), 0);
  return String(highest).length;
}

/** How the blocks are; see stage/adapters.js. */
export function headline(frame, store) {
  const head = headOf(frame.nodes);
  const counted = (name, title, tone) => {
    const count = name in frame.gauges && hasGauge(store, name) ? frame.gauges[name] : countOf(head?.fields[name]); // older runs lack some gauges
    return count === null ? null : { key: name, title, value: Number.isFinite(count) ? number(count) : t("unknown"), tone: count > 0 ? tone : "" };
  };
  const lines = [
    counted("under_replicated", t("under-replicated"), "warn"), counted("lost", t("lost"), "bad"), counted("replicating", t("being replicated"), "busy"),
    ...movedLine(frame, store),
    head?.fields.safe_mode && { key: "safe_mode", title: t("safe mode"), value: t("on"), tone: "warn", hint: t("The NameNode is waiting for block reports and rejects writes.") },
    !head && frame.nodes.some(({ fields }) => fields.liveness) && { key: "headless", title: t("NameNode"), value: t("none running"), tone: "bad" },
  ];
  return lines.filter(Boolean);
}

/** What the last change of the nodes moved, beside the least that it could have where keys are placed by a rule; in big
 *  clusters what was moved so far. */
function movedLine(frame, store) {
  const gauge = finite(frame.gauges.moved);
  const told = frame.nodes.some(({ fields }) => Array.isArray(fields.blocks)) ? movedSince(store, frame) : null;
  if (told === null) return gauge ? [{ key: "moved", title: t("moved so far"), value: number(gauge) }] : [];
  if (gauge === null && !told.count) return [];
  const value = t("{count} ({share})", { count: number(told.count), share: percent(told.share, 1) });
  return [{ key: "moved", title: t("moved"), value, tone: "moved", hint: t("Blocks with a marked corner have moved since the last membership change.") },
    ...(gauge === null || told.least === null ? [] : [{ key: "least", title: t("minimum"), value: percent(told.least, 1), hint: t("The smallest fraction of the data that must move to balance the nodes.") }])];
}

function finite(value) {
  return Number.isFinite(value) ? value : null;
}

export const fieldLabels = () => ({
  arriving: t("arriving"), balancing: t("balancing"), blocks: t("blocks"), buffer: t("buffer"), capacity_mb: t("capacity (MB)"),
  cloned: t("cloned"), clones: t("clones"), collected: t("collected"), corrupt: t("corrupt"), counter: t("counter"), edition: t("revision"),
  expelled: t("expelled"), file: t("file"), handle: t("chunk handle"), layouts: t("layouts"), leases: t("leases"), liveness: t("liveness"),
  membership: t("membership"), moved: t("moved"), moved_mb: t("moved (MB)"), nodes: t("nodes"), own: t("files created"),
  ranges: t("ranges"), recoveries: t("recoveries"), redirected: t("redirected"), replicating: t("replicating"), retired: t("retired"),
  retried: t("retried"), safe: t("committed up to"), safe_mode: t("safe mode"), secondaries: t("secondaries"), source: t("source"),
  target: t("target"), trimmed: t("trimmed"), turns: t("replica failovers"), txid: t("txid"), used_mb: t("used (MB)"),
  wrote: t("last writer epoch"),
});
