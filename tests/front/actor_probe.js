// Draws an actor system's picture on canvases that record their texts and paths.
// Used by actor_picture.py.

import { STEPS } from "/static/distviz/layouts/ways.js";
import { readTheme } from "/static/distviz/lib/canvas.js";
import { actors } from "/static/distviz/stage/adapter_actors.js";
import { LOOK } from "/static/distviz/trace/messages.js";

const LINGER_S = 0.45;
/** More messages than this are drawn as dots, which may overlap. */
const SYMBOLS_UP_TO = 160;
/** The legend's words for the states of a message, whose marks resemble others. */
const LOOKS = [
  [LOOK.DEAD, "lost message"],
  [LOOK.WAITING, "queued message"],
  [LOOK.TRAIL, "faded: delivered"],
];
let [store, run, Picture, theme] = [];

/** From now on, draws the run that status_line.load_with_theme has loaded. */
export async function attach() {
  [{ run, store }] = globalThis.desk.lanes;
  theme = readTheme();
  ({ Picture } = await import(`/static/distviz/systems/${run.system}/${run.system}.js`));
}

/**
 * Makes `context` list its texts with their boxes, and its paths: {x, y of the first point, form:
 * the same wherever and however large the path is drawn}.
 */
function record(context) {
  const [texts, paths] = [[], []];
  let path = [];
  const before = (name, listener) => {
    const original = context[name].bind(context);
    context[name] = (...given) => (listener(...given), original(...given));
  };
  before("fillText", (text, x, y) => {
    const {
      actualBoundingBoxLeft: left,
      actualBoundingBoxRight: right,
      actualBoundingBoxAscent: up,
      actualBoundingBoxDescent: down,
    } = context.measureText(text);
    if (text.trim())
      texts.push({
        text,
        x: x - left,
        y: y - up,
        width: left + right,
        height: up + down,
        size: parseFloat(/([\d.]+)px/.exec(context.font)[1]),
      });
  });
  before("beginPath", () => paths.push((path = [])));
  for (const name of ["moveTo", "lineTo", "arc"]) before(name, (x, y) => path.push({ name, x, y }));
  for (const name of ["fill", "stroke"]) before(name, () => path.push({ name }));
  const formOf = (steps) =>
    steps
      .map(({ name, x, y }, nth) =>
        name === "lineTo" && nth
          ? Math.round(5 * Math.atan2(y - steps[nth - 1].y, x - steps[nth - 1].x))
          : name,
      )
      .join();
  return {
    texts,
    paths: () =>
      paths
        .filter((steps) => steps[0]?.x !== undefined)
        .map((steps) => ({ ...steps[0], form: formOf(steps) })),
  };
}

const inside = (box, { x, y }) =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
const meet = (a, b) =>
  a.x + 1 < b.x + b.width &&
  b.x + 1 < a.x + a.width &&
  a.y + 1 < b.y + b.height &&
  b.y + 1 < a.y + a.height;

function newPicture(width, height) {
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  picture.setTheme(theme);
  picture.resize(width, height);
  return picture;
}

function viewAt(t_ns) {
  return { store, run, t_ns, linger_ns: LINGER_S * 1e9 * actors.pace(store), dots_at_most: 500 };
}

/** A copy of a canvas, as a context whose pixels can be read. */
function readable(canvas, width, height) {
  const copy = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
  copy.drawImage(canvas, 0, 0, width, height);
  return copy;
}

/** The name of the theme's colour behind the name of a log, or null. */
function badgeOf(context, area, nth) {
  const { data } = context.getImageData(
    area.x + 3,
    area.y + area.head + (nth + 0.5) * area.row,
    1,
    1,
  );
  const colour = `#${[...data.slice(0, 3)].map((value) => value.toString(16).padStart(2, "0")).join("")}`;
  return ["accent", "failedSoft"].find((name) => theme[name] === colour) ?? null;
}

/** What a new picture of this size shows at `t_ns`. */
export function look(width, height, t_ns) {
  const picture = newPicture(width, height);
  const [links, nodes, top] = picture.contexts.map(record);
  const shown = picture.draw(viewAt(t_ns));
  const inLegend = ({ y }) => y >= picture.height;
  const texts = [...links.texts, ...nodes.texts];
  const { data } = readable(picture.canvases[2], width, height).getImageData(0, 0, width, height);
  const isCovered = (box) => {
    for (let y = Math.round(box.y); y < Math.round(box.y + box.height); y += 1) {
      for (let x = Math.round(box.x); x < Math.round(box.x + box.width); x += 1)
        if (data[4 * (y * width + x) + 3] > 40) return true;
    }
    return false;
  };
  const samples = new Set(
    nodes
      .paths()
      .filter(inLegend)
      .map(({ form }) => form),
  );
  const { buffer, visible } = picture.couriers;
  const flying = Array.from({ length: buffer.count }, (_, at) => at).filter(
    (at) => visible[at] && buffer.look[at] <= LOOK.TRAIL,
  );
  const marks = Array.from({ length: buffer.count }, (_, at) => at)
    .filter((at) => visible[at])
    .map((at) => ({ x: picture.couriers.x[at], y: picture.couriers.y[at] }));
  const [wires, cards] = picture.canvases
    .slice(0, 2)
    .map((canvas) => readable(canvas, width, height));
  const isOnWire = ({ x, y }) =>
    wires
      .getImageData(Math.round(x) - 3, Math.round(y) - 3, 7, 7)
      .data.some((value, nth) => nth % 4 === 3 && value > 20);
  return {
    offWire: marks.filter((mark) => !isOnWire(mark)).length,
    overlapping:
      buffer.count > SYMBOLS_UP_TO
        ? 0
        : marks.filter((a, nth) =>
            marks.slice(nth + 1).some((b) => Math.hypot(a.x - b.x, a.y - b.y) < 10),
          ).length,
    badges: Object.fromEntries(
      picture.area
        ? picture.logs.map(({ node }, nth) => [node.id, badgeOf(cards, picture.area, nth)])
        : [],
    ),
    texts: [...texts, ...top.texts].filter((text) => !inLegend(text)).map(({ text }) => text),
    legend: texts.filter(inLegend).map(({ text }) => text),
    cards: Object.fromEntries(
      shown.nodes.map(({ id }) => [
        id,
        texts
          .filter((text) => inside(picture.boxOf(id, shown), text))
          .map(({ text }) => text)
          .join(" "),
      ]),
    ),
    covered: texts.filter(isCovered).map(({ text }) => text),
    colliding: texts
      .filter(
        (a, nth) =>
          a.size < 11 ||
          a.x < 0 ||
          a.x + a.width > width ||
          texts.slice(nth + 1).some((b) => meet(a, b)),
      )
      .map(({ text }) => text),
    unexplained: [
      ...top
        .paths()
        .filter(({ form }) => !samples.has(form))
        .map(({ form }) => form),
      ...LOOKS.filter(
        ([seen, words]) =>
          buffer.look.some((found, at) => at < buffer.count && visible[at] && found === seen) &&
          !texts.some((text) => inLegend(text) && text.text === words),
      ).map(([, words]) => words),
    ],
    kinds: [...new Set(flying.map((at) => store.system.messages[buffer.kind[at]].title))],
    shapes: [...picture.couriers.shapes],
    buried: picture.wires
      .all()
      .filter(({ points }) =>
        picture.boxes.some((box) => inside(box, { x: points[STEPS], y: points[STEPS + 1] })),
      ).length,
    chipsOverlap: picture.wires.labels.some((a, nth, all) =>
      all.slice(nth + 1).some((b) => meet(a, b)),
    ),
    linksDown: links.paths().some(({ form }) => form === "arc,fill,stroke"),
    logRows: picture.area ? picture.logs.length : 0,
  };
}

/** The legend of a picture on a page: as it first appears, and while it is pointed at. */
export function legends(width, height, t_ns) {
  const frame = document.body.appendChild(document.createElement("div"));
  const picture = new Picture(
    [0, 1, 2].map(() => frame.appendChild(document.createElement("canvas"))),
  );
  picture.setTheme(theme);
  picture.resize(width, height);
  const { texts } = record(picture.contexts[1]);
  const painted = () =>
    texts
      .splice(0)
      .filter(({ y }) => y >= picture.height)
      .map(({ text }) => text);
  picture.draw(viewAt(t_ns));
  const folded = painted();
  frame.dispatchEvent(
    new globalThis.PointerEvent("pointermove", {
      clientY: frame.getBoundingClientRect().top + height - 5,
    }),
  );
  frame.remove();
  return [folded, painted()];
}

/**
 * Takes one picture through `steps`, [[width, height, t_ns]], and returns those after which its
 * links or nodes differ from a new one's.
 */
export function leftovers(steps) {
  const kept = newPicture(...steps[0]);
  return steps.filter(([width, height, t_ns]) => {
    kept.resize(width, height);
    const [before, fresh] = [kept, newPicture(width, height)].map((picture) => {
      picture.draw(viewAt(t_ns));
      return picture.canvases
        .slice(0, 2)
        .map((canvas) => readable(canvas, width, height).getImageData(0, 0, width, height).data);
    });
    return before.some((layer, nth) =>
      layer.some((value, at) => at % 4 === 3 && Math.abs(value - fresh[nth][at]) > 40),
    );
  });
}

/** The ids of the reads that the picture would mark as stale. */
export async function staleReads() {
  const { operationsOf } = await import("/static/distviz/systems/consensus/operations.js");
  const rows = store.segments().flatMap(({ tables }) => tables.operations ?? []);
  return rows.filter((row) => operationsOf(store).missedBy(row)).map(({ id }) => id);
}

/**
 * The legend at each of `times`: {shown: its words when folded, wrapped: whether they take a second
 * line, all: the words of all entries, missing: those without room when it is unfolded}.
 */
export function legendSurvey(width, height, times) {
  const picture = newPicture(width, height);
  const {
    strip,
    contexts: [, context],
  } = picture;
  const { texts } = record(context);
  const painted = (folded) => {
    [texts.length, strip.painted] = [0, null];
    strip.fold(folded);
    return [...texts];
  };
  return times.map((t_ns) => {
    picture.draw(viewAt(t_ns));
    const [folded, unfolded, all] = [
      painted(true),
      painted(false),
      strip.last[1].map(({ words }) => words),
    ];
    const wrapped = folded.some(({ y }) => y > folded[0].y + folded[0].height);
    return {
      shown: folded.map(({ text }) => text),
      wrapped,
      all,
      missing: all.filter((words) => !unfolded.some(({ text }) => text === words)),
    };
  });
}
