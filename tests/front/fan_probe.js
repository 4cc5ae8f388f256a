// Draws the load balancer's picture on canvases that record their text and dots.
// Used by test_fan.py.

import { readTheme } from "/static/distviz/lib/canvas.js";
import { axisOf, binsOf } from "/static/distviz/systems/load_balancer/latency_panel.js";
import { Picture } from "/static/distviz/systems/load_balancer/pictures/fan.js";
import { responsesUpTo } from "/static/distviz/systems/load_balancer/trace/responses.js";
import { TraceStore } from "/static/distviz/trace/store.js";

const others = [];
let run = null;
let store = null;

/** Loads a RUN and its segments, which are in base64. */
export async function load(given, payloads) {
  [run, store] = [given, new TraceStore(given)];
  for (const [number, text] of payloads.entries())
    await store.put(
      number,
      Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0)),
    );
}

/** Keeps the loaded run as the other lane of the drawings that follow. */
export function keepAsOtherLane() {
  others.push(store);
}

export function forgetOtherLanes() {
  others.length = 0;
}

/** {count, p50, p99, exact, edges: of 20 bins, bins} at `t_ns`. */
export function latency(t_ns) {
  const responses = responsesUpTo(store, t_ns);
  const { count, p50, p99, exact } = responses;
  const axis = axisOf([responses]);
  return {
    count,
    p50,
    p99,
    exact,
    edges: Array.from({ length: 21 }, (_, bin) => axis.low * (axis.high / axis.low) ** (bin / 20)),
    bins: binsOf(responses, axis, 20),
  };
}

/**
 * {texts, placed: the texts with their boxes, layout, red: the number of dots in long
 * queues, forwarded:
 * the requests on wires to servers, failedAt: the ids of the servers that a cross touches,
 * faults: sentences} of one drawing.
 */
export function draw(t_ns, width, height, linger_ns = 45e7) {
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  const theme = readTheme();
  picture.setTheme(theme);
  picture.resize(width, height);
  const context = picture.contexts[1];
  const [texts, arcs] = [[], []];
  context.fillText = (text, x, y) => {
    const size = context.measureText(text);
    const box = {
      left: x - size.actualBoundingBoxLeft,
      right: x + size.actualBoundingBoxRight,
      top: y - size.actualBoundingBoxAscent,
      bottom: y + size.actualBoundingBoxDescent,
    };
    if (text) texts.push({ text, ...box });
  };
  context.arc = (x, y, radius) => arcs.push({ x, y, radius, colour: context.fillStyle });
  const shown = picture.draw({
    store,
    stores: [store, ...others],
    run,
    t_ns,
    linger_ns,
    dots_at_most: 2800,
  });
  return {
    texts: texts.map(({ text }) => text),
    placed: texts,
    layout: picture.layout,
    red: arcs.filter(({ colour }) => colour === theme.failed).length,
    forwarded: picture.dots.filter(({ x, sign }) => sign === "out" && x > picture.layout.hub.x)
      .length,
    failedAt: shown.servers
      .filter(isDrawn)
      .map(({ id }) => id)
      .filter((id) => {
        const box = picture.boxOf(id, shown);
        const isThere = ({ x, y }) => Math.hypot(x - box.x, y - box.y - box.height / 2) < 1;
        return picture.dots.some((dot) => dot.sign === "failed" && isThere(dot));
      }),
    faults: faults(picture, shown, texts, arcs),
  };
}

const isDrawn = ({ pod, state }) => !pod || state !== "removed";

function faults(picture, shown, texts, arcs) {
  const { width, height, dots } = picture;
  const meet = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.6 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.6;
  const square = ({ x, y, radius = 2.4 }) => ({
    left: x - radius,
    right: x + radius,
    top: y - radius,
    bottom: y + radius,
  });
  const wires = picture.contexts[0].getImageData(0, 0, width, height).data;
  const wired = ({ x, y }) =>
    [-1, 0, 1].some((dx) =>
      [-1, 0, 1].some((dy) => wires[4 * (Math.floor(y + dy) * width + Math.floor(x + dx)) + 3] > 0),
    );
  const found = (id) => {
    const box = picture.boxOf(id, shown);
    return picture.hit(box.x + box.width / 2, box.y + box.height / 2, shown)?.node === id;
  };
  const dashed = shown.servers.some(
    ({ state, known_down: unhealthy }) => unhealthy || state !== "up",
  );
  return [
    ...texts
      .filter(
        ({ left, right, top, bottom }) => left < 0 || top < 0 || right > width || bottom > height,
      )
      .map(({ text }) => `"${text}" leaves the canvas`),
    ...texts.flatMap((a, at) =>
      texts
        .slice(at + 1)
        .filter((b) => meet(a, b))
        .map((b) => `"${a.text}" is written over "${b.text}"`),
    ),
    ...texts
      .filter((text) => [...dots, ...arcs].some((dot) => meet(text, square(dot))))
      .map(({ text }) => `a dot covers "${text}"`),
    ...(dashed ? [] : dots).filter((dot) => !wired(dot)).map(() => "a dot is off its wire"),
    ...[...shown.servers.filter(isDrawn), ...shown.balancers]
      .filter(({ id }) => !found(id))
      .map(({ id }) => `${id} cannot be clicked`),
  ];
}
