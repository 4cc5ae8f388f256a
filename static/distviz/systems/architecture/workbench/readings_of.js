// The live figures of the run on the stage.

import { readingsAt } from "../readings.js";

/**
 * The readings at the readout, or null.
 * A component that calls this is drawn again when they change.
 */
export function readingsOf(desk) {
  const [{ store }] = desk.lanes.value;
  store.revision.value;
  return readingsAt(store, desk.readout.value);
}
