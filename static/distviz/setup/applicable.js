// Which options a form shows: those whose `when` holds (see `quantity` in
// simulator/parts/options.py), and those with an error.
//
// A `when` is a list of alternatives joined by " | ", each a list of terms joined by " & ":
//
//   path         the value is set: not null, false, 0 or empty
//   !path        it is not set
//   path=a,b     it is one of these
//   path!=a,b    it is none of these
//   path>1       it is greater
//
// A path starts at the option's own group, or after a "/" at the config. Its steps are joined by
// dots. The step "*" stands for every item of a list, and a term holds if it does for any of them.

import { complete, same } from "../lib/schema.js";

const TERM = /^(?<not>!?)(?<absolute>\/?)(?<name>[\w.*]+)(?<operator>!=|=|>)?(?<operand>.*)$/;

/** Whether the option `key` of the object at `path` is shown. `raw`: the option's schema. */
export function isOffered(form, raw, path, key) {
  if (applies(form, raw, path)) return true;
  const at = `${path}.${key}`;
  // Once shown for an error, the field stays: it must not vanish while it is being corrected.
  if (hasError(form, raw, at)) form.revealed.add(at);
  return form.revealed.has(at);
}

/** Whether the server or the form itself has found an error that the option at `at` may cause. */
function hasError(form, raw, at) {
  const isInside = (path) => `${path}.`.startsWith(`${at}.`);
  const refused = [...form.refused.value.keys()];
  if (refused.some(isInside) || form.problems().some(({ path }) => isInside(path))) return true;
  // An error of a whole group may be due to any of its options that is not at its default.
  const isGroupRefused = refused.some((path) => at.startsWith(`${path}.`));
  if (!isGroupRefused) return false;
  const value = form.get(at);
  return value !== undefined && !same(value, complete(raw, form.root, undefined));
}

/** Whether an option of the object at `path` has an effect. */
export function applies(form, { when }, path) {
  if (!when) return true;
  const alternatives = when.split(" | ").map((alternative) => alternative.split(" & "));
  return alternatives.some((terms) => terms.every((term) => holds(form, term, path)));
}

function holds(form, text, path) {
  const term = TERM.exec(text).groups;
  const start = term.absolute ? configPathOf(path) : path;
  if (isVaried(form, `${start}.${term.name}`)) return true;
  const values = valuesAt(form.get(start), term.name);
  return values.some((value) => satisfies(value, term));
}

/** The path of the config that contains `path`. Each lane of a comparison has its own. */
function configPathOf(path) {
  return /^.*?\bconfig\b/.exec(path)?.[0] ?? "config";
}

/** The values at `path` within `root`: one, or any number if the path has a "*". */
function valuesAt(root, path) {
  let values = [root];
  for (const step of path.split(".")) {
    if (step === "*") values = values.flatMap((list) => list ?? []);
    else values = values.map((object) => object?.[step]);
  }
  return values;
}

function satisfies(value, { not, operator, operand }) {
  if (operator === ">") return value > Number(operand);
  if (operator === "=") return isAmong(value, operand);
  if (operator === "!=") return !isAmong(value, operand);
  const isSet = Array.isArray(value) ? value.length > 0 : Boolean(value);
  return not ? !isSet : isSet;
}

/** `choices`: as in a term. A missing value is written "null". */
function isAmong(value, choices) {
  return choices.split(",").includes(String(value ?? null));
}

/**
 * An experiment's axes override the shared options, so a term on one of them may hold in some
 * configuration.
 */
function isVaried(form, path) {
  const axes = form.get("axes") ?? [];
  return axes.some((axis) => {
    // An axis names one item of a list by its index, where a term has "*".
    const varied = `config.${axis.path}.`.replace(/\.\d+\./, ".*.");
    return `${path}.`.startsWith(varied);
  });
}
