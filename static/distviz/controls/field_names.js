// Rewords a validation error for a form: the server names a field by its JSON path, and the
// form by its label.

import { chosen, get, union, unwrap } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { idOf } from "./fields.js";

/**
 * A path in a sentence: it has a dot or an underscore, and is not followed by "=" as in an example.
 */
const PATH = /(?<![\w.“"'/-])[a-z]+(?:[._]\w+)+(?![\w=])/g;

/**
 * `message` with the form's names for `field` and for any other path in it.
 * A path that the form does not know stays.
 */
export function withFieldNames(message, field, form) {
  return reword(message, field, (path) => nameOf(path, form));
}

/**
 * The message of a Refusal, for a form without a FormState.
 * The id of each of its inputs is `prefix` and the last part of the field's path.
 */
export function withLabels({ message, field }, prefix) {
  return reword(message, field ?? "", (path) => labelOf(prefix + path.split(".").at(-1)));
}

function reword(message, field, findName) {
  const named = (path) => {
    const name = findName(path.replace(/^document\./, ""));
    return name ? t("“{title}”", { title: name }) : path;
  };
  const reworded = message.replace(PATH, named);
  const isPlainWord = /^[a-z]+$/.test(field) && new RegExp(`^${field}\\b`).test(reworded);
  return isPlainWord ? named(field) + reworded.slice(field.length) : reworded;
}

function labelOf(id) {
  const input = document.getElementById(id);
  if (!input?.matches("input, select, textarea")) return null;
  return input.getAttribute("aria-label") || input.labels[0]?.textContent.trim();
}

function nameOf(path, form) {
  const label = labelOf(idOf(path));
  if (label) return label;
  const [, config, below] = /^((?:lanes\.\d+\.)?config)\.(.+)$/.exec(path) ?? [];
  const titles =
    config && titlesOf(below.split("."), form.root, form.root, get(form.document.peek(), config));
  return titles ? titles.join(" › ") : headingOf(path);
}

/**
 * The titles on the way to an option, as in ["Servers 2", "Count"]; null if the schema has
 * no such option.
 */
function titlesOf([key, ...rest], raw, root, value, above = []) {
  if (key === undefined) return above;
  const { node } = unwrap(raw, root);
  if (node.items && /^\d+$/.test(key))
    return titlesOf(rest, node.items, root, value?.[key], [
      ...above.slice(0, -1),
      `${above.at(-1)} ${Number(key) + 1}`,
    ]);
  const choices = union(node, root);
  const child = (choices ? chosen(choices, value).node : node).properties?.[key];
  return child
    ? titlesOf(rest, child, root, value?.[key], [...above, unwrap(child, root).node.title ?? key])
    : null;
}

function headingOf(path) {
  const group = document.querySelector(`[data-path="${CSS.escape(path)}"]`);
  return (
    group?.getAttribute("aria-label") || group?.querySelector("h2, legend")?.textContent.trim()
  );
}
