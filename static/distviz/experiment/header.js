// The top of an Experiment: its verdict, how far it is, and the way to stop it.

import { html, useState } from "../lib/html.js";
import { t, tn } from "../lib/text.js";
import { number, short, span } from "../lib/format.js";
import { sloText } from "../lib/slo.js";
import { ask } from "../lib/rest.js";
import { unattended } from "../lib/unattended.js";
import { VerdictCard } from "../results/report.js";
import { asks } from "./sizing.js";

const STATES = {
  queued: ["stopped", () => t("queued")], running: ["", () => t("running")], done: ["ok", () => t("done")],
  cancelled: ["stopped", () => t("cancelled")], failed: ["failed", () => t("failed")], budget: ["unknown", () => t("limit reached")],
};
const PHASES = { warm_up: () => t("estimating the warm-up period of each configuration"), replications: () => t("running the replications"), probes: () => t("testing server counts") };

export function Head({ experiment, url, put }) {
  const [wrong, setWrong] = useState("");
  const going = ["queued", "running"].includes(experiment.state);
  const cancel = () => ask("POST", `${url}cancel/`).then(put, (error) => {
    if (error.field === undefined) throw error;
    setWrong(error.message);
  });
  const [tone, title] = STATES[experiment.state];
  const calibration = experiment.recording?.calibration; // a negative verdict is among the warnings
  return html`<div role="status"><${VerdictCard} report=${experiment.report} /></div><section class=${`panel experiment-answer ${experiment.state}`} aria-labelledby="answer">
    <h2 id="answer" class="visually-hidden">${t("Progress")}</h2>
    <div class="hunt-progress">
      <span class=${`tag ${tone}`}>${experiment.state === "running" && experiment.phase ? PHASES[experiment.phase]() : title()}</span>
      ${going && html`<progress class="progress" max=${Math.max(1, experiment.total)} value=${experiment.done} aria-label=${t("Replications completed")}></progress>`}
      <span class="number small">${progress(experiment)}</span>
      ${going && experiment.mine && html`<button type="button" class="button small" onClick=${cancel}>${t("Cancel")}</button>`}
    </div>
    ${experiment.sizing && html`<p class="experiment-asked">${asks(experiment.sizing)}</p>`}
    ${!experiment.sizing && experiment.objective && html`<p class="experiment-asked">${t("SLO: {promise}", { promise: sloText(experiment.objective) })}</p>`}
    ${calibration?.trusted && html`<p class="quiet-text small">${calibration.sentence}</p>`}
    ${experiment.unattended && html`<p class="note warning" role="status">${unattended()}</p>`}
    ${(wrong || experiment.error) && html`<p class="note warning" role="alert">${wrong || experiment.error}</p>`}
  </section>`;
}

function progress({ done, total, requests, seconds, remaining_s, kind, state, warm_up_s }) {
  const parts = [kind === "sizing" && state === "running" ? tn("{done} replication so far", "{done} replications so far", done, { done: number(done) }) : t("{done} of {total} replications", { done: number(done), total: number(total) })];
  if (warm_up_s === null) parts[0] = t("{replications}, including pilot runs", { replications: parts[0] });
  if (requests) parts.push(t("{requests} requests", { requests: short(requests) }));
  if (seconds) parts.push(span(seconds * 1e9));
  if (remaining_s) parts.push(t("about {time} remaining", { time: span(remaining_s * 1e9) }));
  return parts.join(" · ");
}
