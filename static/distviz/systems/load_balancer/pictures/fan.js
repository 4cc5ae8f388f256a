// The picture of a load balancer: the key figures, the fan from the balancer to the servers, their
// queues, and the requests in flight.
//
// It has two clocks. The requests move with the cursor, so their canvas is drawn in every frame.
// Wires, nodes and numbers show the state at the time that all views share, which advances in
// steps during playback. Their two canvases are drawn only when something on them has changed.

import { sizeCanvas } from "../../../lib/canvas.js";
import { prepare, stroke } from "../../../marks/dots.js";
import { WAY, clear, flight, flightBuffer } from "../../../trace/flight.js";
import {
  along,
  boxAt,
  fan,
  frontAt,
  membersOf,
  nodeAt,
  wireIn,
  wireOut,
  wireToHub,
} from "../layouts/fan.js";
import { BREAK_AT, wireBreak } from "../marks/faults.js";
import { drawPod } from "../marks/pod.js";
import { drawServer, faultOf, isFailing, labelServers } from "../marks/server.js";
import { write } from "../marks/text.js";
import { flowAt, frameAt, longestHop } from "../trace/flow.js";
import { hangOf, hangingAt, unreachablePeriods } from "../trace/hanging.js";
import { hitRatesAt } from "../trace/hit_rates.js";
import { hasPods, seatPods } from "../trace/pods.js";
import { responsesUpTo } from "../trace/responses.js";
import { backlogOf, drawBacklog } from "./backlog.js";
import { drawFigures } from "./figures.js";
import { drawFront } from "./front_tier.js";
import { hangingDots } from "./hanging.js";
import { countServers, isHeap } from "./notes.js";

/** Its multiples pick requests evenly, without following the period of round robin. */
const GOLDEN = (Math.sqrt(5) - 1) / 2;
/** The length of wire that each drawn request needs. */
const PIXELS_PER_DOT = 11;
/** Below this share of the allowed dots, twice as many requests still fit with room to spare. */
const SPARSE = 0.4;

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
    /** Only every n-th request is collected. Always a power of two. */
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
   * Draws `view`. Returns the frame shown, or null if it is not loaded.
   *
   *   store, run           of this lane
   *   stores               of all lanes, whose queues share one scale
   *   t_ns                 the time of what moves
   *   state_ns             the time of queues and numbers; by default `t_ns`
   *   selection, hovered   ids of nodes
   *   chosen               the number of the selected request
   *   linger_ns            see `flight`
   *   dots_at_most         how many requests a frame may collect
   */
  draw(view) {
    const { store, stores = [store], selection, hovered, state_ns = view.t_ns } = view;
    if (!this.width || !this.theme) return null;
    // A segment can arrive while the cursor stands still, in this lane or in one that shares its
    // scale. Each arrival raises a revision.
    const revisions = stores.map(({ revision }) => revision.peek());
    const key = `${selection}/${hovered}/${state_ns}/${revisions}`;
    // After an action, the branch's store replaces its parent's at the same cursor. It counts its
    // own revisions, so the key alone could be the same.
    if (this.drawn?.key !== key || this.drawn.store !== store) {
      const shown = frameAt(store, state_ns);
      // The cursor is ahead of the segments. The last picture stays, and the caller requests them.
      if (!shown) return null;
      this.drawn = { key, store, shown };
      this.#drawState(shown, view);
    }
    this.#collect(view);
    this.#place(view);
    this.#drawRequests(view);
    return this.drawn.shown;
  }

  #drawState(shown, view) {
    const { width, height, theme } = this;
    const [wires, nodes] = this.contexts;
    const seating = hasPods(view.store) ? seatPods(shown, view.store, view.stores) : null;
    const { servers, balancers } = shown;
    const longestName = Math.max(0, ...servers.map(({ name }) => name?.length ?? 0));
    const layout = fan(servers.length, width, height, balancers.length, seating, longestName);
    this.layout = layout;
    const scene = sceneOf(shown, view);
    wires.clearRect(0, 0, width, height);
    nodes.clearRect(0, 0, width, height);
    drawWires(wires, layout, scene, theme);
    drawFigures(nodes, layout.figures, scene, theme);
    drawFront(nodes, layout, scene, theme);
    drawServers(nodes, layout, scene, theme);
    drawServerCount(nodes, layout, scene, theme);
    drawBacklog(nodes, layout, scene, theme);
  }

  /** Fills the buffer with the requests that are in flight at `t_ns` or still leave a trail. */
  #collect({ store, t_ns, linger_ns, dots_at_most }) {
    const { buffer } = this;
    clear(buffer);
    buffer.hop_ns = longestHop(store);
    const periods = unreachablePeriods(store);
    buffer.isHanging = periods.size
      ? (table, row, at_ns) => hangOf(periods, table, row, at_ns)
      : null;
    const current = store.shownAt(t_ns);
    // The cursor runs ahead of the state, so it can reach a missing segment first.
    if (!store.has(current)) return;
    // Null if the store dropped them to save memory. It decodes them again, and then raises its
    // revision, which causes another frame.
    const requests = store.requests(current);
    const { attempts } = store.segment(current).tables;
    if (requests) flight(requests, t_ns, linger_ns, buffer, this.every);
    if (attempts) flight(attempts, t_ns, linger_ns, buffer, this.every);
    this.#collectEarlierTrails(store, current, t_ns, linger_ns);
    // This takes effect in the next frame.
    if (buffer.count > dots_at_most) this.every *= 2;
    else if (this.every > 1 && buffer.count < dots_at_most * SPARSE) this.every /= 2;
  }

  /** Adds the requests that ended before segment `current` began, but whose trails remain. */
  #collectEarlierTrails(store, current, t_ns, linger_ns) {
    let begin_ns = store.segment(current).from_ns;
    for (let at = current - 1; at >= 0 && t_ns - begin_ns < linger_ns; at -= 1) {
      const earlier = store.segment(at);
      if (!earlier?.tables.requests) return;
      flight(earlier.tables.requests, t_ns, linger_ns, this.buffer, this.every, begin_ns);
      begin_ns = earlier.from_ns;
    }
  }

  /**
   * Puts the collected requests on their wires. Where they would cover the wires before or behind
   * the balancer, only a sample is kept.
   */
  #place({ chosen, store, t_ns }) {
    const { buffer, layout } = this;
    const beforeBalancer = [];
    const behindBalancer = [];
    for (let at = 0; at < buffer.count; at += 1) {
      const tier = progressOf(buffer, at) > 0.5 ? behindBalancer : beforeBalancer;
      tier.push(at);
    }
    const kept = [
      ...sampleToFit(buffer, beforeBalancer, lengthBeforeBalancer(layout), chosen),
      ...sampleToFit(buffer, behindBalancer, lengthBehindBalancer(layout), chosen),
    ];
    this.dots = kept.map((at) => dotOf(buffer, at, layout));
    this.dots.push(...hangingDots(layout, hangingAt(store, t_ns), this.#dotSize, chosen));
  }

  get #dotSize() {
    return this.width < 300 ? 2.4 : 3.1 * this.layout.scale;
  }

  #drawRequests({ chosen }) {
    const { theme, dots } = this;
    const context = this.contexts[2];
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
   * balancer or server}, or null. `shown`: the frame that `draw` last returned, so a click means
   * what the user saw, wherever the cursor is by now.
   */
  hit(x, y, shown, within = 8) {
    // A click can come before the first frame, or between a resize and the next frame.
    if (!this.layout || !shown) return null;
    const node = nodeAt(this.layout, x, y);
    if (node === null) return this.#requestAt(x, y, within);
    if (node.server !== undefined) return { node: shown.servers[node.server].id };
    if (node.balancer !== undefined) return { node: shown.balancers[node.balancer].id };
    const isOnlyBalancer = node === "balancer" && !this.layout.front;
    return { node: isOnlyBalancer ? shown.balancers[0].id : node };
  }

  #requestAt(x, y, within) {
    const distance = (dot) => Math.hypot(dot.x - x, dot.y - y);
    const near = this.dots.filter((dot) => distance(dot) < within);
    const [nearest] = near.sort((a, b) => distance(a) - distance(b));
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

/** What the functions that draw the state need to know about the frame `shown`. */
function sceneOf(shown, { store, stores = [], run, selection, hovered }) {
  const backlog = backlogOf(shown);
  const otherStores = stores.filter((other) => other !== store);
  return {
    longestElsewhere: longestQueueIn(otherStores, shown.t_ns, backlog.kind),
    shown,
    store,
    run,
    marked: (id) => ({ selected: selection === id, hovered: hovered === id }),
    backlog,
    flow: flowAt(store, shown),
    held: shown.held,
    responses: responsesUpTo(store, shown.t_ns),
  };
}

/** The longest queue of the lanes whose backlog is of this `kind`, and so is drawn the same way. */
function longestQueueIn(stores, t_ns, kind) {
  if (kind === "none") return 0;
  const frames = stores.map((store) => frameAt(store, t_ns));
  // Each lane gets its segments separately, so another one may have no frame yet.
  const alike = frames.filter((frame) => frame && backlogOf(frame).kind === kind);
  return Math.max(0, ...alike.map(({ queue }) => Math.max(...queue)));
}

function drawServers(context, layout, { shown, store, flow, marked }, theme) {
  const hitRates = hitRatesAt(store, shown.t_ns);
  const labels =
    store.names && labelServers(context, boxAt(layout.servers, 0), store.names.servers, theme);
  shown.servers.forEach((server, index) => {
    const view = {
      server,
      label: labels?.get(server.name),
      busy: shown.busy[index],
      rate: flow.rates?.[index],
      hitRate: hitRates?.shares[index] ?? NaN,
      ...marked(server.id),
    };
    const box = boxAt(layout.servers, index);
    if (!server.pod) drawServer(context, box, view, theme);
    else if (server.state !== "removed") drawPod(context, box, view, shown.deployment, theme);
  });
}

/** Writes how many servers there are, if their boxes are too small to count. */
function drawServerCount(context, { servers: rack, hub, stacked }, { shown }, theme) {
  const isCrowded = rack.columns > 1 || rack.pitch < 12.5;
  if (!isCrowded || stacked) return;
  const count = shown.servers.filter(({ state }) => state !== "removed").length;
  const text = countServers(count, Boolean(shown.deployment));
  const style = { size: 11.5, weight: 600, colour: theme.ink2, align: "right" };
  write(context, text, (hub.x + rack.x) / 2, rack.y + 6, style, theme);
}

/** Where a request is: 0 at the clients, 0.5 at the balancer, 1 at the server. */
function progressOf(buffer, at) {
  return buffer.way[at] === WAY.HOME ? 1 - buffer.progress[at] : buffer.progress[at];
}

/** Roughly how many pixels of wire have room for dots, counting at most four wires. */
function lengthBeforeBalancer(layout) {
  const [start, , , end] = wireIn(layout, 0);
  return Math.hypot(end.x - start.x, end.y - start.y) * Math.min(4, layout.balancers);
}

/** The same for the wires to the servers, counting half the width of at most twelve. */
function lengthBehindBalancer({ servers, hub }) {
  return ((servers.x - hub.x) * Math.min(12, servers.rows)) / 2;
}

/**
 * About as many of the `places` in the buffer as fit on `length_px` of wire, and the `chosen`
 * request. The choice depends on a request's number, so the same ones are kept from frame to frame.
 */
function sampleToFit(buffer, places, length_px, chosen) {
  const share = length_px / PIXELS_PER_DOT / places.length;
  return places.filter((at) => buffer.k[at] === chosen || (buffer.k[at] * GOLDEN) % 1 < share);
}

function dotOf(buffer, at, layout) {
  // The layout is that of the state, which lags: a request may go to a server that it lacks so far.
  const balancer = Math.min(buffer.balancer[at], layout.balancers - 1);
  const server = Math.min(buffer.server[at], layout.count - 1);
  const { x, y } = along(layout, balancer, server, progressOf(buffer, at));
  return { k: buffer.k[at], trail: buffer.trail[at], sign: signOf(buffer, at), x, y };
}

function signOf(buffer, at) {
  if (buffer.way[at] === WAY.FAILED || buffer.failed[at]) return "failed";
  return buffer.way[at] === WAY.HOME ? "home" : "out";
}

/** In panic mode, a running server gets requests although it is marked unhealthy. */
function isUnused({ state, pod, known_down: unhealthy }, rate) {
  if (pod) return unhealthy;
  return ["up", "paused"].includes(state) ? unhealthy && !rate : unhealthy || state !== "down";
}

function drawWires(context, layout, scene, theme) {
  drawFrontWires(context, layout, theme);
  drawServerWires(context, layout, scene, theme);
  context.setLineDash([]);
  drawBreaks(context, layout, scene.shown.servers, theme);
}

/** The wires from the clients to each row of balancers, and from there to the hub. */
function drawFrontWires(context, layout, theme) {
  if (!layout.front) return drawWire(context, wireIn(layout, 0), theme.line2, 3);
  for (let index = 0; index < layout.balancers; index += layout.front.columns) {
    drawWire(context, wireIn(layout, index), theme.line2, 1.2);
    drawWire(context, wireToHub(layout, index), theme.line2, 1.2);
  }
}

/**
 * One wire for each row of servers. Its width shows its share of the traffic. It is dashed if out
 * of rotation, and red if it feeds the dominant queue or a server that fails.
 */
function drawServerWires(context, layout, { shown: { servers }, flow: { rates }, backlog }, theme) {
  const { rows, occupants, columns } = layout.servers;
  const usedRows = occupants ? occupants.filter((index) => index >= 0).length / columns : rows;
  const totalRate = rates?.reduce((sum, rate) => sum + rate, 0);
  const widthPerLoad = rows > 16 ? 0.6 : 1.1;
  const isInTrouble = (index) => isFailing(servers[index]) || isHeap(backlog, index);
  for (let row = 0; row < rows; row += 1) {
    const members = membersOf(layout.servers, row);
    if (!members.length) continue;
    const wire = wireOut(layout, row);
    if (members.every((index) => isUnused(servers[index], rates?.[index]))) {
      drawWire(context, wire, theme.line2, 1, [3, 3]);
      continue;
    }
    const colour = members.some(isInTrouble) ? theme.failed : theme.line2;
    // 1 is an even share, which is also assumed if the rates are unknown.
    const load = totalRate ? (usedRows * rateOf(members, rates)) / totalRate : 1;
    drawWire(context, wire, colour, Math.min(6, 0.4 + load * widthPerLoad));
  }
}

function rateOf(members, rates) {
  return members.reduce((sum, index) => sum + rates[index], 0);
}

/** Breaks the wire of each unreachable server. */
function drawBreaks(context, layout, servers, theme) {
  const { columns, pitch, x } = layout.servers;
  // A wire that several servers share is not broken by one of them.
  if (columns > 1) return;
  const size = Math.min(9 * layout.scale, 0.42 * pitch, 0.22 * (x - layout.hub.x));
  servers.forEach((server, index) => {
    if (faultOf(server) !== "unreachable") return;
    wireBreak(context, along(layout, 0, index, BREAK_AT), size, theme.failed);
  });
}

function drawWire(context, [a, b, c, d], colour, width, dash = []) {
  Object.assign(context, { strokeStyle: colour, lineWidth: width });
  context.setLineDash(dash);
  context.beginPath();
  context.moveTo(a.x, a.y);
  context.bezierCurveTo(b.x, b.y, c.x, c.y, d.x, d.y);
  context.stroke();
}
