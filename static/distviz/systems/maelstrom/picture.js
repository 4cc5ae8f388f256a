// The picture of a test: the program's nodes, their clients, and the services that they use.

import { t } from "../../lib/text.js";
import { markEntry, swatch } from "../../marks/legend_entries.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { drawCard, drawClient, isLargeCard, isLeader, logRoom } from "./card.js";
import { CLIENT, SERVER } from "./cluster.js";
import { HIDDEN, arrange } from "./layout.js";
import { Links } from "./links.js";
import { failedNode, testTimes } from "./phases.js";
import { talkingPairs } from "./segments.js";
import { stderrLines } from "./stderr.js";

const TINY_CARD_PX = 44;
/**
 * About how many delivered messages are replayed in slow motion at once.
 * More would hide those in flight.
 */
const MAX_REPLAYED = 60;

export class Picture extends Cards {
  draw(view) {
    const { store } = view;
    if (store !== this.store || store.entries.size !== this.loaded) this.#survey(store);
    const messages = store.segment(store.shownAt(view.t_ns))?.tables.messages?.id.length ?? 0;
    return super.draw({
      ...view,
      linger_ns: Math.min(view.linger_ns, (MAX_REPLAYED * store.window_ns) / Math.max(1, messages)),
    });
  }

  /**
   * The services and links in use are known from the loaded segments, so that the layout does not
   * change during playback.
   */
  #survey(store) {
    const pairs = talkingPairs(store);
    const isServer = (id) => store.config.nodes.includes(id);
    const reportsState = store
      .segments()
      .some(({ tables }) => tables.changes.some(({ node }) => isServer(node)));
    if (
      store !== this.store ||
      pairs.length !== this.pairs.length ||
      reportsState !== this.reportsState
    )
      this.nodes = null;
    Object.assign(this, {
      store,
      loaded: store.entries.size,
      pairs,
      reportsState,
      end_ns: testTimes(store).end_ns,
    });
  }

  place(nodes) {
    const boxes = arrange(nodes, this.store.config, this.pairs, ...this.room);
    this.couriers.tiny = boxes[0].width < TINY_CARD_PX;
    return boxes;
  }

  wire(nodes) {
    return new Links(this.boxes, nodes, this.pairs, this.store.config, this.room);
  }

  know(shown, view) {
    this.waiting = new Set(shown.open.map(({ client }) => client));
    this.failed = failedNode(view, shown.t_ns);
    this.lines = shown.nodes.map(({ id, role }, place) =>
      role === SERVER ? stderrLines(view.store, id, shown.t_ns, logRoom(this.boxes[place])) : [],
    );
  }

  particulars({ id }, place) {
    return {
      waiting: this.waiting.has(id),
      failed: id === this.failed,
      lastLine: this.lines[place].at(-1),
    };
  }

  /** Only the program's own timers, which end with the test. */
  drawTimers(context, shown, timers, now_ns) {
    if (shown.t_ns >= this.end_ns) return;
    const own = [...timers]
      .map(([id, pending]) => [id, pending.filter(({ name }) => name === "program")])
      .filter(([, pending]) => pending.length);
    super.drawTimers(context, shown, new Map(own), now_ns);
  }

  reachOf(_box, place) {
    return this.nodes[place].role === CLIENT ? 0.9 : 3;
  }

  drawOne(context, box, view, place) {
    if (box === HIDDEN) return;
    if (view.node.role === CLIENT) return void drawClient(context, box, view, this.theme);
    const hint =
      place === 0 && !this.reportsState && !view.failed
        ? [t("No state reported. Write to stderr:"), '@state {"key": "value"}']
        : [];
    drawCard(context, box, { ...view, lines: this.lines[place], hint }, this.theme);
    this.nodeEntries[place] = view.ills.map(markEntry);
  }

  legend({ nodes }) {
    return [
      {
        key: "client",
        words: t("client"),
        draw: swatch(
          (theme) => theme.sunken,
          (theme) => theme.line2,
        ),
      },
      this.waiting.size > 0 && {
        key: "waiting",
        words: t("client waiting for a reply"),
        draw: swatch((theme) => theme.unknown),
      },
      nodes.some(isLeader) && {
        key: "leader",
        words: t("reports that it is the leader"),
        draw: swatch((theme) => theme.accent),
      },
      this.wires.hasSides && {
        key: "side",
        words: t("partitioned from the rest"),
        draw: swatch(
          (theme) => theme.failedSoft,
          (theme) => theme.failed,
          [3, 2],
        ),
      },
      !this.reportsState &&
        !isLargeCard(this.boxes[0]) && {
          key: "state",
          words: t("no @state reported: select a node to see how"),
        },
    ];
  }

  tip({ node }, shown) {
    const { role, fields } = shown?.nodes[shown.index.get(node)] ?? {};
    return role === CLIENT
      ? t("{client}, a client of {node}", { client: node, node: fields.node })
      : null;
  }

  boxOf(node, shown) {
    const box = super.boxOf(node, shown);
    return box === HIDDEN ? null : box;
  }
}
