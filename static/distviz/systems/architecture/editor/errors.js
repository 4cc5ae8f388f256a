// Collects the validation errors of a diagram, and finds the component that each one is about.

import { chosen, union, unwrap } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { MAX_NAME_LENGTH } from "./edits.js";

const SEPARATORS = /->|[,|]/; // of links and partitions, in the targets of actions

/**
 * [{path, sentence, selection, title}]: the server's errors, plus local ones after a submit.
 * `selection` leads to the field.
 */
export function diagramErrors({ form, paths, node }) {
  const refused = [...form.refused.value].map(([path, sentence]) => ({ path, sentence }));
  const below = (path, list) =>
    path.startsWith(`${list}.`) ? path.slice(list.length + 1).split(".") : [];
  const titleOf = (schema, value, keys) =>
    keys.length ? schemaAt(schema, form.root, value, keys)?.node.title : "";
  return [...refused, ...(form.tried.value ? form.problems() : [])].map((error) => {
    const [index, ...keys] = below(error.path, paths.parts);
    const [component, link] = [
      form.get(paths.parts)[index],
      form.get(paths.links)[below(error.path, paths.links)[0]],
    ];
    if (component)
      return {
        ...error,
        selection: { components: [component.name] },
        title: titleOf(node.items, component, keys),
      };
    if (link)
      return {
        ...error,
        selection: { arrow: [link.source, link.target] },
        title: titleOf(
          form.root.properties.links.items,
          link,
          below(error.path, paths.links).slice(1),
        ),
      };
    return {
      ...error,
      selection: null,
      title: titleOf(form.root, form.get("config"), below(error.path, "config")),
    };
  });
}

/** name -> the first error of each component or of the links that start at it. */
export function errorsByComponent(editor) {
  const errors = diagramErrors(editor)
    .filter(({ selection }) => selection)
    .reverse();
  return new Map(
    errors.map((error) => [
      (error.selection.components ?? error.selection.arrow)[0],
      errorText(error),
    ]),
  );
}

/** The sentence of an error, after the title of its field. */
export function errorText({ path, sentence, title }) {
  const text = sentence.replace(`${path}: `, "");
  return title && !text.includes(`${title}”`)
    ? t("{field}: {error}", { field: title, error: text })
    : text;
}

/**
 * {node, nullable} of the option that `keys` lead to from `value`, or null if there is
 * no such option.
 */
export function schemaAt(raw, root, value, [key, ...rest]) {
  const found = unwrap(raw, root);
  if (key === undefined) return found;
  const both = union(found.node, root);
  const { properties, items } = both ? chosen(both, value).node : found.node;
  const next = items ?? properties?.[key];
  return next ? schemaAt(next, root, value?.[key], rest) : null;
}

/** Whether there is an error at or below `path`, so that a collapsed section must open. */
export function hasError(form, path) {
  return [
    ...form.refused.value.keys(),
    ...(form.tried.value ? form.problems().map((problem) => problem.path) : []),
  ].some((at) => at === path || at.startsWith(`${path}.`));
}

/**
 * Why `name` cannot be used beside `others`, or "".
 * The names of endpoints may contain any character.
 */
export function nameError(name, others, isComponent = true) {
  if (!name) return t("This must not be empty.");
  if (isComponent && [...name].length > MAX_NAME_LENGTH)
    return t("A name can have at most {most} characters.", { most: MAX_NAME_LENGTH });
  if (isComponent && SEPARATORS.test(name)) return t("A name cannot contain a comma, “|” or “->”.");
  return others.includes(name) ? t("The name “{name}” is already in use.", { name }) : "";
}
