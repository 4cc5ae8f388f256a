// What the palette of the stage offers for challenges.

import { t } from "../lib/text.js";

/** As the list in stage/commands.js has them: [key, keys, title, run]. */
export function challengeCommands(desk) {
  const [{ run }] = desk.lanes.peek();
  if (desk.readOnly || !desk.who?.may_create || desk.comparison.peek() || run.state !== "done") return [];
  return [["challenge-new", [], t("Create a challenge from this run"), () => location.assign(`/challenges/new/?run=${run.id}`)]];
}
