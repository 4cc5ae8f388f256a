// The inspector's page when nothing is selected: the faults of the run, its settings, and ways to
// keep or load a diagram.

import { html, useState } from "../../../lib/html.js";
import { icon } from "../../../lib/icons.js";
import { markOutdated } from "../../../lib/outdated.js";
import { backend } from "../../../lib/rest.js";
import { t } from "../../../lib/text.js";
import { download } from "../../../controls/file_transfer.js";
import { LazyModule } from "../../../controls/lazy.js";
import { Changed } from "../../../results/changed.js";
import { SaveDialog } from "../../../setup/save_dialog.js";
import { FRAME } from "../../../setup/scenario_document.js";
import { actionAt } from "../../../stage/actions.js";
import { More } from "../editor/panel.js";
import { Setting } from "../editor/setting.js";
import { FileButton } from "./start.js";
import { Linked, ScenarioConcepts } from "../../../stage/concepts.js";

const SystemOptions = new LazyModule(() => import("../editor/all_options.js")).component(
  "SystemOptions",
);
const Calibration = new LazyModule(() => import("../calibration.js")).component("Calibration");
const ImportReport = new LazyModule(() => import("../../../recordings/import_report.js")).component(
  "ImportReport",
);

export function SystemPanel({ workbench }) {
  const { desk, editor } = workbench;
  const form = editor.documentForm;
  const { calibration, import_report: imported } = desk.lanes.value[0].run;
  const frame = {
    root: {},
    get: (path) => (path === "run" ? form.document.value : form.get(inner(path))),
    set: (path, value) => form.set(inner(path), value),
    errorAt: (path) => form.errorAt(inner(path)),
    touch: () => {},
  };
  return html`
    ${desk.blank && html`<${Steps} />`}
    ${
      calibration && html`<${Calibration} calibration=${calibration} changed=${workbench.edited} />`
    }
    ${imported && html`<${ImportReport} rows=${imported} />`}
    ${
      !desk.story.beats.length &&
      desk.scenario?.text &&
      html`<${More}
        View=${() =>
          html`<p class="inspector-text"><${Linked} desk=${desk} text=${desk.scenario.text} /></p>`}
        title=${t("About this scenario")}
      />`
    }
    <${Changed} lanes=${desk.lanes.value} most=${4} />
    <${Faults} workbench=${workbench} />
    ${!workbench.edited && html`<${ScenarioConcepts} desk=${desk} />`}
    <section class="diagram-settings" aria-label=${t("Settings")}>
      ${["duration_s", "seed"].map(
        (field) =>
          html`<${Setting}
            key=${field}
            form=${frame}
            node=${{ properties: FRAME }}
            path="run"
            field=${field}
          />`,
      )}
      <${More} View=${SystemOptions} given=${{ form }} title=${t("SLO, zones, threats and more")} />
      ${
        !desk.blank &&
        html`<${More}
          View=${Overview}
          given=${{ desk }}
          title=${t("Invariants, counters and instances")}
        />`
      }
    </section>
    <${Files} workbench=${workbench} />
  `;
}

const inner = (path) => path.slice("run.".length);

function Overview({ desk }) {
  return html`<div class="workbench-overview" ...${markOutdated(desk.workbench.stale.value)}>
    <${desk.kernel.Body} desk=${desk} selection=${null} t_ns=${desk.readout.value} />
  </div>`;
}

function Steps() {
  return html`<ol class="workbench-steps">
    <li>${t("Click a component in the palette, or drag it onto the canvas.")}</li>
    <li>${t("Drag the + on a card to the component that it calls.")}</li>
    <li>
      ${
        backend.local
          ? t("Select a card to change it or crash it.")
          : t("Select a card to change it, crash it or ask what would happen.")
      }
    </li>
  </ol>`;
}

/** The faults of the scenario and those injected since. They are replayed after every edit. */
function Faults({ workbench: { desk, editor, unusedActions } }) {
  const diagram = editor.diagram.value;
  if (!diagram.actions.length) return null;
  const remove = (action) =>
    editor.apply({ ...diagram, actions: diagram.actions.filter((other) => other !== action) });
  return html`<section>
    <h3>${t("Faults and load changes")}</h3>
    <ul class="plain workbench-faults">
      ${diagram.actions.map((action, index) => {
        const words = actionAt(desk.system, action, desk.duration_ns);
        return html`<li key=${index}>
          ${
            unusedActions.includes(action)
              ? html`<span class="quiet-text">
                  ${t("Not in this run: {action}", { action: words })}
                </span>`
              : html`<button
                  type="button"
                  class="link-button"
                  onClick=${() => desk.seek(action.at_ns)}
                >
                  ${words}
                </button>`
          }
          <button
            type="button"
            class="mini"
            aria-label=${t("Remove: {title}", { title: words })}
            onClick=${() => remove(action)}
          >
            ${icon("close")}
          </button>
        </li>`;
      })}
    </ul>
  </section>`;
}

function Files({ workbench }) {
  const [saving, setSaving] = useState(false);
  const [drawn, document] = [workbench.form.document.value, workbench.wanted.value];
  return html`<section class="workbench-files">
    <${FileButton} workbench=${workbench} look="small" />
    <button
      type="button"
      class="button small"
      disabled=${!drawn.config.parts.length || workbench.form.problems().length > 0}
      onClick=${() => download("diagram.json", drawn)}
    >
      ${t("Download JSON")}
    </button>
    ${
      backend.local
        ? html`<p class="workbench-installed">
            ${t(
              "Saving as a scenario, and imports of traces, Compose and Kubernetes files, need an installed distviz.",
            )}${" "}
            <a href=${backend.installation}>${t("Get distviz")}</a>
          </p>`
        : html`<button
            type="button"
            class="button small"
            disabled=${!document}
            onClick=${() => setSaving(true)}
          >
            ${t("Save as scenario…")}
          </button>`
    }
    ${
      saving &&
      html`<${SaveDialog}
        url="/api/scenarios/"
        document=${document}
        close=${() => setSaving(false)}
        fail=${(error) => workbench.desk.toast(error.message, { bad: true })}
      />`
    }
  </section>`;
}
