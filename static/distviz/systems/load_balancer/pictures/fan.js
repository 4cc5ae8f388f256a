// The picture of a load balancer: the key figures, the fan from the balancer to the servers, their
// queues, and the requests in flight.

import { sizeCanvas } from "../../../lib/canvas.js";
import { number } from "../../../lib/format.js";
import { tn } from "../../../lib/text.js";
import { prepare, stroke } from "../../../marks/dots.js";
import { WAY, clear, flight, flightBuffer } from "../../../trace/flight.js";
import { along, boxAt, fan, frontAt, nodeAt, wireIn, wireOut, wireToHub } from "../layouts/fan.js";
import { BREAK_AT, wireBreak } from "../marks/faults.js";
import { drawServer, faultOf } from "../marks/server.js";
import { write } from "../marks/text.js";
import { flowAt, frameAt, longestHop } from "../trace/flow.js";
import { hangOf, hangingAt, unreachablePeriods } from "../trace/hanging.js";
import { hitRatesAt } from "../trace/hit_rates.js";
import { responsesUpTo } from "../trace/responses.js";
import { backlogOf, drawBacklog } from "./backlog.js";
import { drawFigures } from "./figures.js";
import { drawFront } from "./front_tier.js";
import { hangingDots } from "./hanging.js";

// its multiples pick requests evenly, without following the period of round robin
const GOLDEN = (Math.sqrt(5) - 1) / 2;
const PIXELS_PER_DOT = 11;

export class Picture {
  /** `canvases`: three stacked canvases, for wires, nodes and requests. */
  constructor(canvases) {
    Object.assign(this, {
      canvases,
      buffer: flightBuffer(),
      width: 0,
      height: 0,
      layout: null,
      drawn: null,
    });
    /** Only every n-th request is collected. */
    this.every = 1;
    /** The requests on the canvas: [{k, x, y, sign, trail}]. */
    this.dots = [];
  }

  resize(width, height) {
    if (width === this.width && height === this.height && devicePixelRatio === this.ratio) return;
    Object.assign(this, { width, height, ratio: devicePixelRatio, layout: null, drawn: null });
    this.contexts = this.canvases.map((canvas) => sizeCanvas(canvas, width, height));
  }

  setTheme(theme) {
    Object.assign(this, { theme, drawn: null });
  }

  /**
   * Draws `view` = {store, t_ns: of what moves, state_ns: of queues and numbers (default t_ns),
   * linger_ns, selection, hovered, run, chosen, dots_at_most, stores: of all lanes, whose queues
   * share one scale}. Returns the frame shown, or null if it is not loaded.
   */
  draw(view) {
    const { store, stores = [store], selection, hovered, state_ns = view.t_ns } = view;
    if (!this.width || !this.theme) return null;
    const key = `${selection}/${hovered}/${state_ns}/${stores.map(({ revision }) => revision.peek())}`;
    if (this.drawn?.key !== key || this.drawn.store !== store) {
      const shown = frameAt(store, state_ns);
      if (!shown) return null;
      this.drawn = { key, store, shown };
      this.#drawState(shown, view);
    }
    this.#collect(view);
    this.#place(view);
    this.#drawRequests(view);
    return this.drawn.shown;
  }

  #drawState(shown, { store, stores = [], run, selection, hovered }) {
    const {
      contexts: [wires, nodes],
      width,
      height,
      theme,
    } = this;
    const layout = (this.layout = fan(shown.servers.length, width, height, shown.balancers.length));
    const marked = (id) => ({ selected: selection === id, hovered: hovered === id });
    const backlog = backlogOf(shown);
    const others =
      backlog.kind === "none"
        ? []
        : stores.filter((other) => other !== store).map((other) => frameAt(other, shown.t_ns));
    const alike = others.filter((other) => other && backlogOf(other).kind === backlog.kind);
    const scene = {
      longestElsewhere: Math.max(0, ...alike.map(({ queue }) => Math.max(...queue))),
      shown,
      store,
      run,
      marked,
      backlog,
      flow: flowAt(store, shown),
      held: shown.held,
      responses: responsesUpTo(store, shown.t_ns),
    };
    for (const context of [wires, nodes]) context.clearRect(0, 0, width, height);
    drawWires(wires, layout, scene, theme);
    drawFigures(nodes, layout.figures, scene, theme);
    drawFront(nodes, layout, scene, theme);
    const hitRates = hitRatesAt(store, shown.t_ns);
    shown.servers.forEach((server, index) => {
      const figures = {
        busy: shown.busy[index],
        rate: scene.flow.rates?.[index],
        hitRate: hitRates?.shares[index] ?? NaN,
      };
      drawServer(
        nodes,
        boxAt(layout.servers, index),
        { server, ...figures, ...marked(server.id) },
        theme,
      );
    });
    if ((layout.servers.columns > 1 || layout.servers.pitch < 12.5) && !layout.stacked) {
      const style = { size: 11.5, weight: 600, colour: theme.ink2, align: "right" };
      const count = shown.servers.filter(({ state }) => state !== "removed").length;
      write(
        nodes,
        tn("{count} server", "{count} servers", count, { count: number(count) }),
        (layout.hub.x + layout.servers.x) / 2,
        layout.servers.y + 6,
        style,
        theme,
      );
    }
    drawBacklog(nodes, layout, scene, theme);
  }

  #collect({ store, t_ns, linger_ns, dots_at_most }) {
    const { buffer } = this;
    clear(buffer);
    buffer.hop_ns = longestHop(store);
    const periods = unreachablePeriods(store);
    buffer.isHanging = periods.size
      ? (table, row, at_ns) => hangOf(periods, table, row, at_ns)
      : null;
    const current = store.shownAt(t_ns);
    if (!store.has(current)) return;
    const requests = store.requests(current);
    const {
      from_ns,
      tables: { attempts },
    } = store.segment(current);
    if (requests) flight(requests, t_ns, linger_ns, buffer, this.every);
    if (attempts) flight(attempts, t_ns, linger_ns, buffer, this.every);
    // Trails that began in earlier windows.
    for (let at = current, begin_ns = from_ns; at > 0 && t_ns - begin_ns < linger_ns; at -= 1) {
      const before = store.segment(at - 1);
      if (!before?.tables.requests) break;
      flight(before.tables.requests, t_ns, linger_ns, buffer, this.every, begin_ns);
      begin_ns = before.from_ns;
    }
    if (buffer.count > dots_at_most) this.every *= 2;
    else if (this.every > 1 && buffer.count < dots_at_most * 0.4) this.every /= 2;
  }

  /**
   * Puts the collected requests on their wires.
   * Where a tier's wires would be covered, only a sample is kept.
   */
  #place({ chosen, store, t_ns }) {
    const { buffer, layout } = this;
    const progress = (at) =>
      buffer.way[at] === WAY.HOME ? 1 - buffer.progress[at] : buffer.progress[at];
    const tiers = [[], []];
    for (let at = 0; at < buffer.count; at += 1) tiers[Number(progress(at) > 0.5)].push(at);
    const [start, , , end] = wireIn(layout, 0);
    const lengths = [
      Math.hypot(end.x - start.x, end.y - start.y) * Math.min(4, layout.balancers),
      ((layout.servers.x - layout.hub.x) * Math.min(12, layout.servers.rows)) / 2,
    ];
    this.dots = tiers
      .flatMap((tier, index) =>
        tier.filter(
          (at) =>
            buffer.k[at] === chosen ||
            (buffer.k[at] * GOLDEN) % 1 < lengths[index] / PIXELS_PER_DOT / tier.length,
        ),
      )
      .map((at) => ({
        k: buffer.k[at],
        trail: buffer.trail[at],
        sign: signOf(buffer, at),
        ...along(
          layout,
          Math.min(buffer.balancer[at], layout.balancers - 1),
          Math.min(buffer.server[at], layout.count - 1),
          progress(at),
        ),
      }));
    this.dots.push(...hangingDots(layout, hangingAt(store, t_ns), this.#dotSize, chosen));
  }

  get #dotSize() {
    return this.width < 300 ? 2.4 : 3.1 * this.layout.scale;
  }

  #drawRequests({ chosen }) {
    const {
      contexts: [, , context],
      theme,
      dots,
    } = this;
    const size = this.#dotSize;
    context.clearRect(0, 0, this.width, this.height);
    for (const sign of ["out", "home", "failed"]) {
      prepare(context, sign, size, theme);
      for (const dot of dots) {
        context.globalAlpha = dot.trail ? 0.7 : 1;
        if (dot.sign === sign) stroke(context, dot.x, dot.y, sign, size);
      }
    }
    context.globalAlpha = 1;
    const ringed = dots.find(({ k }) => k === chosen);
    if (!ringed) return;
    Object.assign(context, { strokeStyle: theme.focus, lineWidth: 2 });
    context.beginPath();
    context.arc(ringed.x, ringed.y, 7, 0, 2 * Math.PI);
    context.stroke();
  }

  /**
   * What is at a point: {request: k}, {node: "clients" | "balancer" (all of several) | the id of a
   * balancer or server}, or null.
   */
  hit(x, y, shown, within = 8) {
    if (!this.layout || !shown) return null;
    const node = nodeAt(this.layout, x, y);
    if (node?.server !== undefined) return { node: shown.servers[node.server].id };
    if (node?.balancer !== undefined) return { node: shown.balancers[node.balancer].id };
    if (node !== null)
      return { node: node === "balancer" && !this.layout.front ? shown.balancers[0].id : node };
    const away = (dot) => Math.hypot(dot.x - x, dot.y - y);
    const [nearest] = this.dots
      .filter((dot) => away(dot) < within)
      .sort((a, b) => away(a) - away(b));
    return nearest ? { request: nearest.k } : null;
  }

  /** The rectangle of a node on the canvas, for menus that open beside it. */
  boxOf(node, shown) {
    if (!this.layout) return null;
    if (node === "clients" || node === "balancer") return this.layout[node];
    const front = shown?.balancers.findIndex(({ id }) => id === node) ?? -1;
    if (front >= 0) return frontAt(this.layout, front);
    const index = shown?.servers.findIndex((server) => server.id === node) ?? -1;
    return index < 0 ? null : boxAt(this.layout.servers, index);
  }
}

function signOf(buffer, at) {
  if (buffer.way[at] === WAY.FAILED || buffer.failed[at]) return "failed";
  return buffer.way[at] === WAY.HOME ? "home" : "out";
}

/** In panic mode, a running server gets requests although it is marked unhealthy. */
function isUnused({ state, known_down: unhealthy }, rate) {
  return ["up", "paused"].includes(state) ? unhealthy && !rate : unhealthy || state !== "down";
}

function isFailing(server) {
  return server.state === "down" ? !server.known_down : faultOf(server) !== "";
}

/**
 * A wire's width shows its share of the traffic. It is red if it feeds a long queue or a server
 * that fails, dashed if out of rotation, and broken if its server is unreachable.
 */
function drawWires(context, layout, { shown: { servers }, flow: { rates }, backlog }, theme) {
  const wire = ([a, b, c, d], colour, width, dash = []) => {
    Object.assign(context, { strokeStyle: colour, lineWidth: width });
    context.setLineDash(dash);
    context.beginPath();
    context.moveTo(a.x, a.y);
    context.bezierCurveTo(b.x, b.y, c.x, c.y, d.x, d.y);
    context.stroke();
  };
  for (let index = 0; index < layout.balancers; index += layout.front?.columns ?? 1) {
    wire(wireIn(layout, index), theme.line2, layout.front ? 1.2 : 3);
    if (layout.front) wire(wireToHub(layout, index), theme.line2, 1.2);
  }
  const { rows, columns } = layout.servers;
  const total = rates?.reduce((sum, rate) => sum + rate, 0);
  for (let row = 0; row < rows; row += 1) {
    const members = Array.from(
      { length: Math.min(columns, servers.length - row * columns) },
      (_, column) => row * columns + column,
    );
    const unused = members.every((index) => isUnused(servers[index], rates?.[index]));
    const bad =
      !unused &&
      members.some(
        (index) =>
          isFailing(servers[index]) || (backlog.kind === "one" && index === backlog.longest),
      );
    const load = total ? (rows * members.reduce((sum, index) => sum + rates[index], 0)) / total : 1;
    wire(
      wireOut(layout, row),
      bad ? theme.failed : theme.line2,
      unused ? 1 : Math.min(6, 0.4 + load * (rows > 16 ? 0.6 : 1.1)),
      unused ? [3, 3] : [],
    );
  }
  context.setLineDash([]);
  servers.forEach((server, index) => {
    // A wire that several servers share is not broken by one of them.
    if (columns > 1 || faultOf(server) !== "unreachable") return;
    const size = Math.min(
      9 * layout.scale,
      0.42 * layout.servers.pitch,
      0.22 * (layout.servers.x - layout.hub.x),
    );
    wireBreak(context, along(layout, 0, index, BREAK_AT), size, theme.failed);
  });
}
