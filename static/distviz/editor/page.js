// The page "Test a config". Nothing below it knows whether a server or the browser answers.

import { html, render } from "../lib/html.js";
import { t } from "../lib/text.js";
import { watchArrivals } from "./arrivals.js";
import { Columns } from "./columns.js";
import { connect } from "./connection.js";
import { EmptyState } from "./empty_state.js";
import { Notices } from "./head.js";
import { hasLink } from "./link.js";
import { Workspace } from "./workspace.js";

export function start(root) {
  mountEditor(root.querySelector("#config-editor"), { connection: connect() });
}

/**
 * element: #config-editor of templates/editor.html. connection: see connection.js; it is closed
 * when another page is shown in place of this one.
 */
export async function mountEditor(element, { connection }) {
  const samples = listSamples(element);
  const workspace = new Workspace(connection);
  const followLink = () => hasLink() && workspace.followLink();
  await workspace.start();
  element.replaceChildren();
  element.dataset.dropHint = t("Drop files, a folder or an access log");
  const isLocal = "local" in element.dataset;
  render(html`<${Page} ...${{ workspace, samples, isLocal }} />`, element);
  watchArrivals(element, (chosen) => workspace.add(chosen));
  addEventListener("hashchange", followLink);
  const leave = () => {
    removeEventListener("hashchange", followLink);
    render(null, element);
    workspace.close();
    connection.close();
  };
  document.addEventListener("distviz:shown", leave, { once: true });
}

function Page({ workspace, samples, isLocal }) {
  const { draft, key } = workspace.current.value;
  if (!draft.isEmpty.value) return html`<${Columns} key=${key} workspace=${workspace} />`;
  return html`<header class="stress-head"><h1>${t("Test a configuration")}</h1></header>
    <${Notices} workspace=${workspace} />
    <${EmptyState} ...${{ workspace, samples, isLocal }} />`;
}

/** {name of a proxy: [{path, url}]}. The template has the URLs, which may be hashed. */
function listSamples(element) {
  const samples = {};
  for (const { dataset, download, href } of element.querySelectorAll("[data-sample]"))
    (samples[dataset.sample] ??= []).push({ path: download, url: href });
  return samples;
}
