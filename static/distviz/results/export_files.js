// The buttons for a run's exports.
// A server streams them; without one, the engine in the browser computes them on a click.

import { saveBlob } from "../controls/file_transfer.js";
import { isSolved } from "../course/progress.js";
import { html, useState } from "../lib/html.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

export function ExportFiles({ desk, run }) {
  const [{ busy, error }, setState] = useState({});
  const files = [
    ...desk.kernel.files(run),
    [`/api/runs/${run.id}/document.json`, t("everything (JSON)")],
  ];
  if (!backend.local)
    return files.map(
      ([url, label]) => html`<a key=${url} class="button small" href=${url} download>${label}</a>`,
    );
  const save = async (url, label) => {
    setState({ busy: label });
    const response = await backend.fetch(
      desk.challenge && isSolved(desk.challenge.key) ? `${url}?solved=yes` : url,
    );
    if (response.ok) saveBlob(fileName(run, url), await response.blob());
    setState(response.ok ? {} : await response.json());
  };
  return html`
    ${files.map(
      ([url, label]) => html`<button
        type="button"
        key=${url}
        class="button small"
        aria-disabled=${Boolean(busy)}
        onClick=${() => busy || save(url, label)}
      >
        ${label}
      </button>`,
    )}
    ${
      busy &&
      html`<p class="note" role="status" ref=${reveal}>
        ${t("Running the simulation again to export {file}…", { file: busy })}
      </p>`
    }
    ${error && html`<p class="note error" role="alert" ref=${reveal}>${error}</p>`}
  `;
}

/** The buttons are at the end of the Results, so a note below them is often out of view. */
function reveal(note) {
  note?.scrollIntoView({ block: "nearest" });
}

/** Like a server's, with the start of the digest in place of the id, which is a whole link here. */
function fileName({ system, summary, engine_version }, url) {
  const [name, suffix] = url.split("/").at(-1).split(".");
  return `distviz-${system}-${summary.digest.slice(0, 8)}-${name}-engine-${engine_version}.${suffix}`;
}
