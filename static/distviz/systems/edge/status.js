// The status line of an edge system: blocked paths, data loss and data age.

import { listed, number, span, three } from "../../lib/format.js";
import {
  DEGRADED,
  FAILED,
  HEALTHY,
  OUTAGE,
  byLane,
  cause,
  finding,
  named,
  sentences,
} from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { ageText, waveText } from "./format.js";
import { isGone } from "../../marks/node.js";
import { AWAITED, agesOf, boundsOf, sizeOf } from "./ages.js";
import { clusterFrame } from "../../trace/cluster.js";
import { fleetOf, isCut, isFull, isSwamped, sum, total, uplinkOf, valuesOf } from "./fleet.js";
import { sampled, windowOf } from "../../trace/progress.js";

const MAX_NAMED = 3;
const BACKLOG_FROM = 50;

const degraded = (fact) => finding(DEGRADED, fact);

/** Part of the `workload`: the only operations of an edge system are the tasks of its devices. */
export const TASKS = {
  counts: () => false, // task latency varies too much to report one as hanging
  never: () => t("no task has succeeded yet"),
  stalled: (values) => t("no task has succeeded for {time}", values),
  failed: (values) => t("{count} of {all} tasks failed in the last {time}", values),
};

/** See stage/adapters.js. Only failures of links in use count. */
export function findings({ frame, run, store, service, faults }) {
  const fleet = fleetOf(frame.nodes);
  const ages = agesOf(fleet.devices, fleet.heard, frame.t_ns, boundsOf(run));
  const context = { gauges: frame.gauges, t_ns: frame.t_ns, cut: frame.cut, store, run };
  const find = (...all) => all.map((check) => check(fleet, context, ages));
  const [uplink] = find(uplinks);
  // a device that installs an update goes offline and misses a reading
  const { rollout } = fleet.cloud.fields;
  const restarting =
    rollout &&
    !["done", "halted"].includes(rollout.phase) &&
    !faults.length &&
    ages.oldest_ns < 2 * boundsOf(run)[0];
  const heal = faults.find(({ kind }) => kind === "cut")?.remedy;
  // in a reconnect storm, stale data is only a consequence
  const symptoms = connectQueues(fleet)
    ? [connectQueues, disconnected, staleness, spools]
    : [staleness, spools, disconnected];
  return [
    ...find(outage, rolloutFinding, losses),
    ...service,
    ...(restarting ? find(value, connectQueues) : find(value, ...symptoms, wills)),
    uplink
      ? cause(uplink, heal)
      : heal && cutWords(frame) && cause(t("there is a network partition"), heal),
    ...faults.filter(({ kind }) => kind !== "cut"),
    ...find(freshness, duplicates),
  ];
}

/**
 * The region receives nothing at all.
 * Data that is merely delayed by a backlog on a slow uplink is not an outage.
 */
function outage({ region, sites, all, connected }, { cut }, { late }) {
  if (region.state !== "up") return finding(OUTAGE, t("no readings are reaching the region"));
  const blocked =
    connected === 0 || sites.every((site) => site.state !== "up" || isCut(cut, site.id, region.id));
  return blocked && late === all && finding(OUTAGE, t("no readings are reaching the region"));
}

function rolloutFinding({
  cloud: {
    fields: { rollout },
  },
  devices,
  all,
  broken,
}) {
  if (!rollout) return false;
  const updated = total(
    devices.filter(({ fields }) => fields.firmware === rollout.version),
    "updated",
  );
  const values = {
    version: rollout.version,
    wave: waveText(rollout),
    count: number(broken || updated),
    all: number(all),
  };
  if (broken)
    return finding(
      FAILED,
      t("firmware {version} ({wave}) has broken {count} of {all} devices", values),
    );
  return finding(
    rollout.phase === "halted" ? DEGRADED : HEALTHY,
    t("firmware {version} ({wave}) is running on {count} of {all} devices", values),
  );
}

/**
 * Data loss is a failure while readings are being dropped and a degradation afterwards.
 * Older engines counted only drops before the region.
 */
function losses({ sites, region }, { gauges, store, run, t_ns }) {
  const count = gauges.dropped;
  const full = sites.filter((site) => !isGone(site) && isFull(site.fields));
  const recent_ns = Math.max(windowOf(store), boundsOf(run)[0]);
  const rose = (name) => gauges[name] > (sampled(store, name, t_ns - recent_ns) || 0);
  const label = t("Data loss");
  const dropped = tn(
    "{count} reading has been dropped",
    "{count} readings have been dropped",
    count,
    { count: number(count) },
  );
  if (full.length) {
    const spool = tn(
      "the spool of {nodes} is full",
      "the spools of {nodes} are full",
      full.length,
      { nodes: named(full) },
    );
    return count > 0 ? finding(FAILED, [spool, dropped].join(t("; ")), { label }) : degraded(spool);
  }
  if (rose("dropped_at_region"))
    return finding(
      FAILED,
      [t("the region's queue of messages for the cloud has overflowed"), dropped].join(t("; ")),
      { label },
    );
  if (count > 0) return rose("dropped") ? finding(FAILED, dropped, { label }) : degraded(dropped);
  const { dropped: messages } = region.fields;
  return (
    gauges.down === undefined &&
    messages > 0 &&
    degraded(
      tn(
        "the region has dropped {count} message",
        "the region has dropped {count} messages",
        messages,
        { count: number(messages) },
      ),
    )
  );
}

function connectQueues({ sites, region }) {
  const brokers = [...sites, region].filter((node) => !isGone(node) && isSwamped(node.fields));
  return (
    brokers.length > 0 &&
    degraded(
      t("{count} connection requests are queued at {nodes}", {
        count: number(total(brokers, "knocking")),
        nodes: named(brokers),
      }),
    )
  );
}

/** A clause, or false. */
function uplinks({ sites, region, cloud }, { cut }, { late }) {
  const withUplink = (state) =>
    [...sites, cloud].filter((node) => !isGone(node) && uplinkOf(node, region, cut) === state);
  const [unnoticed, known, down] = ["unnoticed", "cut", "down"].map(withUplink);
  const off = [...known, ...unnoticed];
  if (known.length)
    return tn("the uplink of {nodes} is down", "the uplinks of {nodes} are down", off.length, {
      nodes: named(off),
    });
  if (off.length)
    return tn(
      "the uplink of {nodes} is down, but this has not been detected yet",
      "the uplinks of {nodes} are down, but this has not been detected yet",
      off.length,
      { nodes: named(off) },
    );
  return (
    down.length > 0 &&
    late > 0 &&
    !isGone(region) &&
    tn(
      "{nodes} is not connected to the region",
      "{nodes} are not connected to the region",
      down.length,
      { nodes: named(down) },
    )
  );
}

function spools({ sites }, _, { late }) {
  const behind = sites.filter(
    (site) => !isGone(site) && !isFull(site.fields) && site.fields.queued >= BACKLOG_FROM,
  );
  return (
    behind.length > 0 &&
    late > 0 &&
    degraded(
      t("{count} messages are queued at {nodes}", {
        count: number(total(behind, "queued")),
        nodes: named(behind),
      }),
    )
  );
}

function value({ sites, cloud }) {
  const holders = [...sites, cloud].filter((node) => !isGone(node) && valuesOf(node).length > 0);
  const conflicted = holders.filter((node) => valuesOf(node).length > 1);
  const values = listed([...new Set(holders.flatMap(valuesOf))].map((held) => three(held)));
  if (conflicted.length)
    return degraded(
      t("there are conflicting values ({values}) at {nodes}", { values, nodes: named(conflicted) }),
    );
  return (
    new Set(holders.flatMap(valuesOf)).size > 1 &&
    degraded(t("replicas of the shared value have diverged: {values}", { values }))
  );
}

function duplicates(_, { gauges }) {
  return (
    gauges.twice > 0 &&
    finding(
      HEALTHY,
      tn("{count} reading has arrived twice", "{count} readings have arrived twice", gauges.twice, {
        count: number(gauges.twice),
      }),
    )
  );
}

/** The gauge is unknown until the region has a reading. */
const oldest = ({ oldest: seconds }, { oldest_ns }) =>
  ageText(seconds >= 0 ? seconds * 1e9 : oldest_ns);

function staleness({ all }, { gauges }, ages) {
  const values = { late: number(ages.late), all: number(all), age: oldest(gauges, ages) };
  return (
    ages.late > 0 &&
    degraded(
      all === 1
        ? t("the region's newest reading is {age} old", values)
        : t("data from {late} of {all} devices is stale, up to {age} old", values),
    )
  );
}

/**
 * Disconnected devices, except those that are down, are installing an update or have yet to connect
 * for the first time.
 */
function disconnected(
  { devices, all, installing },
  { gauges: { connected }, t_ns, run: { config } },
  { grades },
) {
  const missing = all - connected - installing - sum(devices.filter(isGone), sizeOf);
  const joining =
    t_ns <
      1e9 * ((config.devices.join_within_s ?? 0) + (config.reconnect?.first_within_s ?? 1) + 1) &&
    missing <= grades[AWAITED];
  if (!(missing > 0) || joining || grades[AWAITED] === all) return false;
  return degraded(
    all === 1
      ? t("the device is not connected")
      : t("{connected} of {all} devices are connected", {
          connected: number(connected),
          all: number(all),
        }),
  );
}

/** More devices are listed as offline than are disconnected. */
function wills({ cloud, all, connected }) {
  const alive = (cloud.fields.offline ?? 0) - (all - connected);
  return (
    alive > 0 &&
    !isGone(cloud) &&
    degraded(
      tn(
        "the cloud lists {count} connected device as offline",
        "the cloud lists {count} connected devices as offline",
        alive,
        { count: number(alive) },
      ),
    )
  );
}

function freshness({ all }, { gauges }, ages) {
  if (ages.late) return false;
  const values = { heard: number(ages.grades[0]), all: number(all), age: oldest(gauges, ages) };
  if (ages.grades[0] === 0)
    return finding(HEALTHY, t("the region is waiting for the first readings"));
  if (ages.grades[AWAITED])
    return finding(
      HEALTHY,
      t("the region has received data from {heard} of {all} devices so far", values),
    );
  return finding(
    HEALTHY,
    all === 1
      ? t("the region's newest reading is {age} old", values)
      : t("data from all {all} devices is fresh, at most {age} old", values),
  );
}

/** Describes the failed links among those in use; see stage/adapters.js. */
export function cutWords({ nodes, cut }) {
  const { cloud, region, sites, devices } = fleetOf(nodes);
  const links = [
    [region.id, cloud.id],
    ...sites.map(({ id }) => [id, region.id]),
    ...devices.map(({ id, fields }) => [id, fields.site]),
  ];
  const severed = links.filter(([a, b]) => isCut(cut, a, b));
  if (severed.length > MAX_NAMED)
    return t("{count} links are down", { count: number(severed.length) });
  return severed.length
    ? t("link failure: {links}", { links: severed.map((link) => link.join(" ↮ ")).join(", ") })
    : "";
}

/**
 * The first metric in which the lanes differ, followed by the mean data age if that differs too
 * or nothing does.
 */
export function figures(lanes, at_ns) {
  const frames = lanes.map(({ store }) => clusterFrame(store, at_ns));
  const row = (what, read) => {
    const texts = frames.map((frame, lane) => read(fleetOf(frame.nodes), frame, lanes[lane].store));
    return {
      differs: new Set(texts).size > 1,
      words: byLane(what, lanes, (_, lane) => texts[lane]),
    };
  };
  const age = row(t("Mean data age"), (_, { gauges }) =>
    Number.isFinite(gauges.age) ? ageText(gauges.age * 1e9) : "–",
  );
  const others = [
    row(t("Broken devices"), ({ broken }) => number(broken)),
    row(t("Duplicates"), (_, { gauges }) => number(gauges.twice)),
    row(
      t("Shared value (cloud replica)"),
      ({ cloud }) =>
        valuesOf(cloud)
          .map((held) => three(held))
          .join(" ≠ ") || "–",
    ),
    row(t("Devices connected"), ({ connected }) => number(connected)),
    row(t("Dropped readings"), (_, { gauges }) => number(gauges.dropped)),
    row(t("Will messages published"), ({ sites }) => number(total(sites, "wills"))),
    row(t("Mean task latency"), (_, { t_ns }, store) => span(taskTime(store, t_ns))),
  ];
  const first = others.find(({ differs }) => differs);
  return sentences(
    ...[first, (age.differs || !first) && age].filter(Boolean).map(({ words }) => words),
  );
}

/** The mean latency in ns of the tasks completed up to `t_ns`; NaN if there are none. */
function taskTime(store, t_ns) {
  let [count, ms] = [0, 0];
  for (const {
    tables: { samples },
  } of store.segments()) {
    samples.ok.forEach((ok, row) => {
      if (ok > 0 && samples.t_ns[row] <= t_ns)
        [count, ms] = [count + ok, ms + ok * samples.mean_ms[row]];
    });
  }
  return (1e6 * ms) / count;
}
