// The list of scenarios to compare, on an interactive site.

import { start as startChoice } from "../home/choose.js";
import { useEngine } from "./backend.js";

export function start(root) {
  useEngine(null); // for the search's links to the concept pages; it loads nothing
  startChoice(root);
}
