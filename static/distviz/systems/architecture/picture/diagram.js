// A diagram with a position for every component, and how it fits into a canvas.
// Recomputes only what a change affects.

import { arrowsOf } from "./arrows_of.js";
import {
  CARD,
  FUNCTION_CARDS,
  Layouts,
  completed,
  layered,
  plannedSize,
  zoomOf,
} from "./auto_layout.js";
import { boundsOf, overlap, padded } from "./geometry.js";

// on the screen; badges and footers need some room
const MARGIN = { side: 14, top: 24, bottom: 30 };
const PANEL = { x: 14, y: 14, width: 252, height: 128 };
const STRIP_HEIGHT = 34;
const STEADY_PX = 64;

export class Diagram {
  /** Sets parts, arrows, positions, bands, direction and boxes: Map(name -> box). */
  update({ parts, positions, isDraft, layers, width, height }) {
    if (parts !== this.parts || isDraft !== this.isDraft) {
      Object.assign(this, { parts, isDraft, arrows: arrowsOf(parts, { draft: isDraft }) });
      const structure = JSON.stringify([
        parts.map(({ name, kind }) => [name, kind]),
        this.arrows.map(({ source, target }) => [source, target]),
      ]);
      if (structure !== this.structure)
        Object.assign(this, { structure, layouts: {}, layout: null });
    }
    const stored = Object.fromEntries(
      parts
        .filter(({ name }) => Object.hasOwn(positions ?? {}, name))
        .map(({ name }) => [name, positions[name]]),
    );
    Object.assign(this, { bands: [], direction: "LR", width, height });
    if (layers) Object.assign(this, layered(parts, this.arrows));
    else
      this.positions = Object.keys(stored).length
        ? completed(parts, this.arrows, stored)
        : this.#automatic();
    this.boxes = this.#boxes();
  }

  /**
   * Keeps the layout through small changes of height, so that cards do not jump when the status
   * line gains a line.
   */
  #automatic() {
    const { width, height, layout } = this;
    if (
      layout?.room.width !== width ||
      Math.abs(layout.room.height + STRIP_HEIGHT - height) > STEADY_PX
    ) {
      const room = { width, height: height - STRIP_HEIGHT };
      const direction = width < Math.min(height, 620) || width < 0.75 * height ? "TB" : "LR";
      this.layouts[direction] ??= new Layouts(this.parts, this.arrows, direction);
      this.layout = { ...this.layouts[direction].best(room), direction, room };
    }
    this.direction = this.layout.direction;
    return this.layout.positions;
  }

  /** A function takes the largest of its sizes that keeps clear of the other cards. */
  #boxes() {
    const boxes = new Map(
      this.parts.map(({ name }) => [
        name,
        { x: this.positions[name][0], y: this.positions[name][1], ...CARD },
      ]),
    );
    for (const part of this.parts.filter(({ kind }) => kind === "function")) {
      const box = boxes.get(part.name);
      const others = [...boxes.values()].filter((other) => other !== box);
      const zoom = (size) => zoomOf(boundsOf([...others, { ...box, ...size }]), this);
      const fits = (size) =>
        !others.some((other) => overlap(padded(other, 40, 24), { ...box, ...size }));
      const large =
        plannedSize(part, this.parts) === FUNCTION_CARDS.large &&
        !this.bands.length &&
        zoom(FUNCTION_CARDS.large) >= 0.85;
      Object.assign(
        box,
        [...(large ? [FUNCTION_CARDS.large] : []), plannedSize(part, this.parts, false)].find(fits),
      );
    }
    return boxes;
  }

  /**
   * {transform: {x, y, zoom}, panel: the goodput panel's box on the screen}.
   * The panel becomes a strip if it would cost much zoom.
   */
  fit() {
    const { width, height } = this;
    const strip = { x: 8, y: 8, width: Math.min(width - 16, 560), height: STRIP_HEIGHT - 4 };
    const below = { transform: this.#fitInto(0, STRIP_HEIGHT), panel: strip };
    if (width < 620 || height < 380) return below;
    const clear = ({ x, y, zoom }) =>
      ![...this.boxes.values(), ...this.bandBoxes()].some((box) =>
        overlap(padded(PANEL, 12, 20), {
          x: x + box.x * zoom,
          y: y + box.y * zoom,
          width: box.width * zoom,
          height: box.height * zoom,
        }),
      );
    const steps = [0, 0.25, 0.5, 0.75, 1];
    const [transform] = [
      ...steps.map((step) => this.#fitInto(0, step * (PANEL.height + 14))),
      ...steps.map((step) => this.#fitInto(step * (PANEL.width + 14), 0)),
    ]
      .filter(clear)
      .sort((a, b) => b.zoom - a.zoom);
    return transform?.zoom >= 0.95 * below.transform.zoom ? { transform, panel: PANEL } : below;
  }

  /** The boxes of the layers' bands. */
  bandBoxes() {
    const { x, width } = padded(boundsOf([...this.boxes.values()]), 20);
    return this.bands.map((band) => ({ ...band, x, width }));
  }

  #fitInto(left, top) {
    const bounds = boundsOf([...this.boxes.values(), ...this.bandBoxes()]);
    // a phone has a button there
    const [above, below] =
      this.height < 380 ? [20, 8] : [MARGIN.top, this.width < 480 ? 48 : MARGIN.bottom];
    const area = {
      x: left + MARGIN.side,
      y: top + above,
      width: this.width - left - 2 * MARGIN.side,
      height: this.height - top - above - below,
    };
    const zoom = Math.max(
      0.01,
      Math.min(1, area.width / (bounds.width || 1), area.height / (bounds.height || 1)),
    );
    const spare = area.height - bounds.height * zoom;
    return {
      x: Math.round(area.x + (area.width - bounds.width * zoom) / 2 - bounds.x * zoom),
      y: Math.round(area.y + spare * 0.42 - bounds.y * zoom),
      zoom,
    };
  }
}
