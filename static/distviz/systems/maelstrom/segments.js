// Adapts the segments of a test to the stage as they are decoded.

import { sentenceText, setText } from "./program_text.js";

/** The name of a message's only field, which holds its body. It is empty, so that tooltips show just the body. */
export const BODY = "";
export const PLACES = 65536;

const SET_WORKLOADS = ["broadcast", "g-set"];
const RANGES_IN_A_LINE = 8;

/** Changes `segment` in place. A run numbers its message kinds as they appear, and has one for each combination of type and fields. They
 *  become one kind for each type, which is added to `kinds`, so the numbers hold for all runs on the stage. */
export function adaptSegment(segment, kinds, { workload }) {
  const { tables, meta } = segment;
  const numbers = (meta.kinds ?? []).map(({ title }) => kindNumber(kinds, title));
  const { kind, src, dst } = tables.messages;
  segment.pairs = new Set();
  for (let row = 0; row < kind.length; row += 1) {
    const { fields } = meta.kinds[kind[row]];
    if (tables.bodies?.[row]) tables.bodies[row] = [Object.fromEntries(tables.bodies[row].map((value, place) => [fields[place], value]))];
    kind[row] = numbers[kind[row]];
    if (src[row] !== dst[row]) segment.pairs.add(Math.min(src[row], dst[row]) * PLACES + Math.max(src[row], dst[row]));
  }
  tables.breaches = tables.breaches.map((row) => ({ ...row, template: "{text}", values: { text: sentenceText(row) } }));
  if (!SET_WORKLOADS.includes(workload)) return;
  for (const operation of tables.operations) if (Array.isArray(operation.result)) operation.resultText = readText;
}

/** The pairs of nodes that exchange messages in the loaded segments, as `low * PLACES + high` of their indices. */
export function talkingPairs(store) {
  return new Set(store.segments().flatMap(({ pairs }) => [...pairs]));
}

/** The indices of the nodes in `pairs`. */
export function talkingNodes(pairs) {
  return new Set([...pairs].flatMap((pair) => [Math.floor(pair / PLACES), pair % PLACES]));
}

function kindNumber(kinds, title) {
  const known = kinds.findIndex((kind) => kind.title === title);
  return known >= 0 ? known : kinds.push({ kind: title, title, fields: [BODY] }) - 1;
}

/** `this` is an operation. A history can have thousands of large reads, so the text is made only for those that are shown. */
function readText(maxRanges = RANGES_IN_A_LINE) {
  return setText(this.result, maxRanges);
}
