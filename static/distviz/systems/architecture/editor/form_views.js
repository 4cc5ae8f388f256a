// Views of the form for one component or link.
// Their changes can be undone, and their base value is that of the same component or link.

import { number } from "../../../lib/format.js";
import { complete, get, same, set, unwrap } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { withCores } from "./defaults.js";
import { update } from "./edits.js";
import { settled } from "./origin_notes.js";

/**
 * {form, path} for the component `name`.
 * A value that the user sets is no longer guessed, inferred or unknown.
 */
export function componentForm(editor, name) {
  const { form, paths } = editor;
  const component = editor.component(name);
  const path = `${paths.parts}.${editor.diagram.value.parts.indexOf(component)}`;
  const before = form
    .baseAt(paths.parts)
    ?.find((other) => other.name === name && other.kind === component.kind);
  const view = Object.create(form);
  const inside = (object, at) => get({ object }, `object${at.slice(path.length)}`);
  view.get = (at) => (`${at}.`.startsWith(`${path}.`) ? inside(component, at) : form.get(at));
  view.baseAt = (at) => inside(before, at);
  view.set = (at, value) => {
    const field = at.slice(path.length + 1);
    const changed =
      field === "cores"
        ? withCores(component, value)
        : field
          ? set(component, field, value)
          : value;
    editor.apply(
      update(editor.current, name, () => settled(changed, field.split(".")[0])),
      undefined,
      at,
    );
    if (field === "cores" && changed.price !== component.price)
      editor.say(
        t("The price follows the cores: {price} per instance and hour.", {
          price: number(changed.price, 6),
        }),
      );
  };
  return { form: view, path };
}

/**
 * {form, path, node} for the link from `source` to `target`.
 * The link is stored only once it differs from the defaults.
 */
export function linkForm(editor, source, target) {
  const {
    form,
    paths: { links: path },
  } = editor;
  const { items } = unwrap(form.root.properties.links, form.root).node;
  const view = Object.create(form);
  const whole = (link) => complete(items, form.root, link);
  const defaults = whole({ source, target });
  const between = (link) => link.source === source && link.target === target;
  const links = () =>
    form.get(path).some(between) ? form.get(path) : [...form.get(path), defaults];
  const inside = (fieldPath) => fieldPath.slice(path.length + 1);
  const before = form.baseAt(path)?.find(between) ?? defaults;
  view.get = (fieldPath) =>
    fieldPath.startsWith(`${path}.`) ? get(links(), inside(fieldPath)) : form.get(fieldPath);
  view.set = (fieldPath, value) => {
    const changed = set(links(), inside(fieldPath), value).map((link) =>
      whole(between(link) ? settled(link, inside(fieldPath).split(".")[1]) : link),
    );
    editor.apply(
      { ...editor.current, links: changed.filter((link) => !same(link, defaults)) },
      undefined,
      fieldPath,
    );
  };
  view.baseAt = (fieldPath) =>
    get({ before }, ["before", ...inside(fieldPath).split(".").slice(1)].join("."));
  return {
    form: view,
    path: `${path}.${links().findIndex(between)}`,
    node: unwrap(items, form.root).node,
  };
}
