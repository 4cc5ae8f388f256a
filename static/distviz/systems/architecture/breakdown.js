// The inspector's breakdown of a component at the cursor: where its latency goes, and what becomes
// of a function's or a client's requests.

import { number, span } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { t, tn } from "../../lib/text.js";
import { rateText } from "./bottleneck.js";

/** Callees that get a row of their own, and the share of the latency from which they do. */
const [NAMED_CALLEES, NAMED_FROM] = [3, 0.03];
const NAME = "\u0000"; // stands for a link within a translated sentence

const time = (ms) => span(1e6 * ms);
const perSecond = (rate) => t("{rate}/s", { rate: rateText(rate) });

/**
 * `readings`: of readings.js, or null; `choose(name)` selects another component.
 * Renders nothing where there are no figures.
 */
export function Breakdown({ readings, name, choose }) {
  const reading = readings?.components.get(name);
  if (!reading || reading.attack) return null;
  return html`
    ${reading.function && html`<${Invocations} pool=${reading.function} />`}
    <${reading.kind === "clients" ? Outcomes : Latency}
      readings=${readings}
      reading=${reading}
      name=${name}
      choose=${choose}
    />
    ${
      reading.rate > 0 &&
      html`<p class="quiet-text small">
        ${t("All rates and latencies: last {time}", { time: span(readings.window_ns) })}
      </p>`
    }
  `;
}

/** A stacked bar with its legend. `parts`: [{title, value, tone}]. */
function Parts({ title, parts, format, children }) {
  return html`<section class="breakdown" aria-label=${title}>
    <h3>${title}</h3>
    ${
      parts.length > 0 &&
      html`
        <div class="breakdown-bar" aria-hidden="true">
          ${parts
            .filter(({ value }) => value > 0)
            .map(
              ({ value, tone }) =>
                html`<i
                  class=${`is-${tone}`}
                  style=${{
                    flexGrow: (value / Math.max(...parts.map((part) => part.value))) * 1000,
                  }}
                ></i>`,
            )}
        </div>
        <dl>
          ${parts.map(
            ({ title: label, value, tone }) =>
              html`<div key=${label}>
                <dt><i class=${`is-${tone}`} aria-hidden="true"></i>${label}</dt>
                <dd>${format(value)}</dd>
              </div>`,
          )}
        </dl>
      `
    }
    ${children}
  </section>`;
}

function Latency({ readings: { components, bottleneck }, name, choose }) {
  const { kind, latency, blocked_on, stalled } = components.get(name);
  const advice =
    blocked_on &&
    html`<${Advice}
      name=${blocked_on}
      isBottleneck=${bottleneck?.saturated && bottleneck.component === blocked_on}
      choose=${choose}
    />`;
  if (!latency)
    return stalled
      ? html`<${Parts} title=${t("No call completes")} parts=${[]}>${advice}<//>`
      : null;
  const { mean_ms, queue_ms, work_ms, downstream, pools } = latency;
  const named = downstream.filter(({ ms }) => ms >= NAMED_FROM * mean_ms).slice(0, NAMED_CALLEES);
  const namedPools = pools.filter(({ ms }) => ms >= NAMED_FROM * mean_ms).slice(0, NAMED_CALLEES);
  const others_ms = [...downstream.slice(named.length), ...pools.slice(namedPools.length)].reduce(
    (sum, { ms }) => sum + ms,
    0,
  );
  const parts = [
    {
      title: kind === "function" ? t("Cold start and queueing") : t("In its own queue"),
      value: queue_ms,
      tone: "queued",
    },
    ...namedPools.map(({ component, ms }) => ({
      title: t("Queued for a connection to {component}", { component }),
      value: ms,
      tone: "failed-2",
    })),
    ...named.map(({ component, ms }, place) => ({
      title: t("Waiting for {component}", { component }),
      value: ms,
      tone:
        component === blocked_on ||
        (blocked_on && components.get(component).blocked_on === blocked_on)
          ? "failed"
          : `callee-${place}`,
    })),
    {
      title: others_ms > 0 ? t("Own work, other calls") : t("Own work"),
      value: work_ms + others_ms,
      tone: "work",
    },
  ];
  return html`<${Parts}
    title=${t("Mean latency: {time}", { time: time(mean_ms) })}
    parts=${parts}
    format=${time}
  >
    ${advice}
  <//>`;
}

function Advice({ name, isBottleneck, choose }) {
  const sentence = isBottleneck
    ? t("More instances will not help: the bottleneck is {component}.", { component: NAME })
    : t("Its calls are blocked on {component}.", { component: NAME });
  const [before, after] = sentence.split(NAME);
  return html`<p>
    ${before}
    <button type="button" class="breakdown-link" onClick=${() => choose(name)}>${name}</button>
    ${after}
  </p>`;
}

function Invocations({
  pool: {
    warm_per_s,
    cold_per_s,
    waited_per_s,
    throttled_per_s,
    duration_ms,
    needed,
    needed_for,
    limit,
  },
}) {
  const parts = [
    { title: t("Served warm"), value: warm_per_s, tone: "work" },
    { title: t("Served after a cold start"), value: cold_per_s, tone: "queued" },
    waited_per_s > 0 && { title: t("Served after waiting"), value: waited_per_s, tone: "callee-0" },
    { title: t("Throttled"), value: throttled_per_s, tone: "failed" },
  ].filter(Boolean);
  const rate = parts.reduce((sum, { value }) => sum + value, 0);
  if (!rate) return null;
  const values = {
    rate: rateText(needed_for),
    duration: time(duration_ms),
    needed: number(needed),
    limit: number(limit),
  };
  return html`<${Parts}
    title=${t("What happens to its {rate} req/s", { rate: rateText(rate) })}
    parts=${parts}
    format=${perSecond}
  >
    ${
      needed !== null &&
      html`<p>
        ${t(
          "{rate} req/s × {duration} need a concurrency of {needed}; the limit is {limit}.",
          values,
        )}
      </p>`
    }
  <//>`;
}

/**
 * The reasons are known for all real users together, so they are listed only where these clients
 * are the only ones that see failures.
 */
function Outcomes({ readings: { goodput }, reading: { served, failed, stalled, pending } }) {
  if (!served && !failed)
    return stalled
      ? html`<${Parts} title=${t("No call completes")} parts=${[]}>
          <p>
            ${tn(
              "{count} request is waiting for a response",
              "{count} requests are waiting for a response",
              pending,
              { count: number(pending) },
            )}
          </p>
        <//>`
      : null;
  const titles = {
    throttled: (values) => t("Throttled at {component}", values),
    rejected: (values) => t("Rejected at {component}", values),
    dropped: (values) => t("Dropped at {component}", values),
    timeout: (values) => t("Timed out at {component}", values),
    error: (values) => t("Errors at {component}", values),
    down: (values) => t("{component} unavailable", values),
    circuit_open: (values) => t("Circuit breaker open for {component}", values),
    pool_timeout: (values) => t("No connection to {component} in time", values),
  };
  const failures =
    failed > 0 && Math.abs(failed - goodput.failed) < 1e-9 * failed
      ? goodput.reasons.map(({ reason, component, rate }, place) => ({
          title: component ? titles[reason]({ component }) : t("Failed"),
          value: rate,
          tone: place % 2 ? "failed-2" : "failed",
        }))
      : [{ title: t("Failed"), value: failed, tone: "failed" }];
  const parts = [{ title: t("Succeeded"), value: served, tone: "ok" }, ...failures];
  return html`<${Parts}
    title=${t("Requests that ended: {rate}", { rate: perSecond(served + failed) })}
    parts=${parts}
    format=${perSecond}
  />`;
}
