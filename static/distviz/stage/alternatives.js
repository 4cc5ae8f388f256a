// Compares the run on the stage with an alternative configuration on the same traffic, opened at
// the current moment.

import { urlSeconds } from "../lib/format.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { pageOf } from "../sharing/link.js";

/**
 * The alternatives to the run on the stage, best first: [{title, config: the differing options,
 * own?: the run's lane}]; [] in a comparison.
 * `desk.trial`: {scenario, document, lanes, suggested} from the page data
 * (simulator/web/runs/comparison_lanes.py).
 */
export function alternatives(desk) {
  if (!desk.trial || desk.lanes.value.length > 1 || !desk.who.may_create) return [];
  const { lanes, suggested } = desk.trial;
  const { config } = desk.lanes.value[0].run;
  const withoutBug =
    config.faulty && config.faulty !== "none"
      ? [
          {
            title: t("Without the bug"),
            config: { faulty: "none" },
            own: { title: t("With the bug"), config: {} },
          },
        ]
      : [];
  // its first option may be irrelevant
  if (!suggested && desk.system.kernel === "actors") return withoutBug;
  const others = lanes.filter((lane) => !isSubset(lane.config, config));
  // a written scenario lists its best lane last
  return [...withoutBug, ...(suggested && !desk.trial.document.proxy ? others.reverse() : others)];
}

/** Starts the comparison and navigates to it. */
export async function compareWith(desk, { own: named, ...other }) {
  const { config } = desk.lanes.peek()[0].run;
  const own = named ??
    desk.trial.lanes.find((lane) => isSubset(lane.config, config)) ?? {
      title: t("Original setup"),
      config: {},
    };
  try {
    const created = await createComparison(desk, [own, other]);
    location.assign(pageOf(null, created.id, `?t=${urlSeconds(desk.cursor.peek())}&play=1`));
  } catch (error) {
    desk.toast(error.message, { bad: true });
  }
}

/** Creates a comparison of `lanes` with the seed and actions of the run on the stage. */
export function createComparison(desk, lanes) {
  const [{ run }] = desk.lanes.peek();
  const { scenario, document } = desk.trial;
  const source =
    scenario && !run.journal.length
      ? { scenario, seed: run.seed }
      : {
          document: {
            ...document,
            seed: run.seed,
            actions: [...(document.actions ?? []), ...run.journal].sort(
              (a, b) => a.at_ns - b.at_ns,
            ),
          },
        };
  return ask("POST", "/api/comparisons/", { ...source, lanes });
}

/** Whether `part` is a deep subset of `config`. */
function isSubset(part, config) {
  if (part === null || typeof part !== "object") return part === config;
  if (Array.isArray(part) && part.length !== config?.length) return false;
  return (
    config !== null &&
    typeof config === "object" &&
    Object.entries(part).every(([name, value]) => isSubset(value, config[name]))
  );
}
