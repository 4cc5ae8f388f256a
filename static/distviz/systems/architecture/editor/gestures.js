// Pointer input on the canvas: a drag moves cards, draws an arrow from a handle, selects a
// rectangle or pans; two fingers zoom.

import { CARD } from "../picture/auto_layout.js";
import { clamp, overlap } from "../picture/geometry.js";
import { snapped } from "./placement.js";

const DRAG_FROM_PX = 5; // less is a click with an unsteady hand
const LONG_PRESS_MS = 550;
const [MIN_ZOOM, MAX_ZOOM] = [0.1, 2];

/**
 * The viewport with its zoom multiplied by `factor`, so that the screen point [x, y]
 * stays in place.
 */
export function zoomed({ x, y, zoom }, factor, [atX, atY]) {
  const next = clamp(zoom * factor, MIN_ZOOM, MAX_ZOOM);
  return { x: atX - ((atX - x) * next) / zoom, y: atY - ((atY - y) * next) / zoom, zoom: next };
}

/** The position of a card whose middle is at the screen point. */
export function cardAt({ x, y, zoom }, [atX, atY]) {
  return [(atX - x) / zoom - CARD.width / 2, (atY - y) / zoom - CARD.height / 2].map(snapped);
}

export class Gestures {
  #pointers = new Map();
  #press = null;

  /**
   * `surface`: {editor, element(), hit(point), sketch, hovered, live}. `sketch` is a signal of
   * what is being drawn: null, {from: name, point, to: name | null} for an arrow, or {box}.
   * `live`: see surface.js.
   */
  constructor(surface) {
    Object.assign(this, surface);
  }

  get #transform() {
    return this.editor.viewport.peek() ?? this.editor.geometry.peek().transform;
  }

  pointOf({ clientX, clientY }) {
    const { left, top } = this.element().getBoundingClientRect();
    return [clientX - left, clientY - top];
  }

  down(event) {
    if (event.button === 2 || event.target.closest("[data-own-input]")) return;
    const point = this.pointOf(event);
    this.#pointers.set(event.pointerId, point);
    if (this.#pointers.size > 1) return this.cancel(false);
    const handle = event.target.closest("[data-handle]")?.dataset.handle;
    const hit = handle ? { component: handle } : this.hit(point);
    const pans =
      event.button === 1 || event.altKey || (event.pointerType === "touch" && !hit?.component);
    const timer =
      event.pointerType === "touch" && !handle && setTimeout(() => this.menu(event), LONG_PRESS_MS);
    const mode = pans ? "pan" : handle ? "arrow" : hit?.component ? "move" : "box";
    if (event.button === 1) event.preventDefault();
    this.#press = {
      point,
      hit,
      mode,
      timer,
      dragging: false,
      adds: event.shiftKey || event.ctrlKey || event.metaKey,
      transform: this.#transform,
    };
  }

  move(event) {
    const point = this.pointOf(event);
    if (this.#pointers.size === 2 && this.#pointers.has(event.pointerId))
      return this.#pinch(event.pointerId, point);
    const press = this.#press;
    if (!press) return this.#hover(event, point);
    this.#pointers.set(event.pointerId, point);
    const delta = point.map((value, axis) => value - press.point[axis]);
    if (!press.dragging && Math.hypot(...delta) < DRAG_FROM_PX) return;
    if (!press.dragging) this.#begin(event, press);
    const { x, y, zoom } = press.transform;
    if (press.mode === "pan")
      this.editor.viewport.value = { x: x + delta[0], y: y + delta[1], zoom };
    if (press.mode === "move")
      this.editor.dragged.value = this.editor.moved(
        press.positions,
        delta.map((value) => snapped(value / zoom)),
      );
    if (press.mode === "arrow")
      this.sketch.value = {
        from: press.hit.component,
        point,
        to: this.hit(point)?.component ?? null,
      };
    if (press.mode === "box") this.#selectBox(press, point, delta);
  }

  #begin(event, press) {
    const { editor } = this;
    clearTimeout(press.timer);
    this.element().setPointerCapture(event.pointerId);
    if (press.mode === "move" && !editor.selected.includes(press.hit.component))
      editor.choose({ components: [...(press.adds ? editor.selected : []), press.hit.component] });
    // a fitted view would shift under the pointer
    if (press.mode !== "box") editor.viewport.value = press.transform;
    Object.assign(press, {
      dragging: true,
      positions: editor.geometry.peek().positions,
      before: press.adds ? editor.selected : [],
    });
  }

  #selectBox(press, point, [dx, dy]) {
    const box = {
      x: Math.min(point[0], press.point[0]),
      y: Math.min(point[1], press.point[1]),
      width: Math.abs(dx),
      height: Math.abs(dy),
    };
    const { x, y, zoom } = press.transform;
    const area = {
      x: (box.x - x) / zoom,
      y: (box.y - y) / zoom,
      width: box.width / zoom,
      height: box.height / zoom,
    };
    const inside = [...this.editor.geometry.peek().cards]
      .filter(([, card]) => overlap(card, area))
      .map(([name]) => name);
    const components = [...new Set([...press.before, ...inside])];
    this.sketch.value = { box };
    if (components.join() !== this.editor.selected.join())
      this.editor.choose(components.length ? { components } : null);
  }

  #pinch(id, point) {
    const before = this.#pointers.get(id);
    const [other] = [...this.#pointers].filter(([key]) => key !== id).map(([, at]) => at);
    const distance = (from) => Math.hypot(from[0] - other[0], from[1] - other[1]) || 1;
    const next = zoomed(
      this.#transform,
      distance(point) / distance(before),
      other.map((value, axis) => (value + before[axis]) / 2),
    );
    this.#pointers.set(id, point);
    this.editor.viewport.value = {
      ...next,
      x: next.x + (point[0] - before[0]) / 2,
      y: next.y + (point[1] - before[1]) / 2,
    };
  }

  #hover(event, point) {
    const hit = event.target.closest("[data-handle]")
      ? { component: event.target.closest("[data-handle]").dataset.handle }
      : this.hit(point);
    this.hovered.value = hit?.component ?? null;
    this.element().dataset.over = hit?.node || hit?.arrow ? "link" : hit ? "card" : "";
    this.live?.hover(hit, point, event);
  }

  up(event) {
    const press = this.#press;
    const [sketch, dragged] = [this.sketch.peek(), this.editor.dragged.peek()];
    this.#pointers.delete(event.pointerId);
    this.cancel(false);
    if (!press) return;
    if (!press.dragging) return this.#click(press, event);
    if (dragged) this.editor.place(dragged);
    if (sketch?.to && sketch.to !== sketch.from) this.editor.connect(sketch.from, sketch.to);
    else if (sketch?.from && !sketch.to)
      this.live?.offerKinds(event, cardAt(press.transform, sketch.point), sketch.from);
  }

  /** Ends the gesture without an effect. */
  cancel(forgetPointers = true) {
    clearTimeout(this.#press?.timer);
    if (forgetPointers) this.#pointers.clear();
    this.#press = this.sketch.value = this.editor.dragged.value = null;
  }

  #click({ hit, mode, adds }, event) {
    const { editor } = this;
    const name = hit?.component;
    if (mode === "arrow") return editor.connectFrom(name);
    if (name && editor.connecting.peek()) return editor.connect(editor.connecting.peek(), name);
    // the dots are too small for a finger
    if (hit?.node && this.live && event.pointerType !== "touch")
      return this.live.selectInstance(hit.node);
    const others = editor.selected.filter((other) => other !== name);
    const components = !adds
      ? [name]
      : others.length < editor.selected.length
        ? others
        : [...others, name];
    editor.choose(
      name ? (components.length ? { components } : null) : hit?.arrow ? { arrow: hit.arrow } : null,
    );
    this.live?.selectInstance(null);
  }

  doubleClick(event) {
    if (event.target.closest("[data-own-input], [data-handle]")) return;
    const point = this.pointOf(event);
    const hit = this.hit(point);
    if (hit?.node && this.live) this.live.toggleInstance(hit.node);
    else if (hit?.component) this.editor.renaming.value = hit.component;
    else if (!hit) this.live?.offerKinds(event, cardAt(this.#transform, point), null);
  }

  menu(event) {
    if (!this.live || event.target.closest("[data-own-input]")) return;
    event.preventDefault();
    this.cancel();
    // the menu key
    const focused = event.button !== 2 && event.type === "contextmenu" && event.target.dataset.part;
    const hit = focused ? { component: focused } : this.hit(this.pointOf(event));
    if (hit?.component && !this.editor.selected.includes(hit.component))
      this.editor.choose({ components: [hit.component] });
    if (!hit?.component) this.editor.choose(hit?.arrow ? { arrow: hit.arrow } : null);
    this.live.openMenu(hit, event);
  }

  /** The wheel pans, and with Ctrl zooms. Browsers report a pinch on a touchpad as the latter. */
  wheel(event) {
    const zooms = event.ctrlKey || event.metaKey;
    if (!zooms && !this.live) return; // in a form, the page scrolls
    event.preventDefault();
    const [dx, dy] = (
      event.shiftKey && !event.deltaX ? [event.deltaY, 0] : [event.deltaX, event.deltaY]
    ).map((delta) => (event.deltaMode ? 16 * delta : delta));
    const { x, y, zoom } = this.#transform;
    this.editor.viewport.value = zooms
      ? zoomed(this.#transform, Math.exp(-clamp(dy, -25, 25) / 125), this.pointOf(event))
      : { x: x - dx, y: y - dy, zoom };
  }
}
