// The page of the repeats of a run or comparison with other seeds.

import { html, render } from "../lib/html.js";
import { Unfinished, useRepeats } from "../results/repeats.js";
import { Report } from "../results/report.js";

function Page({ first, colours }) {
  const [{ repeats, error }] = useRepeats(first);
  return html`<div class="stack repeats-page">
    ${repeats?.report && html`<${Report} report=${repeats.report} colours=${colours} />`}
    <${Unfinished} repeats=${repeats} error=${error} />
  </div>`;
}

export function start(root, { repeats, colours }) {
  render(html`<${Page} first=${repeats} colours=${colours} />`, root.querySelector("#repeats"));
}
