// The replicas on the storage nodes: what they are called, and which blocks have lost
// some to a crash.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";

/** The replication factor. A config omits it at the design's default. */
export function replicationOf(config) {
  return config?.design?.replication ?? (config?.design?.name === "hashed" ? 2 : 3);
}

/** "block" in HDFS, "chunk" in GFS and "shard" with placement by hashing. */
export function unitOf({ role, fields }) {
  return role === "chunkserver" ? "chunk" : fields.membership ? "shard" : "block";
}

export function countText(unit, count) {
  const values = { count: number(count) };
  if (unit === "chunk") return tn("{count} chunk", "{count} chunks", count, values);
  return unit === "shard"
    ? tn("{count} shard", "{count} shards", count, values)
    : tn("{count} block", "{count} blocks", count, values);
}

/**
 * A Map from block to "reduced" (too few of its replicas are on running nodes) or "missing" (none
 * is), for the blocks of crashed nodes.
 * A crashed node also keeps the blocks of files deleted since, so a block counts as missing only if
 * `anyLost`, or if all of its replicas are on crashed nodes and `live` (see `livenessOf`) has yet
 * to list one of those as dead.
 */
export function blocksAtRisk(nodes, replication, anyLost, live) {
  const storing = nodes.filter(({ fields }) => Array.isArray(fields.blocks));
  const down = storing.filter(({ state }) => state === "down");
  const running = new Map(down.flatMap(({ fields }) => fields.blocks.map((block) => [block, 0])));
  for (const { fields } of running.size
    ? storing.filter(({ state }) => state !== "down" && state !== "removed")
    : []) {
    for (const block of fields.blocks)
      if (running.has(block) && !fields.corrupt?.includes(block))
        running.set(block, running.get(block) + 1);
  }
  const undetected = (block) => {
    const holders = down.filter(({ fields }) => fields.blocks.includes(block));
    return holders.length >= replication && holders.some(({ id }) => live[id] !== "dead");
  };
  return new Map(
    [...running]
      .filter(([block, count]) => (count ? count < replication : anyLost || undetected(block)))
      .map(([block, count]) => [block, count ? "reduced" : "missing"]),
  );
}

/** For the primary of GFS chunks, how long its leases last; "" for any other node. */
export function leaseText({ fields }, t_ns) {
  const until_ns = Math.max(
    0,
    ...Object.values(fields.leases ?? {}).map((lease) => lease.until_ns ?? 0),
  );
  return until_ns > t_ns
    ? t("primary, lease: {count} s", { count: number(Math.ceil((until_ns - t_ns) / 1e9)) })
    : "";
}
