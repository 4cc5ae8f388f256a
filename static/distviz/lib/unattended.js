// The message shown while no worker is available.

import { t } from "./text.js";

export function unattended() {
  return t("No worker is responding. This will resume automatically when one becomes available.");
}
