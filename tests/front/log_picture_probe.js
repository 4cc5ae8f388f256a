// Draws the replicated log's picture of the open stage, or of the run that status_line.load has
// loaded, in a box of any size, and reports what is on it.

import { readTheme } from "/static/distviz/lib/canvas.js";
import { Picture } from "/static/distviz/systems/replicated_log/picture/picture.js";
import { Desk } from "/static/distviz/stage/stage_state.js";

const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
const tick = Desk.prototype.tick;
let desk = null;
Desk.prototype.tick = function (...given) {
  desk = this;
  return tick.apply(this, given);
};

async function waitForLanes() {
  while (!desk?.lanes.peek().every(({ run, store }) => store.contiguous + 1 === run.segments))
    await nextFrame();
  return desk.lanes.peek();
}

/** Records each text with its extent in CSS pixels. */
function listen(context, texts) {
  const fillText = context.fillText.bind(context);
  context.fillText = (text, x, y) => {
    const scale = context.getTransform().a / devicePixelRatio;
    const {
      actualBoundingBoxLeft: left,
      actualBoundingBoxRight: right,
      actualBoundingBoxAscent: up,
      actualBoundingBoxDescent: down,
    } = context.measureText(text);
    texts.push({
      text,
      left: (x - left) * scale,
      right: (x + right) * scale,
      top: (y - up) * scale,
      bottom: (y + down) * scale,
      size: scale * parseFloat(/([\d.]+)px/.exec(context.font)[1]),
    });
    fillText(text, x, y);
  };
}

/**
 * {texts, legend: the texts of that, dots, wires: each with points along it, panels, nodes,
 * canvases}, in CSS pixels. `view`: further members of the picture's view.
 */
export async function drawn(t_ns, width, height, view = {}) {
  const [{ store, run }] = globalThis.desk?.lanes ?? (await waitForLanes());
  const canvases = [0, 1, 2].map(() => document.createElement("canvas"));
  const picture = new Picture(canvases);
  const texts = [];
  picture.resize(width, height);
  picture.setTheme(readTheme());
  for (const context of picture.contexts) listen(context, texts);
  picture.draw({ store, run, t_ns, linger_ns: 2e8, ...view });
  const { zoom, layout, traffic, wires } = picture;
  const scaled = ({ x, y, width: across, height: down }) => ({
    left: x * zoom,
    top: y * zoom,
    right: (x + across) * zoom,
    bottom: (y + down) * zoom,
  });
  return {
    legend: texts.filter(({ top }) => top >= (layout.body.y + layout.body.height) * zoom),
    texts,
    canvases,
    dots: traffic.dots.map(({ x, y }) => scaled({ x: x - 4, y: y - 4, width: 8, height: 8 })),
    wires: wires.drawn.map(({ a, b, line }) => ({
      a,
      b,
      points: Array.from({ length: 41 }, (_, step) =>
        line.at(step / 40).map((coordinate) => coordinate * zoom),
      ),
    })),
    panels: layout.panels.map(({ partition, box, rows = [] }) => ({
      name: partition.name,
      ...scaled(box),
      rows: rows.map(scaled),
    })),
    nodes: Object.fromEntries([...layout.boxes].map(([id, box]) => [id, scaled(box)])),
  };
}
