// Steps on the stage: seeking, and finding out by hit tests what its pictures hold.

import { pass } from "./clock.js";
import { screen } from "./layout.js";
import { describeArea } from "./marks.js";
import { round, stable } from "./text.js";
import { include, isNovel, look } from "./transcript.js";
import { grid, one, pointer, pressEach, settle, step, tap } from "./user.js";

const PICTURE = ".lane-canvas";
const watched = new WeakSet();
let desk = null;
let drawn = null;

/**
 * Gives these steps access to the state of each stage that is started, and to its first picture.
 */
export function watchStages(Desk) {
  const { setSpeed } = Desk.prototype; // which the constructor calls
  Desk.prototype.setSpeed = function (speed) {
    desk = this;
    watchPictures(this.kernel.Picture);
    return setSpeed.call(this, speed);
  };
}

function watchPictures({ prototype }) {
  if (watched.has(prototype)) return;
  watched.add(prototype);
  const { draw } = prototype;
  prototype.draw = function (view) {
    const shown = draw.call(this, view);
    if (shown && view.store === desk.lanes.peek()[0].store) drawn = { picture: this, shown };
    return shown;
  };
}

export function seek(t_s) {
  return step(`seek ${t_s} s`, () => desk.seek(t_s * 1e9));
}

/** Looks at `count` moments of the whole run, at a late one in full, then returns. */
export async function scan(count) {
  const before_ns = desk.cursor.peek();
  for (let index = 0; index <= count; index += 1) {
    desk.seek(desk.duration_ns * (index / count) ** 1.3);
    await pass(1, 16);
    look(`${round(desk.cursor.peek() / 1e9, 2)} s`, index === count - 2);
  }
  await step(`scan ${count} moments`, () => desk.seek(before_ns));
}

/** Plays a few frames. */
export function play() {
  return step("play", async () => {
    desk.play();
    await pass(3, 70);
    look("playing");
    desk.pause();
  });
}

/** Draws the pictures in each of these sizes, and tests for hits in them. */
export async function sizes(list) {
  const before = screen.picture;
  for (const size of list) {
    screen.picture = size;
    await pass(2, 16);
    look(size.join("x"));
    hits(10, 6);
  }
  await step(
    `pictures of ${list.map((size) => size.join("x")).join(" ")}`,
    () => (screen.picture = before),
  );
}

/**
 * Points at and clicks one thing of each kind in the picture, and presses a few of the inspector's
 * controls for it.
 */
export async function selectEach(most, controls) {
  for (const [kind, point] of [...hits(36, 24)].slice(0, most)) {
    pointer(one(PICTURE), "pointermove", point);
    await pass(1, 16);
    look("hover");
    await step(`select ${kind}`, () => tap(one(PICTURE), point));
    const [at_ns, tab] = [desk.cursor.peek(), desk.tab.peek()];
    if (
      !(await pressEach(
        ".inspector",
        "^(Hide|Close|Overview|Actions|Remove|Rename|Clear|Return errors|Make unreachable)",
        controls,
      ))
    )
      continue;
    desk.seek(at_ns);
    desk.tab.value = tab;
    desk.menu.value = null;
    await settle();
  }
  pointer(one(PICTURE), "pointerleave", [0, 0], { bubbles: false });
  await step("select nothing", () => desk.select(null));
}

/**
 * Dispatches `type`, such as "dblclick", on the first thing in the picture whose kind
 * contains `name`.
 */
export function onThing(type, name) {
  const [kind, point] = [...hits(36, 24)].find(([key]) => key.includes(name));
  return step(`${type} on ${kind}`, () =>
    pointer(one(PICTURE), type, point, { button: type === "contextmenu" ? 2 : 0 }),
  );
}

/** Tests a grid for hits and their tips. Returns a point for each kind of thing. */
function hits(columns, rows) {
  const { picture, shown } = drawn;
  const tested = grid(one(PICTURE), columns, rows).map((point) => ({
    point,
    hit: picture.hit(...point, shown, 8),
  }));
  const found = tested.filter(({ hit }) => hit);
  const kinds = [...Map.groupBy(found, ({ hit }) => kindOf(hit))];
  const areas = kinds.map(
    ([kind, group]) => `${group.length} × ${kind} ${describeArea(group.map(({ point }) => point))}`,
  );
  include(`hits on a grid of ${columns}x${rows}`, areas);
  const distinct = new Map(found.map(({ hit }) => [JSON.stringify(hit), hit]));
  const tips = [...distinct.values()].map((hit) => stable(desk.kernel.tip(drawn, hit, desk) || ""));
  include(
    "tips",
    tips.filter((tip) => tip && isNovel(tip)),
  );
  return new Map(kinds.map(([kind, [{ point }]]) => [kind, point]));
}

function kindOf(hit) {
  if (hit.link) return "link";
  if (hit.arrow) return "arrow";
  return JSON.stringify(hit)
    .replace(/[-\d.]+|["{}]/g, "")
    .slice(0, 40);
}
