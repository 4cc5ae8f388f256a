// Performs the last beat's call to action: an action, a comparison or a switch to another view.

import { pageOf } from "../sharing/link.js";
import { createComparison } from "../stage/alternatives.js";

/** Whether the call to action is available on this stage. */
export function possible(desk, { view }) {
  if (desk.readOnly) return Boolean(view) && view !== "hunt";
  return view !== "hunt" || Boolean(desk.scenario?.hunt_url);
}

/**
 * Performs the call to action of `beat`.
 * An action is applied at its own time, and playback continues from there.
 */
export async function perform(desk, acting, beat) {
  const { action, compare, view } = beat.turn;
  const concept = desk.story.concept?.key;
  if (compare)
    return location.assign(
      pageOf(
        null,
        (await createComparison(desk, compare)).id,
        concept ? `?concept=${concept}` : "",
      ),
    );
  if (view === "hunt") return location.assign(desk.scenario.hunt_url);
  if (view) return (desk.tab.value = view);
  desk.pause();
  desk.seek(action.at_ns ?? beat.at_ns);
  acting.act(action);
  if (desk.acting.peek()) desk.play(); // the cursor waits for the branch
}
