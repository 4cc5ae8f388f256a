// The picture of a test: the program's nodes, their clients, and the services that they use.

import { t } from "../../lib/text.js";
import { markEntry, swatch } from "../../marks/legend_entries.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { drawCard, drawClient, isLeader, logRoom } from "./card.js";
import { CLIENT, SERVER } from "./cluster.js";
import { HIDDEN, arrange } from "./layout.js";
import { Links } from "./links.js";
import { failedNode } from "./phases.js";
import { talkingNodes, talkingPairs } from "./segments.js";
import { stderrLines } from "./stderr.js";

const TINY_CARD_PX = 44;

export class Picture extends Cards {
  draw(view) {
    const { store } = view;
    if (store !== this.store || store.entries.size !== this.loaded) this.#survey(store);
    return super.draw(view);
  }

  /** The services and links in use are known from the loaded segments, so that the layout does not change during playback. */
  #survey(store) {
    const pairs = talkingPairs(store);
    const isServer = (id) => store.config.nodes.includes(id);
    const reportsState = store.segments().some(({ tables }) => tables.changes.some(({ node }) => isServer(node)));
    if (store !== this.store || pairs.size !== this.pairs.size || reportsState !== this.reportsState) this.nodes = null;
    Object.assign(this, { store, loaded: store.entries.size, pairs, reportsState });
  }

  place(nodes) {
    const boxes = arrange(nodes, this.store.config, talkingNodes(this.pairs), ...this.room);
    this.couriers.tiny = boxes[0].width < TINY_CARD_PX;
    return boxes;
  }

  wire(nodes) {
    return new Links(this.boxes, nodes, this.pairs, this.store.config, this.room);
  }

  know(shown, view) {
    this.waiting = new Set(shown.open.map(({ client }) => client));
    this.failed = failedNode(view, shown.t_ns);
    this.lines = shown.nodes.map(({ id, role }, place) => (role === SERVER ? stderrLines(view.store, id, shown.t_ns, logRoom(this.boxes[place])) : []));
  }

  particulars({ id }, place) {
    return { waiting: this.waiting.has(id), failed: id === this.failed, lastLine: this.lines[place].at(-1) };
  }

  reachOf(box, place) {
    return this.nodes[place].role === CLIENT ? 0.9 : 3;
  }

  drawOne(context, box, view, place) {
    if (box === HIDDEN) return;
    if (view.node.role === CLIENT) return void drawClient(context, box, view, this.theme);
    const hint = place === 0 && !this.reportsState ? [t("No state reported. Write to stderr:"), '@state {"key": "value"}'] : [];
    drawCard(context, box, { ...view, lines: this.lines[place], hint }, this.theme);
    this.nodeEntries[place] = view.ills.map(markEntry);
  }

  legend({ nodes }) {
    return [
      { key: "client", words: t("client"), draw: swatch((theme) => theme.sunken, (theme) => theme.line2) },
      this.waiting.size > 0 && { key: "waiting", words: t("client waiting for a reply"), draw: swatch((theme) => theme.unknown) },
      nodes.some(isLeader) && { key: "leader", words: t("reports that it is the leader"), draw: swatch((theme) => theme.accent) },
      this.wires.hasSides && { key: "side", words: t("partitioned from the rest"), draw: swatch((theme) => theme.failedSoft, (theme) => theme.failed, [3, 2]) },
    ];
  }

  tip({ node }, shown) {
    const { role, fields } = shown?.nodes[shown.index.get(node)] ?? {};
    return role === CLIENT ? t("{client}, a client of {node}", { client: node, node: fields.node }) : null;
  }

  boxOf(node, shown) {
    const box = super.boxOf(node, shown);
    return box === HIDDEN ? null : box;
  }
}
