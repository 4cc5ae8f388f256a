// Starts the stage of a scenario on an interactive site.
// It plays its recording, and loads the engine only for what the reader does.

import { fetchTrace } from "../course/trace_file.js";
import { useEngine } from "./backend.js";
import { withEngine } from "./stage_page.js";

/** The page's entry point for `stage`, the module that starts the kernel's stage. */
export function starter(stage) {
  return { start: (root, data, own) => stage.start(root, prepared(data), own) };
}

function prepared(data) {
  useEngine(data.system.key);
  const concept = new URLSearchParams(location.search).get("concept");
  const recording = {
    page_data: data,
    traces: [() => fetchTrace(data.trace)],
    explanations: [data.explanations],
    verdicts: [data.verdicts],
  };
  return withEngine(
    { ...data, ...data.offers[Object.hasOwn(data.offers, concept) ? concept : ""] },
    recording,
  );
}
