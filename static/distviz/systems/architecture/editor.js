// The diagram editor: a palette of component kinds, the canvas, and a panel with the options of the selection.

import { html, useEffect, useRef, useState } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { choiceTitle, complete, union, unwrap } from "../../lib/schema.js";
import { icon } from "../../lib/icons.js";
import { idOf } from "../../controls/fields.js";
import { Canvas, DRAG_TYPE } from "./editor/canvas.js";
import { calleesOf } from "./editor/calls.js";
import { add, reset, connect, disconnect, connectionError, remove, nextStepHint } from "./editor/edits.js";
import { UndoHistory } from "./editor/undo_history.js";
import { LinkPanel } from "./editor/link_panel.js";
import { ComponentPanel } from "./editor/component_panel.js";
import { componentErrors } from "./editor/errors.js";

const INITIAL_COMPONENTS = [{ kind: "clients" }];

/** `path`: the form path of the components; the links are its sibling. `Options`: the form for simple options. */
function DiagramEditor({ form, node, path, Options }) {
  const rootRef = useRef(null);
  const { paths, diagram, history, selection, connecting, message, commands } = useEditor({ form, node, path, rootRef });
  const { parts } = diagram;
  const kinds = union(unwrap(node.items, form.root).node, form.root).choices;
  const titles = Object.fromEntries(kinds.map((kind) => [kind.name, choiceTitle(kind)]));
  return html`<div role="group" class="group wide diagram-editor" data-path=${path} aria-labelledby="${idOf(path)}-title" ref=${rootRef} onKeyDown=${(event) => key(event, connecting, commands)}>
    <${Head} ...${{ path, node, history, commands }} />
    <${Errors} form=${form} node=${node} paths=${paths} selection=${selection} choose=${commands.choose} />
    <${Palette} kinds=${kinds} add=${commands.add} full=${parts.length >= node.maxItems} />
    <${Hint} diagram=${diagram} connecting=${connecting} message=${message} />
    <div class="diagram-layout">
      <div data-path=${paths.links}>${parts.length > 0 && html`<${Canvas} ...${{ path, components: parts, selection, connecting, commands, titles }} invalid=${componentErrors(form, path, node).map(({ name }) => name)} />`}</div>
      <${Panel} ...${{ form, node, paths, selection, diagram, commands, Options }} />
    </div>
  </div>`;
}

/** The diagram, the selection and the editing commands. `rootRef`: a ref of the editor's element. */
function useEditor({ form, node, path, rootRef }) {
  const [selection, choose] = useState(null);
  const [connecting, setConnecting] = useState(null);
  const [message, setMessage] = useState("");
  const [history] = useState(() => new UndoHistory(form));
  const config = path.slice(0, path.lastIndexOf("."));
  const paths = { parts: path, links: `${config}.links`, threats: `${config}.threats`, ...(path === "config.parts" && { actions: "actions" }) };
  const diagram = { ...Object.fromEntries(["parts", "links", "actions"].map((key) => [key, form.get(paths[key] ?? "") ?? []])), threats: form.get(paths.threats) };
  const whole = (parts) => complete(node, form.root, parts);
  const empty = diagram.parts.length === 0;
  useEffect(() => {
    if (empty) form.set(path, whole(INITIAL_COMPONENTS));
  }, [empty]);
  const canvas = () => rootRef.current.querySelector(".diagram-canvas");
  const commands = {
    choose(next) {
      choose(next);
      setConnecting(null);
      setMessage("");
    },
    apply(next, then = selection, field = null) {
      const values = { ...next, parts: whole(next.parts) };
      history.change(Object.fromEntries(Object.entries(paths).flatMap(([key, at]) => fieldsOf(at, values[key]))), selection, field);
      commands.choose(then);
    },
    put: (parts, field) => commands.apply({ ...diagram, parts }, selection, field),
    add(kind) {
      const next = add(diagram, kind);
      commands.apply(next, { part: next.parts.at(-1).name });
    },
    join(from, to) {
      const sentence = connectionError(diagram, from, to);
      if (!sentence) commands.apply(connect(diagram, from, to), { part: from });
      setConnecting(null);
      setMessage(sentence || t("“{from}” now calls “{to}”.", { from, to }));
    },
    remove(target) {
      commands.apply(target.part ? remove(diagram, target.part) : disconnect(diagram, ...target.link), null);
      canvas().focus();
    },
    connectFrom(name) {
      commands.choose({ part: name });
      if (connecting === name) return; // a second press cancels
      setConnecting(name);
      canvas().focus(); // the next Tab goes to a component
    },
    restart: () => commands.apply(reset(diagram, INITIAL_COMPONENTS), null),
    undo: () => commands.choose(history.undo(selection)),
    redo: () => commands.choose(history.redo(selection)),
  };
  return { paths, diagram, history, selection, connecting, message, commands };
}

/** [[path, value]] for each leaf of `value`; a list is a leaf. Undo therefore keeps later edits to other fields of a threat. */
function fieldsOf(path, value) {
  if (!value || typeof value !== "object" || Array.isArray(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => fieldsOf(`${path}.${key}`, inner));
}

/** Ctrl+Z undoes, also inside an input. Escape cancels choosing the target of a connection. */
function key(event, connecting, commands) {
  if (event.defaultPrevented) return;
  const letter = (event.ctrlKey || event.metaKey) && event.key.toLowerCase();
  const command = letter === "y" || (letter === "z" && event.shiftKey) ? commands.redo : letter === "z" ? commands.undo : event.key === "Escape" && connecting ? () => commands.choose({ part: connecting }) : null;
  if (!command) return;
  event.preventDefault();
  command();
}

function Head({ path, node, history, commands }) {
  return html`<div class="group-head"><h2 id="${idOf(path)}-title">${node.title}</h2>
    <button type="button" class="button quiet small push" disabled=${history.past.length === 0} onClick=${commands.undo}>${icon("undo")}${t("Undo")}</button>
    <button type="button" class="button quiet small" disabled=${history.future.length === 0} onClick=${commands.redo}>${t("Redo")}</button>
    <button type="button" class="button quiet small" onClick=${commands.restart}>${t("New diagram")}</button></div>`;
}

/** Validation errors that no visible field shows. */
function Errors({ form, node, paths, selection, choose }) {
  const general = [paths.parts, paths.links].map((path) => form.errorAt(path).replace(`${path}: `, "")).filter(Boolean);
  const deep = ({ path }) => path.slice(paths.parts.length + 1).includes(".");
  const single = componentErrors(form, paths.parts, node).filter((error) => error.name !== selection?.part || !deep(error)).map((error) => ({ ...error, id: deep(error) ? idOf(error.path) : undefined }));
  return html`${general.map((sentence) => html`<p class="field-error" role="alert" key=${sentence}>${sentence}</p>`)}
    ${single.map(({ path, sentence, name, title, id }) => html`<p class="field-error" role="alert" key=${path}>
      <button type="button" class="link-button" id=${id} onClick=${() => choose({ part: name })}>${name}</button>${id && `${t(", ")}${title}`}: ${sentence}</p>`)}`;
}

/** A button for each component kind, with its description below on hover or focus. */
function Palette({ kinds, add, full }) {
  const [hovered, setHovered] = useState(null);
  const carry = (event, name) => event.dataTransfer.setData(DRAG_TYPE, name);
  const listeners = (kind) => ({ onPointerEnter: () => setHovered(kind), onFocus: () => setHovered(kind), onPointerLeave: () => setHovered(null), onBlur: () => setHovered(null) });
  return html`<div class="diagram-palette" role="group" aria-label=${t("Component palette")}>${kinds.map((kind) => html`<button type="button" key=${kind.name} class="button small" draggable="true" disabled=${full}
    aria-label=${t("Add: {title}", { title: choiceTitle(kind) })} aria-description=${kind.node.description} onDragStart=${(event) => carry(event, kind.name)} onClick=${() => add(kind.name)} ...${listeners(kind)}>
    ${icon("plus")}${choiceTitle(kind)}</button>`)}
    <p class="field-help" aria-hidden="true">${hovered?.node.description ?? t("Click a component, or drag it onto the canvas.")}</p></div>`;
}

/** A one-sentence hint about the next step. */
function Hint({ diagram, connecting, message }) {
  const next = nextStepHint(diagram);
  const hint = message && next ? t("{sentence} {next}", { sentence: message, next }) : message || next;
  const sentence = connecting ? t("Select the component that “{name}” should call. Press Escape to cancel.", { name: connecting })
    : hint || t("To connect two components, drag from one to the other, or select one and click “Connect to…”. Select a component to edit it.");
  return html`<p class="diagram-status ${connecting ? "asking" : ""}" role="status">${sentence}</p>`;
}

function Panel({ form, node, paths, selection, diagram, commands, Options }) {
  const { parts } = diagram;
  const component = parts.find(({ name }) => name === (selection?.part ?? selection?.link?.[0]));
  if (selection?.part && component) return html`<${ComponentPanel} ...${{ form, node, diagram, commands, Options }} path=${paths.parts} name=${component.name} />`;
  if (selection?.link && component && calleesOf(component, parts).includes(selection.link[1])) {
    const put = (links, field) => commands.apply({ ...diagram, links }, selection, field);
    return html`<${LinkPanel} ...${{ form, parts, put, commands, Options }} node=${unwrap(form.root.properties.links, form.root).node} path=${paths.links} ends=${selection.link} />`;
  }
  return html`<p class="diagram-panel diagram-keys field-help">${t("Keyboard: Tab moves between components, Enter selects, Delete removes, Ctrl+Z undoes.")}</p>`;
}

/** Form controls, by the `input` of an option in the JSON Schema; see setup/schema_form.js. */
export const inputs = { drawing: DiagramEditor };
