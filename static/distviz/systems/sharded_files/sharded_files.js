// The picture of a distributed file system: data nodes in the slots of their racks, with the blocks that they hold; and how the blocks are.

import { boxAt } from "../../layouts/roles.js";
import { number, percent } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { arrangeRacks, cabinetAt } from "./racks.js";
import { blockAt, blockGrid, blocksOf } from "./blocks.js";
import { drawCabinet } from "./cabinet.js";
import { levelOf } from "../../marks/node.js";
import { contentAreas, drawSlot, fullText, fullness, scaleOf, slotWords } from "./slot.js";
import { cutChip } from "../../marks/wire.js";
import { countOf, headOf, livenessOf, rackOf } from "./files.js";
import { hasGauge } from "../../trace/gauges.js";
import { movedSince } from "./moved.js";
import { apartFrom } from "../../trace/parted.js";
import { illsOf } from "../../trace/usual.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { RoutedLinks } from "../../pictures/routed_links.js";
import { hueEntry, markEntry, shortNameEntry } from "../../marks/legend_entries.js";
import { drawCabling, routeBetween } from "./cabling.js";
import { alignedRecords, appendedChunks } from "./chunk_records.js";
import { rackEntries } from "./legend.js";
import { blocksAtRisk, leaseText, replicationOf } from "./replicas.js";
import { drawRoleCard, hasRoleCard, isSplitBrain } from "./role_card.js";

export { adapt } from "./adapter.js";

const CUTS_DRAWN = 12;
const NAMED_UP_TO = 10; // with more nodes, the symbols and labels of messages would crowd the bus
const NEAR_PX = 4;
const FEW_CHUNKS = 6; // per node; with more, records take room from the chunks only to show duplicates

/** As the picture of any actor system; nodes that stand in no rack are cards, and where none does it is that picture. */
export class Picture extends Cards {
  #signed = new Map();
  #appended = new Map();
  #chunk;

  place(nodes) {
    this.racked = nodes.map(rackOf);
    this.plan = this.racked.some((rack) => rack !== null) ? arrangeRacks(this.racked, this.width, this.height) : null;
    return this.plan ? this.plan.boxes : super.place(nodes);
  }

  wire(nodes) {
    return this.plan ? new RoutedLinks((a, b) => routeBetween(this.plan, a, b), this.boxes, nodes, this.talk, this.room) : super.wire(nodes);
  }

  know(shown, { store, block }) {
    if (this.seen !== shown.nodes || this.seenIn !== this.plan) {
      Object.assign(this, { seen: shown.nodes, seenIn: this.plan, live: livenessOf(shown.nodes) });
      this.most = this.plan?.level === "blocks" ? mostBlocks(shown.nodes) : 0;
      this.digits = this.most ? digitsOf(shown.nodes) : 0;
      this.scale = this.plan && this.plan.level !== "blocks" ? scaleOf(shown.nodes) : 1;
      this.couriers.tiny = this.plan !== null && shown.nodes.length > NAMED_UP_TO;
      this.#assess(shown, store);
    }
    this.#chooseChunk(this.plan?.level === "blocks" ? appendedChunks(store, shown) : [], block);
    this.moved = movedSince(store, shown)?.marked ?? null;
    if (this.cut !== shown.cut) Object.assign(this, { cut: shown.cut, apart: apartFrom(shown.nodes, shown.cut) });
  }

  /** The GFS chunk whose records are drawn in its replicas' slots: the selected one, else the one with the most duplicates. */
  #chooseChunk(chunks, selected) {
    const chunk = (this.most <= FEW_CHUNKS || chunks[0]?.duplicates > 0) && (chunks.find(({ handle }) => handle === selected) ?? chunks[0]);
    if (chunk === this.#chunk) return;
    this.#chunk = chunk;
    this.#appended = new Map([...(chunk ? alignedRecords(chunk) : [])].map(([id, records]) => (
      [id, { handle: chunk.handle, records, duplicates: chunk.replicas.get(id)?.duplicates ?? 0 }])));
  }

  /** `risks` stays the same object while it has the same content, so that slots are not redrawn. */
  #assess({ nodes }, { config }) {
    this.replication = replicationOf(config);
    const risks = this.most ? risksOf(nodes, config) : new Map();
    if (risks.size !== this.risks?.size || [...risks].some(([block, risk]) => this.risks.get(block) !== risk)) this.risks = risks;
    this.splitBrain = isSplitBrain(nodes);
    this.slots = nodes.filter((_, place) => this.#isSlot(place)).map((node) => ({ ...node, ills: illsOf(node, this.usual.get(node.id)), live: this.live[node.id] }));
  }

  particulars(node, place, { block, t_ns, state_ns = t_ns }) {
    if (!this.#isSlot(place)) return { splitBrain: this.splitBrain };
    const { most, digits, scale, risks } = this;
    return {
      live: this.live[node.id], chosen: block, moved: this.moved?.get(node.id), most, digits, scale, risks, lease: leaseText(node, state_ns),
      apart: this.apart.has(node.id), appended: this.#appended.get(node.id),
    };
  }

  legend({ cut, nodes, index }) {
    if (!this.plan) return [];
    const { risks, replication, scale, plan: { level } } = this;
    const apart = this.slots.some(({ id }) => this.apart.has(id));
    const records = [...this.#appended].flatMap(([id, strip]) => (contentAreas(this.boxes[index.get(id)], true).records ? strip.records : []));
    const { count, hue } = this.couriers.buffer;
    const epochs = nodes.some(({ role }) => role === "name_node") && hue.subarray(0, count).some((epoch) => epoch >= 0);
    return [
      ...rackEntries(this.slots, { level, risks, replication, scale, moved: this.moved?.size > 0, apart, signed: this.#signed, records }),
      cut.length > CUTS_DRAWN && markEntry("cut"), epochs && { ...hueEntry("epoch"), words: t("message colour: NameNode epoch (term of office)") },
    ];
  }

  /** Slots and role cards are not coloured by epoch. */
  hasHues({ nodes }) {
    return nodes.some(({ hue }, place) => hue >= 0 && !(this.plan && (this.#isSlot(place) || hasRoleCard(this.boxes[place]))));
  }

  /** Messages and their labels stay outside the racks, except for the dots of a large cluster. */
  textAreas() {
    return (this.plan?.cabinets ?? []).map((cabinet) => (this.plan.level === "cell" ? { ...cabinet, x: cabinet.x + 4, width: cabinet.width - 8, height: cabinet.head } : cabinet));
  }

  reachOf(box, place) {
    if (this.#isSlot(place)) return this.plan.level === "cell" ? 0.5 : 1.5;
    return this.plan && hasRoleCard(box) ? 1.5 : super.reachOf(box, place);
  }

  drawOne(context, box, view, place) {
    if (this.#isSlot(place)) {
      const { shortened, signed } = drawSlot(context, box, this.plan.level, view, this.theme);
      this.#signed.set(view.node.id, signed);
      this.nodeEntries[place] = shortened ? [shortNameEntry(view.node)] : [];
    } else if (this.plan && hasRoleCard(box)) drawRoleCard(context, box, view, this.theme);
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
    drawCabling(context, this.plan, this.theme);
    this.wires.draw(context, { index, cut: cut.length > CUTS_DRAWN ? [] : cut, links }, marked, this.theme);
    if (cut.length > CUTS_DRAWN) this.#chips(context, nodes);
    return undefined;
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

  drawTimers(context, shown, timers, now_ns) {
    if (!this.plan) super.drawTimers(context, shown, timers, now_ns);
  }

  /** What is at a point: as `Cards.hit`, or {node, block: its number}, or {rack: its number, nodes: ids}. */
  hit(x, y, shown, reach = 8) {
    if (!this.plan || !this.wires || !shown) return super.hit(x, y, shown, reach);
    const found = super.hit(x, y, shown, reach);
    if (found?.node !== undefined) return this.#within(found, x, y, shown);
    const cabinet = found?.message === undefined ? cabinetAt(this.plan.cabinets, x, y) : null;
    if (!cabinet) return found;
    const near = boxAt(this.boxes, x, y, NEAR_PX); // the gap between two slots looks like a part of them
    if (near >= 0) return { node: shown.nodes[near].id };
    return { rack: cabinet.rack, nodes: cabinet.places.map((place) => shown.nodes[place].id) };
  }

  /** The block of a node's slot that lies at a point, if any. */
  #within({ node }, x, y, shown) {
    const place = shown.index.get(node);
    const list = this.#isSlot(place) && this.plan.level === "blocks" ? blocksOf(shown.nodes[place].fields) : null;
    const grid = list && blockGrid(this.most, contentAreas(this.boxes[place], this.#appended.has(node)).blocks, this.digits);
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
      share !== null && fullText(share), block !== undefined && t("block {number}", { number: block }),
    ];
    return `${node}: ${words.filter(Boolean).join(t(", "))}`;
  }
}

/** See `blocksAtRisk`. */
function risksOf(nodes, config) {
  const lost = countOf(headOf(nodes)?.fields.lost);
  return blocksAtRisk(nodes, replicationOf(config), lost === null || lost > 0, livenessOf(nodes));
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
  const duplicates = appendedChunks(store, frame).reduce((sum, chunk) => sum + chunk.duplicates, 0);
  const lines = [
    duplicates > 0 && { key: "duplicates", title: t("duplicate records"), value: number(duplicates), tone: "warn", hint: t("A retried append stores its record again in the replicas that already have it.") },
    counted("under_replicated", t("under-replicated"), "warn"), counted("lost", t("lost"), "bad"), counted("replicating", t("being replicated"), "busy"),
    ...sourceLines(frame.nodes, head, store?.config), ...movedLine(frame, store),
    head?.fields.safe_mode && { key: "safe_mode", title: t("safe mode"), value: t("on"), tone: "warn", hint: t("The NameNode is waiting for block reports and rejects writes.") },
    !head && headlessLine(frame.nodes.filter(({ fields }) => fields.liveness)),
  ];
  return lines.filter(Boolean);
}

/** Any of the metadata `servers` that is still up is a standby. */
function headlessLine(servers) {
  const title = { master: t("master"), administrator: t("administrator") }[servers[0]?.role] ?? t("NameNode");
  return servers.length > 0 && { key: "headless", title, value: servers.some(({ state }) => state === "up") ? t("none active") : t("none running"), tone: "bad" };
}

/** The counts are the metadata server's, which learns of a crash only after a timeout. Until then the true counts follow them, if the
 *  nodes list their blocks. */
function sourceLines(nodes, head, config) {
  const server = { name_node: "NameNode", master: t("master") }[head?.role];
  if (!server) return [];
  const undetected = nodes.filter((node) => node.state === "down" && "replicas" in node.fields && !["dead", "decommissioned"].includes(head.fields.liveness[node.id])).length;
  const hint = t("The replicas on a crashed node count as available until the node is declared dead.");
  const listed = nodes.every(({ fields }) => !("replicas" in fields) || Array.isArray(fields.blocks));
  const risks = undetected && listed ? [...risksOf(nodes, config).values()] : [];
  const actual = (risk, title, tone) => risks.includes(risk) && { key: risk, title, value: number(risks.filter((other) => other === risk).length), tone, hint };
  return [
    { key: "source", title: t("as counted by"), value: server, hint },
    undetected > 0 && { key: "undetected", title: t("undetected crashes"), value: number(undetected), tone: "warn", hint },
    actual("reduced", t("actually under-replicated"), "warn"), actual("missing", t("only on crashed nodes"), "bad"),
  ];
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
