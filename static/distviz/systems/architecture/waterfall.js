// A waterfall chart of a request's calls, with the critical path highlighted.

import { span } from "../../lib/format.js";
import { html, useMemo } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { callsOf, poolWaitsOf, slowestOf } from "./calls.js";
import { poolOf } from "./component_readings.js";
import { figuresAt } from "./figures.js";

const AT_MOST = 100;
/** The share of a request's duration from which the wait for a connection is mentioned. */
const MATERIAL = 0.05;

/** Renders nothing if no calls were recorded for the request. */
export function Waterfall({ desk, store, request, from_ns, until_ns, version }) {
  const calls = useMemo(
    () => callsOf(store, request, from_ns, until_ns),
    [store, request, from_ns, until_ns, version],
  );
  if (!calls.length) return null;
  const slowest = slowestOf(calls, until_ns);
  const waits = poolWaitsOf(
    calls.slice(0, AT_MOST),
    (t_ns) => linksAt(store, t_ns),
    until_ns,
    (MATERIAL * (until_ns - from_ns)) / 1e6,
  );
  return html`<section class="waterfall">
    <h3>${t("Calls")}</h3>
    ${
      slowest?.part &&
      html`<p class="inspector-text">
        ${t("Bottleneck: {part} ({span}).", {
          part: slowest.part.replaceAll("_", " "),
          span: span(slowest.ns),
        })}
      </p>`
    }
    ${waits.map(
      ({ source, target, wait_ms }) => html`<p class="inspector-text" key=${`${source} ${target}`}>
        ${t(
          "At that time, calls from {source} waited {span} on average for a connection to {target}. That wait is part of the bar of {source}.",
          { source, target, span: span(1e6 * wait_ms) },
        )}
      </p>`,
    )}
    <ol>
      ${calls
        .slice(0, AT_MOST)
        .map((call) => html`<${Row} key=${call.id} ...${{ desk, call, from_ns, until_ns }} />`)}
    </ol>
    ${
      calls.length > AT_MOST &&
      html`<p class="quiet-text">${t("{count} more", { count: calls.length - AT_MOST })}</p>`
    }
  </section>`;
}

function linksAt(store, t_ns) {
  const segment = store.segment(store.shownAt(t_ns));
  const row = segment && figuresAt(store, segment, t_ns);
  return (
    row?.meta?.links.map(([source, target], index) => ({
      source,
      target,
      pool: poolOf(row, { index }),
    })) ?? []
  );
}

function Row({ desk, call, from_ns, until_ns }) {
  const { at, endpoint, attempt, sent_ns, arrived_ns, left_ns, done_ns, outcome, critical, depth } =
    call;
  const place = (ns) =>
    (100 * (Math.min(ns, until_ns) - from_ns)) / Math.max(1, until_ns - from_ns);
  const piece = (begin, end) => ({
    left: `${place(begin)}%`,
    width: `max(2px, ${place(end) - place(begin)}%)`,
  });
  const failed = outcome !== null && outcome !== "ok";
  const end_ns = done_ns ?? until_ns;
  const more = [
    attempt > 1 && t("attempt {number}", { number: attempt }),
    failed && outcome.replaceAll("_", " "),
    critical && t("critical path"),
  ].filter(Boolean);
  return html`<li class=${`${critical ? "critical" : ""} ${failed ? "failed" : ""}`}>
    <button
      type="button"
      style=${{ paddingLeft: `${Math.min(depth, 8) * 10}px` }}
      title=${[`${at} ${endpoint}`, ...more].join(", ")}
      onClick=${() => desk.seek(sent_ns)}
    >
      <b>${at}</b> ${endpoint}
      ${more.length > 0 && html`<span class="visually-hidden">, ${more.join(", ")}</span>`}
    </button>
    <span class="waterfall-time">${span(end_ns - sent_ns)}</span>
    <span class="waterfall-track" aria-hidden="true">
      <i style=${piece(sent_ns, end_ns)}></i>
      ${arrived_ns !== null && html`<b style=${piece(arrived_ns, left_ns ?? until_ns)}></b>`}
    </span>
  </li>`;
}
