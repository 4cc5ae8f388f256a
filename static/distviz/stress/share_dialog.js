// "Share": the link to a stress test or a search for a fix, and its downloads.

import { Copy } from "../controls/copy_button.js";
import { html, useLayoutEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { Dialog } from "./dialog.js";

/**
 * show(test): takes the new state. requests: see page_state.js. texts: {ifPrivate, ifShared,
 * ifRunning}. formats: of the downloads.
 */
export function ShareDialog({ test, transport, show, requests, close, texts, formats }) {
  const isPrivate = test.visibility === "private";
  const refusal = requests.refusalAt("share");
  const share = () => requests.attempt("share", async () => show(await transport.share(test)));
  const link = useRef(null);
  // "Copy link" replaces the button that had the focus.
  useLayoutEffect(() => link.current.querySelector("button")?.focus(), [isPrivate]);
  const titles = { html: t("Report (HTML)"), csv: "CSV", json: "JSON" };
  return html`<${Dialog} title=${t("Share")} close=${close}>
    <div class="stress-dialog-body">
      <p role="status">${isPrivate ? texts.ifPrivate : texts.ifShared}</p>
      <div class="row stress-link" ref=${link}>
        ${
          !isPrivate &&
          html`<${Copy} text=${() => transport.getLink(test)} label=${t("Copy link")} />`
        }
        ${
          isPrivate &&
          test.mine &&
          html`<button type="button" class="button primary" onClick=${share}>
            ${icon("link")}
            ${t("Share by link")}
          </button>`
        }
      </div>
      <h3>${t("Download")}</h3>
      <div class="row">
        ${formats.map(
          (format) => html`<button
            type="button"
            class="button"
            disabled=${isRunning(test)}
            onClick=${() => requests.attempt("share", () => transport.download(test, format))}
          >
            ${icon("save")}
            ${titles[format]}
          </button>`,
        )}
      </div>
      ${isRunning(test) && html`<p class="field-help">${texts.ifRunning}</p>`}
      ${refusal && html`<p class="note error" role="alert">${refusal}</p>`}
    </div>
  </${Dialog}>`;
}
