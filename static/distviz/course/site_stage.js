// Starts the stage of a scenario on the static site (simulator/web/course/site.py).
// Its trace is a file, and its time is in the query.

import { setConceptUrl } from "../lib/concept_links.js";
import { urlSeconds } from "../lib/format.js";
import { EmbeddedFeed } from "../sharing/embedded_feed.js";
import { openProgress } from "./progress.js";
import { fetchTrace } from "./trace_file.js";

/** The page's entry point for `stage`, the module that starts the kernel's stage. */
export function starter(stage) {
  return { start: (root, data, own) => stage.start(root, prepared(data), own) };
}

function prepared(data) {
  openProgress(null);
  setConceptUrl((key) => `concept-${key}.html`);
  for (const link of document.querySelectorAll("a[hreflang]"))
    link.addEventListener("click", () => (link.search = location.search));
  const asked = new URLSearchParams(location.search);
  const concept = Object.hasOwn(data.offers, asked.get("concept")) ? asked.get("concept") : "";
  const at_s = Number(asked.get("t") ?? NaN);
  const t_ns = Number.isFinite(at_s)
    ? Math.max(0, Math.min(data.runs[0].duration_ns, Math.round(at_s * 1e9)))
    : null;
  const address = (at_ns, more) =>
    new URL(
      `?${new URLSearchParams({ ...(concept && { concept }), t: urlSeconds(at_ns), ...more })}`,
      location.href,
    );
  const file = {
    page_data: data,
    traces: [() => fetchTrace(data.trace)],
    explanations: [data.explanations],
    verdicts: [data.verdicts],
  };
  return {
    ...data,
    ...data.offers[concept],
    t_ns,
    asked,
    address,
    feed: (handlers) => new EmbeddedFeed(file, handlers),
  };
}
