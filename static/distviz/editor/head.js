// The head of the page: the title, the conditions, and the ways to take the work elsewhere.

import { saveBlob } from "../controls/file_transfer.js";
import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Conditions } from "./conditions.js";
import { askOnce } from "./connection.js";
import { ShareDialog } from "./share_dialog.js";

/** row: the selected one of the result. compare(): opens the strategies, and may reject. */
export function Head({ workspace, row, compare, compareHint }) {
  const { draft } = workspace.current.value;
  const [isSharing, setSharing] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const tool = (label, work, title) => {
    const click = async () => {
      if (isBusy) return;
      setBusy(true);
      await workspace.attempt(work);
      setBusy(false);
    };
    return html`<button
      type="button"
      class="button"
      title=${title}
      aria-disabled=${isBusy}
      onClick=${click}
    >
      ${label}
    </button>`;
  };
  const download = async () => {
    const { brought, files } = draft.state.value;
    const { patch } = await askOnce(workspace.connection, "patch", { brought, files });
    const bytes = Uint8Array.from(atob(patch.content), (character) => character.charCodeAt(0));
    if (bytes.length > 0) saveBlob(patch.name, new Blob([bytes], { type: "text/x-diff" }));
    else workspace.notices.value = [t("There is no patch yet: the text is as you brought it.")];
  };
  return html`<header class="stress-head config-head">
    <h1>${t("Test a configuration")}</h1>
    <${Conditions} workspace=${workspace} row=${row} />
    <span class="row config-tools">
      <button type="button" class="button quiet" onClick=${() => workspace.startOver()}>
        ${t("Start over")}
      </button>
      ${tool(t("Compare strategies"), compare, compareHint)}
      ${tool(t("Download patch"), download)}
      <button type="button" class="button" aria-haspopup="dialog" onClick=${() => setSharing(true)}>
        ${t("Share")}
      </button>
    </span>
    ${isSharing && html`<${ShareDialog} draft=${draft} close=${() => setSharing(false)} />`}
  </header>`;
}

export function Notices({ workspace }) {
  const notices = workspace.notices.value;
  return html`<div class="config-notices" role="status">
    ${
      notices.length > 0 &&
      html`<p class="note warning">
        ${notices.join(" ")}${" "}
        <button type="button" class="config-link" onClick=${() => (workspace.notices.value = [])}>
          ${t("Close")}
        </button>
      </p>`
    }
    ${
      workspace.isUnsaved.value &&
      html`<p class="note warning">
        ${t("This browser's storage is blocked or full, so a reload loses your edit.")}
      </p>`
    }
  </div>`;
}
