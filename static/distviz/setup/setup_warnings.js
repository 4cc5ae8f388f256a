// The server's warnings about the options in a form, such as settings that the chosen
// strategy ignores.

import { html, useEffect, useRef, useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { tn } from "../lib/text.js";
import { Warnings } from "../recordings/reading_note.js";

const DEBOUNCE_MS = 1000;

/**
 * `initial`: the warnings of the saved scenario. `url`: the endpoint that validates a document.
 * A new warning unfolds the list.
 */
export function SetupWarnings({ form, initial, url }) {
  const [warnings, setWarnings] = useState(initial);
  const { config } = form.document.value;
  const checked = useRef(form.base.peek().config);
  useEffect(() => {
    if (!url || config === checked.current || form.problems().length > 0) return undefined;
    const request = new AbortController();
    const timer = setTimeout(async () => {
      checked.current = config;
      try {
        setWarnings(
          (await ask("POST", url, { document: form.document.peek() }, { signal: request.signal }))
            .warnings,
        );
      } catch (error) {
        // a validation error is reported on submission
        if (error.field === undefined && error.name !== "AbortError") throw error;
      }
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [config]);
  if (!warnings?.length) return null;
  const count = tn("{count} warning", "{count} warnings", warnings.length, {
    count: warnings.length,
  });
  return html`<details
    class="setup-warnings"
    open=${warnings.some((warning) => !initial?.includes(warning))}
  >
    <summary><span class="tag unknown">${count}</span></summary>
    <${Warnings} warnings=${warnings} />
  </details>`;
}
