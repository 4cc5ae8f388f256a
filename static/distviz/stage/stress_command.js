// The stage's way to a stress test of what it shows.

import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

/** {title, hint, run}, or null. A challenge has none, since the table would solve it; a saved file has no page for it. */
export function stressCommand(desk) {
  const { key } = desk.system;
  const isAvailable = desk.who?.may_create && !desk.reader && !desk.challenge && !desk.blank && (!backend.local || backend.installation);
  if (!isAvailable) return null;
  const run = () => startFromStage(desk);
  if (key === "load_balancer") return { title: t("Stress test"), hint: t("Every strategy against every failure, in one table"), run };
  return key === "architecture" ? { title: t("What breaks it?"), hint: t("Every component against every failure, in one table"), run } : null;
}

async function startFromStage(desk) {
  const lanes = desk.lanes.peek();
  const source = lanes.length > 1 ? { comparison: desk.comparison.peek().id } : { run: lanes[0].run.id };
  if (backend.local) return location.assign(`stress.html#run=${source.comparison ?? source.run}`); // a stage cannot be replaced in place
  try {
    const { startStressTest } = await import("../stress/start.js");
    await startStressTest(source);
  } catch (error) {
    desk.toast(error.message, { bad: true });
  }
}
