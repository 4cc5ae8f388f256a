// The nodes of an edge system by tier, totals over their devices, and their recent events.

import { sizeOf } from "./ages.js";
import { isGone } from "../../marks/node.js";
import { nodeIdOf } from "../../trace/messages.js";

export const PLACES = ["device", "edge", "cloud"];
const RUNNING = ["up", "paused"];

const cutSets = new WeakMap(); // a frame's failed links -> a Set of their keys
const fleets = new WeakMap(); // a frame's nodes -> their fleet
const histories = new WeakMap(); // segment -> the result of `historyOf`

/**
 * {cloud, region, sites, devices, at: Map from site id to its devices, heard: the region's field,
 * all, connected, installing, updated, broken: device counts, dropped: message count}.
 */
export function fleetOf(nodes) {
  if (!fleets.has(nodes)) fleets.set(nodes, gather(nodes));
  return fleets.get(nodes);
}

function gather(nodes) {
  const of = (wanted) => nodes.filter(({ role }) => role === wanted);
  const [[cloud], [region], sites, devices] = ["cloud", "region", "site", "device"].map(of);
  const at = new Map(sites.map(({ id }) => [id, []]));
  for (const device of devices) at.get(device.fields.site)?.push(device);
  return {
    cloud,
    region,
    sites,
    devices,
    at,
    heard: region.fields.heard ?? {},
    all: sum(devices, sizeOf),
    connected: sum(devices, connectedOf),
    installing: sum(devices, installingOf),
    updated: sum(devices, (device) => updatedOf(device, cloud)),
    broken: total(devices, "broken"),
    dropped: total(nodes, "dropped"),
  };
}

export function sum(nodes, count) {
  return nodes.reduce((found, node) => found + count(node), 0);
}

/** The sum of a field. */
export function total(nodes, name) {
  return sum(nodes, ({ fields }) => fields[name] ?? 0);
}

/** The number of a node's devices that run the firmware of the latest rollout. */
export function updatedOf({ fields: { updated = 0, firmware } }, { fields: { rollout } }) {
  return rollout && firmware !== rollout.version ? 0 : updated;
}

export function connectedOf({ state, fields }) {
  return RUNNING.includes(state) ? fields.connected : 0;
}

/** A crash aborts an installation, but the field keeps its value until the restart. */
export function installingOf(node) {
  return isGone(node) ? 0 : (node.fields.installing ?? 0);
}

/**
 * Whether a site's spool is full.
 * Its level is rounded down to whole percents, and the last bytes are too few for a message.
 */
export function isFull({ spool }) {
  return spool >= 0.99;
}

/**
 * The state of the link from `node` to the tier above: "up"; "cut"; "unnoticed": failed, but the
 * node has not detected it; "down": the link is healthy, but there is no connection.
 */
export function uplinkOf(node, above, cut) {
  const believed = RUNNING.includes(node.state) && node.fields.uplink === "up";
  if (isCut(cut, node.id, above.id)) return believed ? "unnoticed" : "cut";
  return believed && !isGone(above) ? "up" : "down";
}

/** Whether the link between two nodes has failed in either direction. */
export function isCut(cut, a, b) {
  if (!cutSets.has(cut)) cutSets.set(cut, new Set(cut.map((pair) => pair.join(" "))));
  return cutSets.get(cut).has(`${a} ${b}`) || cutSets.get(cut).has(`${b} ${a}`);
}

/** A node's versions of the shared value: none, one, or several conflicting ones. */
export function valuesOf({ fields }) {
  return (fields.versions ?? []).map(({ value }) => value);
}

/**
 * The device moves, [{at_ns, node, from, to}], and the ids of the nodes that dropped messages, in
 * the `span_ns` up to `t_ns`.
 */
export function recently(trace, t_ns, span_ns) {
  const found = { moves: [], dropping: new Set() };
  const within = ({ at_ns }) => at_ns <= t_ns && at_ns > t_ns - span_ns;
  for (let number = trace.numberAt(t_ns - span_ns); number <= trace.shownAt(t_ns); number += 1) {
    const segment = trace.segment(number);
    if (!segment) continue;
    const { moves, drops } = historyOf(segment);
    found.moves.push(...moves.filter(within));
    for (const drop of drops) if (within(drop)) found.dropping.add(drop.node);
  }
  return found;
}

/** The peak number of device nodes at one site in the loaded part of a run. */
export function mostAtOneSite(trace) {
  return trace.segments().reduce((most, segment) => Math.max(most, historyOf(segment).most), 1);
}

function historyOf(segment) {
  if (!histories.has(segment)) histories.set(segment, search(segment));
  return histories.get(segment);
}

function search(segment) {
  const { nodes } = segment.keyframe;
  const sites = new Map(
    nodes.filter(({ role }) => role === "device").map(({ id, fields }) => [id, fields.site]),
  );
  const dropped = new Map(nodes.map(({ id, fields }) => [id, fields.dropped ?? 0]));
  const devicesBySite = new Map();
  const enter = (site, by) =>
    devicesBySite.set(site, (devicesBySite.get(site) ?? 0) + by).get(site);
  const found = {
    moves: [],
    drops: [],
    most: Math.max(1, ...[...sites.values()].map((site) => enter(site, 1))),
  };
  for (const { at_ns, node: named, field, value } of segment.tables.changes ?? []) {
    if (field !== "site" && field !== "dropped") continue;
    const node = nodeIdOf(segment, named);
    if (field === "dropped") {
      if (value > dropped.get(node)) found.drops.push({ at_ns, node });
      dropped.set(node, value);
    } else if (sites.get(node) !== value) {
      found.moves.push({ at_ns, node, from: sites.get(node), to: value });
      enter(sites.get(node), -1);
      found.most = Math.max(found.most, enter(value, 1));
      sites.set(node, value);
    }
  }
  return found;
}

/**
 * Whether a broker has a long queue of connection requests.
 * Short ones also occur in a healthy system.
 */
export const isSwamped = ({ knocking }) => knocking >= 10;
