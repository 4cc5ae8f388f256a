// "Share": the link to a stress test, and its downloads.

import { Copy } from "../controls/copy_button.js";
import { html, useLayoutEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { Dialog } from "./dialog.js";
import { isRunning } from "./transport.js";

/** show(test): takes the new state. requests: see page.js. */
export function ShareDialog({ test, transport, show, requests, close }) {
  const isPrivate = test.visibility === "private";
  const refusal = requests.refusalAt("share");
  const share = () => requests.attempt("share", async () => show(await transport.share(test)));
  const link = useRef(null);
  // "Copy link" replaces the button that had the focus.
  useLayoutEffect(() => link.current.querySelector("button")?.focus(), [isPrivate]);
  const formats = { html: t("Report (HTML)"), csv: "CSV", json: "JSON" };
  return html`<${Dialog} title=${t("Share")} close=${close}><div class="stress-dialog-body">
    <p role="status">${isPrivate ? t("This stress test is private.") : t("Anyone with the link can see this stress test and its scenario.")}</p>
    <div class="row stress-link" ref=${link}>
      ${!isPrivate && html`<${Copy} text=${() => transport.getLink(test)} label=${t("Copy link")} />`}
      ${isPrivate && test.mine && html`<button type="button" class="button primary" onClick=${share}>${icon("link")}${t("Share by link")}</button>`}
    </div>
    <h3>${t("Download")}</h3>
    <div class="row">${Object.entries(formats).map(([format, title]) => html`<button type="button" class="button" disabled=${isRunning(test)}
      onClick=${() => requests.attempt("share", () => transport.download(test, format))}>${icon("save")}${title}</button>`)}</div>
    ${isRunning(test) && html`<p class="field-help">${t("Downloads are available when the stress test has finished.")}</p>`}
    ${refusal && html`<p class="note error" role="alert">${refusal}</p>`}
  </div></${Dialog}>`;
}
