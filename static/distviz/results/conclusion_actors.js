// The sentences that sum up a Comparison of protocols, worst first: violations, wrong results, what was not served, then throughput and latency.

import { moment, number, percent, span } from "../lib/format.js";
import { byLane, quoted, sentences } from "../lib/status.js";
import { t, tn } from "../lib/text.js";

const SAME = 0.01;

/** "" until every lane has its summary. lanes: [{title, summary}]; system names the invariants. */
export function verdict(lanes, system) {
  if (lanes.some((lane) => !lane.summary)) return "";
  const wrong = (system.wrong ?? []).map((key) => mistakes(lanes, key)).filter(Boolean);
  const broken = lanes.filter(({ summary }) => summary.breaches.length);
  const kept = lanes.filter((lane) => !broken.includes(lane));
  const unserved = lanes.filter(({ summary }) => summary.served === false);
  return sentences(
    ...broken.map((lane) => violation(lane, system)), broken.length > 0 && kept.length > 0 && t("No invariant violated in {lanes}.", { lanes: quoted(kept) }),
    ...wrong, unserved.length > 0 && t("The system could not sustain the load in {lanes}.", { lanes: quoted(unserved) }), refusals(lanes), answers(lanes), speed(lanes),
    !broken.length && !wrong.length && t("No invariant violated."),
  );
}

const metric = (summary, key) => summary.metrics?.find((one) => one.key === key);

/** Of one kind of wrong answers how many each lane gave; "" where none gave any. */
function mistakes(lanes, key) {
  const counts = lanes.map(({ summary }) => metric(summary, key)?.value ?? null);
  if (!counts.some(Boolean)) return "";
  return byLane(metric(lanes.find((lane) => metric(lane.summary, key)).summary, key).title, lanes, ({ summary }, at) => {
    const share = metric(summary, `${key}_share`)?.value;
    return counts[at] && share ? t("{count} ({share})", { count: number(counts[at]), share: percent(share) }) : counts[at] === null ? t("unknown") : number(counts[at]);
  });
}

/** Refused, or never answered for certain; "" where there are none. */
function refusals(lanes) {
  const counts = lanes.map(({ summary }) => summary.operations.fail + summary.operations.info);
  return counts.some(Boolean) ? byLane(t("Failed or timed out"), lanes, (_, at) => number(counts[at])) : "";
}

function violation(lane, system) {
  const [first] = [...lane.summary.breaches].sort((a, b) => a.at_ns - b.at_ns);
  const sentence = system.properties.find(({ key }) => key === first.property)?.sentence ?? first.property;
  return t("Invariant violated in {lanes} at {time}: “{sentence}”", { lanes: quoted([lane]), time: moment(first.at_ns, lane.summary.span_s * 1e9), sentence });
}

function answers(lanes) {
  const counts = lanes.map(({ summary }) => summary.operations.ok);
  if (counts.some((count) => count !== counts[0])) return byLane(t("Successful operations"), lanes, (_, at) => number(counts[at]));
  if (!counts[0] && lanes.some(({ summary: { operations } }) => operations.open + operations.fail + operations.info > 0)) return t("No operation succeeded in any run.");
  return counts[0] > 0 ? tn("{count} operation succeeded in each run.", "{count} operations succeeded in each run.", counts[0], { count: number(counts[0]) }) : "";
}

function speed(lanes) {
  const known = lanes.filter(({ summary }) => summary.latency_ms?.count > 0 && summary.served !== false).sort((a, b) => p99(a) - p99(b));
  if (known.length < 2) return "";
  const [best, ...others] = known;
  const time = span(p99(best) * 1e6);
  const last = others.at(-1);
  if (p99(last) <= p99(best) * (1 + SAME)) return t("The p99 latency is about {time} in {lanes}.", { time, lanes: quoted(known) });
  return t("The p99 latency is {time} in {best}, {share} lower than in {last}.", { best: quoted([best]), time, share: percent(1 - p99(best) / p99(last)), last: quoted([last]) });
}

const p99 = (lane) => lane.summary.latency_ms.p99;
