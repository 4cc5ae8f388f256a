// The gauges of a Run: their values at a moment, and which it has (those of another design than its own are never known).

const found = new WeakMap(); // store -> {numbers: Set of Segments looked at, known: Set of names}

/** Whether the gauge `name` was known at any moment of what is held of a Run; true while nothing is held. */
export function hasGauge(trace, name) {
  if (!found.has(trace)) found.set(trace, { numbers: new Set(), known: new Set() });
  const { numbers, known } = found.get(trace);
  for (const { number, tables: { samples } } of trace.segments()) {
    if (numbers.has(number) || !samples?.t_ns.length) continue;
    numbers.add(number);
    for (const [column, values] of Object.entries(samples)) if (!known.has(column) && values.some((value) => !Number.isNaN(value))) known.add(column);
  }
  return numbers.size === 0 || known.has(name);
}

/** {values: {name: value, NaN where unknown}, read_ns: when they were read; t_ns where they are exact}. Never values of a later time.
 *  From the table `gauges` (simulator/engine/tracing/gauge_log.py); a Run without it has the last sample. */
export function gaugesAt(trace, segment, t_ns) {
  const names = (trace.system?.gauges ?? []).map(({ name }) => name);
  const { gauges: log } = segment.tables;
  if (!log) {
    const { samples, row } = lastSample(trace, t_ns) ?? {};
    return { values: Object.fromEntries(names.map((name) => [name, samples?.[name]?.[row] ?? NaN])), read_ns: samples?.t_ns[row] ?? t_ns };
  }
  const values = Object.fromEntries(names.map((name) => [name, NaN]));
  const logged = segment.meta.gauges.names;
  let row = 0;
  for (; log.at_ns[row] <= t_ns; row += 1) values[logged[log.gauge[row]]] = log.value[row] + (log.per_s[row] * (t_ns - log.at_ns[row])) / 1e9;
  if (t_ns < (segment.meta.gauges.exact_until_ns ?? Infinity)) return { values, read_ns: t_ns };
  const sampled_ns = segment.tables.samples.t_ns.findLast((at_ns) => at_ns <= t_ns) ?? 0;
  return { values, read_ns: Math.max(log.at_ns[row - 1], sampled_ns) };
}

/** The last sample up to t: {...the tables of its Segment, row}; null where none is held. */
export function lastSample(trace, t_ns) {
  const number = trace.shownAt(t_ns);
  for (const tables of [number, number - 1].map((at) => trace.segment(at)?.tables)) {
    const row = tables?.samples?.t_ns.findLastIndex((at_ns) => at_ns <= t_ns) ?? -1;
    if (row >= 0) return { ...tables, row };
  }
  return null;
}
