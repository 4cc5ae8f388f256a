// Reads the JSON files that an interactive site has beside its pages.

import { Refusal } from "../lib/rest.js";
import { t } from "../lib/text.js";

/** Throws Refusal if the file is missing or is not JSON, such as a host's error page. */
export async function dataFile(name) {
  const content = await fetch(name)
    .then((response) => response.ok && response.json())
    .catch(() => null);
  if (!content)
    throw new Refusal(
      t("{file} could not be loaded. Check your connection and reload the page.", { file: name }),
    );
  return content;
}
