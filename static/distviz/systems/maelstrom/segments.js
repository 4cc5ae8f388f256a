// Adapts the segments of a test to the stage as they are decoded.

import { CLIENT, homeOf } from "./cluster.js";
import { isSameSentence, jsonLine, sentenceText, setText } from "./program_text.js";

/**
 * The name of a message's only field, which holds its body.
 * It is empty, so that tooltips show just the body.
 */
export const BODY = "";
export const PLACES = 65536;

const SET_WORKLOADS = ["broadcast", "g-set"];
const RANGES_IN_A_LINE = 8;
const RANGE_LENGTH = 14;

/**
 * Changes `segment` in place. A run numbers its message kinds as they appear, and has one for each
 * combination of type and fields. They become one kind for each type, which is added to `kinds`, so
 * the numbers hold for all runs on the stage.
 * `checks`: those of the summary, which have the translations of violations.
 */
export function adaptSegment(segment, kinds, { workload, nodes }, checks = []) {
  const { tables, meta } = segment;
  const numbers = [];
  const { kind, src, dst } = tables.messages;
  segment.pairs = new Set();
  for (let row = 0; row < kind.length; row += 1) {
    const { title, fields } = meta.kinds[kind[row]];
    if (tables.bodies?.[row])
      tables.bodies[row] = [
        Object.fromEntries(tables.bodies[row].map((value, place) => [fields[place], value])),
      ];
    numbers[kind[row]] ??= kindNumber(kinds, title);
    kind[row] = numbers[kind[row]];
    if (src[row] !== dst[row])
      segment.pairs.add(Math.min(src[row], dst[row]) * PLACES + Math.max(src[row], dst[row]));
  }
  tables.breaches = tables.breaches.map((row) => ({
    ...row,
    template: "{text}",
    values: { text: sentenceText(translated(row, checks)) },
  }));
  for (const operation of tables.operations) {
    operation.server = nodes[homeOf({ id: operation.client, role: CLIENT }, nodes.length)];
    if (SET_WORKLOADS.includes(workload) && Array.isArray(operation.result))
      operation.resultText = readText;
    if (workload === "kafka" && operation.result && typeof operation.result === "object")
      operation.resultText = resultJson;
  }
}

/** The pairs [low, high] of the indices of nodes that exchange messages in the loaded segments. */
export function talkingPairs(store) {
  const keys = new Set();
  for (const { pairs } of store.segments()) for (const key of pairs) keys.add(key);
  return [...keys].sort((a, b) => a - b).map((key) => [Math.floor(key / PLACES), key % PLACES]);
}

function translated(row, checks) {
  return checks.find((check) => isSameSentence(check, row)) ?? row;
}

function kindNumber(kinds, title) {
  const known = kinds.findIndex((kind) => kind.title === title);
  return known >= 0 ? known : kinds.push({ kind: title, title, fields: [BODY] }) - 1;
}

/**
 * `this` is an operation.
 * A history can have thousands of large reads, so the text is made only for those that are shown.
 */
function readText(maxRanges = RANGES_IN_A_LINE) {
  return setText(this.result, maxRanges);
}

/** Like `readText`, and about as long. */
function resultJson(maxRanges = RANGES_IN_A_LINE) {
  const text = jsonLine(this.result);
  return text.length > maxRanges * RANGE_LENGTH
    ? `${text.slice(0, maxRanges * RANGE_LENGTH)}…`
    : text;
}
