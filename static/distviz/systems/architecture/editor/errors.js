// Collects the validation errors of a diagram.

import { chosen, union, unwrap } from "../../../lib/schema.js";

/** [{path, sentence, name, title}] below `path`, the component list with the schema `node`: the server's errors, plus local ones after
 *  a submit. */
export function componentErrors(form, path, node) {
  const refused = [...form.refused.value].map(([at, sentence]) => ({ path: at, sentence }));
  const seen = form.tried.value ? form.problems() : [];
  return [...refused, ...seen].filter(({ path: at }) => at.startsWith(`${path}.`))
    .map((error) => {
      const [place, ...inside] = error.path.slice(path.length + 1).split(".");
      const component = form.get(path)[place];
      return { ...error, name: component?.name, title: titleAt(node.items, form.root, component, inside) };
    });
}

/** The schema title of the option that `keys` lead to from `value`; "" for `value` itself. */
function titleAt(raw, root, value, keys) {
  const { node } = unwrap(raw, root);
  const both = union(node, root);
  const { properties, items, title = "" } = both ? chosen(both, value).node : node;
  const [key, ...rest] = keys;
  if (key === undefined) return title;
  const next = items ?? properties?.[key];
  return next ? titleAt(next, root, value?.[key], rest) : title;
}

/** Whether there is an error at or below `path`, so that a collapsed section must open. */
export function hasError(form, path) {
  return [...form.refused.value.keys(), ...(form.tried.value ? form.problems().map((problem) => problem.path) : [])].some((at) => at === path || at.startsWith(`${path}.`));
}
