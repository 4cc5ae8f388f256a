// The status line of a test: its phase, what the clients see, and the active faults.

import { number, span } from "../../lib/format.js";
import { signal } from "../../lib/html.js";
import { DEGRADED, HEALTHY, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { clusterFrame } from "../../trace/cluster.js";
import { illsOf } from "../../trace/usual.js";
import { impairmentText, serverIds } from "./cluster.js";
import { checksOf, decidingCheck, phaseOf, phaseTitle, testTimes, verdictOf } from "./phases.js";

const WINDOW_NS = 1e9;
const TONES = { [HEALTHY]: "ok", [DEGRADED]: "unknown" };

/** The check whose counterexample the history is to show next, or null. */
export const requestedCheck = signal(null);

/** See `standing` in stage/adapters.js. */
export function statusLine(lane, t_ns, { system }) {
  const { run, store } = lane;
  const frame = clusterFrame(store, t_ns);
  if (!frame) return null;
  const phase = phaseOf(store, frame);
  const evidence = evidenceStep(run);
  if (phase === "finished")
    return {
      ...status(HEALTHY, phaseTitle(phase), t("no verdict yet")),
      tone: "",
      next: evidence,
      hasEnded: true,
    };
  const faults = activeFaults(frame);
  const late = frame.open.filter(
    ({ invoked_ns }) =>
      t_ns - invoked_ns >= Math.max(WINDOW_NS, 10e6 * store.config.network.latency_ms),
  );
  // its final read takes many requests
  const isPolling = phase === "final reads" && store.config.workload === "kafka";
  const waiting =
    late.length > 0 &&
    !isPolling &&
    tn(
      "{count} operation has been pending for {time}",
      "{count} operations have been pending for up to {time}",
      late.length,
      { count: number(late.length), time: span(t_ns - late[0].invoked_ns) },
    );
  const clauses = [
    ...faults.map(({ text }) => text),
    waiting,
    progressText(phase, store, frame),
  ].filter(Boolean);
  return {
    ...status(
      faults.length || waiting ? DEGRADED : HEALTHY,
      phaseTitle(phase),
      clauses.join(t("; ")),
    ),
    more: run.summary?.output ? outlook(run) : "",
    remedy: faults.find(({ remedy }) => remedy)?.remedy,
    next: phase === "load" && run.can_act && !system.recorded ? undefined : evidence,
  };
}

/** Why no fault can be injected at the cursor; "" during the load. */
export function outsideLoad(store, t_ns) {
  const { start_ns, limit_ns, end_ns } = testTimes(store);
  if (t_ns < start_ns) return t("Faults can be injected once all nodes have answered init.");
  return t_ns < Math.min(limit_ns, end_ns)
    ? ""
    : t("The load has ended. Faults can be injected only while the clients send requests.");
}

/**
 * The timeline's metric for a network without latency, in which no message is ever in flight.
 * See `keyMeasure` in stage/adapters.js.
 */
export function throughputMeasure() {
  return {
    name: "ok",
    title: t("{title}, last {time}", { title: t("Successful operations"), time: span(WINDOW_NS) }),
    say: (rate) => (rate === null ? "–" : t("{rate}/s", { rate: number(rate) })),
    read: ({ t_ns }, store) =>
      recentOutcomes(store, t_ns, WINDOW_NS).filter((outcome) => outcome === "ok").length,
  };
}

/** Opens the history with the counterexample of `check`. */
export function showCounterexample(desk, check) {
  requestedCheck.value = check;
  desk.tab.value = "history";
}

function outlook(run) {
  return (
    { yes: t("The final result is valid."), no: t("The final result is invalid.") }[
      verdictOf(run)
    ] ?? t("The test ends with no verdict.")
  );
}

function status(level, label, facts) {
  return {
    level,
    tone: TONES[level],
    label,
    facts,
    problems: level > HEALTHY ? [facts] : [],
    words: t("{label}: {facts}.", { label, facts }),
    impact: label,
  };
}

/** The step that leads to the evidence for the verdict. */
function evidenceStep(run) {
  if (!run.summary?.output) return undefined;
  return (
    counterexampleStep(decidingCheck(run)) ?? {
      title: t("View results"),
      run: (desk) => (desk.tab.value = "results"),
    }
  );
}

function counterexampleStep(check) {
  return check?.conflict?.length
    ? { title: t("Show the counterexample"), run: (desk) => showCounterexample(desk, check) }
    : undefined;
}

/** See stage/adapters.js. */
export function evidenceOf({ evidence }, { run }) {
  return counterexampleStep(checksOf(run).find(({ model }) => model === evidence.check));
}

function progressText(phase, store, { t_ns, open }) {
  const { start_ns, limit_ns } = testTimes(store);
  const count = { count: number(open.length) };
  if (phase === "starting") return t("the nodes are being initialised");
  if (phase === "load") return recentOperations(store, t_ns, Math.min(WINDOW_NS, t_ns - start_ns));
  if (phase === "final reads")
    return tn("{count} client is reading", "{count} clients are reading", open.length, count);
  if (phase === "draining") {
    return tn(
      "waiting for {count} remaining operation",
      "waiting for {count} remaining operations",
      open.length,
      count,
    );
  }
  return t("no faults and no requests; the final reads begin in {time}", {
    time: span(Math.max(0, limit_ns + store.config.recovery_s * 1e9 - t_ns)),
  });
}

/**
 * Counts the operations that ended in the `window_ns` up to `t_ns`.
 * Failures are no alarm: a failed compare-and-set is a valid reply.
 */
function recentOperations(store, t_ns, window_ns) {
  const outcomes = recentOutcomes(store, t_ns, window_ns);
  if (!outcomes.length) {
    return window_ns < WINDOW_NS
      ? t("no operation has completed yet")
      : t("no operation completed in the last {time}", { time: span(window_ns) });
  }
  const ok = outcomes.filter((outcome) => outcome === "ok").length;
  const values = { count: number(ok), all: number(outcomes.length), time: span(window_ns) };
  return ok === outcomes.length
    ? tn(
        "{count} operation succeeded in the last {time}",
        "{count} operations succeeded in the last {time}",
        ok,
        values,
      )
    : t("{count} of {all} operations succeeded in the last {time}", values);
}

function recentOutcomes(store, t_ns, window_ns) {
  const outcomes = new Map();
  for (
    let index = store.numberAt(t_ns - window_ns - 1);
    index <= store.numberAt(t_ns);
    index += 1
  ) {
    for (const { id, outcome, completed_ns } of store.segment(index)?.tables.operations ?? []) {
      if (outcome && completed_ns >= t_ns - window_ns && completed_ns <= t_ns)
        outcomes.set(id, outcome);
    }
  }
  return [...outcomes.values()];
}

/** [{text, remedy}] */
function activeFaults({ nodes, cut, links }) {
  const ids = serverIds(nodes);
  const heal = { title: t("Heal the network"), action: { kind: "heal" } };
  const ofNodes = (ill, text, remedy) => {
    const affected = nodes.filter((node) => illsOf(node).includes(ill));
    return affected.length
      ? {
          text: text(affected.length, { nodes: named(affected) }),
          remedy: remedy?.(affected[0].id),
        }
      : {};
  };
  return [
    ofNodes(
      "down",
      (count, values) => tn("{nodes} is down", "{nodes} are down", count, values),
      (node) => ({
        title: t("Restart {node}", { node }),
        action: { kind: "restart", target: node },
      }),
    ),
    ofNodes(
      "paused",
      (count, values) => tn("{nodes} is paused", "{nodes} are paused", count, values),
      (node) => ({ title: t("Resume {node}", { node }), action: { kind: "resume", target: node } }),
    ),
    ofNodes("slow", (count, values) => tn("{nodes} is slow", "{nodes} are slow", count, values)),
    { text: cut.length > 0 && t("there is a network partition"), remedy: heal },
    { text: impairmentText(ids, links), remedy: heal },
  ].filter(({ text }) => text);
}
