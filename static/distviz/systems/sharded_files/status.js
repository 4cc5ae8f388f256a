// The status line of a distributed file system: missing blocks, the NameNode and
// under-replicated blocks.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, HEALTHY, OUTAGE, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { headOf, livenessOf } from "./files.js";
import { blocksAtRisk, replicationOf } from "./replicas.js";

const WITH_DATA = ["data_node", "chunkserver"];
const counted = (count) => ({ count: number(count) });

/**
 * A large file takes long to transfer, so a pending operation is reported only together with a
 * fault, and is not an outage by itself.
 */
export function findings({ frame, run, progress, service, late, faults }) {
  const { lost, under_replicated: short, arriving } = frame.gauges;
  const failures =
    progress.failed + progress.failuresInARow > 0 ? service : faults.length ? late : [];
  const liveness = livenessOf(frame.nodes);
  const unregistered = frame.nodes.filter(
    ({ id, state }) => state === "up" && liveness[id] === "dead",
  );
  const risks = blocksAtRisk(frame.nodes, replicationOf(run.config), false, liveness);
  // until the crashes are detected
  const unreported = lost > 0 ? 0 : [...risks.values()].filter((risk) => risk === "missing").length;
  return [
    metadata(frame.nodes),
    !frame.nodes.some(({ role, state }) => state === "up" && WITH_DATA.includes(role)) &&
      finding(OUTAGE, t("no storage node is running")),
    lost > 0 &&
      finding(
        FAILED,
        tn(
          "{count} block is reported to have no live replica",
          "{count} blocks are reported to have no live replica",
          lost,
          counted(lost),
        ),
        { label: t("Missing blocks") },
      ),
    unreported > 0 &&
      finding(
        FAILED,
        tn(
          "{count} block has no live replica",
          "{count} blocks have no live replica",
          unreported,
          counted(unreported),
        ),
        { label: t("Unavailable blocks") },
      ),
    ...failures,
    short > 0 &&
      finding(
        DEGRADED,
        tn(
          "{count} block is reported under-replicated",
          "{count} blocks are reported under-replicated",
          short,
          counted(short),
        ),
      ),
    ...faults,
    unregistered.length > 0 &&
      finding(
        DEGRADED,
        tn(
          "{nodes} is running but declared dead",
          "{nodes} are running but declared dead",
          unregistered.length,
          { nodes: named(unregistered) },
        ),
        { isCause: true },
      ),
    arriving > 0 &&
      finding(
        HEALTHY,
        tn(
          "{count} shard is being moved",
          "{count} shards are being moved",
          arriving,
          counted(arriving),
        ),
      ),
    lost === 0 &&
      short === 0 &&
      finding(HEALTHY, t("no block is reported missing or under-replicated"), { ifHealthy: true }),
  ];
}

/** Placement by hashing needs no metadata server. */
function metadata(nodes) {
  const servers = nodes.filter(({ role }) => role === "name_node" || role === "master");
  if (!servers.length) return null;
  const values = { server: servers[0].role === "master" ? t("master") : "NameNode" };
  const head = headOf(servers);
  if (!head) return finding(OUTAGE, t("no active {server} is running", values));
  return (
    head.fields.safe_mode &&
    finding(FAILED, t("the {server} is in safe mode and rejects writes", values))
  );
}
