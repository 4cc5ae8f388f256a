// What is wrong with a drawing, as far as no field on the page says it.

import { chosen, union, unwrap } from "../../../lib/schema.js";

/** [{path, sentence, name, title}] below `path`, the list of parts with the schema `node`: the server's sentences, and what can be seen here once somebody tried to run it. */
export function wrongParts(form, path, node) {
  const refused = [...form.refused.value].map(([at, sentence]) => ({ path: at, sentence }));
  const seen = form.tried.value ? form.problems() : [];
  return [...refused, ...seen].filter(({ path: at }) => at.startsWith(`${path}.`))
    .map((one) => {
      const [place, ...inside] = one.path.slice(path.length + 1).split(".");
      const part = form.get(path)[place];
      return { ...one, name: part?.name, title: titleAt(node.items, form.root, part, inside) };
    });
}

/** What the schema calls the option that is reached by `keys` from `value`; "" for `value` itself. */
function titleAt(raw, root, value, keys) {
  const { node } = unwrap(raw, root);
  const both = union(node, root);
  const { properties, items, title = "" } = both ? chosen(both, value).node : node;
  const [key, ...rest] = keys;
  if (key === undefined) return title;
  const next = items ?? properties?.[key];
  return next ? titleAt(next, root, value?.[key], rest) : title;
}

/** Whether something at or below `path` is wrong, so that what is folded there must open. */
export function isWrong(form, path) {
  return [...form.refused.value.keys(), ...(form.tried.value ? form.problems().map((problem) => problem.path) : [])].some((at) => at === path || at.startsWith(`${path}.`));
}
