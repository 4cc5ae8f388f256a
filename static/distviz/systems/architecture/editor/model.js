// The state of a diagram editor and its commands.
// The diagram itself is part of a form's document (setup/form_state.js).

import { batch, computed, signal } from "../../../lib/html.js";
import { complete, same, unwrap } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { CARD, tidy } from "../picture/auto_layout.js";
import { encloses } from "../picture/geometry.js";
import { withExplicitRequests } from "./calls.js";
import { copied, pasted } from "./clipboard.js";
import { withoutComponent } from "./completeness.js";
import { arrowError, arrowMeaning, connect, disconnect } from "./connections.js";
import { newComponent, withSizedDatabases } from "./defaults.js";
import { add, rename } from "./edits.js";
import { freePlace } from "./placement.js";
import { UndoHistory } from "./undo_history.js";

const MESSAGE_MS = 8000;
const NOTES_HEIGHT = 40; // at the bottom of the canvas

export class Editor {
  /** null, {components: [names]} or {arrow: [source, target]}. */
  selection = signal(null);
  /** The component whose callee is being chosen, or null. */
  connecting = signal(null);
  /** The component whose name is being typed on the canvas, or null. */
  renaming = signal(null);
  /** null, or {text, bad} about the last command. */
  message = signal(null);
  /**
   * The positions while cards are being dragged, or null. They become an edit when the drag ends.
   */
  dragged = signal(null);
  /** {x, y, zoom}, or null to fit the diagram into the canvas. */
  viewport = signal(null);
  layers = signal(false);
  /** What was drawn last: {transform, cards, positions, width, height}. */
  geometry = signal({
    transform: { x: 0, y: 0, zoom: 1 },
    cards: new Map(),
    positions: {},
    width: 1000,
    height: 560,
  });
  /** name -> cores of the new databases that are still sized automatically. */
  autoSized = new Map();
  /** name -> the component as an import from traces wrote it, where that is known. */
  imported = new Map();
  #ownPositions = signal({}); // a lane of a comparison has no place for them in the document

  /** `path`: of the components in the form; the links and threats are its siblings. */
  constructor(form, path) {
    const config = path.slice(0, path.lastIndexOf("."));
    this.form = form;
    this.node = unwrap(form.root.properties.parts, form.root).node;
    this.paths = {
      parts: path,
      links: `${config}.links`,
      threats: `${config}.threats`,
      ...(config === "config" && { actions: "actions", positions: "positions" }),
    };
    this.history = new UndoHistory(form);
    /** {parts, links, actions, threats, positions}; see edits.js. */
    this.diagram = computed(() => this.#read());
  }

  #read() {
    const { form, paths } = this;
    const parts = form.get(paths.parts) ?? [];
    return {
      parts: same(parts, form.baseAt(paths.parts)) ? withExplicitRequests(parts) : parts,
      links: form.get(paths.links) ?? [],
      actions: paths.actions ? form.get(paths.actions) : [],
      threats: form.get(paths.threats),
      positions: (paths.positions ? form.get(paths.positions) : this.#ownPositions.value) ?? {},
    };
  }

  /** The names of the selected components. */
  get selected() {
    const { parts } = this.diagram.value;
    return (this.selection.value?.components ?? []).filter((name) =>
      parts.some((component) => component.name === name),
    );
  }

  /**
   * The diagram to edit.
   * Components that were laid out automatically stay where they are from now on.
   */
  get current() {
    const diagram = this.diagram.peek();
    const { positions } = this.geometry.peek();
    const drawn = this.layers.peek()
      ? []
      : diagram.parts
          .filter(({ name }) => Object.hasOwn(positions, name))
          .map(({ name }) => [name, positions[name].map(Math.round)]);
    return { ...diagram, positions: { ...Object.fromEntries(drawn), ...diagram.positions } };
  }

  /** The visible rectangle, in the diagram's coordinates. */
  get view() {
    const {
      transform: { x, y, zoom },
      width,
      height,
    } = this.geometry.peek();
    return { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom };
  }

  component(name) {
    return this.diagram.value.parts.find((component) => component.name === name);
  }

  whole(parts) {
    return complete(this.node, this.form.root, parts);
  }

  choose(selection) {
    batch(() => {
      this.selection.value = selection;
      this.connecting.value = this.message.value = null;
    });
  }

  say(text, bad = false) {
    const message = (this.message.value = { text, bad });
    setTimeout(() => this.message.peek() === message && (this.message.value = null), MESSAGE_MS);
  }

  /**
   * Replaces the diagram, as one step of the history.
   * Consecutive changes of the same `field` are one step.
   */
  apply(next, selection = this.selection.peek(), field = null) {
    const values = {
      ...next,
      parts: same(next.parts, this.diagram.peek().parts)
        ? this.form.get(this.paths.parts)
        : this.whole(next.parts),
    };
    batch(() => {
      const { threats, ...others } = this.paths;
      this.history.change(
        Object.fromEntries([
          ...Object.entries(others).map(([key, path]) => [path, values[key]]),
          ...leavesOf(threats, values.threats),
        ]),
        this.selection.peek(),
        field,
      );
      this.#ownPositions.value = next.positions;
      this.choose(selection);
    });
  }

  /**
   * A view of the form for the fields outside the diagram.
   * Their changes are steps of the same history.
   */
  get documentForm() {
    return Object.assign(Object.create(this.form), {
      set: (path, value) => this.history.change({ [path]: value }, this.selection.peek(), path),
    });
  }

  /**
   * Adds a component of a kind of the palette, at [x, y] or in a free place.
   * `caller`: the name of a component that calls it.
   */
  add(kind, position = null, caller = null) {
    const diagram = this.current;
    if (diagram.parts.length >= this.node.maxItems)
      return this.say(
        t("A diagram has at most {count} components.", { count: this.node.maxItems }),
        true,
      );
    const { cards, transform } = this.geometry.peek();
    const taken = diagram.parts
      .filter(({ name }) => diagram.positions[name])
      .map(({ name, kind: other }) => ({
        ...CARD,
        ...cards.get(name),
        x: diagram.positions[name][0],
        y: diagram.positions[name][1],
        kind: other,
      }));
    const [x, y] = position ?? freePlace(kind, taken, this.view);
    const next = add(diagram, this.whole([newComponent(kind)])[0], [x, y]);
    const { name, cores } = next.parts.at(-1);
    if (kind === "store") this.autoSized.set(name, cores);
    batch(() => {
      this.viewport.value = position || encloses(this.view, { x, y, ...CARD }) ? transform : null;
      if (caller) this.connect(caller, name, next);
      else this.apply(next, { components: [name] });
    });
  }

  connect(from, to, diagram = this.current) {
    const error = arrowError(diagram, from, to);
    this.connecting.value = null;
    if (error) return this.say(error, true);
    const next = connect(diagram, from, to);
    this.#rewire(next, { components: [to] }, arrowMeaning(next, from, to));
  }

  /**
   * Whether a component is a new database whose cores follow its load.
   * That ends once a user sets them or injects a fault.
   */
  isAutoSized({ name, cores, instances }, { actions } = this.diagram.value) {
    return (
      !actions.length &&
      instances === 1 &&
      this.autoSized.has(name) &&
      this.autoSized.get(name) === cores
    );
  }

  /** Applies a change of the arrows, and sizes the new databases for it. */
  #rewire(next, selection, sentence = "") {
    const parts = this.whole(next.parts);
    const names = parts
      .filter((component) => this.isAutoSized(component, next))
      .map(({ name }) => name);
    const sized = withSizedDatabases({ ...next, parts }, names);
    const resized = sized.parts.filter(
      (component, index) => component.cores !== parts[index].cores,
    );
    for (const { name, cores } of resized) this.autoSized.set(name, cores);
    const sentences = [
      sentence,
      ...resized.map(({ name, cores }) =>
        t("“{name}” is sized for its load (cores: {cores}).", { name, cores }),
      ),
    ].filter(Boolean);
    this.apply(sized, selection);
    if (sentences.length)
      this.say(
        sentences.reduce((first, second) =>
          t("{sentence} {next}", { sentence: first, next: second }),
        ),
      );
  }

  /** Starts choosing the component that `name` should call. A second time, it cancels that. */
  connectFrom(name) {
    const again = this.connecting.peek() === name;
    this.choose({ components: [name] });
    this.connecting.value = again ? null : name;
  }

  removeSelection() {
    const { arrow } = this.selection.peek() ?? {};
    if (arrow) this.apply(disconnect(this.current, ...arrow), null);
    else this.apply(this.selected.reduce(withoutComponent, this.current), null);
  }

  rename(name, newName, field = null) {
    for (const byName of [this.autoSized, this.imported])
      if (byName.has(name)) byName.set(newName, byName.get(name));
    this.apply(rename(this.current, name, newName), { components: [newName] }, field);
  }

  /** The positions of all components, with the selected ones moved by [dx, dy]. */
  moved(from, [dx, dy]) {
    const { selected } = this;
    return Object.fromEntries(
      Object.entries(from).map(([name, [x, y]]) => [
        name,
        (selected.includes(name) ? [x + dx, y + dy] : [x, y]).map(Math.round),
      ]),
    );
  }

  place(positions, field = null) {
    batch(() => {
      this.viewport.value = this.geometry.peek().transform;
      this.layers.value = false;
      this.dragged.value = null;
      this.apply({ ...this.diagram.peek(), positions }, this.selection.peek(), field);
    });
  }

  /**
   * Fits the diagram again if all of it is visible now, but would not be on a canvas of this size.
   */
  keepVisible(width, height) {
    const {
      cards,
      transform: { zoom },
      ...before
    } = this.geometry.peek();
    if (this.dragged.peek() || (width >= before.width && height >= before.height)) return;
    const showsAll = (view) => [...cards.values()].every((card) => encloses(view, card));
    const next = { ...this.view, width: width / zoom, height: (height - NOTES_HEIGHT) / zoom };
    if (showsAll(this.view) && !showsAll(next)) this.viewport.value = null;
  }

  /** Lays `diagram` out along the longer side of the canvas, and shows all of it. */
  tidy(diagram = this.current) {
    const { width, height } = this.geometry.peek();
    const parts = this.whole(diagram.parts);
    const positions = tidy(parts, {
      direction: height > width ? "TB" : "LR",
      room: { width, height },
    });
    batch(() => {
      this.apply({
        ...diagram,
        parts,
        positions: Object.fromEntries(
          Object.entries(positions).map(([name, place]) => [name, place.map(Math.round)]),
        ),
      });
      this.layers.value = false;
      this.viewport.value = null;
    });
  }

  /** The selected components as text for the clipboard, or "". */
  copy() {
    return this.selected.length ? copied(this.current, this.selected) : "";
  }

  /** Returns whether `text` holds components. */
  paste(text) {
    const result = pasted(this.current, text, (parts) => this.whole(parts));
    if (result?.diagram.parts.length > this.node.maxItems)
      this.say(t("A diagram has at most {count} components.", { count: this.node.maxItems }), true);
    else if (result) this.apply(result.diagram, { components: result.names });
    return Boolean(result);
  }

  undo() {
    batch(() => this.choose(this.history.undo(this.selection.peek())));
  }

  redo() {
    batch(() => this.choose(this.history.redo(this.selection.peek())));
  }
}

/**
 * [[path, value]] for each leaf of `value`; a list is a leaf.
 * Undo therefore keeps later edits to other fields of a threat.
 */
function leavesOf(path, value) {
  if (!value || typeof value !== "object" || Array.isArray(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(`${path}.${key}`, inner));
}
