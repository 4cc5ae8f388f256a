// The editing surface: the palette, the canvas with the picture of the diagram, and the toolbar.

import { onThemeChange, readTheme } from "../../../lib/canvas.js";
import {
  computed,
  effect,
  html,
  signal,
  useLayoutEffect,
  useMemo,
  useRef,
} from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { Picture } from "../picture/picture.js";
import { idleNames } from "./completeness.js";
import { errorsByComponent } from "./errors.js";
import { Gestures, cardAt } from "./gestures.js";
import { Overlay } from "./overlay.js";
import { DRAG_TYPE, Palette } from "./palette.js";
import { Toolbar } from "./toolbar.js";

/** Reports where it has drawn the cards, so that the controls above the canvas follow them. */
class EditedPicture extends Picture {
  draw(view) {
    const shown = super.draw(view);
    const { transform, cards, positions, width, height } = this;
    const sign =
      transform &&
      JSON.stringify([
        transform,
        [...cards].map(([name, card]) => [name, card.x, card.y, card.width, card.height]),
        width,
        height,
      ]);
    if (sign && sign !== this.reported)
      this.editor.geometry.value = {
        transform,
        cards: new Map(cards),
        positions: { ...positions },
        width,
        height,
      };
    this.reported = sign;
    return shown;
  }
}

/**
 * `live`: on a stage, {entry: see stage/lane.js, handlers: of the pointer while it draws a
 * partition, hover(hit, point, event), selectInstance(id), toggleInstance(id), openMenu(hit,
 * event), offerKinds(event, position, caller)}. The stage then draws the picture.
 * `children` appear above the canvas, and `note` in the toolbar.
 */
export function Surface({ editor, live = null, note = null, children }) {
  const element = useRef(null);
  const entry = useMemo(() => live?.entry ?? {}, []);
  const gestures = useMemo(
    () =>
      new Gestures({
        editor,
        live,
        sketch: signal(null),
        hovered: signal(null),
        element: () => element.current,
        hit: (point) => hitAt(entry, point),
      }),
    [],
  );
  gestures.live = live;
  usePicture(element, editor, entry, Boolean(live));
  // An edit may remove the control that had the focus. The keyboard then continues on the canvas.
  const refocus = () =>
    editor.history.past.length > 0 &&
    document.activeElement === document.body &&
    element.current?.focus({ preventScroll: true });
  // A microtask runs after the side panel has rendered too, and unlike a timer, before the
  // next key press.
  useLayoutEffect(() => queueMicrotask(refocus), [editor.diagram.value]);
  const handlers = live?.handlers ?? {
    onPointerDown: (event) => gestures.down(event),
    onPointerMove: (event) => gestures.move(event),
    onPointerUp: (event) => gestures.up(event),
    onPointerCancel: () => gestures.cancel(),
    onDblClick: (event) => gestures.doubleClick(event),
    onContextMenu: (event) => gestures.menu(event),
    onPointerLeave: () => live?.hover((gestures.hovered.value = null)),
  };
  const drop = (event) => {
    const kind = event.dataTransfer.getData(DRAG_TYPE);
    if (!kind) return;
    event.preventDefault();
    editor.add(kind, cardAt(editor.geometry.peek().transform, gestures.pointOf(event)));
  };
  return html`<div class="diagram-surface">
    <${Palette} editor=${editor} />
    <div
      class="diagram-canvas lane-canvas ${live?.handlers ? "cutting" : ""} ${
        editor.connecting.value ? "connecting" : ""
      }"
      ref=${element}
      role="application"
      tabindex="0"
      aria-label=${t(
        "Diagram. Tab moves between components, arrow keys move the selected ones, A connects, F2 renames, Delete removes.",
      )}
      onWheel=${(event) => gestures.wheel(event)}
      onDragOver=${(event) => event.preventDefault()}
      onDrop=${drop}
      ...${handlers}
    >
      <canvas aria-hidden="true"></canvas>
      <canvas aria-hidden="true"></canvas>
      <canvas aria-hidden="true"></canvas>
      <${Overlay} editor=${editor} sketch=${gestures.sketch} hovered=${gestures.hovered} />
      ${children}
    </div>
    <${Toolbar} editor=${editor} legend=${Boolean(live)}>${note}</${Toolbar}>
  </div>`;
}

/** What the picture has at a point. A hit on an instance also names its component. */
function hitAt({ picture, shown }, [x, y]) {
  const hit = picture.hit(x, y, shown ?? null);
  return hit?.node ? { ...hit, component: hit.node.slice(0, hit.node.lastIndexOf("-")) } : hit;
}

function usePicture(element, editor, entry, isOnStage) {
  useLayoutEffect(() => {
    const picture = Object.assign(
      new EditedPicture([...element.current.querySelectorAll(":scope > canvas")]),
      { editor },
    );
    const redraw = () => {
      if (!isOnStage && !entry.stale)
        requestAnimationFrame(() => (entry.stale = false) || picture.draw({ store: null }));
      entry.stale = true;
    };
    Object.assign(entry, { picture, shown: null, stale: false });
    const resize = () => {
      const { clientWidth, clientHeight } = element.current;
      editor.keepVisible(clientWidth, clientHeight);
      redraw(picture.resize(clientWidth, clientHeight));
    };
    const paint = () => redraw(picture.setTheme(readTheme()));
    paint();
    resize();
    const watcher = new ResizeObserver(resize);
    watcher.observe(element.current);
    const stops = [
      onThemeChange(paint),
      follow(editor, picture, redraw),
      () => watcher.disconnect(),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
}

/**
 * Keeps the picture's diagram, selection and viewport up to date. Returns a function that stops.
 */
function follow(editor, picture, redraw) {
  const idle = computed(() => idleNames(editor.diagram.value));
  const errors = computed(() => errorsByComponent(editor));
  const draft = computed(() => ({
    parts: editor.diagram.value.parts,
    links: editor.diagram.value.links,
    imported: editor.imported,
    positions: editor.dragged.value ?? editor.diagram.value.positions,
    selected: new Set(editor.selected),
    selectedArrow: editor.selection.value?.arrow ?? null,
    errors: errors.value,
    idle: idle.value,
    autoSized: new Set(
      editor.diagram.value.parts
        .filter((component) => editor.isAutoSized(component))
        .map(({ name }) => name),
    ),
  }));
  return effect(() =>
    redraw(
      Object.assign(picture, {
        draft: draft.value,
        viewport: editor.viewport.value,
        layers: editor.layers.value && !editor.dragged.value,
      }),
    ),
  );
}
