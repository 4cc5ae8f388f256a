// The live picture of an architecture, on three stacked canvases: links, the dots on them, and
// cards with all text.
//
// It has the interface of pictures/cards.js. An editor also sets:
//   draft      null, or {parts, links, positions, selected: Set of names, selectedArrow: [source,
//              target] | null, errors: Map(name -> sentence), idle, autoSized: Sets of names,
//              imported: see ../origins.js}, which is drawn instead of the run's diagram. Replace
//              the object to change it.
//   viewport   null to fit the diagram into the canvas, or {x, y, zoom}: screen = world * zoom + x
//   layers     whether to arrange the components in the bands application, middleware and
//              infrastructure
// and reads, after a draw: `transform` (the viewport in use), `cards` (Map(name -> box in world
// coordinates)) and `positions`.

import { within } from "../../../layouts/ways.js";
import { sizeCanvas } from "../../../lib/canvas.js";
import { clusterFrame } from "../../../trace/cluster.js";
import { importedComponents } from "../origins.js";
import { readingsAt } from "../readings.js";
import { withDiagramColours } from "./colours.js";
import { Diagram } from "./diagram.js";
import { dotsAt, drawDots, streamsOf } from "./dots.js";
import { boundsOf, crosses, distanceTo, holds, inWorld, middleOf, padded } from "./geometry.js";
import { onScreen, paintCards, paintLinks } from "./paint.js";
import { Pen } from "./pen.js";
import { canvasKey } from "./legend.js";
import { Scene } from "./scene.js";
import { tipOf } from "./tips.js";

const LINGER_S = 0.45; // a view's `linger_ns` is this much playback time

export class Picture {
  draft = null;
  viewport = null;
  layers = false;
  transform = { x: 0, y: 0, zoom: 1 };
  cards = new Map();
  positions = {};
  /** Dots stand for rates, not for every n-th message. */
  every = 0;
  diagram = new Diagram();
  scene = new Scene();
  #inputs = {};

  constructor(canvases) {
    this.canvases = canvases;
    this.width = this.height = 0;
  }

  resize(width, height) {
    if (width === this.width && height === this.height && devicePixelRatio === this.ratio) return;
    Object.assign(this, { width, height, ratio: devicePixelRatio, panel: null });
    this.contexts = this.canvases.map((canvas) => sizeCanvas(canvas, width, height));
    this.#inputs = {};
  }

  setTheme(theme) {
    this.theme = withDiagramColours(theme);
    this.#inputs = {};
  }

  /**
   * Draws `view` (see pictures/cards.js; `component`: the selected name).
   * Returns the frame, or null if its segment is missing.
   */
  draw(view) {
    const { store } = view;
    const state_ns = view.state_ns ?? view.t_ns;
    const shown = store ? clusterFrame(store, state_ns) : null;
    const parts = this.draft?.parts ?? (view.run?.config ?? store?.config)?.parts;
    if (!this.width || !this.theme || !parts || (!shown && !this.draft && !this.shown)) return null;
    if (shown || !store)
      Object.assign(this, { shown, readings: shown && readingsAt(store, state_ns) });
    const pens = this.contexts.map((context) => new Pen(context, this.theme));
    const moved = this.#arrange(parts, this.draft ? this.draft.positions : view.run?.positions);
    const rebuilt = this.#compose(pens[2], moved, view);
    const marks = this.#marks(view);
    if (
      this.#changed("marks", [
        marks.arrows.join(),
        [...marks.names].join(),
        [...marks.nodes].join(),
      ]) ||
      rebuilt
    ) {
      paintLinks(this.#cleared(pens[0]), this, marks);
      paintCards(this.#cleared(pens[2]), this, marks);
    }
    // with reduced motion, dots stand still
    const seconds = view.linger_ns > 0 ? (LINGER_S * view.t_ns) / view.linger_ns : 0.2;
    if (this.#changed("dots", [seconds, this.streams])) {
      this.dots = dotsAt(this.streams, seconds, this.scene.unit);
      this.#cleared(pens[1]).within(this.transform, () =>
        drawDots(pens[1], this.dots, this.scene.unit),
      );
    }
    return shown;
  }

  /** Whether `values` differ from those of the last call with this `name`. */
  #changed(name, values) {
    const before = this.#inputs[name];
    this.#inputs[name] = values;
    return !before || values.some((value, index) => value !== before[index]);
  }

  #cleared(pen) {
    pen.context.clearRect(0, 0, this.width, this.height);
    return pen;
  }

  /** Positions the cards and chooses the transform. Returns whether either has changed. */
  #arrange(parts, positions) {
    const { width, height, layers, viewport, draft } = this;
    const moved = this.#changed("diagram", [parts, positions, draft, layers]);
    if (moved) {
      this.diagram.update({ parts, positions, isDraft: Boolean(draft), layers, width, height });
      this.positions = this.diagram.positions;
    }
    if (!this.#changed("viewport", [viewport?.x, viewport?.y, viewport?.zoom]) && !moved)
      return false;
    if (!viewport || !this.panel) Object.assign(this, this.diagram.fit());
    if (viewport) this.transform = { ...viewport };
    // panning and zooming do not move panels to other sides
    if (moved || !viewport) this.space = this.#space();
    return true;
  }

  /**
   * Where panels and labels may be: on the canvas or within the diagram, but not under the
   * goodput panel.
   */
  #space() {
    const canvas = { x: 6, y: 6, width: this.width - 12, height: this.height - 12 };
    return {
      room: boundsOf([inWorld(canvas, this.transform), ...this.diagram.boxes.values()]),
      reserved: [inWorld(this.panel, this.transform)],
    };
  }

  /** Rebuilds the scene if anything in it has changed, and returns whether it did. */
  #compose(pen, moved, { dots_at_most = 2800, run, store }) {
    const { diagram, transform, space, readings, shown, draft, scene } = this;
    if (this.#changed("frame", [shown?.nodes, shown?.cut, shown?.links]))
      this.faults = JSON.stringify([
        shown?.nodes.map(({ state }) => state),
        shown?.cut,
        shown?.links,
      ]);
    if (!this.#changed("scene", [readings, this.faults]) && !moved) return false;
    const { links: settings = [] } = draft ?? run?.config ?? store?.config ?? {};
    scene.update(pen, {
      diagram,
      transform,
      space,
      readings,
      shown,
      draft,
      settings,
      imported: draft?.imported ?? importedComponents(run),
    });
    this.key = canvasKey(pen, this);
    this.cards = new Map([...scene.cards].map(([name, { box }]) => [name, box]));
    this.streams = streamsOf(
      scene.links.filter(({ route }) => scene.shows(route.bounds)),
      scene.unit,
      dots_at_most / 2,
    );
    return true;
  }

  /** What is selected or hovered: {names, nodes: Sets; arrows: [[source, target]]}. */
  #marks({ component, selection, nodes = [], hovered, link, arrow }) {
    const selected = [selection, ...nodes].filter(Boolean);
    const ends = link?.split("->").map((id) => this.#componentOf(id));
    return {
      names:
        this.draft?.selected ??
        new Set([component, ...selected.map((id) => this.#componentOf(id))].filter(Boolean)),
      nodes: new Set([...selected, hovered].filter(Boolean)),
      arrows: [this.draft ? this.draft.selectedArrow : arrow, ends, ends?.toReversed()].filter(
        Boolean,
      ),
    };
  }

  #componentOf(id, shown = this.shown) {
    return shown?.nodes[shown.index.get(id)]?.role;
  }

  #toWorld(x, y) {
    return [
      (x - this.transform.x) / this.transform.zoom,
      (y - this.transform.y) / this.transform.zoom,
    ];
  }

  /**
   * What is at a point of the canvas: {node: id}, {component: name}, {arrow: [source, target]} or
   * null. An arrow may be up to `reach` pixels away.
   */
  hit(screenX, screenY, _shown, reach = 8) {
    const { cards, links } = this.scene;
    // A click can come before the first frame.
    if (!cards) return null;
    const [x, y] = this.#toWorld(screenX, screenY);
    const card = cardAt([...cards.values()], x, y);
    if (card) {
      const dot = dotAt(card, x, y);
      return dot ? { node: dot.instance.id } : { component: card.name };
    }
    const link = nearestLink(links, x, y, reach / this.transform.zoom);
    return link ? { arrow: [link.arrow.source, link.arrow.target] } : null;
  }

  /** The box of an instance on the screen: its dot, or its card if it has none. */
  boxOf(node, shown) {
    const card = this.scene.cards?.get(this.#componentOf(node, shown ?? this.shown));
    const dot = card?.dots.find(({ instance }) => instance.id === node);
    return card
      ? onScreen(
          dot ? padded({ x: dot.x, y: dot.y, width: 0, height: 0 }, dot.radius) : card.box,
          this.transform,
        )
      : null;
  }

  levelOf(node, shown) {
    return this.boxOf(node, shown) && "cell";
  }

  /** A short text for what the pointer is on; "" if the picture already says it. */
  tip(hit, shown) {
    return tipOf(hit, this.scene, shown);
  }

  /** The pairs of instances [src, dst] that a link stands for. */
  #pairs({ arrow }) {
    const ids = (name) =>
      this.scene.cards
        .get(name)
        .instances.map(({ id }) => id)
        .filter(Boolean);
    return ids(arrow.source).flatMap((src) =>
      ids(arrow.target)
        .filter((dst) => dst !== src)
        .map((dst) => [src, dst]),
    );
  }

  /** The links between instances, with their ends on the screen: [{src, dst, x0, y0, x1, y1}]. */
  links() {
    const { x, y, zoom } = this.transform;
    return (this.scene.links ?? []).flatMap((link) => {
      const [[x0, y0], [x1, y1]] = [link.route.points[0], link.route.points.at(-1)].map((point) => [
        point[0] * zoom + x,
        point[1] * zoom + y,
      ]);
      return this.#pairs(link).map(([src, dst]) => ({ src, dst, x0, y0, x1, y1 }));
    });
  }

  /**
   * Every link between instances, in both directions, that the line between two points crosses:
   * ["a->b", ...].
   */
  linksCrossed(x0, y0, x1, y1) {
    return (this.scene.links ?? [])
      .filter(({ route }) => crosses(route.points, this.#toWorld(x0, y0), this.#toWorld(x1, y1)))
      .flatMap((link) => this.#pairs(link))
      .flatMap(([src, dst]) => [`${src}->${dst}`, `${dst}->${src}`]);
  }

  /** The ids of the instances whose dot or card has its middle in the polygon [[x, y], ...]. */
  nodesInside(polygon) {
    const inside = (box) => box && within(polygon, ...middleOf(box));
    return (this.shown?.nodes ?? [])
      .filter(
        ({ id, role }) =>
          inside(this.boxOf(id)) ||
          (this.cards.has(role) && inside(onScreen(this.cards.get(role), this.transform))),
      )
      .map(({ id }) => id);
  }
}

/** The topmost card at a point, or else the one whose panel is there: panels reach under cards. */
function cardAt(cards, x, y) {
  const isHit = ({ box }) => holds(box, x, y);
  return cards.findLast(isHit) ?? cards.findLast(({ panels }) => panels.some(isHit));
}

/** The dot at a point, if it stands for an instance of the run. */
function dotAt({ dots }, x, y) {
  const isHit = (dot) => Math.abs(dot.x - x) <= dot.radius * 1.35 && Math.abs(dot.y - y) <= 7;
  return dots.find((dot) => dot.instance.id && isHit(dot));
}

function nearestLink(links, x, y, reach) {
  const distance = (link) => distanceToLink(link, x, y, reach);
  const near = links.filter((link) => distance(link) <= reach);
  return near.sort((a, b) => distance(a) - distance(b))[0];
}

/** From a point to the edge of a link's line; 0 on its marks, and Infinity if clearly out of reach. */
function distanceToLink({ label, intruder, meter, route, width }, x, y, reach) {
  if ([label, intruder, meter].some((mark) => mark && holds(mark.box, x, y))) return 0;
  if (!holds(padded(route.bounds, reach + width), x, y)) return Infinity;
  return distanceTo(route.points, x, y) - width / 2;
}
