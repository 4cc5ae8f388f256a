// "Share": shows all that a link will hold, and then copies it.

import { copied } from "../lib/clipboard.js";
import { html, useEffect, useMemo, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { Dialog } from "../stress/dialog.js";
import { listStated } from "./conditions.js";
import { selectShared, writeLink } from "./link.js";
import { listChangedPaths } from "./texts.js";

export function ShareDialog({ draft, close }) {
  const [hasComments, setHasComments] = useState(true);
  const [link, setLink] = useState(""); // empty while it is written, null if too long
  const [status, setStatus] = useState("");
  const state = draft.state.value;
  const shared = useMemo(() => selectShared(state, hasComments), [state, hasComments]);
  useEffect(() => {
    let isLatest = true;
    writeLink(state, hasComments).then((url) => isLatest && setLink(url));
    return () => (isLatest = false);
  }, [shared]);
  const toggleComments = () => {
    setHasComments(!hasComments);
    setLink("");
    setStatus("");
  };
  const copy = async () =>
    setStatus((await copied(link)) ? t("Copied.") : t("Copy the link from the field."));
  return html`<${Dialog} title=${t("Share")} size="wide" close=${close}>
    <div class="stress-dialog-body config-share">
      <p class="note warning">
        ${t("Configurations can hold passwords, tokens and internal host names. Anyone who has the link can read all of the text below.")}
      </p>
      <p>
        ${t("The text is in the link itself, so no server stores it. The log is not included: the reader gets example traffic, and may see other numbers.")}${" "}
        ${t("The values of Kubernetes Secrets are replaced with placeholders.")}
      </p>
      <label class="check">
        <input type="checkbox" checked=${!hasComments} onChange=${toggleComments} />
        ${t("Leave out comments")}
      </label>
      <${Contents} ...${shared} />
    </div>
    <div class="stress-dialog-foot">
      ${
        link === null
          ? html`<p class="note error" role="alert">
              ${t("These files are too long for a link. Remove some, or download the patch.")}
            </p>`
          : html`<div class="config-share-link">
              <input
                class="input"
                readonly
                aria-label=${t("Link")}
                value=${link}
                onFocus=${({ target }) => target.select()}
              />
              <button type="button" class="button primary" disabled=${!link} onClick=${copy}>
                ${icon("link")}${t("Copy link")}
              </button>
              <span role="status">${status}</span>
            </div>`
      }
    </div>
  </${Dialog}>`;
}

function Contents({ base, files, conditions }) {
  const changed = listChangedPaths(base, files);
  const texts = Object.keys(files).flatMap((name) =>
    changed.includes(name)
      ? [
          [t("{name}, edited", { name }), files[name]],
          [t("{name}, original", { name }), base[name] ?? ""],
        ]
      : [[name, files[name]]],
  );
  return html`<div class="config-shared" tabindex="0" role="region" aria-label=${t("In the link")}>
    ${listStated(conditions).map(([name, value]) => html`<p>${t("{name}: {value}", { name, value })}</p>`)}
    ${texts.map(([title, text]) => html`<h3>${title}</h3><pre translate="no">${text}</pre>`)}
  </div>`;
}
