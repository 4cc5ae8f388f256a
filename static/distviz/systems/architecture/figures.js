// Reads one row of a segment's live figures (simulator/systems/architecture/tracing/figures.py).

import { lastSample } from "../../trace/gauges.js";

/**
 * The row of the last sample up to `t_ns`: {at_ns, window_ns, meta, failures, count, value, rate,
 * level, diagnosis}.
 *   count(name, index), rate(name, index): a count in the window, and per second;
 *   value(name, index): null for NaN
 *   level(name, index): a column of `levels`, which older runs have too; null if it is missing
 *   diagnosis(name): a column of `levels` with one value for each sample
 * In a run that has no figures `meta` is null, and so is every count, rate and value.
 */
export function figuresAt(store, segment, t_ns) {
  const { figures, failures } = segment.tables;
  const sample = lastSample(store, t_ns);
  const level = (name, index) =>
    sample?.levels?.[name]?.[
      (sample.row * sample.levels[name].length) / sample.samples.t_ns.length + index
    ] ?? null;
  if (!figures) {
    const unknown = () => null;
    return {
      at_ns: sample?.samples.t_ns[sample.row] ?? segment.from_ns,
      window_ns: null,
      meta: null,
      failures: [],
      count: unknown,
      value: unknown,
      rate: unknown,
      level,
      diagnosis: (name) => level(name, 0),
    };
  }
  const row = rowAt(figures, t_ns);
  const count = (name, index = 0) =>
    name in figures ? figures[name][(row * figures[name].length) / figures.t_ns.length + index] : 0;
  const window_ns = figures.span_ns[row];
  return {
    at_ns: figures.t_ns[row],
    window_ns,
    meta: segment.meta.figures,
    count,
    level,
    failures: [...failures.row.keys()]
      .filter((at) => failures.row[at] === row)
      .map((at) => ({
        component: failures.component[at],
        outcome: failures.outcome[at],
        count: failures.count[at],
      })),
    value: (name, index) => (Number.isNaN(count(name, index)) ? null : count(name, index)),
    rate: (name, index) => (window_ns > 0 ? (1e9 * count(name, index)) / window_ns : null),
    diagnosis: count,
  };
}

/** The time of the sample that `figuresAt` reads. */
export function sampleTime(store, segment, t_ns) {
  const { figures } = segment.tables;
  return figures ? figures.t_ns[rowAt(figures, t_ns)] : figuresAt(store, segment, t_ns).at_ns;
}

const rowAt = (figures, t_ns) =>
  Math.max(
    0,
    figures.t_ns.findLastIndex((at_ns) => at_ns <= t_ns),
  );

/** `part / whole`; null unless both are known and `whole` is positive. */
export const ratio = (part, whole) => (part !== null && whole > 0 ? part / whole : null);

/** The sum of `read(item)`; null if any of them is. */
export const total = (items, read) =>
  items.reduce((sum, item) => (sum === null || read(item) === null ? null : sum + read(item)), 0);
