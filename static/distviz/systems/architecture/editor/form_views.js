// Views of the form for one component or link. Their changes can be undone, and their base value is that of the same component or link.

import { complete, get, same, set } from "../../../lib/schema.js";

/** The form for the component at `index` in the list at `path`. `put(list, field)` replaces the list. */
export function partForm(form, path, place, put) {
  const [own, home] = [Object.create(form), `${path}.${place}`];
  const { name, kind } = form.get(home);
  const before = form.baseAt(path)?.findIndex((part) => part.name === name && part.kind === kind) ?? -1;
  own.set = (at, value) => put(set(form.get(path), at.slice(path.length + 1), value), at);
  own.baseAt = (at) => (before < 0 ? undefined : form.baseAt(`${path}.${before}${at.slice(home.length)}`));
  return own;
}

/** {form, path} for the link between `ends`, {source, target}. The link is stored only once it differs from the defaults. `node`: the
 *  schema of the list at `path`. */
export function linkForm(form, path, node, ends, put) {
  const own = Object.create(form);
  const usual = complete(node.items, form.root, ends);
  const between = ({ source, target }) => source === ends.source && target === ends.target;
  const links = () => (form.get(path).some(between) ? form.get(path) : [...form.get(path), usual]);
  const inside = (at) => at.slice(path.length + 1);
  const before = form.baseAt(path)?.find(between) ?? usual;
  own.get = (at) => (at.startsWith(`${path}.`) ? get(links(), inside(at)) : form.get(at));
  own.set = (at, value) => put(set(links(), inside(at), value).filter((link) => !same(link, usual)), at);
  own.baseAt = (at) => get({ before }, ["before", ...inside(at).split(".").slice(1)].join("."));
  return { form: own, path: `${path}.${links().findIndex(between)}` };
}
