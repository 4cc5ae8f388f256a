// The status line's findings about a Deployment: the pods that drop requests, and how far a rollout
// has come.

import { listed, number } from "../../lib/format.js";
import { DEGRADED, FAILED, HEALTHY, OUTAGE, cause, finding } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { isListening, isRefusing } from "../../trace/servers.js";
import { nameOf } from "../../lib/node_names.js";
import { approximate } from "./marks/text.js";
import { countServers } from "./pictures/notes.js";
import { droppedAt } from "./trace/flow.js";

const MAX_NAMED = 2;

/** {problems: what clients notice, progress: all else} in the frame `now`. */
export function podFindings(store, now) {
  if (!now.deployment) return { problems: [], progress: [] };
  const pods = now.servers
    .map((server, index) => ({ ...server, index }))
    .filter(({ state }) => state !== "removed");
  const problems = [findOutage(pods), findRefusals(store, now.t_ns, pods)].filter(Boolean);
  return { problems, progress: [...findUnready(pods), ...findProgress(now, pods)] };
}

function findOutage(pods) {
  if (pods.every(({ known_down: isOut }) => isOut))
    return finding(OUTAGE, t("no pod is in rotation"));
  return null;
}

/** Where a retry hides every refusal, clients notice nothing. */
function findRefusals(store, t_ns, pods) {
  const refusing = pods.filter(isRefusing);
  if (!refusing.length) return null;
  const fact = describeRefusals(refusing);
  const indices = refusing.map(({ index }) => index);
  const dropped = droppedAt(store, t_ns, indices);
  if (!dropped?.count) return finding(DEGRADED, fact);
  const count = approximate(number(dropped.count), dropped.exact);
  const isOutage = !pods.some((pod) => !pod.known_down && isListening(pod));
  return finding(isOutage ? OUTAGE : FAILED, t("{fact} ({count} dropped)", { fact, count }), {
    label: isOutage ? t("Outage") : t("Dropping requests"),
  });
}

function describeRefusals(pods) {
  const [count, values] = [pods.length, { pods: namePods(pods) }];
  if (pods.every(({ pod }) => pod === "gone"))
    return tn(
      "{pods} has exited, but is still in rotation",
      "{pods} have exited, but are still in rotation",
      count,
      values,
    );
  return tn(
    "{pods} is in rotation, but not listening",
    "{pods} are in rotation, but not listening",
    count,
    values,
  );
}

function findUnready(pods) {
  const [restarting, unready] = ["restarting", "unready"].map((phase) =>
    pods.filter((pod) => pod.pod === phase && !isRefusing(pod)),
  );
  const describe = (some, words) => some.length > 0 && cause(words(some.length, namePods(some)));
  return [
    describe(restarting, (count, names) =>
      tn("{pods} is restarting", "{pods} are restarting", count, { pods: names }),
    ),
    describe(unready, (count, names) =>
      tn("{pods} is not ready", "{pods} are not ready", count, { pods: names }),
    ),
  ];
}

/** A rollout that has dropped requests is not healthy again between two pods. */
function findProgress({ deployment, totals, exact }, pods) {
  const { replicas, version, is_rolling_out: isRollingOut } = deployment;
  const ready = pods.filter((pod) => pod.ready && pod.version === version).length;
  const values = { ready: number(ready), count: number(replicas) };
  const isOld = (pod) => pod.version < version;
  const level = totals.failed ? DEGRADED : HEALTHY;
  const failed = { count: approximate(number(totals.failed), exact) };
  const losses =
    totals.failed > 0 &&
    finding(
      level,
      tn(
        "{count} request has failed so far",
        "{count} requests have failed so far",
        totals.failed,
        failed,
      ),
    );
  if (isRollingOut || pods.some(isOld)) {
    const fact = tn(
      "{ready} of {count} new pod ready",
      "{ready} of {count} new pods ready",
      replicas,
      values,
    );
    return [finding(level, fact, { label: t("Rollout") }), losses];
  }
  const fact = tn(
    "{ready} of {count} pod ready",
    "{ready} of {count} pods ready",
    replicas,
    values,
  );
  return [
    finding(HEALTHY, fact, pods.length > replicas ? { label: t("Scaling in") } : {}),
    losses && { ...losses, level: HEALTHY },
  ];
}

function namePods(pods) {
  return pods.length > MAX_NAMED ? countServers(pods.length, true) : listed(pods.map(nameOf));
}
