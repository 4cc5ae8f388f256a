// Names the files saved from the stage.

import { urlSeconds } from "../lib/format.js";
import { titleOf } from "./slide.js";

/** A portable file name made of the title, the time and the extension. */
export function fileName(desk, at_ns, extension) {
  return `${titleOf(desk)
    .replace(/[^\p{L}\p{N}]+/gu, "-")
    .replace(/^-|-$/g, "")}-${urlSeconds(at_ns)}s.${extension}`;
}
