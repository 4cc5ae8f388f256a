// Command palette entries for challenges.

import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

/** Commands in the format of stage/commands.js: [key, keys, title, run]. */
export function challengeCommands(desk) {
  const [{ run }] = desk.lanes.peek();
  if (
    desk.readOnly ||
    backend.local ||
    !desk.who?.may_create ||
    desk.comparison.peek() ||
    run.state !== "done" ||
    run.recorded
  )
    return [];
  return [
    [
      "challenge-new",
      [],
      t("Create a challenge from this run"),
      () => location.assign(`/challenges/new/?run=${run.id}`),
    ],
  ];
}
