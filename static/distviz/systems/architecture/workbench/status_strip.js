// The status line of the workbench: a failed save or an error in the diagram, else the next drawing
// step if nothing runs, else the state of the run.

import { html } from "../../../lib/html.js";
import { markOutdated } from "../../../lib/outdated.js";
import { backend } from "../../../lib/rest.js";
import { t } from "../../../lib/text.js";
import { download } from "../../../controls/file_transfer.js";
import { VerdictStrip } from "../../../stage/verdict_strip.js";
import { diagramErrors, errorText } from "../editor/errors.js";
import { hintOf } from "../editor/hint.js";
import { askAbout } from "./questions.js";
import { readingsOf } from "./readings_of.js";
import { OVER_BUDGET } from "./workbench.js";

export function StatusStrip({ desk, acting }) {
  const { workbench } = desk;
  const { editor } = workbench;
  if (workbench.saved?.error.value) return html`<${SaveError} workbench=${workbench} />`;
  const [error] = diagramErrors(editor);
  if (error) return html`<${DiagramError} workbench=${workbench} error=${error} />`;
  if (desk.blank || !workbench.wanted.value) {
    const hint = editor.diagram.value.parts.length
      ? hintOf(editor)
      : {
          text: t(
            "Add components from the palette, or start from a template. The diagram runs as soon as it is connected.",
          ),
        };
    return html`<div class="verdict-strip ${hint?.bad ? "failed" : ""}" role="status">
      <p>${hint?.text ?? t("Starting the run")}</p>
    </div>`;
  }
  const component = overloaded(readingsOf(desk) ?? {});
  const isOverloaded =
    component &&
    workbench.instancesOf(component).every(({ state }) => state !== "down" && state !== "paused");
  const first =
    isOverloaded && !workbench.stale.value && !backend.local
      ? {
          title: t("Size {name} for this load", { name: component }),
          run: () => askAbout(workbench, "size", component),
        }
      : null;
  return html`<div ...${markOutdated(workbench.stale.value)}>
    <${VerdictStrip} desk=${desk} acting=${acting} first=${first} />
  </div>`;
}

/**
 * The component to size first, if any: the bottleneck, unless that is behind a queue and another
 * one rejects users' requests.
 * More instances are no remedy for a deadlock or an attack.
 */
function overloaded({ bottleneck, goodput, components }) {
  if (!bottleneck?.saturated || !(bottleneck.demand > 0)) return null;
  const { stalled, exhausted } = components.get(bottleneck.component);
  if (stalled || exhausted?.full) return null;
  const [main] = goodput.reasons;
  return (
    (!bottleneck.awaited && ["rejected", "throttled"].includes(main?.reason) && main.component) ||
    bottleneck.component
  );
}

function SaveError({ workbench }) {
  const { message, field } = workbench.saved.error.value;
  return html`<div class="verdict-strip failed" role="alert">
    <p>${t("Not saved.")} <span>${message}</span></p>
    <button type="button" class="button small" onClick=${() => workbench.retry()}>
      ${t("Try again")}
    </button>
    ${
      field === "revision" &&
      html`<a class="button small" href=${workbench.saved.url}>${t("Open the latest version")}</a>`
    }
  </div>`;
}

function DiagramError({ workbench, error }) {
  const { selection, path } = error;
  const subject = selection && (selection.components ?? selection.arrow).join(" → ");
  return html`<div class="verdict-strip failed" role="alert">
    <p>
      ${subject ? t("Not running: check {name}.", { name: subject }) : t("Not running.")}${" "}
      <span>${errorText(error)}</span>
    </p>
    ${
      selection &&
      html`<button type="button" class="button small" onClick=${() => workbench.show(selection)}>
        ${t("Show settings")}
      </button>`
    }
    ${
      path === OVER_BUDGET &&
      workbench.editor.history.past.length > 0 &&
      html`<button type="button" class="button small" onClick=${() => workbench.editor.undo()}>
        ${t("Undo")}
      </button>`
    }
    ${
      path === OVER_BUDGET &&
      html`<button
        type="button"
        class="button small"
        onClick=${() => download("diagram.json", workbench.form.document.peek())}
      >
        ${t("Download JSON")}
      </button>`
    }
    ${
      path === "config" &&
      html`<button type="button" class="button small" onClick=${() => workbench.retry()}>
        ${t("Try again")}
      </button>`
    }
  </div>`;
}
