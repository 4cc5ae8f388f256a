// The other choice on the same traffic: a Comparison of what is on the stage with something else, opened at this moment.

import { urlSeconds } from "../lib/format.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";

/** What can be tried beside the one Run on the stage: [{title, config: what differs}], the best first; [] in a Comparison.
 *  `desk.trial`: {scenario, document, lanes, suggested} as the page gives it (simulator/web/runs/comparison_lanes.py). */
export function trials(desk) {
  if (!desk.trial || desk.lanes.value.length > 1 || !desk.who.may_create) return [];
  const { lanes, suggested } = desk.trial;
  const { config } = desk.lanes.value[0].run;
  const cured = config.faulty && config.faulty !== "none" ? [{ title: t("Without the bug"), config: { faulty: "none" } }] : [];
  if (!suggested && desk.system.kernel === "actors") return cured; // its first option need not be what matters
  const others = lanes.filter((lane) => !within(lane.config, config));
  return [...cured, ...(suggested ? others.reverse() : others)]; // a scenario ends with what does best
}

/** Start it, and go there. */
export async function tryOut(desk, other) {
  const { config } = desk.lanes.peek()[0].run;
  const own = desk.trial.lanes.find((lane) => within(lane.config, config)) ?? { title: t("Original setup"), config: {} };
  try {
    const made = await compared(desk, [own, other]);
    location.assign(`/compare/${made.id}/?t=${urlSeconds(desk.cursor.peek())}&play=1`);
  } catch (error) {
    desk.toast(error.message, { bad: true });
  }
}

/** A new Comparison of what is on the stage: the same seed and Actions, with `lanes`. */
export function compared(desk, lanes) {
  const [{ run }] = desk.lanes.peek();
  const { scenario, document } = desk.trial;
  const given = scenario && !run.journal.length ? { scenario, seed: run.seed }
    : { document: { ...document, seed: run.seed, actions: [...(document.actions ?? []), ...run.journal].sort((a, b) => a.at_ns - b.at_ns) } };
  return ask("POST", "/api/comparisons/", { ...given, lanes });
}

/** Whether `config` says all that `part` says. */
function within(part, config) {
  if (part === null || typeof part !== "object") return part === config;
  return config !== null && typeof config === "object" && Object.entries(part).every(([name, value]) => within(value, config[name]));
}
