// Renders one moment as a slide: title, time, status line and the picture of each lane.
// Used for both SVG and GIF export.

import { fitText, roundRect } from "../lib/canvas.js";
import { moment } from "../lib/format.js";
import { t } from "../lib/text.js";
import { headingOf } from "../lib/node_names.js";

const MARGIN = 16;
const GAP = 12;
const HEAD = 54;
const LANE_HEAD = 28;
const MAX_DOTS = 2800;
const LINGER_S = 0.45; // how long an arrived message stays visible, as on the stage

/** The height for a 16:9 slide. */
export function heightOf(width) {
  return 2 * Math.round((width * 9) / 32);
}

export class Slide {
  /** `theme`: see lib/canvas.js. `layer()` creates a canvas-like object. */
  constructor(desk, width, theme, layer) {
    Object.assign(this, { desk, width, height: heightOf(width), theme });
    this.boxes = laneBoxes(desk.lanes.peek().length, this.width, this.height);
    this.pictures = this.boxes.map(({ width: across, height }) => {
      const canvases = [layer(), layer(), layer()];
      const picture = new desk.kernel.Picture(canvases);
      picture.resize(across, height);
      picture.setTheme(theme);
      return { picture, canvases };
    });
  }

  /**
   * Draws the moment `t_ns` on `context`. `pace_ns`: simulated ns per second of playback.
   * `lay(canvases, box)` composites a lane's layers.
   */
  draw(context, t_ns, pace_ns, lay) {
    const { desk, theme, width, height } = this;
    const lanes = desk.lanes.peek();
    context.fillStyle = theme.ground;
    context.fillRect(0, 0, width, height);
    this.#head(context, t_ns);
    lanes.forEach((lane, index) => {
      const box = this.boxes[index];
      roundRect(context, box.x + 0.5, box.y + 0.5, box.width - 1, box.height - 1, 8);
      context.fillStyle = theme.surface;
      context.strokeStyle = theme.line;
      context.lineWidth = 1;
      context.fill();
      context.stroke();
      if (lanes.length > 1) this.#title(context, lane.title, box, theme.lanes[lane.colour]);
      if (this.#paint(lane, index, t_ns, pace_ns)) lay(this.pictures[index].canvases, box);
      else this.#missing(context, box);
    });
  }

  #paint({ store, run }, index, t_ns, pace_ns) {
    const { desk } = this;
    return this.pictures[index].picture.draw({
      stores: desk.lanes.peek().map((lane) => lane.store),
      store,
      run,
      t_ns,
      linger_ns: LINGER_S * pace_ns,
      hovered: null,
      ...desk.kernel.marks(desk.selection.peek(), index),
      dots_at_most: MAX_DOTS / this.boxes.length,
    });
  }

  #head(context, t_ns) {
    const { desk, theme, width } = this;
    const now = moment(t_ns, desk.duration_ns);
    write(context, now, width - MARGIN, 23, `650 17px ${theme.font}`, theme.ink, "right");
    const room = width - 2 * MARGIN - context.measureText(now).width - GAP;
    context.font = `650 17px ${theme.font}`;
    write(context, fitText(context, headingOf(desk), room), MARGIN, 23, context.font, theme.ink);
    const found = desk.statusAt(t_ns);
    if (!found) return;
    context.font = `500 13px ${theme.font}`;
    write(
      context,
      fitText(context, found.words, width - 2 * MARGIN),
      MARGIN,
      43,
      context.font,
      found.tone === "ok" ? theme.ink2 : (theme[found.tone] ?? theme.ink2),
    );
  }

  #title(context, title, { x, y, width }, colour) {
    context.fillStyle = colour;
    context.fillRect(x + 1, y - LANE_HEAD + 8, 12, 12);
    context.font = `600 14px ${this.theme.font}`;
    write(
      context,
      fitText(context, title, width - 24),
      x + 20,
      y - LANE_HEAD + 14,
      context.font,
      this.theme.ink,
    );
  }

  #missing(context, { x, y, width, height }) {
    write(
      context,
      t("Data for this time has not loaded yet."),
      x + width / 2,
      y + height / 2,
      `400 13px ${this.theme.font}`,
      this.theme.ink3,
      "center",
    );
  }
}

/** The boxes of `count` lanes: side by side, or four in two rows. */
function laneBoxes(count, width, height) {
  const columns = count > 3 ? 2 : count;
  const rows = Math.ceil(count / columns);
  const head = count > 1 ? LANE_HEAD : 0;
  const across = Math.floor((width - 2 * MARGIN - (columns - 1) * GAP) / columns);
  const down = Math.floor((height - HEAD - MARGIN - (rows - 1) * GAP) / rows);
  return Array.from({ length: count }, (_, box) => ({
    x: MARGIN + (box % columns) * (across + GAP),
    y: HEAD + Math.floor(box / columns) * (down + GAP) + head,
    width: across,
    height: down - head,
  }));
}

function write(context, text, x, y, font, colour, align = "left") {
  context.font = font;
  context.textAlign = align;
  context.textBaseline = "middle";
  context.fillStyle = colour;
  context.fillText(text, x, y);
}
