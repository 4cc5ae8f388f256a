// What is said while nobody is there to compute something.

import { t } from "./text.js";

export function unattended() {
  return t("No worker is responding. This will resume automatically when one becomes available.");
}
