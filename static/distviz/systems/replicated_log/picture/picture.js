// The picture of a replicated log. It has the interface of pictures/cards.js.

import { sizeCanvas } from "../../../lib/canvas.js";
import { within } from "../../../layouts/ways.js";
import { clusterFrame } from "../../../trace/cluster.js";
import { usualHealth } from "../../../trace/usual.js";
import { Deliveries } from "../deliveries.js";
import { HIGH_LAG } from "../problems.js";
import { sceneOf } from "../scene.js";
import { Brush } from "./brush.js";
import { contains, isWide, layoutOf, middleOf } from "./layout.js";
import { drawLegend, legendOf } from "./legend.js";
import { drawCard, drawHeadings, roleTitle } from "./nodes.js";
import { drawLine, partitionText } from "./partition_line.js";
import { drawPanel } from "./partition_panel.js";
import { Traffic } from "./traffic.js";
import { Wires } from "./wires.js";

// for one, two and more partitions; a larger picture is magnified
const NATURAL = { width: 900, height: [380, 440, 540] };
const MAX_ZOOM = 1.5;
// how often the ages of transactions are updated while nothing else changes
const AGE_STEP_NS = 250e6;
const THINNED_NOTE = 20; // px for the lane's note that messages are sampled

export class Picture {
  #drawn = [];
  #store = null;
  #thinned = false;

  /** `canvases`: three stacked canvases, for logs and nodes, links, and messages. */
  constructor(canvases) {
    Object.assign(this, { canvases, traffic: new Traffic(), width: 0, height: 0, zoom: 1 });
  }

  get every() {
    return this.traffic.every;
  }

  resize(width, height) {
    if (width === this.width && height === this.height && devicePixelRatio === this.ratio) return;
    Object.assign(this, {
      width,
      height,
      ratio: devicePixelRatio,
      contexts: this.canvases.map((canvas) => sizeCanvas(canvas, width, height)),
    });
  }

  setTheme(theme) {
    this.theme = theme;
  }

  /**
   * `view`: as for pictures/cards.js, with `partition`: the one to expand.
   * Returns the frame shown, or null if it is not loaded.
   */
  draw(view) {
    const { store, selection, nodes = [], hovered, link, partition } = view;
    const shown = clusterFrame(store, view.state_ns ?? view.t_ns);
    if (!shown || !this.width || !this.theme) return null;
    if (store !== this.#store) this.deliveries = new Deliveries(store);
    this.#store = store;
    this.#thinned ||= this.every > 1 || store.segment(shown.number).meta.messages?.stride > 1;
    const since_ns = store.config.producers.transaction_ms
      ? shown.t_ns - (shown.t_ns % AGE_STEP_NS)
      : 0;
    const inputs = [
      store,
      shown.nodes,
      since_ns,
      this.contexts,
      this.theme,
      this.#thinned,
      selection,
      nodes.join(),
      hovered,
      link,
      partition,
    ];
    if (
      this.deliveries.update(shown.number) ||
      inputs.some((input, nth) => input !== this.#drawn[nth])
    ) {
      this.#drawn = inputs;
      this.scene = sceneOf(shown, {
        config: store.config,
        usual: usualHealth(store),
        deliveries: this.deliveries,
        since_ns,
      });
      this.#drawState(view);
    }
    this.traffic.draw(this.#cleared(2), view, shown.nodes, this.wires);
    return shown;
  }

  #cleared(layer) {
    const context = this.contexts[layer];
    const scale = this.canvases[layer].width / this.width;
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.clearRect(0, 0, this.width, this.height);
    context.scale(this.zoom, this.zoom);
    context.lineCap = "butt";
    return new Brush(context, this.theme);
  }

  #drawState({ run, selection, nodes = [], hovered, link, partition }) {
    const { scene, theme } = this;
    this.zoom = Math.max(
      1,
      Math.min(
        MAX_ZOOM,
        this.width / NATURAL.width,
        this.height / (NATURAL.height[scene.partitions.length - 1] ?? NATURAL.height.at(-1)),
      ),
    );
    const brush = this.#cleared(0);
    const { layout, legend } = this.#arrange(brush, run, partition);
    const cards = new Map(
      [scene.controllers, scene.brokers, scene.producers, scene.consumers]
        .flat()
        .map((card) => [card.node.id, card]),
    );
    const marked = (id) =>
      id === selection || nodes.includes(id) ? theme.focus : id === hovered ? theme.ink3 : null;
    const largest = Math.max(HIGH_LAG, ...scene.partitions.map(({ lag }) => lag));
    for (const panel of layout.panels) {
      if (panel.rows) drawPanel(brush, panel, cards, marked);
      else drawLine(brush, panel, largest);
    }
    for (const [id, card] of cards) drawCard(brush, layout.boxes.get(id), card, marked(id));
    drawHeadings(brush, scene, layout);
    drawLegend(brush, legend, layout.body.x, layout.body.y + layout.body.height);
    Object.assign(this, { layout, wires: new Wires(scene, layout) });
    this.wires.draw(
      this.#cleared(1).context,
      scene,
      [link, hovered].filter((name) => name?.includes("->")),
      theme,
    );
  }

  /**
   * The legend takes the height it needs, and the layout the rest, unless that leaves no
   * space for a log.
   */
  #arrange(brush, run, chosen) {
    const { scene } = this;
    const [width, height] = [
      this.width / this.zoom,
      (this.height - (this.#thinned ? THINNED_NOTE : 0)) / this.zoom,
    ];
    const options = {
      roomy: width >= 860 && height >= 370,
      unnamed: width / (scene.controllers.length + scene.brokers.length) < 145,
    };
    const arranged = (tiled, lines) => {
      const legend = legendOf(brush, scene, width - (isWide(width) ? 20 : 12), {
        ...options,
        tiled,
        lines,
      });
      return {
        legend,
        layout: layoutOf(scene, width, height - legend.height, {
          quorum: targetsControllers(run),
          chosen,
          measure: (role) => brush.width(roleTitle(role)),
        }),
      };
    };
    const plain = arranged(false, Infinity);
    const tiled = plain.layout.panels.some(({ tile, box }) => tile && box.width < 140);
    const hasLog = ({ layout }) => layout.panels.some(({ rows }) => rows);
    const full = tiled ? arranged(true, Infinity) : plain;
    return hasLog(full)
      ? full
      : ([2, 1, 0].map((lines) => arranged(tiled, lines)).find(hasLog) ?? full);
  }

  /** [node id, box] of the nodes and of the replicas' rows. */
  #places() {
    const rows = this.layout.panels.flatMap(({ partition, rows: boxes = [] }) =>
      boxes.map((box, nth) => [partition.copies[nth].node.id, box, partition.name]),
    );
    return [...this.layout.boxes, ...rows];
  }

  /**
   * What is at a point: {node}, {node, partition, replica: true in an expanded partition},
   * {message}, {link: "a->b"}, or null.
   */
  hit(left, top, shown, reach = 8) {
    if (!this.layout || !shown) return null;
    const [x, y] = [left / this.zoom, top / this.zoom];
    const [node, , partition] = this.#places().find(([, box]) => contains(box, x, y)) ?? [];
    if (node) return partition ? { node, partition, replica: true } : { node };
    const line = this.layout.panels.find(
      ({ box, rows }) => !rows && contains(box, x, y),
    )?.partition;
    if (line) return { node: `broker-${line.leader ?? line.replicas[0]}`, partition: line.name };
    const message = this.traffic.at(x, y, reach - 2);
    if (message !== null) return { message };
    const link = this.wires.at(x, y, reach - 2);
    return link && { link };
  }

  tip({ partition: name, node, replica }) {
    const partition = this.scene?.partitions.find((candidate) => candidate.name === name);
    return partition
      ? partitionText(partition, replica && partition.copies.find((copy) => copy.node.id === node))
      : null;
  }

  boxOf(node) {
    const box = this.layout?.boxes.get(node);
    return box
      ? Object.fromEntries(["x", "y", "width", "height"].map((key) => [key, box[key] * this.zoom]))
      : null;
  }

  levelOf(node) {
    const box = this.layout?.boxes.get(node);
    return box ? (box.height >= 44 && box.width >= 100 ? "card" : "compact") : null;
  }

  linksCrossed(...line) {
    return this.wires?.crossed(...line.map((coordinate) => coordinate / this.zoom)) ?? [];
  }

  /** The ids of the nodes in a polygon. A broker is also where a row shows its name. */
  nodesInside(polygon) {
    if (!this.layout) return [];
    const inside = ([, box, partition]) =>
      within(
        polygon,
        ...middleOf(partition ? { ...box, width: 56 } : box).map(
          (coordinate) => coordinate * this.zoom,
        ),
      );
    return [
      ...new Set(
        this.#places()
          .filter(inside)
          .map(([id]) => id),
      ),
    ];
  }
}

/**
 * Whether a run is about the controllers: one of its actions targets a controller or partitions one
 * from all other nodes.
 */
function targetsControllers({ actions = [], journal = [] } = {}) {
  return [...actions, ...journal].some(
    ({ target, params }) =>
      /^controller/.test(target ?? "") || /(^|\|)controller-\d+(\||$)/.test(params?.groups ?? ""),
  );
}
