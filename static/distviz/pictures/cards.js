// The picture of an actor system: nodes by their roles, links between those that talk, messages on their ways.

import { enlarged, sizeCanvas } from "../lib/canvas.js";
import { arrange, boxAt } from "../layouts/roles.js";
import { within } from "../layouts/ways.js";
import { hueEntry, markEntry, shortNameEntry } from "../marks/legend_entries.js";
import { timerRing } from "../marks/letter.js";
import { drawNode, levelOf, timersOn } from "../marks/node.js";
import { clusterFrame } from "../trace/cluster.js";
import { Talk } from "../trace/talk.js";
import { illsOf, usualHealth } from "../trace/usual.js";
import { Legend, distinct, legendLines, unfoldOnDemand } from "./legend.js";
import { Couriers } from "./message_layer.js";
import { Wires } from "./link_layer.js";

export class Picture {
  /** `canvases`: three stacked canvases, for links, nodes and messages. */
  constructor(canvases) {
    this.canvases = canvases;
    this.couriers = new Couriers();
    this.width = this.height = 0;
    this.nodes = null;
    if (canvases[0]?.isConnected) unfoldOnDemand(canvases[0].parentElement, () => this.strip);
  }

  /** Only about every n-th message is drawn. */
  get every() {
    return this.couriers.every;
  }

  resize(width, height) {
    if (width === this.width && height === this.canvasHeight && devicePixelRatio === this.ratio) return;
    this.strip = new Legend(this.legendLines(width, height), width, height);
    this.strip.folded = Boolean(this.canvases[0]?.isConnected);
    // `height` excludes the legend, so that every layout leaves it free.
    Object.assign(this, { width, height: this.strip.y, canvasHeight: height, ratio: devicePixelRatio, nodes: null });
    this.contexts = this.canvases.map((canvas) => sizeCanvas(canvas, width, height));
  }

  setTheme(theme) {
    this.theme = theme;
    this.nodes = null;
  }

  /** Draw the moment: view = {store, t_ns: of what moves, state_ns: of nodes and numbers (t_ns without it), linger_ns, dots_at_most, selection: a node's id, nodes: ids of several,
   *  message: an id, link: "a->b", hovered: a node's id or "a->b"}. Returns the state shown (see `clusterFrame`),
   *  or null where it is not held. */
  draw(view) {
    const shown = clusterFrame(view.store, view.state_ns ?? view.t_ns);
    if (!shown || !this.width || !this.theme) return null;
    this.#prepare(view.store, shown);
    this.know(shown, view);
    const timers = this.#timersByNode(shown);
    this.#drawWires(shown, view);
    this.#drawNodes(shown, timers, view);
    this.drawBeside(shown, view);
    const top = this.contexts[2];
    top.clearRect(0, 0, this.width, this.canvasHeight);
    this.timed = false;
    this.drawTimers(top, shown, timers, view.t_ns);
    this.couriers.place(view, this.wires, this.boxes);
    Object.assign(this.couriers, { obstacles: [...(this.wires.labels ?? []), ...this.textAreas()], bottom: this.height });
    this.#drawLegend(shown, view);
    this.couriers.draw(top, view, this.width, this.boxes, this.theme);
    return shown;
  }

  #drawLegend(shown, view) {
    const { strip, theme, couriers, contexts: [, context] } = this;
    if (!strip.lines) return;
    const { count, hue } = couriers.buffer;
    const coloured = this.system.hue?.length > 0 && (this.hasHues(shown) || hue.subarray(0, count).some((number) => number >= 0));
    const others = distinct([
      ...this.legend(shown, view), coloured && hueEntry(this.system.hue[0]), ...this.nodeEntries.flat(),
      ...[...(this.wires.marks ?? [])].map(markEntry), this.timed && markEntry("timer"),
    ]);
    strip.indented = couriers.every > 1 || view.store.segment(shown.number)?.meta.messages?.stride > 1;
    strip.draw(context, couriers.explain(view, this.talk.recentKinds(view.t_ns), others, (entries) => strip.fits(context, entries, theme), theme), theme);
  }

  /** Where everything stands: anew where there are other nodes, another size or another theme. */
  #prepare(store, shown) {
    if (this.talk?.trace !== store) {
      this.talk = new Talk(store);
      this.usual = null;
    }
    const news = this.talk.update();
    if (!this.usual?.size) this.usual = usualHealth(store);
    const roles = this.nodes === shown.nodes ? this.roles : shown.nodes.map(({ id }) => id).join();
    if (this.nodes && roles === this.roles && !news) return void (this.nodes = shown.nodes);
    if (!this.nodes || roles !== this.roles) {
      this.system = store.system ?? {};
      this.cards = this.cardsOf(shown.nodes);
      this.boxes = this.place(shown.nodes);
      this.contexts[1].clearRect(0, 0, this.width, this.canvasHeight);
      this.strip.painted = null;
    }
    Object.assign(this, { nodes: shown.nodes, roles, wires: this.wire(shown.nodes), wired: null, painted: [], nodeEntries: [] });
  }

  // What a picture of a system of its own does in its own way

  /** The number of lines of the legend on a canvas of this size; 0 for a picture that draws its own. */
  legendLines(width, height) {
    return legendLines(width, height);
  }

  /** Legend entries (marks/legend_entries.js) for the picture's own marks, given (shown, view). Those of messages, links, timers and
   *  the usual cards are added to them. */
  legend() {
    return [];
  }

  /** Whether a node is drawn in the colour of a ballot or term. */
  hasHues({ nodes }) {
    return nodes.some(({ hue }) => hue >= 0);
  }

  /** Draws what else belongs on the canvas of the nodes, given (shown, view), before the legend is made. */
  drawBeside() {}

  /** Boxes {x, y, width, height} with text, other than nodes, that messages must not cover. */
  textAreas() {
    return [];
  }

  /** Which fields the cards of `nodes` show, by role. */
  cardsOf() {
    return this.system.cards;
  }

  /** [width, height] of the part of the picture in which nodes stand, from its upper left corner on. */
  get room() {
    return [this.width, this.height];
  }

  /** The boxes of `nodes`, in their order. */
  place(nodes) {
    return arrange(nodes, ...this.room, this.cards).boxes;
  }

  /** The links between `nodes`, which stand in `this.boxes`. */
  wire(nodes) {
    return new Wires(this.boxes, nodes, this.talk, this.room);
  }

  /** Find out what the drawing of single nodes needs to know of all of them. */
  know() {}

  /** Everything beside links that `drawUnder` depends on, as a text. */
  underSign() {
    return "";
  }

  /** What lies under the nodes; `marked`: "a->b" of links to be pointed out. */
  drawUnder(context, shown, marked) {
    this.wires.draw(context, shown, marked, this.theme);
  }

  /** What of the node, beside its state, its picture shows: values that are the same as long as the picture is. */
  particulars() {
    return {};
  }

  /** How far beyond its box a node is cleared: half a pixel more than its widest outline, if its neighbours leave room. Otherwise
   *  the outermost pixels survive, and darken with each repaint. */
  reachOf(box) {
    return levelOf(box) === "cell" ? 1.4 : 4 * (box.scale ?? 1);
  }

  /** Draw the node at `place`; view: see marks/node.js, with its `particulars`. */
  drawOne(context, box, view, place) {
    const marks = drawNode(context, box, view, this.theme);
    this.nodeEntries[place] = [...marks].map((key) => (key === "short_name" ? shortNameEntry(view.node) : markEntry(key)));
  }

  /** What the pointer is on, in a few words; null: as usual, "": the picture says it. */
  tip() {
    return null;
  }

  #drawWires(shown, { link, hovered, ...view }) {
    const marked = [link, hovered].filter((name) => name?.includes("->"));
    const sign = `${marked.join()} ${this.underSign(shown, view)}`;
    const before = this.wired;
    this.wired = { cut: shown.cut, links: shown.links, sign };
    if (before?.sign === sign && alike(before.cut, shown.cut) && alike(before.links, shown.links)) return;
    const [context] = this.contexts;
    context.clearRect(0, 0, this.width, this.canvasHeight);
    context.lineCap = "butt"; // a mark that was drawn earlier leaves it round, which changes dashed lines
    this.drawUnder(context, shown, marked, view);
  }

  #drawNodes(shown, timers, moment) {
    const { selection, nodes = [], hovered } = moment;
    const context = this.contexts[1];
    const hues = this.huesOf(shown);
    shown.nodes.forEach((node, place) => {
      const view = {
        node, selected: selection === node.id || nodes.includes(node.id), hovered: hovered === node.id, timers: timers.get(node.id)?.length ?? 0,
        ...this.particulars(node, place, moment),
      };
      const before = this.painted[place];
      if (before && Object.keys(view).every((name) => before[name] === view[name])) return;
      this.painted[place] = view;
      view.hues = hues;
      view.ills = illsOf(node, this.usual.get(node.id));
      const box = this.boxes[place];
      const reach = this.reachOf(box, place);
      context.clearRect(box.x - reach, box.y - reach, box.width + 2 * reach, box.height + 2 * reach);
      context.lineCap = "butt";
      this.drawOne(context, box, view, place);
    });
  }

  /** Which fields hold what gives a thing its hue, and which say how a node is: see marks/fields.js. */
  huesOf({ index }) {
    const { hue: names = [], status, committed } = this.system;
    return { names, index, status, committed, cards: this.cards };
  }

  #timersByNode({ timers }) {
    const found = new Map();
    for (const timer of timers) {
      if (!found.has(timer.node)) found.set(timer.node, []);
      found.get(timer.node).push(timer);
    }
    return found;
  }

  /** The next timer of each card, as a ring in its upper right corner. */
  drawTimers(context, { index, nodes, t_ns }, timers, now_ns = t_ns) {
    for (const [id, [{ set_ns, due_ns }]] of timers) {
      const box = this.boxes[index.get(id)];
      if (!box || levelOf(box) !== "card" || !timersOn(nodes[index.get(id)])) continue;
      const left = Math.max(0, Math.min(1, (due_ns - now_ns) / (due_ns - set_ns || 1)));
      enlarged(context, box, ({ x, y, width, height }) => timerRing(context, x + width - 15, y + (height >= 66 ? 16 : 13), 6.5, left, this.theme));
      this.timed = true;
    }
  }

  /** What is at a point: {node: id}, {message: id}, {link: "a->b"}, or null. */
  hit(x, y, shown, reach = 8) {
    if (!this.wires || !shown) return null;
    const place = boxAt(this.boxes, x, y);
    if (place >= 0) return { node: shown.nodes[place].id };
    const message = this.couriers.at(x, y, reach + 2);
    if (message !== null) return { message };
    const link = this.wires.at(x, y, reach);
    return link === null ? null : { link };
  }

  /** The box of a node, in the canvas' own coordinates, for menus that open beside it; or null. */
  boxOf(node, shown) {
    const place = shown?.index.get(node);
    return place === undefined ? null : this.boxes?.[place] ?? null;
  }

  /** "card", "compact" or "cell": with how much detail a node is drawn. */
  levelOf(node, shown) {
    const box = this.boxOf(node, shown);
    return box ? levelOf(box) : null;
  }

  /** The links drawn, each once: [{src, dst, x0, y0, x1, y1}]. */
  links() {
    return (this.wires?.all() ?? []).map(({ a, b, points }) => ({
      src: this.nodes[a].id, dst: this.nodes[b].id, x0: points[0], y0: points[1], x1: points.at(-2), y1: points.at(-1),
    }));
  }

  /** Every link, in both directions, that the straight line between two points crosses: ["a->b", ...]. */
  linksCrossed(x0, y0, x1, y1) {
    return this.wires?.crossed(x0, y0, x1, y1) ?? [];
  }

  /** The ids of the nodes whose middle lies in the polygon [[x, y], ...]. */
  nodesInside(polygon) {
    if (!this.nodes) return [];
    return this.nodes.filter((_, place) => {
      const box = this.boxes[place];
      return within(polygon, box.x + box.width / 2, box.y + box.height / 2);
    }).map(({ id }) => id);
  }
}

/** Each Segment has lists of its own, also where nothing has changed. */
function alike(one, other) {
  return one === other || (one.length === other.length && JSON.stringify(one) === JSON.stringify(other));
}
