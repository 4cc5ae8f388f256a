// The status line of federated learning: whether rounds finish, whether the model learns, and
// what prevents it.

import { number, percent, span } from "../../lib/format.js";
import {
  DEGRADED,
  FAILED,
  HEALTHY,
  OUTAGE,
  byLane,
  cause,
  finding,
  sentences,
} from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { BLIND, GUESSING, LEARNED } from "../../lib/thresholds.js";
import { roundShown, trafficText } from "./format.js";
import { clusterFrame } from "../../trace/cluster.js";
import { federationOf, hasFallen, runningPoisoners, weakestOf } from "./federation.js";
import { reachable } from "../consensus/quorum.js";

const ROUNDS_TO_LEARN = 3;

function findings({ frame, progress, faults }) {
  const federation = federationOf(frame.nodes);
  const { last } = federation;
  const values = { round: number(last.round), accuracy: percent(last.accuracy) };
  const model = learning(federation);
  return [
    rounds(federation, frame, progress, faults.length > 0),
    model,
    ...degradations(federation),
    attack(federation),
    ...faults,
    !model &&
      finding(
        HEALTHY,
        last.round
          ? t("accuracy is {accuracy} after round {round}", values)
          : t("the first round has not finished yet"),
      ),
  ];
}

/** A round is an operation of the server; one that fails is repeated. */
function rounds(
  { server, held, last, clients },
  { t_ns, cut },
  { failuresInARow: failed, stall },
  faulty,
) {
  const label = t("No progress");
  if (held.phase === "spent")
    return last.round
      ? finding(DEGRADED, t("the privacy budget is exhausted"))
      : finding(OUTAGE, t("the privacy budget is too small for a single round"), { label });
  if (held.phase === "done" || (held.rounds > 0 && last.round >= held.rounds)) return null;
  if (server.state !== "up") return finding(OUTAGE, t("no round can finish without the server"));
  if (
    !reachable(
      server,
      clients.map(({ node }) => node),
      cut,
    ).length
  )
    return finding(OUTAGE, t("the server cannot reach any client"), { label });
  if (faulty && stall && !failed)
    return finding(
      OUTAGE,
      t("no round has finished for {time}", { time: span(t_ns - (stall.since_ns ?? 0)) }),
      { label },
    );
  const fact = tn("{count} round has failed", "{count} rounds in a row have failed", failed, {
    count: number(failed),
  });
  return failed > 0 && (failed > 1 ? finding(OUTAGE, fact, { label }) : finding(DEGRADED, fact));
}

function learning(federation) {
  const { held, last, before } = federation;
  const best = Math.max(0, ...held.curve.map(({ accuracy }) => accuracy));
  const fallen = (earlier, label) =>
    finding(
      FAILED,
      t("accuracy has fallen from {earlier} to {now}", {
        earlier: percent(earlier),
        now: percent(last.accuracy),
      }),
      { label },
    );
  if (hasFallen(federation)) return fallen(held.curve[before.round].accuracy, t("Model poisoned"));
  if (best > LEARNED && last.accuracy < best / 2) return fallen(best, t("Not learning"));
  const values = { round: number(last.round), accuracy: percent(last.accuracy) };
  const level = last.round >= ROUNDS_TO_LEARN || held.phase === "done" ? FAILED : DEGRADED;
  return (
    last.round > 0 &&
    last.accuracy < GUESSING &&
    finding(
      level,
      t("accuracy is {accuracy} after round {round}, close to random guessing", values),
      { label: t("Not learning") },
    )
  );
}

function attack(federation) {
  const { last, clients } = federation;
  const attackers = runningPoisoners(federation);
  const aggregated = attackers.filter(
    ({ update, held: own }) => update && own.lied_from > 0 && own.lied_from <= last.round,
  );
  const values = { count: number(attackers.length), all: number(clients.length) };
  if (aggregated.length > 0 && aggregated.every(({ update }) => !update.kept))
    return cause(
      t(
        "the server almost entirely ignores the poisoned updates from {count} of {all} clients",
        values,
      ),
    );
  return (
    attackers.length > 0 &&
    cause(
      tn(
        "{count} of {all} clients sends poisoned updates",
        "{count} of {all} clients send poisoned updates",
        attackers.length,
        values,
      ),
    )
  );
}

function degradations(federation) {
  const { held, last, clients } = federation;
  // the next round may pick more
  const selected =
    roundShown(federation) === last.round || held.picked.length === clients.length
      ? held.picked.length
      : 0;
  const weakest = weakestOf(last);
  return [
    last.accuracy > LEARNED &&
      weakest.share < BLIND * last.accuracy &&
      finding(
        DEGRADED,
        t("accuracy on digit {digit} is {share}", {
          digit: weakest.digit,
          share: percent(weakest.share),
        }),
      ),
    last.round > 0 &&
      last.answers < selected &&
      finding(
        DEGRADED,
        t("{answers} of {picked} updates arrived in time for round {round}", {
          round: number(last.round),
          answers: number(last.answers),
          picked: number(selected),
        }),
      ),
  ];
}

/** The adapter's `findings`, `figures` and `verdict`, based on those of `kernel`. */
export function statusMembers(kernel) {
  return {
    findings,
    figures: (lanes, t_ns) =>
      byLane(t("Accuracy"), lanes, ({ store }) =>
        percent(federationOf(clusterFrame(store, t_ns).nodes).last.accuracy),
      ),
    verdict(lanes, system) {
      if (lanes.some(({ summary }) => !summary)) return "";
      const metric = ({ summary }, name) =>
        summary.metrics.find(({ key }) => key === name)?.value ?? null;
      const reached = byLane(t("Final accuracy"), lanes, (lane) =>
        percent(metric(lane, "accuracy"), 1),
      );
      if (lanes.some(({ summary }) => summary.breaches.length))
        return sentences(kernel.verdict(lanes, system), reached);
      const sent = (lane) => trafficText(metric(lane, "bytes") / 1000);
      return sentences(
        reached,
        new Set(lanes.map(sent)).size > 1 && byLane(t("Data sent"), lanes, sent),
      );
    },
  };
}
