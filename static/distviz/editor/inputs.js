// An INPUT is what a result is computed from: the {base, files, log, conditions} of a DRAFT.

import { listChangedPaths } from "./texts.js";

/** Whether they have the same texts, log and conditions. `input` may be missing. */
export function isSameInput(input, other) {
  return isSameBaseline(input, other) && isSameText(input.files, other.files);
}

/** Whether they differ at most in the edited text. `input` may be missing. */
export function isSameBaseline(input, other) {
  return isSameTraffic(input, other) && input.conditions === other.conditions;
}

/** Whether they have the same log, and the same base to read it with. `input` may be missing. */
export function isSameTraffic(input, other) {
  return Boolean(input) && input.log === other.log && isSameText(input.base, other.base);
}

function isSameText(files, others) {
  return files === others || listChangedPaths(files, others).length === 0;
}
