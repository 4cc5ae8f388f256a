// Reads what the stage shows in one animation frame: the texts of its panels, and those that are
// on its canvases.

import { Desk } from "/static/distviz/stage/stage_state.js";

const painted = new WeakMap(); // canvas -> [{text, x, y}] that were drawn and not cleared since
const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
const textOf = (element) => element?.textContent.replace(/\s+/g, " ").trim() ?? "";
const all = (selector, root = document) => [...root.querySelectorAll(selector)];
let desk = null;

function before(prototype, name, listener) {
  const original = prototype[name];
  prototype[name] = function (...given) {
    listener(this, ...given);
    return original.apply(this, given);
  };
}

before(Desk.prototype, "tick", (found) => (desk = found));
before(globalThis.CanvasRenderingContext2D.prototype, "fillText", (context, text, x, y) => {
  const at = context.getTransform().transformPoint({ x, y });
  if (!painted.has(context.canvas)) painted.set(context.canvas, []);
  painted.get(context.canvas).push({ text: String(text), x: at.x, y: at.y });
});
before(
  globalThis.CanvasRenderingContext2D.prototype,
  "clearRect",
  (context, x, y, width, height) => {
    const [from, to] = [
      { x, y },
      { x: x + width, y: y + height },
    ].map((point) => context.getTransform().transformPoint(point));
    painted.set(
      context.canvas,
      (painted.get(context.canvas) ?? []).filter(
        (at) => at.x < from.x || at.x > to.x || at.y < from.y || at.y > to.y,
      ),
    );
  },
);

async function until(condition) {
  do await nextFrame();
  while (!condition());
}

/** Waits for the whole trace. */
export function loaded() {
  return until(() =>
    desk?.lanes.peek().every(({ run, store }) => store.contiguous + 1 === run.segments),
  );
}

/** The stage paused at `t_ns`; with `spoken`, once the text for screen readers has followed. */
export async function paused(t_ns, spoken) {
  const old = all(".lane .visually-hidden caption").map(textOf).join();
  const time = textOf(document.querySelector(".transport-now"));
  desk.pause();
  desk.seek(t_ns);
  await nextFrame();
  const now = () => textOf(document.querySelector(".transport-now"));
  const followed = () =>
    all(".lane").every((lane) =>
      `${textOf(lane.querySelector(".visually-hidden caption"))}:`.includes(` at ${now()}:`),
    );
  // the same printed time cannot tell a new text from the old one
  const waits = spoken && (now() !== time || !old);
  await until(() => !waits || followed());
  return read(waits && !old.includes(` at ${now()}`));
}

/** `count` consecutive animation frames while the stage plays from `t_ns`. */
export async function playing(t_ns, speed, count) {
  const frames = [];
  desk.seek(t_ns);
  desk.setSpeed(speed);
  desk.play();
  await until(() => frames.push(read(false)) === count);
  desk.pause();
  return frames;
}

function read(spoken) {
  const column = (selector, lane) =>
    Object.fromEntries(
      all(selector).map((row) => [textOf(row.cells[0]), textOf(row.cells[lane + 1])]),
    );
  const pairs = (list, name, value) =>
    Object.fromEntries(
      list.map((item) => [textOf(item.querySelector(name)), textOf(item.querySelector(value))]),
    );
  const lanes = all(".lane").map((lane, index) => ({
    inspector: column(".inspector table.facts tbody tr", index),
    listed: pairs(
      all(
        "li",
        all(".inspector section").filter((section) =>
          /^(Servers|Notable servers|Nodes)/.test(textOf(section.querySelector("h3"))),
        )[index] ?? lane,
      ),
      "span",
      "b",
    ),
    headline: pairs(all(".lane-headline > div", lane), "dt", "dd"),
    transport: {
      [textOf(document.querySelector(".transport-key span"))]: textOf(
        all(".transport-key b")[index],
      ),
    },
    legends: Object.fromEntries(
      all(".chart").map((chart) => [
        textOf(chart.querySelector(".chart-title")),
        textOf(all(".chart-legend b", chart)[index]),
      ]),
    ),
    canvas: all("canvas", lane).flatMap((canvas) => painted.get(canvas) ?? []),
    spoken:
      spoken || desk.playing.peek()
        ? all(".visually-hidden:not([hidden]) > p", lane).map(textOf).join(" ")
        : "",
    spoken_rows: spoken
      ? all(".visually-hidden tbody tr", lane).map((row) => [...row.cells].map(textOf))
      : [],
  }));
  return {
    t_ns: (desk.readout ?? desk.cursor).peek(),
    status: textOf(document.querySelector(".verdict-strip p")),
    lanes,
  };
}
