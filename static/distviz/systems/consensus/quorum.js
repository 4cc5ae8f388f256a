// Reachability between nodes, and the finding that the quorum is lost.

import { number } from "../../lib/format.js";
import { OUTAGE, finding } from "../../lib/status.js";
import { t } from "../../lib/text.js";

/** The `nodes` that are running and can exchange messages with `node` in both directions. */
export function reachable(node, nodes, cut) {
  const lost = new Set(
    cut.flatMap(([src, dst]) => (src === node.id ? [dst] : dst === node.id ? [src] : [])),
  );
  return nodes.filter(({ id, state }) => state === "up" && !lost.has(id));
}

/** An outage if none of `candidates` reaches `needed` of the `voters`; otherwise null. */
export function noQuorum(candidates, voters, needed, cut) {
  const most = Math.max(0, ...candidates.map((node) => reachable(node, voters, cut).length));
  const values = { count: number(most), all: number(voters.length), needed: number(needed) };
  return most >= needed
    ? null
    : finding(OUTAGE, t("no quorum ({count} of {all} reachable, {needed} needed)", values));
}
