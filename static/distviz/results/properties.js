// What was promised of a run and how it stands: held, broken at a moment, reached at a moment, not reached.

import { moment } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { say } from "../inspector/values.js";

/** [{key, always, sentence, state: "held" | "broken" | "reached" | "open", at_ns, breach}] for a lane's run, from its
 *  summary or, before it has one, from what was received; in the order of the system. Where the summary lists the promises
 *  that apply, these are all, with any that is broken. */
export function standing({ run, store }, system) {
  const breaches = run.summary?.breaches ?? store.segments().flatMap(({ tables }) => tables.breaches ?? []);
  const received = Object.fromEntries(store.segments().flatMap(({ tables }) => (tables.reached ?? []).map(({ property, at_ns }) => [property, at_ns])));
  const reached = run.summary?.reached ?? received;
  const listed = run.summary?.promises && [...run.summary.promises, ...breaches.map(({ property }) => property)];
  const promised = system.properties.filter(({ key }) => !run.unpromised?.includes(key));
  return promised.filter(({ key, when }) => (listed ? listed.includes(key) : applies(when, run.config))).map(({ key, always, sentence }) => {
    const breach = breaches.find(({ property }) => property === key) ?? null;
    const at_ns = always ? breach?.at_ns ?? null : reached[key] ?? null;
    const state = always ? (breach ? "broken" : "held") : at_ns === null ? "open" : "reached";
    return { key, always, sentence, state, at_ns, breach };
  });
}

/** Whether a run with this Config is held to a promise: `when` is null or [dotted path, values]. */
function applies(when, config) {
  return !when || when[1].includes(when[0].split(".").reduce((value, step) => value?.[step], config));
}

/** The verdict in a list; `open(row)`: goes to a breach and explains it, `seek(t_ns)` to a moment; both optional.
 *  `only`: the states that are shown. */
export function Properties({ lane, system, open, seek, only = ["broken", "held", "reached", "open"] }) {
  lane.store.revision.value; // a promise may be broken in the next Segment
  const partial = lane.run.state !== "done";
  const shown = violationsFirst(standing(lane, system).filter(({ state }) => only.includes(state)));
  return html`<ul class="promises">${shown.map((one) => html`<li key=${one.key} class=${`promise ${one.state}`}>
    <span class="promise-sign" aria-hidden="true"></span>
    <div><p><b>${stateWords(one, partial, lane.run.duration_ns)}</b> ${one.sentence}</p>
      ${one.breach && html`<p class="promise-how">${say(one.breach.template, one.breach.values)}
        ${open && html` <button type="button" class="link-button" onClick=${() => open(one.breach)}>${t("Jump there and explain")}</button>`}</p>`}
      ${one.state === "reached" && seek && html`<p class="promise-how"><button type="button" class="link-button" onClick=${() => seek(one.at_ns)}>${t("Jump to this time")}</button></p>`}</div></li>`)}</ul>`;
}

/** The violated invariants in order of time, then the other properties in the order of the system. */
function violationsFirst(properties) {
  const violated = properties.filter(({ state }) => state === "broken").sort((a, b) => a.at_ns - b.at_ns);
  return [...violated, ...properties.filter(({ state }) => state !== "broken")];
}

function stateWords({ state, at_ns, always }, partial, duration_ns) {
  if (state === "broken") return t("Violated at {time}:", { time: moment(at_ns, duration_ns) });
  if (state === "reached") return t("Reached at {time}:", { time: moment(at_ns, duration_ns) });
  if (always) return partial ? t("Holds so far:") : t("Holds:");
  return partial ? t("Has not occurred so far:") : t("Did not occur in this run:");
}
