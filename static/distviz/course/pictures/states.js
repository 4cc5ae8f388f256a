// What holds at a given time, and the words for it.

import { t } from "../../lib/text.js";

const BLANK = { health: "up", text: "", tone: "plain", cells: [] };
const LINGER_SHARE = 0.12;
const HEALTH = {
  down: () => t("crashed"),
  paused: () => t("paused"),
  removed: () => t("removed"),
  starting: () => t("starting"),
  draining: () => t("draining"),
  off: () => t("not running"),
};

export const latest = (changes, t_ms) => changes.findLast((change) => change.at_ms <= t_ms);
export const frameAt = (scene, t_ms) => latest(scene.frames, t_ms) ?? scene.frames[0];
export const stateAt = (node, t_ms) => ({
  ...BLANK,
  ...(latest(node.states, t_ms) ?? node.states[0]),
});
export const presentAt = (nodes, t_ms) =>
  nodes.filter((node) => stateAt(node, t_ms).health !== "absent");
export const healthWord = ({ health }) => HEALTH[health]?.() ?? "";
export const healthTone = ({ health }) =>
  ({ down: "failed", paused: "unknown" })[health] ?? "muted";
export const progress = (t_ms, from_ms, until_ms) =>
  until_ms > from_ms ? Math.min(1, (t_ms - from_ms) / (until_ms - from_ms)) : 1;

/** The opacity of something that appears at `at_ms` and fades soon after. */
export function lingering(t_ms, at_ms, time) {
  const age = (t_ms - at_ms) / ((time.until_ms - time.from_ms) * LINGER_SHARE);
  return age >= 0 && age < 1 ? Math.min(1, 3 - 3 * age) : 0;
}

/** "name: a, b", without the empty details. */
export function detailed(name, details) {
  const value = details.filter(Boolean).join(t(", "));
  return value ? t("{name}: {value}", { name, value }) : name;
}

/** Each text once, with its count if it is repeated. */
export function tallied(texts) {
  const counts = new Map();
  for (const words of texts) counts.set(words, (counts.get(words) ?? 0) + 1);
  return [...counts].map(([words, count]) => (count > 1 ? `${words} × ${count}` : words));
}

/**
 * A cell in words.
 * Its colour and filling are explained by the legend, if only one item of that fits.
 */
export function describeCell(cell, legend) {
  const filled = legend.filter((item) => item.filled === cell.filled),
    toned = filled.filter((item) => item.tone === cell.tone);
  const fitting = toned.length || filled.length === legend.length ? toned : filled;
  const meaning = fitting.length === 1 ? fitting[0].text : !cell.filled && t("hollow");
  const notes = [cell.note, meaning].filter(Boolean).join(t(", "));
  return cell.label && notes ? `${cell.label} (${notes})` : cell.label || notes || t("filled");
}

export function describeNode(node, t_ms, legend, more = []) {
  const state = stateAt(node, t_ms),
    ofCells = legend.filter((item) => item.shape === "cell");
  return detailed(node.label, [
    healthWord(state),
    state.text,
    ...state.cells.map((cell) => describeCell(cell, ofCells)),
    ...more,
  ]);
}
