// What can be read off a cell of an Experiment: each measure with its name, its estimate and how it is said.

import { fixed, number, percent, quantity, span, three } from "../lib/format.js";
import { t } from "../lib/text.js";

const MS = 1e6;
const NOISE = 1e-9; // a half that small is arithmetic, not chance

export const time = { say: (ms) => span(ms * MS), units: [[1, "ms"], [1e-3, "s"]], log: true, latency: true };
const share = { say: (value) => percent(value, value >= 0.1 || value === 0 ? 1 : value >= 0.001 ? 2 : 4), units: [[100, "%"]], log: false };

const COUNTS = ["cost", "done", "number"]; // columns that are no estimates

/** The estimates among the report's columns: {key, title(), of(cell) -> {mean, half, count} | null, say(value), units, log, latency, metric}. */
export function measuresOf({ tables: [{ columns }] }) {
  return columns.filter(({ key, unit }) => unit !== "text" && !COUNTS.includes(key)).map(({ key, title, unit, better }) => {
    const [, group, name] = key.match(/^([^.]+)\.?(.*)$/);
    const plain = { say: (value) => quantity(Math.abs(value) < 1 ? number(Number(value.toPrecision(3)), 12) : three(value), unit), units: [[1, unit]], log: false };
    const kind = group === "latency_ms" ? time : { share, yes: share }[unit] ?? plain; // the mean of yes and no is a share
    return { ...kind, key, name: name || key, better, metric: group === "metrics", title: () => title, of: (cell) => (name ? cell[group]?.[name] : cell[key]) ?? null };
  });
}

/** The interval of a cell, with how many seeds it is of where some have no value. */
export function cellInterval(measure, cell) {
  const est = measure.of(cell);
  return measure.metric && est ? ofSeeds(interval(measure, est), est.count, cell.done) : interval(measure, est);
}

export function ofSeeds(value, count, seeds) {
  return count === seeds ? value : t("{value} (in {count} of {seeds} seeds)", { value, count: number(count), seeds: number(seeds) });
}

/** "12.3 ± 0.4 ms": both in the unit of the value, with two digits of the half that mean something. */
export function interval(measure, est) {
  if (!est || est.mean === null) return "–";
  if (est.half === null || est.half <= NOISE * Math.abs(est.mean)) return measure.say(est.mean);
  const [scale, unit] = unitOf(measure, Math.max(Math.abs(est.mean), est.half));
  const digits = digitsOf(est.half * scale, est.mean * scale);
  return quantity(`${fixed(est.mean * scale, digits)} ± ${fixed(est.half * scale, digits)}`, unit);
}

/** A difference with its sign: "−3.2 ± 0.8 ms". */
export function difference(measure, diff) {
  if (!diff || diff.difference === null) return "–";
  const [scale, unit] = unitOf(measure, Math.max(Math.abs(diff.difference), diff.half));
  const points = unit === "%" ? t("percentage points") : unit;
  const half = diff.half <= NOISE * Math.abs(diff.difference) ? null : diff.half;
  const digits = digitsOf((half ?? diff.difference) * scale, diff.difference * scale);
  const value = fixed(Math.abs(diff.difference * scale), digits);
  const sign = Number(Math.abs(diff.difference * scale).toFixed(digits)) === 0 ? "" : diff.difference > 0 ? "+" : "−";
  if (diff.half === 0 && diff.difference === 0) return t("no difference");
  return quantity(half === null ? `${sign}${value}` : `${sign}${value} ± ${fixed(half * scale, digits)}`, points);
}

function unitOf(measure, size) {
  return measure.units.findLast(([scale]) => size * scale >= 1) ?? measure.units[0];
}

function digitsOf(half, value) {
  const size = Math.abs(half) > 0 ? Math.abs(half) : Math.abs(value);
  if (size === 0) return 0;
  const power = Math.floor(Math.log10(size));
  const more = size / 10 ** power < 3 ? 1 : 0; // a second digit where the first one is small
  return Math.min(6, Math.max(0, more - power));
}
