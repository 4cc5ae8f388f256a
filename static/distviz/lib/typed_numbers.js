// Reads a number that a person typed, with a decimal comma or thousands separators, and
// validates it. simulator/scenarios/typed_numbers.py reads the same way.

import { number } from "./format.js";
import { t } from "./text.js";

const GROUPED = /^[+-]?[1-9]\d{0,2}(,\d{3})+(\.\d*)?$/;
const DECIMAL = /^[+-]?(\d+[.,]?\d*|[.,]\d+)(e[+-]?\d+)?$/i;

/**
 * The number that `text` stands for, or `text` itself unless it has exactly one reading.
 * "0,5" and "1,234.5" have one. "1,500" has two, except where an integer is expected.
 */
export function readField(text, expectsInteger = false) {
  const bare = text.normalize("NFKC").trim();
  const [isGrouped, isDecimal] = [GROUPED.test(bare), DECIMAL.test(bare)];
  let value = NaN;
  if (isGrouped && (expectsInteger || !isDecimal)) value = Number(bare.replaceAll(",", ""));
  else if (isDecimal && !isGrouped) value = Number(bare.replace(",", "."));
  return Number.isFinite(value) ? value : text;
}

/** Why `value` does not fit `node`, the JSON Schema of a number, or "". */
export function numberProblem(node, value) {
  if (typeof value === "string" && value.includes(","))
    return t("Enter a number without thousands separators, such as 1500 or 1.5.");
  if (!Number.isFinite(value)) return t("Enter a number.");
  if (node.type === "integer" && !Number.isInteger(value)) return t("This must be an integer.");
  const { minimum, maximum, exclusiveMinimum: above, exclusiveMaximum: below } = node;
  if (value < minimum) return t("This must be at least {limit}.", { limit: number(minimum, 9) });
  if (value > maximum) return t("This must be at most {limit}.", { limit: number(maximum, 9) });
  if (value <= above) return t("This must be greater than {limit}.", { limit: number(above, 9) });
  if (value >= below) return t("This must be less than {limit}.", { limit: number(below, 9) });
  return "";
}
