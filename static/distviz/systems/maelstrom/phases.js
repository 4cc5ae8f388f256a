// The phase of a test at a moment, and its outcome. See simulator/maelstrom/phases.py.

import { t } from "../../lib/text.js";

const WITH_FINAL_READS = ["broadcast", "g-set", "g-counter", "pn-counter", "kafka"];

/**
 * {start_ns, limit_ns, end_ns}: the start and end of the load, and the end of the test.
 * Each is Infinity until it is known.
 */
export function testTimes(store) {
  const { start_ns, end_ns } = store.segments().at(-1)?.meta.test ?? {};
  return {
    start_ns: start_ns ?? Infinity,
    limit_ns: (start_ns ?? Infinity) + Math.round(store.config.time_limit_s * 1e9),
    end_ns: end_ns ?? Infinity,
  };
}

/** "starting", "load", "draining", "recovery", "final reads" or "finished". */
export function phaseOf(store, frame) {
  const { start_ns, limit_ns, end_ns } = testTimes(store);
  if (frame.t_ns >= end_ns) return "finished";
  if (frame.t_ns < start_ns) return "starting";
  if (frame.t_ns < limit_ns) return "load";
  if (frame.open.some(({ invoked_ns }) => invoked_ns >= limit_ns)) return "final reads";
  return frame.open.length || !WITH_FINAL_READS.includes(store.config.workload)
    ? "draining"
    : "recovery";
}

/** The name of a phase. */
export function phaseTitle(phase) {
  return {
    starting: t("Starting"),
    load: t("Load"),
    draining: t("End of load"),
    recovery: t("Recovery"),
    "final reads": t("Final reads"),
    finished: t("Finished"),
  }[phase];
}

/**
 * The checks of a finished run; [] before that.
 * As in the terminal, a deterministic run that was not repeatable cannot pass.
 */
export function checksOf({ summary }) {
  const { checks = [], repeatable } = summary?.output ?? {};
  const said = t(
    "Two runs with the same seed gave different output. Take all timers and randomness from the adapter.",
  );
  return repeatable === false
    ? [
        ...checks,
        {
          group: "repeatable",
          model: "repeatable",
          title: t("Repeatable"),
          verdict: "unknown",
          said,
        },
      ]
    : checks;
}

/** The warnings of a finished run that have a counterexample, in the form of checks. */
export function wrongReplies({ summary }) {
  return (summary?.output?.warnings ?? [])
    .filter(({ conflict }) => conflict?.length)
    .map((warning) => ({ ...warning, verdict: "warning", title: t("Suspicious reply") }));
}

/** The verdict of a finished run: "yes", "no" or "unknown". */
export function verdictOf(run) {
  return decidingCheck(run)?.verdict ?? "yes";
}

/** The name of a finished run's verdict. */
export function verdictTitle(run) {
  return { yes: t("Valid"), no: t("Invalid") }[verdictOf(run)] ?? t("No verdict");
}

/**
 * The check that decides the verdict of a finished run: the first that failed, else the first
 * undecided one; undefined if all passed.
 */
export function decidingCheck(run) {
  const checks = checksOf(run);
  return (
    checks.find(({ verdict }) => verdict === "no") ??
    checks.find(({ verdict }) => verdict !== "yes")
  );
}

/** The id of the node whose crash or protocol error has ended the test by `t_ns`, or null. */
export function failedNode({ run, store }, t_ns) {
  const check = decidingCheck(run);
  return check?.group === "protocol" && check.verdict === "no" && t_ns >= testTimes(store).end_ns
    ? check.values.node
    : null;
}
