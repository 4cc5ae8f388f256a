// The status line above every view but Results: the state at the cursor and one
// suggested next step.

import { computed, html, useMemo } from "../lib/html.js";
import { markOutdated } from "../lib/outdated.js";
import { sentences } from "../lib/status.js";
import { t, tn } from "../lib/text.js";
import { barred } from "./actions.js";
import { openMenu } from "./commands.js";
import { FaultButtons, faultCommands } from "./first_fault.js";
import { statusAt } from "./status_line.js";
import { fixCommand, isFailing } from "./stress_command.js";
import { alternatives, compareWith } from "./alternatives.js";

/** `first`: {title, run}, a more specific step that a system offers before the usual one. */
export function VerdictStrip({ desk, acting, first = null }) {
  const now_ns = desk.readout;
  const current = useMemo(
    () =>
      computed(() => {
        const lanes = desk.lanes.value;
        for (const { store } of lanes) store.revision.value;
        return now_ns.value === null ? null : statusAt(lanes, now_ns.value, desk);
      }),
    [],
  ).value;
  // an open inspector has them
  const faults = desk.inspecting.value ? [] : faultCommands(desk, acting);
  const next = current && !current.loading && !faults.length && nextStep(desk, acting, current);
  const fix = desk.lanes.value.length === 1 && isFailing(current?.report) && fixCommand(desk);
  const [primary, secondary] = first ? [first, fix || next] : [fix, next];
  const warnings = new Set(desk.lanes.value.flatMap(({ run }) => run.summary?.warnings ?? [])).size;
  return html`<div
    class=${`verdict-strip ${current?.tone ?? ""}`}
    role="group"
    aria-label=${t("Current status")}
    ...${markOutdated(Boolean(desk.acting.value))}
  >
    <p title=${current && sentences(current.words, current.more)}>
      ${emphasised(current)}
      ${current?.more && html` <span>${current.more}</span>`}
    </p>
    ${
      warnings > 0 &&
      html`<button type="button" class="tag unknown" onClick=${() => (desk.tab.value = "results")}>
        ${tn("{count} warning", "{count} warnings", warnings, { count: warnings })}
      </button>`
    }
    <${FaultButtons} commands=${faults} />
    ${
      primary &&
      html`<button type="button" class="button small primary" onClick=${primary.run}>
        ${primary.title}
      </button>`
    }
    ${
      secondary &&
      html`<button type="button" class="button small" onClick=${() => secondary.run(desk)}>
        ${secondary.title}
      </button>`
    }
  </div>`;
}

/** Where a status gives its impact and cause apart, the impact stands out. */
function emphasised(status) {
  if (!status?.impact || !status.words.startsWith(status.impact)) return status?.words;
  return html`<strong>${status.impact}</strong>${status.words.slice(status.impact.length)}`;
}

/**
 * In order of preference: an explanation, an alternative to compare, a remedy for the fault, a
 * fault to inject.
 */
function nextStep(desk, acting, { next, remedy, leader, level }) {
  if (next) return next;
  const results = { title: t("View results"), run: () => (desk.tab.value = "results") };
  if (desk.lanes.value.length > 1) return results;
  const [other] = alternatives(desk);
  if (other && !desk.challenge && !desk.workbench?.edited)
    return { title: alternativeText(other), run: () => compareWith(desk, other) };
  if (barred(desk)) return null;
  if (remedy && allows(desk, remedy.action.kind))
    return { title: remedy.title, run: () => acting.act(remedy.action) };
  if (level && !desk.workbench) return results;
  if (leader && allows(desk, "crash"))
    return {
      title: t("Crash {node}", { node: leader }),
      run: () => acting.act({ kind: "crash", target: leader }),
    };
  return allows(desk) ? { title: t("Inject a fault…"), run: () => openMenu(desk) } : results;
}

/** Whether the rules still allow `kind`, or by default any fault. */
function allows({ challenge, lanes, readout }, kind) {
  if (!challenge) return true;
  const isFault = (key) => !challenge.free_kinds.includes(key);
  const spare =
    lanes.value[0].run.journal.filter((action) => isFault(action.kind)).length < challenge.faults;
  return (
    readout.value < (challenge.until_s ?? Infinity) * 1e9 &&
    challenge.allowed_kinds.some(
      (key) => (kind ? key === kind : isFault(key)) && (spare || !isFault(key)),
    )
  );
}

function alternativeText({ title, config }) {
  const choice = title.replace(/^.*?[:：]\s*/, ""); // "Available: Dynamo" becomes "Dynamo"
  return config.faulty === "none"
    ? t("Compare with a bug-free run")
    : t("Compare with: {choice}", { choice });
}
