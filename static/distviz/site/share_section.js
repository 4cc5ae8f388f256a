// The Share dialog's links on a stage without a server.

import { html, useEffect, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { LinkField } from "../sharing/share_tools.js";

/** Some chat and mail programs cut off longer links. */
const SAFE_LENGTH = 2000;

/** `files`: the section for saving files. */
export function ShareSection({ desk, files }) {
  if (desk.sharing.isProgram)
    return html`<${ProgramLink} run=${desk.lanes.value[0].run.id} />${files}`;
  const [link, onServer] = [desk.sharing.link(), desk.sharing.onServer()];
  return html`
    <section>
      <h3>${t("Link to this moment")}</h3>
      <${LinkField} address=${link.href} label=${t("Link to this moment")} />
      <p class="small quiet-text">
        ${t(
          "The link itself holds the scenario, its options, the seed and the actions. Nothing is uploaded.",
        )}${" "}
        ${audience(link)}
      </p>
      ${
        desk.workbench?.hasErrors &&
        html`<p class="note warning">
          ${t("Your last edit is not running, so the link and the files hold the run before it.")}
        </p>`
      }
      ${
        link.href.length > SAFE_LENGTH &&
        html`<p class="note">
          ${t("This link has {count} characters. Some chat and mail programs cut off long links.", {
            count: link.href.length,
          })}
        </p>`
      }
    </section>
    ${files}
    <section>
      <h3>${t("Continue in an installed distviz")}</h3>
      <p class="small quiet-text">
        ${t(
          "Hunts, experiments, embedding and Follow me need an installed distviz. Paste the link there under My work, “Open a link”.",
        )}
      </p>
      ${
        backend.installation &&
        html`<p class="row share-away">
          ${
            onServer &&
            html`<a class="button" href=${onServer} target="_blank" rel="noopener">
              ${t("Open on the server")} ${icon("away")}
            </a>`
          }
          <a class="small" href=${backend.installation}>${t("Get distviz")}</a>
        </p>`
      }
    </section>
  `;
}

function audience({ protocol, hostname }) {
  if (protocol === "file:") return t("It points to this file, so it opens only on this computer.");
  return /^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname)
    ? t("This site's address works only on this computer.")
    : t("Anyone with the link can open it.");
}

function ProgramLink({ run }) {
  const [link, setLink] = useState(undefined);
  useEffect(
    () =>
      void import("../programs/recordings.js")
        .then(({ programLink }) => programLink(run))
        .then(setLink, () => setLink(null)),
    [run],
  );
  return html`<section>
    <h3>${t("Link to the program")}</h3>
    ${
      link === null &&
      html`<p class="note warning">
        ${t(
          "There is no link: the program is too long for one, or is no longer stored in this browser.",
        )}
      </p>`
    }
    ${
      link &&
      html`
        <${LinkField} address=${String(link)} label=${t("Link to the program")} />
        <p class="small quiet-text">
          ${t(
            "The link holds your source code and the test's settings. It opens in the editor, and runs only after a click.",
          )}
        </p>
      `
    }
  </section>`;
}
