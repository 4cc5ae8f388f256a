// How much of the browser's budget of events the run on the stage takes.

import { number } from "../../../lib/format.js";
import { html, useEffect, useState } from "../../../lib/html.js";
import { ask } from "../../../lib/rest.js";
import { t } from "../../../lib/text.js";
import { OVER_BUDGET } from "./workbench.js";

const NEARLY_FULL = 0.75;

export function Budget({ desk }) {
  const [{ run }] = desk.lanes.value;
  const [expected, setExpected] = useState(0);
  useEffect(
    () =>
      void ask("GET", `/api/runs/${run.id}/budget/`).then(
        ({ events }) => setExpected(events),
        () => setExpected(0),
      ),
    [run.id],
  );
  // the limit applies to both, and retries can exceed the estimate
  const events = Math.max(expected, run.summary?.events ?? 0);
  const most = desk.system.max_events;
  const isExceeded = desk.workbench.form.refused.value.has(OVER_BUDGET);
  const text = isExceeded
    ? t(
        "Exceeded. The stage and My work keep the last run that fitted, so download this edit to keep it.",
      )
    : t("Estimate: {count} of {most} events", {
        count: events ? number(Number(events.toPrecision(2))) : "…",
        most: number(most),
      });
  const isTight = isExceeded || events > NEARLY_FULL * most;
  return html`<div
    class="workbench-budget ${isTight ? "tight" : ""}"
    role="group"
    aria-label=${t("Budget in the browser")}
  >
    <strong>${t("Budget in the browser")}</strong>
    <progress
      class="progress"
      aria-label=${text}
      max=${most}
      value=${isExceeded ? most : events}
    ></progress>
    <p>${text}</p>
    ${isTight && html`<p>${t("Reduce the load or the duration, or use an installed distviz.")}</p>`}
  </div>`;
}
