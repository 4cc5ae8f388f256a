// Views of the form for one component or link. Their changes can be undone, and their base value is that of the same component or link.

import { complete, get, same, set } from "../../../lib/schema.js";

/** The form for the component at `index` in the list at `path`. `put(list, field)` replaces the list. */
export function componentForm(form, path, index, put) {
  const [view, home] = [Object.create(form), `${path}.${index}`];
  const { name, kind } = form.get(home);
  const before = form.baseAt(path)?.findIndex((component) => component.name === name && component.kind === kind) ?? -1;
  view.set = (fieldPath, value) => put(set(form.get(path), fieldPath.slice(path.length + 1), value), fieldPath);
  view.baseAt = (fieldPath) => (before < 0 ? undefined : form.baseAt(`${path}.${before}${fieldPath.slice(home.length)}`));
  return view;
}

/** {form, path} for the link between `ends`, {source, target}. The link is stored only once it differs from the defaults. `node`: the
 *  schema of the list at `path`. */
export function linkForm(form, path, node, ends, put) {
  const view = Object.create(form);
  const defaults = complete(node.items, form.root, ends);
  const between = ({ source, target }) => source === ends.source && target === ends.target;
  const links = () => (form.get(path).some(between) ? form.get(path) : [...form.get(path), defaults]);
  const inside = (fieldPath) => fieldPath.slice(path.length + 1);
  const before = form.baseAt(path)?.find(between) ?? defaults;
  view.get = (fieldPath) => (fieldPath.startsWith(`${path}.`) ? get(links(), inside(fieldPath)) : form.get(fieldPath));
  view.set = (fieldPath, value) => put(set(links(), inside(fieldPath), value).filter((link) => !same(link, defaults)), fieldPath);
  view.baseAt = (fieldPath) => get({ before }, ["before", ...inside(fieldPath).split(".").slice(1)].join("."));
  return { form: view, path: `${path}.${links().findIndex(between)}` };
}
