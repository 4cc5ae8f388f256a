// The texts that a system's picture draws at a given size and time, with their boxes, for tests.

import { readTheme } from "/static/distviz/lib/canvas.js";
import { appendedChunks } from "/static/distviz/systems/sharded_files/chunk_records.js";
import { clusterFrame } from "/static/distviz/trace/cluster.js";
import { TraceStore } from "/static/distviz/trace/store.js";

let [store, Picture, actions] = [];

/**
 * `payloads`: the segments of `run` in base64.
 * `without`: a table to remove, as in a run stored by an earlier version.
 */
export async function load(run, system, payloads, without) {
  ({ Picture } = await import(`/static/distviz/systems/${system.key}/${system.key}.js`));
  actions = run.actions;
  store = Object.assign(new TraceStore(run), { system });
  for (const [number, payload] of payloads.entries())
    await store.put(
      number,
      Uint8Array.from(atob(payload), (byte) => byte.charCodeAt(0)),
    );
  for (const { tables } of store.segments()) delete tables[without];
}

const meet = (a, b) =>
  a.x + 1 < b.x + b.width &&
  b.x + 1 < a.x + a.width &&
  a.y + 1 < b.y + b.height &&
  b.y + 1 < a.y + a.height;

/** The workers that have a bar in the Gantt chart at time `at_ns` while the cursor is at `t_ns`. */
export function busyAt(t_ns, at_ns) {
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  picture.setTheme(readTheme());
  picture.resize(1406, 500);
  const shown = picture.draw({ store, run: { actions }, t_ns, linger_ns: 0, dots_at_most: 500 });
  const { x, width, from_ns } = picture.plan.chart;
  const hits = Array.from({ length: 500 }, (_, y) =>
    picture.hit(x + (width * (at_ns - from_ns)) / picture.span, y, shown),
  );
  return [...new Set(hits.filter((hit) => hit?.attempt).map(({ node }) => node))];
}

/**
 * The labels in the Gantt chart: [{text, inside: whether it and 2 px on either side
 * are on one bar}].
 */
export function barLabels(width, height, t_ns) {
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  picture.setTheme(readTheme());
  picture.resize(width, height);
  const texts = [];
  for (const context of picture.contexts)
    context.fillText = (text, x, y) =>
      texts.push({ text, x, y, right: x + context.measureText(text).width });
  const shown = picture.draw({ store, run: { actions }, t_ns, linger_ns: 0, dots_at_most: 500 });
  const { chart } = picture.plan;
  return texts
    .filter(({ x, y }) => x >= chart.x && y >= chart.y && y <= chart.y + chart.height)
    .map(({ text, x, y, right }) => {
      const [first, last] = [x - 2, right + 2].map((edge) => picture.hit(edge, y, shown)?.attempt);
      return { text, inside: first !== undefined && first === last };
    });
}

/**
 * "NODE CHUNK" -> [the ids of the records in that GFS replica, how many of them are duplicates].
 */
export function appendedAt(t_ns) {
  const ids = (record) => (record ? [...ids(record.previous), record.id] : []);
  return Object.fromEntries(
    appendedChunks(store, clusterFrame(store, t_ns)).flatMap(({ handle, replicas }) =>
      [...replicas]
        .filter(([, last]) => last)
        .map(([node, last]) => [`${node} ${handle}`, [ids(last), last.duplicates]]),
    ),
  );
}

/**
 * {texts, problems: overlapping, clipped or small texts, messages on texts and legend entries
 * without room}.
 */
export function look(width, height, t_ns) {
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  picture.setTheme(readTheme());
  picture.resize(width, height);
  const boxes = [];
  for (const context of picture.contexts) {
    context.fillText = (text, x, y) => {
      const at = context.getTransform().transformPoint({ x, y });
      const {
        actualBoundingBoxLeft: left,
        actualBoundingBoxRight: right,
        actualBoundingBoxAscent: up,
        actualBoundingBoxDescent: down,
      } = context.measureText(text);
      if (text.trim())
        boxes.push({
          text,
          x: at.x - left,
          y: at.y - up,
          width: left + right,
          height: up + down,
          size: parseFloat(/([\d.]+)px/.exec(context.font)[1]),
        });
    };
  }
  const shown = picture.draw({
    store,
    run: { actions },
    t_ns,
    linger_ns: store.duration_ns / 200,
    dots_at_most: 500,
  });
  const { x, y, visible, buffer } = picture.couriers;
  const dots = Array.from(
    { length: buffer.count },
    (_, at) => visible[at] && { x: x[at] - 2.5, y: y[at] - 2.5, width: 5, height: 5 },
  ).filter(Boolean);
  const texts = boxes.map(({ text }) => text);
  const problems = boxes.flatMap((box, nth) => [
    ...boxes
      .slice(0, nth)
      .filter((other) => meet(box, other))
      .map((other) => `“${box.text}” covers “${other.text}”`),
    (box.x < 0 || box.x + box.width > width || box.y < 0 || box.y + box.height > height) &&
      `“${box.text}” is clipped`,
    box.size < 11 && `“${box.text}” is too small`,
    dots.some((dot) => meet(dot, box)) && `a message covers “${box.text}”`,
  ]);
  const unexplained = picture
    .legend(shown)
    .filter((entry) => entry && !texts.includes(entry.words))
    .map(({ words }) => `no room for “${words}”`);
  return { texts, problems: [...problems.filter(Boolean), ...unexplained] };
}

/**
 * The largest change of a colour value, on white, after all nodes have been hovered and left twice.
 */
export function residue(width, height, t_ns) {
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  picture.setTheme(readTheme());
  picture.resize(width, height);
  const view = { store, t_ns, linger_ns: 0, dots_at_most: 500 };
  const pixels = () => {
    const context = Object.assign(new OffscreenCanvas(width, height).getContext("2d"), {
      fillStyle: "white",
    });
    context.fillRect(0, 0, width, height);
    context.drawImage(picture.canvases[1], 0, 0);
    return context.getImageData(0, 0, width, height).data;
  };
  const { nodes } = picture.draw(view);
  const first = pixels();
  for (let round = 0; round < 2; round += 1)
    for (const hovered of [...nodes.map(({ id }) => id), undefined])
      picture.draw({ ...view, hovered });
  return pixels().reduce((most, value, at) => Math.max(most, Math.abs(value - first[at])), 0);
}
