// Which options a form shows: those whose `when` holds (see `quantity` in
// simulator/parts/options.py), and those with an error.

import { complete, same } from "../lib/schema.js";

const TERM = /^(!?)(\/?)([\w.*]+)(!=|=|>)?(.*)$/;

/** Whether the option `key` of the object at `path` is shown. `raw`: the option's schema. */
export function isOffered(form, raw, path, key) {
  if (applies(form, raw, path)) return true;
  const at = `${path}.${key}`;
  const isInside = (other) => `${other}.`.startsWith(`${at}.`);
  const isSet = () =>
    form.get(at) !== undefined && !same(form.get(at), complete(raw, form.root, undefined));
  const refused = [...form.refused.value.keys()].some(
    (other) => isInside(other) || (at.startsWith(`${other}.`) && isSet()),
  );
  // Once shown for an error, the field stays: it must not vanish while it is being corrected.
  if (refused || form.problems().some((problem) => isInside(problem.path))) form.revealed.add(at);
  return form.revealed.has(at);
}

/** Whether an option of the object at `path` has an effect. */
export function applies(form, { when }, path) {
  return (
    !when ||
    when.split(" | ").some((terms) => terms.split(" & ").every((term) => holds(form, term, path)))
  );
}

function holds(form, term, path) {
  const [, not, absolute, name, operator, operand] = TERM.exec(term);
  const start = absolute ? (/^.*?\bconfig\b/.exec(path)?.[0] ?? "config") : path;
  if (isVaried(form, `${start}.${name}`)) return true;
  const values = name
    .split(".")
    .reduce(
      (found, step) => found.flatMap((value) => (step === "*" ? (value ?? []) : [value?.[step]])),
      [form.get(start)],
    );
  return values.some((value) => {
    if (!operator) return Boolean(Array.isArray(value) ? value.length : value) !== Boolean(not);
    return operator === ">"
      ? value > Number(operand)
      : operand.split(",").includes(String(value ?? null)) === (operator === "=");
  });
}

/**
 * An experiment's axes override the shared options, so a term on one of them may hold in some
 * configuration.
 */
function isVaried(form, path) {
  return (form.get("axes") ?? []).some((axis) =>
    `${path}.`.startsWith(`config.${axis.path}.`.replace(/\.\d+\./, ".*.")),
  );
}
