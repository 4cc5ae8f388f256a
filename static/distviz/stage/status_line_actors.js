// The status line of an actor system: invariants, client progress, faults and
// system-specific findings.

import { moment, number, span } from "../lib/format.js";
import {
  DEGRADED,
  FAILED,
  HEALTHY,
  VIOLATION,
  byLane,
  cause,
  finding,
  named,
  statusOf,
} from "../lib/status.js";
import { t, tn } from "../lib/text.js";
import { openFlag } from "../history/anomalies.js";
import { clusterFrame } from "../trace/cluster.js";
import { operationRows, progressAt } from "../trace/progress.js";
import { illsOf, usualHealth } from "../trace/usual.js";
import { fewFailures, serviceFindings } from "./status_line.js";

/** The default workload; see adapters.js. */
export const workload = {
  rows: (segment) => operationRows(segment),
  counts: () => true,
  never: () => t("no operation has succeeded yet"),
  stalled: (values) => t("no operation has succeeded for {time}", values),
  failed: (values) =>
    t("{count} of {all} operations failed or timed out in the last {time}", values),
  served: (count, values) =>
    tn(
      "{count} operation succeeded in the last {time}",
      "{count} operations succeeded in the last {time}",
      count,
      values,
    ),
  total: () => t("Successful operations so far"),
};

/** See adapters.js. If an invariant is violated, `besides` is the status without that violation. */
export function statusLine(lane, t_ns, { system, kernel }) {
  const { run, store } = lane;
  const frame = clusterFrame(store, t_ns);
  if (!frame) return null;
  const faults = faultsOf(frame, usualHealth(store));
  const settings = {
    ...kernel.workload,
    ...kernel.workload.of?.(run, store.segment(frame.number)),
  };
  const progress = progressAt(lane, settings, t_ns);
  const failing = serviceFindings(store, t_ns, progress, faults.length > 0, settings);
  const late = hanging(frame, progress, faults.length > 0, settings);
  const service = failing.length ? failing : late;
  const found = [
    ...kernel.findings({ frame, run, store, system, progress, service, late, faults }),
    lastAnomaly(run, t_ns, store.duration_ns),
  ].filter(Boolean);
  const served =
    !found.length &&
    progress.ok > 0 &&
    settings.served(progress.ok, { count: number(progress.ok), time: span(progress.window_ns) });
  const besides = statusOf([
    ...found,
    fewFailures(progress, settings) || (served && finding(HEALTHY, served)),
    finding(HEALTHY, t("no invariant violated"), { ifHealthy: true }),
  ]);
  // later violations are consequences
  const [first] = (run.summary?.breaches ?? frame.breaches)
    .filter(({ at_ns }) => at_ns <= t_ns)
    .sort((a, b) => a.at_ns - b.at_ns);
  if (!first) return { ...besides, leader: found.find((item) => item.leader)?.leader };
  const sentence =
    system.properties.find(({ key }) => key === first.property)?.sentence ?? first.property;
  const next = { title: t("Why?"), run: (desk) => desk.explain(first) };
  return {
    ...statusOf([
      finding(VIOLATION, t("“{title}”", { title: sentence.replace(/[.。]$/, "") }), { next }),
    ]),
    besides,
    more: besides.level > DEGRADED ? besides.words : "",
  };
}

/** The default findings: service, faults, and the leader if there is exactly one. */
export function findings({ frame, system, service, faults }) {
  const names = system.status?.length ? system.status : ["standing", "phase"];
  const leaders = frame.nodes.filter(
    ({ state, fields }) => state === "up" && names.some((name) => /^lead/.test(fields[name])),
  );
  const leader = leaders.length === 1 && leaders[0].id;
  return [
    ...service,
    ...faults,
    leader && finding(HEALTHY, t("{leader} is the leader", { leader }), { leader }),
  ];
}

/**
 * Operations that take far longer than usual.
 * Without a known fault, the limit is three times as long.
 */
function hanging({ t_ns, open }, { latency_limit_ns, stall }, faulty, { counts }) {
  const late = open.filter(
    (operation) =>
      counts(operation) &&
      t_ns - operation.invoked_ns >= (faulty || stall ? 1 : 3) * latency_limit_ns,
  );
  const values = { count: number(late.length), time: span(t_ns - late[0]?.invoked_ns) };
  return late.length
    ? [
        finding(
          DEGRADED,
          tn(
            "{count} slow operation has been pending for {time}",
            "{count} slow operations have been pending for up to {time}",
            late.length,
            values,
          ),
        ),
      ]
    : [];
}

/**
 * The last anomaly that a client has observed.
 * Lost and duplicated writes take precedence, because a design may allow stale reads.
 */
function lastAnomaly({ summary }, t_ns, duration_ns) {
  const seen = summary?.flags?.filter(({ at_ns }) => at_ns <= t_ns) ?? [];
  const last = seen.findLast(({ kind }) => kind !== "stale") ?? seen.at(-1);
  if (!last) return null;
  const values = { time: moment(last.at_ns, duration_ns) };
  const [level, label, fact] = {
    stale: [DEGRADED, t("Stale read"), t("a read at {time} returned an overwritten value", values)],
    lost: [
      FAILED,
      t("Lost write"),
      t("a write acknowledged at {time} is lost by the end of the run", values),
    ],
    duplicated: [
      FAILED,
      t("Duplicated write"),
      t("a write acknowledged at {time} later reappears after a newer write", values),
    ],
  }[last.kind];
  return finding(level, fact, {
    label,
    next: { title: t("Show"), run: (desk) => openFlag(desk, last) },
  });
}

/** The active faults as causes, each with its `kind`. */
function faultsOf({ nodes, cut, links }, usual) {
  const ills = nodes.map((node) => illsOf(node, usual.get(node.id)));
  const fault = (kind, words, remedy) => {
    const affected = nodes.filter((_, index) => ills[index].includes(kind));
    return (
      affected.length > 0 && {
        kind,
        ...cause(words(affected.length, { nodes: named(affected) }), remedy?.(affected[0].id)),
      }
    );
  };
  const heal = { title: t("Heal the network"), action: { kind: "heal" } };
  const bad = links.filter(({ extra_ms, loss }) => extra_ms > 0 || loss > 0).length;
  return [
    fault(
      "down",
      (count, values) => tn("{nodes} is down", "{nodes} are down", count, values),
      (node) => ({
        title: t("Restart {node}", { node }),
        action: { kind: "restart", target: node },
      }),
    ),
    fault(
      "paused",
      (count, values) => tn("{nodes} is paused", "{nodes} are paused", count, values),
      (node) => ({ title: t("Resume {node}", { node }), action: { kind: "resume", target: node } }),
    ),
    cut.length > 0 && { kind: "cut", ...cause(t("there is a network partition"), heal) },
    fault("slow", (count, values) => tn("{nodes} is slow", "{nodes} are slow", count, values)),
    fault("slow_disk", (count, values) =>
      tn("{nodes} has a slow disk", "{nodes} have slow disks", count, values),
    ),
    bad > 0 && {
      kind: "link",
      ...cause(tn("{count} link is slow or lossy", "{count} links are slow or lossy", bad), heal),
    },
  ].filter(Boolean);
}

/** See adapters.js. `this` is the adapter. */
export function figures(lanes, t_ns) {
  return byLane(this.workload.total(), lanes, (lane) =>
    number(progressAt(lane, this.workload, t_ns).succeeded),
  );
}
