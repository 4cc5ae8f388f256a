// The sentence that sums up a Comparison of load balancers, computed from the summaries alone.

import { listed, number, percent, span } from "../../../lib/format.js";
import { byLane, quoted, sentences } from "../../../lib/status.js";
import { t, tn } from "../../../lib/text.js";
import { isServed } from "../../../results/service.js";

const SAME = 0.01; // within one per cent two latencies are called the same

/** One to three sentences; "" until every lane has its summary. lanes: [{title, summary}]. What was not answered comes first. */
export function verdict(lanes) {
  if (lanes.some((lane) => !lane.summary)) return "";
  const unable = lanes.filter(({ summary }) => !summary.stable);
  const failing = lanes.filter(({ summary }) => summary.stable && !isServed(summary));
  const able = lanes.filter(({ summary }) => isServed(summary) && summary.latency_ms.p99 !== null);
  able.sort((a, b) => p99(a) - p99(b)); // ties keep the order of the lanes
  const rest = able.length > 0 ? t("{opening} {findings}.", { opening: opening(lanes), findings: ranking(able) }) : "";
  const missing = failing.length > 0 ? "" : lost(lanes);
  const some = lanes.some((lane) => lane.summary.failed > 0);
  return sentences(unserved(failing, lanes.length), overload(unable, lanes.length), ...(some ? [missing, rest] : [rest, missing]), promise(lanes));
}

const p99 = (lane) => lane.summary.latency_ms.p99;

function opening(lanes) {
  const sent = lanes.map((lane) => lane.summary.sent);
  if (sent.every((count) => count === sent[0])) return t("For the same {count} requests", { count: number(sent[0]) });
  return t("With {least} to {most} requests", { least: number(Math.min(...sent)), most: number(Math.max(...sent)) });
}

function ranking(able) {
  const [best, ...others] = able;
  const time = span(p99(best) * 1e6);
  const same = others.filter((lane) => p99(lane) <= p99(best) * (1 + SAME));
  const later = others.filter((lane) => !same.includes(lane));
  const parts = [same.length === 0
    ? t("{name} had a p99 of {time}", { name: quoted([best]), time })
    : t("{names} had almost the same p99, {time}", { names: quoted([best, ...same]), time })];
  if (later.length > 0) parts.push(later.map((lane) => sooner(best, lane)).join(t(", ")));
  return parts.join(t(", "));
}

function sooner(best, lane) {
  return t("{share} lower than {name}", { share: percent(1 - p99(best) / p99(lane)), name: quoted([lane]) });
}

/** Who left too many requests without an answer: their latencies are out of the race. */
function unserved(failing, all) {
  if (failing.length === 0) return "";
  const shares = failing.map(({ title, summary }) => t("{name} ({share})", { name: quoted([{ title }]), share: percent(summary.failed / Math.max(1, summary.ok + summary.failed), 2) }));
  return failing.length === all ? t("No configuration sustained the load. Failed requests: {lanes}.", { lanes: shares.join(t(", ")) }) : t("{lanes} could not sustain the load: too many requests failed.", { lanes: listed(shares) });
}

/** Who meets the objective, where there is one. */
function promise(lanes) {
  if (!lanes.every(({ summary }) => summary.objective)) return "";
  const met = lanes.filter(({ summary }) => summary.objective.met);
  if (met.length === lanes.length) return t("All configurations meet the SLO.");
  return met.length === 0 ? t("No configuration meets the SLO.") : t("The SLO is met by {names}.", { names: quoted(met) });
}

function overload(unable, all) {
  if (unable.length === 0) return "";
  return unable.length === all ? t("No configuration could keep up with the load.") : t("{names} could not keep up with the load.", { names: quoted(unable) });
}

/** Fast answers to fewer requests are no better: so failures are told whenever the lanes differ in them. */
function lost(lanes) {
  const failed = lanes.map((lane) => lane.summary.failed);
  if (failed.every((count) => count === 0)) return t("No request failed.");
  if (failed.every((count) => count === failed[0])) return tn("{count} request failed in each run.", "{count} requests failed in each run.", failed[0], { count: number(failed[0]) });
  return byLane(t("Failed requests"), lanes, (_, place) => number(failed[place]));
}
