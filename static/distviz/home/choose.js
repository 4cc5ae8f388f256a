// Scenario picker for pages that start from a scenario.

import { keepFiltering } from "./catalogue.js";

export function start(root) {
  keepFiltering(root.querySelector(".catalogue"));
}
