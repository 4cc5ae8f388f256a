// Starts the empty workbench of an interactive site.
// It has nothing to play, so the engine loads while the reader draws.

import { startIn } from "../lib/visit.js";
import { useEngine } from "./backend.js";
import { withEngine } from "./stage_page.js";

export async function start(root, data) {
  const engine = useEngine(data.system.key);
  const { openDiagram } = await import("./unfinished_diagram.js");
  await startIn(root, "stage", withEngine({ ...data, diagram: openDiagram(null) }));
  engine.expect();
}
