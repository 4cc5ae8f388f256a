// The beats of a load balancer comparison that come from its runs, not from a scenario: they stay
// true whatever the user does.

import { moment, number } from "../../lib/format.js";
import { byLane, sentences } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { deedWords } from "../../stage/actions.js";
import { nodeName } from "../../lib/node_names.js";
import { frame } from "../../trace/frame.js";
import { p99Text } from "./pictures/figures.js";
import { responsesUpTo } from "./trace/responses.js";

const WORKLOAD = ["arrivals", "service", "sources", "classes", "attacks", "fan_out"];
const ACTIONS_AT_MOST = 2;

/** The beats to add to `written`, the scenario's beats that still apply; none for a single run. */
export function addedBeats(desk, written) {
  const lanes = desk.lanes.value;
  if (lanes.length < 2) return [];
  const { duration_ns } = desk;
  const { journal } = lanes[0].run;
  const actions = journal.toSorted((a, b) => a.at_ns - b.at_ns).slice(-ACTIONS_AT_MOST);
  const invitation = journal.length ? null : written.find(({ turn }) => turn);
  const from_ns =
    actions.at(-1)?.at_ns ?? written.findLast((beat) => beat !== invitation)?.at_ns ?? 0;
  const tail_ns = Math.round((from_ns + (invitation?.at_ns ?? duration_ns)) / 2);
  const told = ({ at_ns }) => written.some((beat) => beat.taken && beat.at_ns === at_ns);
  return [
    opening(lanes),
    ...actions.filter((action) => !told(action)).map((action) => actionBeat(desk, action)),
    tail(desk, lanes, tail_ns),
    !invitation && results(desk, lanes),
  ].filter(Boolean);
}

/**
 * Whether all lanes receive identical requests.
 * Closed-loop clients do not send them: they wait for each response.
 */
export function sameRequests(lanes) {
  const workloads = new Set(
    lanes.map(({ run }) => JSON.stringify(WORKLOAD.map((name) => run.config[name]))),
  );
  return workloads.size === 1 && !lanes[0].run.config.arrivals?.clients;
}

function opening(lanes) {
  if (!sameRequests(lanes)) {
    return {
      at_ns: 0,
      title: t("Same seed"),
      text: t(
        "The lanes share one seed and the same actions, but they do not receive identical requests.",
      ),
    };
  }
  return {
    at_ns: 0,
    title: t("Same requests"),
    text: t(
      "Every lane receives the same requests at the same times, so any difference comes from its configuration.",
    ),
  };
}

function actionBeat({ system, duration_ns }, action) {
  const what = deedWords(system, action);
  const node = nodeName(system, action.target);
  return {
    at_ns: action.at_ns,
    title: action.kind === "crash" ? t("You crashed {node}", { node }) : what,
    text: t("{what}: applied to every lane at {time}. Watch the queues and the failed requests.", {
      what,
      time: moment(action.at_ns, duration_ns),
    }),
  };
}

function tail({ duration_ns }, lanes, at_ns) {
  for (const { store } of lanes) store.revision.value;
  const beat = { at_ns, title: t("Tail latency") };
  const responses = lanes.map(({ store }) => responsesUpTo(store, at_ns));
  if (responses.includes(null)) return { ...beat, text: t("Loading the run up to this moment…") };
  const failed = lanes.map(({ store }) => frame(store, at_ns).totals.failed);
  return {
    ...beat,
    text: sentences(
      byLane(
        t("p99 latency up to {time}", { time: moment(at_ns, duration_ns) }),
        lanes,
        (_, index) => p99Text(responses[index]),
      ),
      failed.some(Boolean) &&
        byLane(t("Failed requests so far"), lanes, (_, index) => number(failed[index])),
      t("Requests that are still queued or have failed are not in the p99."),
    ),
  };
}

function results(desk, lanes) {
  return {
    at_ns: desk.duration_ns,
    title: t("Results"),
    turn: { label: t("View results"), view: "results" },
    text:
      desk.report(lanes).report?.headline ?? t("The summary appears when all runs have finished."),
  };
}
