// The head of the page: the title, the conditions, and the ways to take the work elsewhere.

import { saveText } from "../controls/file_transfer.js";
import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Conditions } from "./conditions.js";
import { ShareDialog } from "./share_dialog.js";

/** row: the selected one of the result. compare(): opens the strategies, and may reject. */
export function Head({ workspace, row, compare, compareHint }) {
  const { draft, analysis } = workspace.current.value;
  const [isSharing, setSharing] = useState(false);
  const [busy, setBusy] = useState("");
  const tool = (label, work, title) => {
    const click = async () => {
      if (busy) return;
      setBusy(label);
      await workspace.attempt(work);
      setBusy("");
    };
    return html`<button
      type="button"
      class="button"
      title=${title}
      aria-disabled=${busy === label}
      onClick=${click}
    >
      ${label}
    </button>`;
  };
  const download = async () => {
    const { name, text } = await analysis.askPatch();
    if (text) saveText(name, text, "text/x-diff");
    else
      workspace.notices.value = [t("There is no patch yet: the text is the same as the original.")];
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
