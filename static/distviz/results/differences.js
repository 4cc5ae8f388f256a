// The table of differences of a Comparison, computed from the summaries alone; each kernel says which measures.
//
// A measure is {key, label(), better: -1 less, 1 more, 0 neither, read(summary), say(value),
// instead?(summary): what stands in place of a number that would mean nothing, "" where it means something,
// races?(summary): whether its value may be called the best, plain?: there are no differences between its values}.

import { percent } from "../lib/format.js";

const ALIKE = 0.0005; // less than this share apart, two values are shown as alike

/** A measure of one summary: null where there is no such number, also where it would mean nothing. */
export function measured(measure, summary) {
  if (!summary || measure.instead?.(summary)) return null;
  return measure.read(summary) ?? null;
}

/** The value as text. */
export function written(measure, summary) {
  if (!summary) return "…";
  const value = measured(measure, summary);
  return measure.instead?.(summary) || (value === null ? "–" : measure.say(value));
}

/** [{measure, cells: [{text, difference, best}]}]; difference is to the first lane: null for itself, "" where there is none. */
export function differences(measures, summaries) {
  return measures.map((measure) => {
    const values = summaries.map((summary) => measured(measure, summary));
    const racing = values.map((value, i) => (value === null || !measure.races || measure.races(summaries[i]) ? value : null));
    const best = values.filter((value) => value !== null).length < 2 ? null : bestOf(racing, measure.better);
    const texts = summaries.map((summary) => written(measure, summary));
    return {
      measure,
      cells: texts.map((text, i) => ({
        text,
        difference: i === 0 || measure.plain ? null : difference(values[0], values[i], measure),
        best: best !== null && racing[i] !== null && text === texts[racing.indexOf(best)], // nobody sees the digits that are not written
      })),
    };
  });
}

/** The best value; null where no way is better, or all of several are as good as equal. */
function bestOf(values, better) {
  const known = values.filter((value) => value !== null);
  if (better === 0 || known.length === 0) return null;
  const [least, most] = [Math.min(...known), Math.max(...known)];
  if (known.length > 1 && most - least <= 2 * ALIKE * Math.abs(least)) return null; // each may be alike to the first, on either side
  return better < 0 ? least : most;
}

function difference(base, value, measure) {
  if (base === null || value === null) return "";
  if (value === base) return "=";
  const sign = value > base ? "+" : "−";
  if (base === 0) return sign + measure.say(Math.abs(value));
  const share = Math.abs(value / base - 1);
  if (share <= ALIKE) return "≈";
  return sign + percent(share, share < 0.1 ? 1 : 0);
}

/** The table as CSV (RFC 4180): plain numbers, units in the first column's names. */
export function tableCsv(measures, lanes) {
  const rows = [["measure", ...lanes.map((lane) => lane.title)]];
  for (const measure of measures) {
    rows.push([measure.key, ...lanes.map(({ summary }) => {
      if (summary && measure.instead?.(summary)) return measure.instead(summary);
      return measured(measure, summary) ?? "";
    })]);
  }
  rows.push(["digest", ...lanes.map(({ summary }) => summary?.digest ?? "")]);
  return rows.map((row) => row.map(field).join(",") + "\r\n").join("");
}

// Text that a spreadsheet could evaluate, as in simulator/standalone/spreadsheet.py.
const FORMULA = /^'*(?:[\t\r\n]|[\s\p{Cc}\u200b-\u200f\u2060]*[=+\-@\uff1d\uff0b\uff0d\uff20\ufe66\ufe62\ufe63\ufe6b])/u;
const NEGATIVE_NUMBER = /^-(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?$/;

function field(value) {
  let text = String(value);
  if (typeof value === "string" && FORMULA.test(text) && !NEGATIVE_NUMBER.test(text)) text = `'${text}`;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
