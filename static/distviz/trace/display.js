// The values that a system logs only for its picture. See simulator/engine/tracing/display_log.py.

import { lowerRow } from "./sorted.js";

const NONE = new Map();
const latest = new WeakMap(); // segment -> {count, values}

/**
 * A Map from key to value at `t_ns`.
 * It is the same object until a value changes, and empty for a run without a `display` table.
 */
export function displayAt(store, t_ns) {
  const segment = store.segment(store.shownAt(t_ns));
  const rows = segment?.tables.display;
  if (!rows) return NONE;
  const count = lowerRow(rows, Math.floor(t_ns) + 1);
  if (latest.get(segment)?.count !== count) {
    const values = new Map();
    for (const { key, value } of rows.slice(0, count)) {
      if (value === null) values.delete(key);
      else values.set(key, value);
    }
    latest.set(segment, { count, values });
  }
  return latest.get(segment).values;
}
