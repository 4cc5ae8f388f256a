// Marks numbers that are estimates at the cursor.

import { t } from "../lib/text.js";

/** The text `value`, prefixed with "about" unless it is exact. */
export function about(value, sure) {
  return sure ? value : t("about {value}", { value });
}
