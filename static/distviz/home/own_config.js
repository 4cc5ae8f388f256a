// The home page's way into "Test a config": a drop or a paste anywhere, or a choice of files.

import { chooseFiles, watchArrivals } from "../editor/arrivals.js";
import { openEditor } from "../editor/handover.js";

export function acceptConfigs(section) {
  const { href } = section.querySelector("a");
  // If the page cannot be fetched, the browser shows why.
  const open = async (chosen) => (await openEditor(chosen, {}, href)) || location.assign(href);
  watchArrivals(section, open);
  section.querySelector("button").addEventListener("click", () => chooseFiles(open));
}
