// Starts the stage in a saved HTML file.
// All data is embedded, and the current time is in the URL fragment.

import { urlSeconds } from "../lib/format.js";
import { EmbeddedFeed } from "./embedded_feed.js";
import { isInline, startInline } from "./inline_frame.js";
import { setConceptUrl } from "../lib/concept_links.js";

setConceptUrl(null); // a file has no course beside it

/** `start`: the entry point of the kernel's stage; `own`: the system's module, if it has one. */
export function open(start, own) {
  const file = globalThis.distvizFile;
  const asked = new URLSearchParams(location.hash.slice(1));
  const { page_data: data } = file;
  const at_s = Number(asked.get("t") ?? NaN);
  const t_ns = Number.isFinite(at_s)
    ? Math.max(0, Math.min(data.runs[0].duration_ns, Math.round(at_s * 1e9)))
    : (file.at_ns ?? null);
  const address = (at_ns, more) => {
    // read again: it may just have been changed, before the reload
    const lang = new URLSearchParams(location.hash.slice(1)).get("lang");
    const params = new URLSearchParams({ ...(lang && { lang }), t: urlSeconds(at_ns), ...more });
    return new URL(`#${params}`, location.href);
  };
  const feed = (handlers) => new EmbeddedFeed(file, handlers);
  const begin = (more) =>
    start(
      document.getElementById("stage"),
      { ...data, t_ns, asked, address, language: file.language, feed, ...more },
      own,
    );
  // the language is the browser's, and the theme the notebook's
  if (isInline) return startInline(() => begin({ inline: true }));
  begin({ languages: file.languages });
  // the user edited the URL or followed a link to another moment
  addEventListener("hashchange", () => location.reload());
}
