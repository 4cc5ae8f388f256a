// The page without a configuration: ways to bring one, the samples, and earlier drafts.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t, tn } from "../lib/text.js";
import { chooseFiles, listPasted } from "./arrivals.js";
import { compareLines } from "./differences.js";

/** samples: {name of a proxy: [{path, url}]}. isLocal: the page has no server. */
export function EmptyState({ workspace, samples, isLocal }) {
  const log = workspace.current.value.draft.log.value;
  const add = (chosen) => workspace.add(chosen);
  // A phone's keyboard pastes without a paste event.
  const type = ({ target, isComposing }) =>
    !isComposing && target.value.trim() && add(listPasted(target.value));
  return html`<div class="config-start">
    <section class="config-card config-welcome" aria-labelledby="config-welcome">
      <h2 id="config-welcome">${t("See what a change does before you deploy it")}</h2>
      <p>
        ${t("Edit your proxy's configuration or your Kubernetes manifests. As you type, they are tested against deploys, crashes, slow servers, errors and load spikes, and compared with the original.")}
      </p>
      ${
        log &&
        html`<p class="note info" role="status">
          ${t("{name} is ready. Now add the configuration that wrote it.", { name: log.name })}
        </p>`
      }
      <div class="config-drop">
        <textarea
          data-takes-paste
          aria-label=${t("Paste a configuration")}
          placeholder=${t("Paste a configuration or manifests here, or drop files, a folder or an access log")}
          spellcheck=${false}
          autocapitalize="off"
          onInput=${type}
        ></textarea>
        <div class="row">
          <button type="button" class="button primary" onClick=${() => chooseFiles(add)}>
            ${t("Choose files")}
          </button>
          <button type="button" class="button" onClick=${() => chooseFiles(add, { isFolder: true })}>
            ${t("Choose a folder")}
          </button>
        </div>
      </div>
      <div class="row config-samples" role="group" aria-labelledby="config-samples">
        <span id="config-samples">${t("Or take a sample:")}</span>
        ${Object.entries(samples).map(
          ([name, sources]) => html`<button
            type="button"
            class="button"
            translate="no"
            onClick=${() => workspace.addSample(sources)}
          >
            ${name}
          </button>`,
        )}
      </div>
      <p class="field-help">
        ${
          isLocal
            ? t("Everything runs in this browser. No file is sent anywhere.")
            : t("The server simulates your files in memory and stores no configuration text.")
        }
      </p>
    </section>
    <${EarlierDrafts} workspace=${workspace} />
  </div>`;
}

function EarlierDrafts({ workspace }) {
  const records = workspace.earlier.value;
  if (records.length === 0) return null;
  return html`<section class="config-card config-earlier" aria-labelledby="config-earlier">
    <h2 id="config-earlier">${t("Latest drafts in this browser")}</h2>
    <ul>
      ${records.map((record) => {
        const names = [...Object.keys(record.files).slice(0, 3), record.logName].filter(Boolean);
        return html`<li key=${record.id}>
          <button
            type="button"
            class="config-link"
            translate="no"
            onClick=${() => workspace.openEarlier(record.id)}
          >
            ${names.join(", ")}
          </button>
          <span>${describeDraft(record)}</span>
          <button
            type="button"
            class="button quiet icon danger"
            aria-label=${t("Delete {name}", { name: names[0] })}
            onClick=${() => workspace.removeEarlier(record.id)}
          >
            ${icon("close")}
          </button>
        </li>`;
      })}
    </ul>
  </section>`;
}

function describeDraft({ base, files, saved_at }) {
  const count = Object.entries(files)
    .map(([path, text]) => compareLines(base[path] ?? "", text).count)
    .reduce((sum, one) => sum + one, 0);
  const style = { dateStyle: "medium", timeStyle: "short" };
  const date = new Date(saved_at).toLocaleString(document.documentElement.lang, style);
  return count ? `${tn("{count} line changed", "{count} lines changed", count)} · ${date}` : date;
}
