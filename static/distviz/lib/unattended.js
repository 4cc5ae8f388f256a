// The message shown while no worker is available.

import { t } from "./text.js";

export function unattended() {
  return t(
    "No worker is responding. The computation will resume automatically when a worker becomes available.",
  );
}
