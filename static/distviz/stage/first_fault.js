// The shortest way to a fault: the hint that says how to inject one, and the Crash and Restart
// buttons of the selected node.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { forbidden, possible } from "./actions.js";
import { nodeName } from "../lib/node_names.js";

/** Shown until the run has an action of the user's, and only where a node can be crashed. */
export function FaultHint({ desk }) {
  const { system } = desk;
  const isUntouched = desk.lanes.value.every(({ run }) => run.can_act && !run.journal.length);
  const canCrash =
    system.actions.some(({ kind }) => kind === "crash") &&
    !system.refuses?.crash &&
    !forbidden(desk, "crash");
  const isRunning = !desk.blank && !desk.workbench?.hasErrors;
  return isUntouched && canCrash && isRunning && !desk.reader
    ? html`<p class="fault-hint">${hintText(desk)}</p>`
    : null;
}

/**
 * [{title, run}]: whichever of Crash and Restart applies at the cursor to the selected node, or to
 * the component selected on a workbench.
 */
export function faultCommands(desk, acting) {
  followCursor(desk);
  const selection = desk.selection.value;
  if (!selection) return desk.workbench?.faults?.() ?? [];
  if (selection.node === undefined) return [];
  return possible(desk, selection)
    .filter(({ spec, reason }) => !reason && ["crash", "restart"].includes(spec.kind))
    .map(({ spec: { kind }, target }) => ({
      title: faultTitle(kind, nodeName(desk.system, target)),
      run: () => acting.act({ kind, target }),
    }));
}

/**
 * The other faults that one click starts or ends at the selected node: the offers that
 * name a `button`.
 */
export function OtherFaultButtons({ desk, acting }) {
  followCursor(desk);
  const offers = possible(desk, desk.selection.value).filter(
    ({ button, reason }) => button && !reason,
  );
  return offers.map(
    ({ spec: { kind }, target, params, button }) =>
      html`<button
        type="button"
        class="button small"
        onClick=${() => acting.act({ kind, target, params })}
      >
        ${button}
      </button>`,
  );
}

/** `kind`: "crash" or "restart". */
export function faultTitle(kind, node) {
  return kind === "crash" ? t("Crash {node}", { node }) : t("Restart {node}", { node });
}

/** The buttons have no keys, so that the focus stays when Crash turns into Restart. */
export function FaultButtons({ commands }) {
  return commands.map(
    ({ title, run }) =>
      html`<button type="button" class="button small primary fault-button" onClick=${run}>
        ${icon("bolt")}
        ${title}
      </button>`,
  );
}

/**
 * Subscribes the caller: a node's state changes with the cursor, and with the data that arrives.
 */
function followCursor(desk) {
  desk.readout.value;
  for (const { store } of desk.lanes.value) store.revision.value;
}

function hintText({ workbench, system }) {
  const isTouch = matchMedia("(pointer: coarse)").matches;
  if (workbench)
    return isTouch
      ? t("Inject a fault: tap a card, then Crash.")
      : t("Inject a fault: click a card, then Crash.");
  if (system.hasPods)
    return isTouch
      ? t("Inject a fault: tap a pod, then Crash.")
      : t("Inject a fault: click a pod, then Crash.");
  if (system.kernel !== "actors")
    return isTouch
      ? t("Inject a fault: tap a server, then Crash.")
      : t("Inject a fault: click a server, then Crash.");
  return isTouch
    ? t("Inject a fault: tap a node, then Crash.")
    : t("Inject a fault: click a node, then Crash.");
}
