// The page "Test a config" on an interactive site. The engine starts at once, while the reader is
// still choosing a file.

import { mountEditor } from "../editor/page.js";
import { useEngine } from "./backend.js";
import { connectLocally } from "./editor_connection.js";

export function start(root) {
  const connection = connectLocally(useEngine("load_balancer"));
  mountEditor(root.querySelector("#config-editor"), { connection });
}
