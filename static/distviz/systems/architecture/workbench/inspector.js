// The inspector of the workbench: settings, live breakdown and questions of the selection, or of
// the whole system.

import { html } from "../../../lib/html.js";
import { icon } from "../editor/icons.js";
import { backend } from "../../../lib/rest.js";
import { t } from "../../../lib/text.js";
import { Guard } from "../../../controls/error_boundary.js";
import { LazyModule } from "../../../controls/lazy.js";
import { Inspector } from "../../../inspector/inspector.js";
import { Changed } from "../../../results/changed.js";
import { FaultHint } from "../../../stage/first_fault.js";
import { PanelHead, Settings, subjectOf } from "../editor/panel.js";
import { ArrowFaults, ComponentFaults } from "./fault_buttons.js";
import { Questions } from "./questions.js";
import { readingsOf } from "./readings_of.js";

const Breakdown = new LazyModule(() => import("../breakdown.js")).component("Breakdown");
const Budget = new LazyModule(() => import("./budget.js")).component("Budget");
const SystemPanel = new LazyModule(() => import("./system_panel.js")).component("SystemPanel");

/**
 * The props are those of inspector/inspector.js, which still shows instances,
 * messages and requests.
 */
export function WorkbenchInspector({ desk, acting, open }) {
  const { workbench } = desk;
  const { editor } = workbench;
  if (desk.selection.value)
    return html`<${Inspector} desk=${desk} acting=${acting} open=${open} />`;
  if (!open.value) return null;
  const subject = subjectOf(editor);
  const dismiss = (label, press) =>
    html`<button
      type="button"
      class="button quiet icon small"
      aria-label=${label}
      title=${label}
      onClick=${press}
    >
      ${icon("close")}
    </button>`;
  const isSheet = !matchMedia("(min-width: 1100px)").matches;
  const close =
    subject && !isSheet
      ? dismiss(t("Clear selection"), () => editor.choose(null))
      : dismiss(t("Hide the inspector"), () => (open.value = false));
  return html`<aside class="inspector workbench-inspector" aria-label=${t("Inspector")}>
    ${
      subject
        ? html`<${PanelHead} editor=${editor} subject=${subject}>${close}</${PanelHead}>`
        : html`<header class="diagram-panel-head">
            <div><h2>${t("The whole system")}</h2></div>
            ${close}
          </header>`
    }
    ${
      !desk.blank &&
      subject?.name &&
      html`<${ComponentFaults} desk=${desk} acting=${acting} name=${subject.name} />`
    }
    ${
      !desk.blank &&
      subject &&
      editor.selection.value?.arrow &&
      html`<${ArrowFaults} desk=${desk} arrow=${editor.selection.value.arrow} />`
    }
    <div
      class="workbench-panel"
      key=${subject?.subtitle}
      tabindex="0"
      role="group"
      aria-label=${subject?.title ?? t("The whole system")}
    >
      ${
        !subject &&
        !desk.blank &&
        html`<div class="workbench-foot">
          <${Questions} workbench=${workbench} component=${null} />
        </div>`
      }
      ${
        subject
          ? html`<${Settings} editor=${editor} subject=${subject} />`
          : html`<${Guard}
              View=${SystemPanel}
              given=${{ workbench }}
              title=${t("The whole system")}
            />`
      }
      ${subject?.name && html`<${Live} desk=${desk} name=${subject.name} />`}
      ${
        !desk.blank &&
        subject?.name &&
        html`<footer class="workbench-foot">
          <${Questions} workbench=${workbench} component=${subject.name} />
        </footer>`
      }
    </div>
    ${!subject && html`<${FaultHint} desk=${desk} />`}
    ${
      backend.local &&
      !desk.blank &&
      html`<${Guard} View=${Budget} given=${{ desk }} title=${t("Budget in the browser")} />`
    }
  </aside>`;
}

function Live({ desk, name }) {
  const readings = readingsOf(desk);
  const lanes = desk.lanes.value;
  const wasHit = desk.workbench
    .instancesOf(name)
    .some(({ id }) => [id, name].includes(lanes[0].run.journal.at(-1)?.target));
  const given = {
    readings,
    name,
    choose: (other) => desk.workbench.editor.choose({ components: [other] }),
  };
  return html`
    ${
      readings?.components.has(name) &&
      html`<${Guard} View=${Breakdown} given=${given} title=${name} />`
    }
    ${wasHit && html`<${Changed} lanes=${lanes} most=${3} />`}
  `;
}
