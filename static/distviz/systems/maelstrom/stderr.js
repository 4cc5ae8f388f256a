// The lines that nodes have written to standard error.

import { nodeIdOf } from "../../trace/messages.js";
import { lowerRow } from "../../trace/sorted.js";

const linesByNode = new WeakMap();

/** The last `count` lines of node `id` up to `t_ns`, oldest first: [{at_ns, event, text}]. */
export function stderrLines(store, id, t_ns, count) {
  let found = [];
  for (let number = store.shownAt(t_ns); found.length < count && store.has(number); number -= 1) {
    const lines = linesOf(store.segment(number)).get(id) ?? [];
    const end = lowerRow(lines, Math.floor(t_ns) + 1);
    found = [...lines.slice(Math.max(0, end - count + found.length), end), ...found];
  }
  return found;
}

function linesOf(segment) {
  if (linesByNode.has(segment)) return linesByNode.get(segment);
  const byNode = new Map();
  for (const { at_ns, event, node, values } of segment.tables.notes) {
    const id = nodeIdOf(segment, node);
    if (!byNode.has(id)) byNode.set(id, []);
    byNode.get(id).push({ at_ns, event, text: String(values.line) });
  }
  linesByNode.set(segment, byNode);
  return byNode;
}
