// What an empty canvas offers: templates, and importing a file.

import { number } from "../../../lib/format.js";
import { html } from "../../../lib/html.js";
import { backend } from "../../../lib/rest.js";
import { complete } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { Tile } from "../editor/palette.js";
import { diagramOf, templates } from "./templates.js";

export function Start({ workbench }) {
  const { editor, form } = workbench;
  const use = (template) => {
    const diagram = diagramOf(template, (parts) => editor.whole(parts));
    if (form.get("title") === t("My system")) form.set("title", template.title);
    editor.tidy({
      ...diagram,
      links: complete(form.root.properties.links, form.root, diagram.links),
      threats: editor.current.threats,
    });
  };
  return html`<div class="workbench-start" data-own-input>
    <h2>${t("Draw your system")}</h2>
    <p>${t("Pick components from the palette, or start from a template.")}</p>
    <ul>
      ${templates().map(
        (template) => html`<li key=${template.title}>
          <button type="button" onClick=${() => use(template)}>
            <span aria-hidden="true">
              ${Object.values(template.components).map(
                ([kind], index) => html`<${Tile} key=${index} kind=${kind} />`,
              )}
            </span>
            <strong>${template.title}</strong>
            <small>${template.about}</small>
          </button>
        </li>`,
      )}
    </ul>
    <p>
      ${
        backend.local
          ? t("Or drop a scenario's JSON file here.")
          : t("Or drop traces, a compose file or Kubernetes manifests here.")
      }${" "}
      <${FileButton} workbench=${workbench} look="small" />
    </p>
    ${
      backend.local &&
      html`<p class="workbench-installed">
        ${t(
          "Your browser simulates up to {most} events per run. Larger runs, and imports of traces, Compose and Kubernetes files, need an installed distviz.",
          { most: number(workbench.desk.system.max_events) },
        )}${" "}
        <a href=${backend.installation}>${t("Get distviz")}</a>
      </p>`
    }
  </div>`;
}

export function FileButton({ workbench, look }) {
  const pick = (event) => {
    workbench.file.value = event.target.files[0] ?? null;
    event.target.value = ""; // the same file can be chosen again after it was changed
  };
  return html`<label class="button ${look}">
    ${backend.local ? t("Import JSON…") : t("Import a file…")}
    <input
      class="visually-hidden"
      type="file"
      ...${backend.local && { accept: ".json" }}
      onChange=${pick}
    />
  </label>`;
}
