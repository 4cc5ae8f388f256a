// Reads replicated logs from a frame: the entry at each index, and where the logs diverge.

import { stateAt } from "./fold.js";

const COMMIT_FIELDS = ["commit_index", "committed", "commit"];
const GONE = ["down", "removed"];

const keyCache = new WeakMap(); // entry -> its JSON

/**
 * The logs of the `nodes` that have one: [{node, list, votes: the source fields, compacted: the
 * last compacted index, last: the last index, committed: the commit index, stored: {list, votes,
 * compacted} on disk}]. A node that is down has only its disk. `system`: its declared {logs,
 * committed} (see engine/system.py).
 */
export function logsOf(nodes, { logs = {}, committed }) {
  return nodes
    .filter(({ role }) => logs[role])
    .map((node) => {
      const names = logs[node.role];
      const shown = GONE.includes(node.state) ? node.durable : node.fields;
      const compacted = valueAt(shown, names.compacted) ?? 0;
      const [list, votes] = [shown[names.entries] ?? [], shown[names.accepted] ?? {}];
      const upto =
        committed?.length === 0
          ? Infinity
          : ((committed ?? COMMIT_FIELDS).map((name) => shown[name]).find(Number.isFinite) ?? 0);
      const stored = {
        list: node.durable[names.entries] ?? [],
        votes: node.durable[names.accepted] ?? {},
        compacted: valueAt(node.durable, names.compacted) ?? 0,
      };
      return {
        node,
        list,
        votes,
        compacted,
        last: Math.max(lastOf(list, compacted), lastOf(votes, 0)),
        committed: upto,
        stored,
      };
    });
}

/**
 * The highest log index at the ends of the segments of a fully loaded `trace`.
 * The search stops at `enough`.
 */
export function longestLog(trace, enough) {
  let longest = 0;
  for (const segment of trace.segments()) {
    const { nodes } = stateAt(segment, segment.until_ns, trace.system.hue ?? []);
    longest = Math.max(longest, ...logsOf(nodes, trace.system).map(({ last }) => last));
    if (longest >= enough) break;
  }
  return longest;
}

/** The value at a dotted path, or undefined. */
function valueAt(record, path) {
  return path ? path.split(".").reduce((value, name) => value?.[name], record) : undefined;
}

function lastOf(list, compacted) {
  if (Array.isArray(list)) return list.at(-1)?.index ?? compacted + list.length;
  return Math.max(compacted, ...Object.keys(list).map(Number));
}

/**
 * {entry, command, voted: accepted but not yet decided} at an index of a log; null if
 * there is no entry.
 */
export function entryAt({ list, votes, compacted }, index) {
  const entry = Array.isArray(list) ? list[index - (list[0]?.index ?? compacted + 1)] : list[index];
  const found = entry ?? votes[index];
  return found ? { entry: found, command: found.command ?? found, voted: !entry } : null;
}

/** Whether a log has no entry at `index` although it has later ones. */
export function isGap(log, index) {
  return index > log.compacted && index < log.last && !entryAt(log, index);
}

/** The first index at which a log has a gap, or null. A list has none. */
export function firstGap(log) {
  if (Array.isArray(log.list)) return null;
  for (let index = log.compacted + 1; index < log.last; index += 1)
    if (isGap(log, index)) return index;
  return null;
}

/**
 * A comparison key for the entry at an index; "" if there is none.
 * An accepted entry is keyed by its command.
 */
function keyAt(log, index) {
  const found = entryAt(log, index);
  if (!found) return "";
  const content = found.voted ? found.command : found.entry;
  if (!keyCache.has(content)) keyCache.set(content, JSON.stringify(content));
  return keyCache.get(content);
}

/** Whether the entry at an index is on disk. */
export function isStored(log, index) {
  return keyAt(log.stored, index) === keyAt(log, index);
}

/** Whether two of the logs have different entries at an index. */
export function differAt(logs, index) {
  let first = "";
  for (const log of logs) {
    const key = keyAt(log, index);
    if (first && key && key !== first) return true;
    first ||= key;
  }
  return false;
}

/**
 * {first, last: the range of indices with entries, parting: [from, until] where entries differ, or
 * else the index at which the shortest log ends; null if all logs are equal}.
 */
export function extentOf(logs) {
  const last = Math.max(0, ...logs.map((log) => log.last));
  const first = 1 + Math.min(last, ...logs.map(({ compacted }) => compacted));
  const ended = 1 + Math.min(last, ...logs.map((log) => log.last));
  let from = first;
  while (from <= last && !differAt(logs, from)) from += 1;
  if (from > last)
    return {
      first,
      last,
      parting: ended > last ? null : [Math.max(first, ended), Math.max(first, ended)],
    };
  let until = from;
  while (until < last && differAt(logs, until + 1)) until += 1;
  return { first, last, parting: [from, until] };
}
