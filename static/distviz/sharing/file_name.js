// Names the files saved from the stage.

import { urlSeconds } from "../lib/format.js";
import { headingOf } from "../lib/node_names.js";

/** A portable file name made of the title, the time and the extension. */
export function fileName(desk, at_ns, extension) {
  return `${headingOf(desk)
    .replace(/[^\p{L}\p{N}]+/gu, "-")
    .replace(/^-|-$/g, "")}-${urlSeconds(at_ns)}s.${extension}`;
}
