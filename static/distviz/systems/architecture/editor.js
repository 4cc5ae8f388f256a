// The diagram editor: a palette of component kinds, the canvas, and a panel with the options of the selection.

import { html, useEffect, useRef, useState } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { choiceTitle, complete, union, unwrap } from "../../lib/schema.js";
import { icon } from "../../lib/icons.js";
import { idOf } from "../../controls/fields.js";
import { Canvas, CARRIED } from "./editor/canvas.js";
import { asked } from "./editor/calls.js";
import { add, anew, connect, disconnect, refusal, remove, toDo } from "./editor/edits.js";
import { History } from "./editor/undo_history.js";
import { LinkPanel } from "./editor/link_panel.js";
import { PartPanel } from "./editor/component_panel.js";
import { wrongParts } from "./editor/errors.js";

const BEGINNING = [{ kind: "clients" }];

/** `path`: the form path of the components; the links are its sibling. `Options`: the form for simple options. */
function Drawing({ form, node, path, Options }) {
  const place = useRef(null);
  const { paths, drawing, history, chosen, asking, told, does } = useDeeds({ form, node, path, place });
  const { parts } = drawing;
  const kinds = union(unwrap(node.items, form.root).node, form.root).choices;
  const titles = Object.fromEntries(kinds.map((kind) => [kind.name, choiceTitle(kind)]));
  return html`<div role="group" class="group wide drawing" data-path=${path} aria-labelledby="${idOf(path)}-title" ref=${place} onKeyDown=${(event) => key(event, asking, does)}>
    <${Head} ...${{ path, node, history, does }} />
    <${Wrong} form=${form} node=${node} paths=${paths} chosen=${chosen} choose=${does.choose} />
    <${Shelf} kinds=${kinds} add=${does.add} full=${parts.length >= node.maxItems} />
    <${Says} drawing=${drawing} asking=${asking} told=${told} />
    <div class="drawing-room">
      <div data-path=${paths.links}>${parts.length > 0 && html`<${Canvas} ...${{ path, parts, chosen, asking, does, titles }} wrong=${wrongParts(form, path, node).map(({ name }) => name)} />`}</div>
      <${Panel} ...${{ form, node, paths, chosen, drawing, does, Options }} />
    </div>
  </div>`;
}

/** The diagram, the selection and the editing commands. `rootRef`: a ref of the editor's element. */
function useDeeds({ form, node, path, place }) {
  const [chosen, choose] = useState(null);
  const [asking, ask] = useState(null);
  const [told, tell] = useState("");
  const [history] = useState(() => new History(form));
  const config = path.slice(0, path.lastIndexOf("."));
  const paths = { parts: path, links: `${config}.links`, threats: `${config}.threats`, ...(path === "config.parts" && { actions: "actions" }) };
  const drawing = { ...Object.fromEntries(["parts", "links", "actions"].map((key) => [key, form.get(paths[key] ?? "") ?? []])), threats: form.get(paths.threats) };
  const whole = (parts) => complete(node, form.root, parts);
  const empty = drawing.parts.length === 0;
  useEffect(() => {
    if (empty) form.set(path, whole(BEGINNING));
  }, [empty]);
  const sheet = () => place.current.querySelector(".drawing-sheet");
  const does = {
    choose(next) {
      choose(next);
      ask(null);
      tell("");
    },
    take(next, then = chosen, field = null) {
      const values = { ...next, parts: whole(next.parts) };
      history.change(Object.fromEntries(Object.entries(paths).flatMap(([key, at]) => fieldsOf(at, values[key]))), chosen, field);
      does.choose(then);
    },
    put: (parts, field) => does.take({ ...drawing, parts }, chosen, field),
    add(kind) {
      const next = add(drawing, kind);
      does.take(next, { part: next.parts.at(-1).name });
    },
    join(from, to) {
      const sentence = refusal(drawing, from, to);
      if (!sentence) does.take(connect(drawing, from, to), { part: from });
      ask(null);
      tell(sentence || t("“{from}” now calls “{to}”.", { from, to }));
    },
    remove(gone) {
      does.take(gone.part ? remove(drawing, gone.part) : disconnect(drawing, ...gone.link), null);
      sheet().focus();
    },
    ask(name) {
      does.choose({ part: name });
      if (asking === name) return; // a second press cancels
      ask(name);
      sheet().focus(); // the next Tab goes to a component
    },
    restart: () => does.take(anew(drawing, BEGINNING), null),
    back: () => does.choose(history.undo(chosen)),
    again: () => does.choose(history.redo(chosen)),
  };
  return { paths, drawing, history, chosen, asking, told, does };
}

/** [[path, value]] for each leaf of `value`; a list is a leaf. Undo therefore keeps later edits to other fields of a threat. */
function fieldsOf(path, value) {
  if (!value || typeof value !== "object" || Array.isArray(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => fieldsOf(`${path}.${key}`, inner));
}

/** Ctrl+Z undoes, also inside an input. Escape cancels choosing the target of a connection. */
function key(event, asking, does) {
  if (event.defaultPrevented) return;
  const letter = (event.ctrlKey || event.metaKey) && event.key.toLowerCase();
  const deed = letter === "y" || (letter === "z" && event.shiftKey) ? does.again : letter === "z" ? does.back : event.key === "Escape" && asking ? () => does.choose({ part: asking }) : null;
  if (!deed) return;
  event.preventDefault();
  deed();
}

function Head({ path, node, history, does }) {
  return html`<div class="group-head"><h2 id="${idOf(path)}-title">${node.title}</h2>
    <button type="button" class="button quiet small push" disabled=${history.past.length === 0} onClick=${does.back}>${icon("undo")}${t("Undo")}</button>
    <button type="button" class="button quiet small" disabled=${history.future.length === 0} onClick=${does.again}>${t("Redo")}</button>
    <button type="button" class="button quiet small" onClick=${does.restart}>${t("New diagram")}</button></div>`;
}

/** Validation errors that no visible field shows. */
function Wrong({ form, node, paths, chosen, choose }) {
  const general = [paths.parts, paths.links].map((path) => form.errorAt(path).replace(`${path}: `, "")).filter(Boolean);
  const deep = ({ path }) => path.slice(paths.parts.length + 1).includes(".");
  const single = wrongParts(form, paths.parts, node).filter((error) => error.name !== chosen?.part || !deep(error)).map((error) => ({ ...error, id: deep(error) ? idOf(error.path) : undefined }));
  return html`${general.map((sentence) => html`<p class="field-error" role="alert" key=${sentence}>${sentence}</p>`)}
    ${single.map(({ path, sentence, name, title, id }) => html`<p class="field-error" role="alert" key=${path}>
      <button type="button" class="link-button" id=${id} onClick=${() => choose({ part: name })}>${name}</button>${id && `${t(", ")}${title}`}: ${sentence}</p>`)}`;
}

/** A button for each component kind, with its description below on hover or focus. */
function Shelf({ kinds, add, full }) {
  const [pointed, point] = useState(null);
  const carry = (event, name) => event.dataTransfer.setData(CARRIED, name);
  const hands = (kind) => ({ onPointerEnter: () => point(kind), onFocus: () => point(kind), onPointerLeave: () => point(null), onBlur: () => point(null) });
  return html`<div class="drawing-shelf" role="group" aria-label=${t("Component palette")}>${kinds.map((kind) => html`<button type="button" key=${kind.name} class="button small" draggable="true" disabled=${full}
    aria-label=${t("Add: {title}", { title: choiceTitle(kind) })} aria-description=${kind.node.description} onDragStart=${(event) => carry(event, kind.name)} onClick=${() => add(kind.name)} ...${hands(kind)}>
    ${icon("plus")}${choiceTitle(kind)}</button>`)}
    <p class="field-help" aria-hidden="true">${pointed?.node.description ?? t("Click a component, or drag it onto the canvas.")}</p></div>`;
}

/** A one-sentence hint about the next step. */
function Says({ drawing, asking, told }) {
  const next = toDo(drawing);
  const said = told && next ? t("{sentence} {next}", { sentence: told, next }) : told || next;
  const sentence = asking ? t("Select the component that “{name}” should call. Press Escape to cancel.", { name: asking })
    : said || t("To connect two components, drag from one to the other, or select one and click “Connect to…”. Select a component to edit it.");
  return html`<p class="drawing-says ${asking ? "asking" : ""}" role="status">${sentence}</p>`;
}

function Panel({ form, node, paths, chosen, drawing, does, Options }) {
  const { parts } = drawing;
  const part = parts.find(({ name }) => name === (chosen?.part ?? chosen?.link?.[0]));
  if (chosen?.part && part) return html`<${PartPanel} ...${{ form, node, drawing, does, Options }} path=${paths.parts} name=${part.name} />`;
  if (chosen?.link && part && asked(part, parts).includes(chosen.link[1])) {
    const put = (links, field) => does.take({ ...drawing, links }, chosen, field);
    return html`<${LinkPanel} ...${{ form, parts, put, does, Options }} node=${unwrap(form.root.properties.links, form.root).node} path=${paths.links} ends=${chosen.link} />`;
  }
  return html`<p class="drawing-panel drawing-keys field-help">${t("Keyboard: Tab moves between components, Enter selects, Delete removes, Ctrl+Z undoes.")}</p>`;
}

/** Form controls, by the `input` of an option in the JSON Schema; see setup/schema_form.js. */
export const inputs = { drawing: Drawing };
