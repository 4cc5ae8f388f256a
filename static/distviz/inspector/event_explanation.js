// Why something happened: the events that led to it, each a sentence that leads to its moment.

import { moment } from "../lib/format.js";
import { html, useEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { useResult } from "../lib/results.js";
import { t } from "../lib/text.js";

/** Shown while desk.why holds {event, at_ns, lane}. */
export function Why({ desk }) {
  const why = desk.why.value;
  return why ? html`<${Causes} key=${`${why.event}/${why.lane ?? 0}`} desk=${desk} why=${why} />` : null;
}

function Causes({ desk, why }) {
  const { run } = desk.lanes.value[why.lane ?? 0] ?? desk.lanes.value[0];
  const { value, isOutdated, error } = useResult(run.id, (signal) => desk.feed.why(run.id, why.event, { signal }));
  const told = isOutdated ? null : value;
  useEffect(() => {
    if (!why.seeks || !told?.slice) return;
    why.seeks = false; // only once, because the reader may move on
    desk.seek(told.at_ns);
  }, [why, told]);
  const head = useRef(null);
  useEffect(() => {
    // The button may be far below. Without a click, an embed must not scroll the page around it.
    if (navigator.userActivation?.hasBeenActive) head.current?.scrollIntoView({ block: "nearest" });
  }, [why, told, error]);
  return html`<section class="why" aria-labelledby="why-title">
    <header class="why-head" ref=${head}><h3 id="why-title">${t("Why?")}</h3>
      <button type="button" class="button quiet icon small" aria-label=${t("Close the explanation")} onClick=${() => (desk.why.value = null)}>${icon("close")}</button></header>
    ${!told && !error && html`<p class="quiet-text small" role="status">${t("Tracing the causes…")}</p>`}
    ${error && html`<p class="field-error" role="alert">${error.message}</p>`}
    ${told?.slice && html`<ol class="why-slice">${told.slice.map((step) => html`<${Step} key=${`${step.event}/${step.what}`} desk=${desk} step=${step} last=${step.event === told.event} lane=${why.lane ?? 0} />`)}</ol>
      ${told.broken_rule && html`<ol class="why-slice"><${Step} desk=${desk} step=${told.broken_rule} lane=${why.lane ?? 0} /></ol>`}
      ${told.engine_version && told.engine_version !== run.engine_version && html`<p class="quiet-text small">${t("This run was computed with engine version {older}. It was recomputed with version {version} for this explanation, and all events are identical.", { older: run.engine_version, version: told.engine_version })}</p>`}
      <${Clocks} told=${told} />`}
  </section>`;
}

function Step({ desk, step, last, lane }) {
  const go = () => {
    desk.pause();
    desk.seek(step.at_ns);
    desk.select(step.node ? { node: step.node } : { event: step.event, t_ns: step.at_ns, lane }, desk.why.peek());
  };
  return html`<li class=${`why-step ${step.what}`} aria-current=${last ? "step" : null}><button type="button" onClick=${go}>
    <time>${moment(step.at_ns, desk.duration_ns)}</time><span>${step.sentence}</span></button></li>`;
}

/** Logical time: what the event can know of at most. */
function Clocks({ told }) {
  if (told.lamport === undefined || told.lamport === null) return null;
  const vector = Object.entries(told.vector ?? {}).map(([node, count]) => `${node} ${count}`).join(", ");
  return html`<dl class="why-clocks"><div><dt>${t("Lamport clock")}</dt><dd>${told.lamport}</dd></div>
    ${vector && html`<div><dt>${t("Vector clock")}</dt><dd>${vector}</dd></div>`}</dl>`;
}
