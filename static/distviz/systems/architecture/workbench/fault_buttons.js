// The faults of the selected component or arrow that take one click in the inspector.

import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { FaultButtons, faultCommands } from "../../../stage/first_fault.js";
import { arrowState, failingInstances } from "../offers.js";

const DELAY_MS = 100;
const [LEAST_ROOM, MAX_INSTANCES] = [10, 1000];

/** The row keeps its height while an edit is being run, so that the fields below it do not move. */
export function ComponentFaults({ desk, acting, name }) {
  const { workbench } = desk;
  const component = workbench.editor.component(name) ?? {};
  const commands = faultCommands(desk, acting);
  const instances = workbench.instancesOf(name);
  if (component.kind === "clients" || !instances.length) return null;
  const up = component.rollout && instances.find(({ state }) => state === "up");
  const isFailing = failingInstances(desk, name).length > 0;
  const errors = { kind: "errors", target: name, params: isFailing ? { share: 0 } : {} };
  return html`<div class="inspector-actions">
    <${FaultButtons} commands=${commands} />
    ${button(workbench, isFailing ? t("Stop the errors") : t("Return errors"), () =>
      workbench.inject(errors),
    )}
    ${
      component.kind === "service" &&
      button(workbench, t("Scale out now"), () => scaleOut(workbench, component))
    }
    ${
      up &&
      button(workbench, t("Deploy a new version"), () =>
        workbench.inject({ kind: "deploy", target: up.id }),
      )
    }
  </div>`;
}

/** `arrow`: [source, target]. */
export function ArrowFaults({ desk, arrow }) {
  const { workbench } = desk;
  desk.readout.value; // the state changes with the cursor, and with the data that arrives
  desk.lanes.value[0].store.revision.value;
  if (arrow[0] === arrow[1] || !arrow.every((name) => workbench.instancesOf(name).length))
    return null;
  const state = arrowState(desk, ...arrow);
  const fault = (title, kind, params = {}) =>
    button(workbench, title, () => workbench.inject({ kind, target: arrow.join("->"), params }));
  return html`<div class="inspector-actions">
    ${
      state === "open"
        ? fault(t("Delay by {ms} ms", { ms: DELAY_MS }), "delay_link", { ms: DELAY_MS })
        : fault(t("Restore"), "mend")
    }
    ${state !== "cut" && fault(t("Block the link"), "cut")}
  </div>`;
}

function button(workbench, title, press) {
  return html`<button
    type="button"
    class="button small"
    disabled=${workbench.stale.value}
    onClick=${press}
  >
    ${title}
  </button>`;
}

/**
 * Adds an instance at the cursor.
 * A run has room only for the instances that its options allow, so the first time is also an edit.
 */
function scaleOut(workbench, component) {
  const action = { kind: "scale_out", target: component.name, params: { count: 1 } };
  if (component.autoscaling || component.manual_scaling) return workbench.inject(action);
  const { editor } = workbench;
  const diagram = editor.diagram.peek();
  const manual_scaling = {
    max_instances: Math.min(MAX_INSTANCES, Math.max(LEAST_ROOM, 2 * component.instances)),
    startup_s: 5,
  };
  const parts = diagram.parts.map((part) =>
    part.name === component.name ? { ...part, manual_scaling } : part,
  );
  editor.apply({
    ...diagram,
    parts,
    actions: [...diagram.actions, { at_ns: workbench.faultTime(), ...action }],
  });
}
