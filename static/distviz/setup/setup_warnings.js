// The server's warnings about the options in a form, such as settings that the chosen
// strategy ignores.

import { html } from "../lib/html.js";
import { markOutdated } from "../lib/outdated.js";
import { ask } from "../lib/rest.js";
import { useResult } from "../lib/results.js";
import { tn } from "../lib/text.js";
import { Warnings } from "../recordings/reading_note.js";

const DEBOUNCE_MS = 1000;

/**
 * `initial`: the warnings of the saved scenario. `url`: the endpoint that validates a document.
 * A new warning unfolds the list.
 */
export function SetupWarnings({ form, initial, url }) {
  const document = form.document.value;
  const check = (signal) => ask("POST", url, { document }, { signal });
  // A validation error is reported on submission.
  const { value, isOutdated } = useResult(
    document.config,
    url && form.problems().length === 0 ? check : null,
    {
      first: { input: form.base.peek().config, value: { warnings: initial } },
      delay_ms: DEBOUNCE_MS,
    },
  );
  const { warnings } = value;
  if (!warnings?.length) return null;
  const count = tn("{count} warning", "{count} warnings", warnings.length, {
    count: warnings.length,
  });
  return html`<details
    class="setup-warnings"
    ...${markOutdated(isOutdated)}
    open=${warnings.some((warning) => !initial?.includes(warning))}
  >
    <summary><span class="tag unknown">${count}</span></summary>
    <${Warnings} warnings=${warnings} />
  </details>`;
}
