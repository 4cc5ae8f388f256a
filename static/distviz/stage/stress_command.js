// The stage's way to a stress test of what it shows, and to the search for a fix.

import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

/**
 * {title, hint, run}, or null.
 * A challenge has none, since the table would solve it; a saved file has no page for it.
 */
export function stressCommand(desk) {
  const { key } = desk.system;
  const isAvailable =
    desk.who?.may_create &&
    !desk.reader &&
    !desk.challenge &&
    !desk.blank &&
    (!backend.local || backend.installation);
  if (!isAvailable) return null;
  const run = () => startFromStage(desk);
  if (key === "load_balancer")
    return {
      title: t("Stress test"),
      hint: t("Every strategy against every failure, in one table"),
      run,
    };
  return key === "architecture"
    ? {
        title: t("What breaks it?"),
        hint: t("Every component against every failure, in one table"),
        run,
      }
    : null;
}

/** {title, hint, run}, or null. The search needs a server. */
export function fixCommand(desk) {
  if (backend.local || !stressCommand(desk)) return null;
  const run = () => startOnServer(desk, "/api/fixes/");
  return {
    title: t("Find a fix"),
    hint: t("Search for the smallest changes that meet the SLO"),
    run,
  };
}

/** Whether the report of a run calls for a fix. */
export function isFailing(report) {
  return ["violation", "failure", "warning"].includes(report?.severity);
}

function findSource(desk) {
  const lanes = desk.lanes.peek();
  return lanes.length > 1 ? { comparison: desk.comparison.peek().id } : { run: lanes[0].run.id };
}

function startFromStage(desk) {
  if (!backend.local) return startOnServer(desk);
  const source = findSource(desk);
  // a stage cannot be replaced in place
  location.assign(`stress.html#run=${source.comparison ?? source.run}`);
}

async function startOnServer(desk, route) {
  try {
    const { startStressTest } = await import("../stress/start.js");
    await startStressTest(findSource(desk), route);
  } catch (error) {
    desk.toast(error.message, { bad: true });
  }
}
