// "Download patch". The server keeps no proxy configuration, so the user chooses the file again.

import { html, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { Dialog } from "../stress/dialog.js";
import { useRequests } from "../stress/page_state.js";
import { Warnings } from "./changes.js";
import { PATCH_FILE, server } from "./transport.js";

export function PatchDialog({ search, fix, close }) {
  const requests = useRequests();
  const [isSaved, setSaved] = useState(false);
  const [needsUpstream, setNeedsUpstream] = useState(false);
  const refusal = requests.refusalAt("patch");
  const submit = (event) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    form.set("key", fix.key);
    setSaved(false);
    requests.attempt("patch", () =>
      server.downloadPatch(search, form).then(
        () => setSaved(true),
        (error) => {
          if (error.field === "upstream") setNeedsUpstream(true);
          throw error;
        },
      ),
    );
  };
  return html`<${Dialog} title=${t("Download patch")} close=${close}>
    <form onSubmit=${submit}>
      <div class="stress-dialog-body">
        <div class="field">
          <label for="fix-file">
            ${t("Your {product} configuration", { product: search.fix.product })}
          </label>
          <input
            class="input fix-file"
            type="file"
            id="fix-file"
            name="file"
            required
            aria-describedby="fix-file-help"
            onChange=${() => setNeedsUpstream(false)}
          />
          <p class="field-help" id="fix-file-help">
            ${t(
              "Choose the file that you imported. distviz never stores it, because it may contain secrets.",
            )}
          </p>
        </div>
        ${
          needsUpstream &&
          html`<div class="field">
            <label for="fix-upstream">${t("Upstream")}</label>
            <input class="input" id="fix-upstream" name="upstream" required />
          </div>`
        }
        ${fix.warnings.length > 0 && html`<${Warnings} texts=${fix.warnings} />`}
        ${refusal && html`<p class="note error" role="alert">${refusal}</p>`}
        ${
          isSaved &&
          html`<p class="note success" role="status">
            ${t("Review the patch, then apply it in the folder of your file:")}${" "}
            <code>patch -p1 ${"<"} ${PATCH_FILE}</code>
          </p>`
        }
      </div>
      <div class="stress-dialog-foot">
        <div class="row">
          <button type="submit" class="button primary" aria-disabled=${Boolean(requests.busy)}>
            ${icon("save")}
            ${t("Download")}
          </button>
        </div>
      </div>
    </form>
  </${Dialog}>`;
}
