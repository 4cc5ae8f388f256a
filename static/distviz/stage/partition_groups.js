// Partitions as texts: "a,b|c,d,e" are groups within which nodes still hear each other; a node in two of them is a bridge.

import { sidesOf } from "../trace/parted.js";

const GROUPS_AT_MOST = 12;
const SIDES_AT_MOST = 24;
export const LINKS_AT_MOST = 3;

/** The groups that remain when every pair of `pairs` ([a, b], both ways) is cut: the largest sets of `ids` in which
 *  no pair is cut, in the order of `ids`; null where they are too many to be said. */
export function groupsWithout(ids, pairs) {
  // Nodes that are parted from the same others go together: one stands for all of them, else a thousand nodes take for ever.
  const sides = new Map([...sidesOf(ids, pairs.concat(pairs.map(([a, b]) => [b, a]))).values()].map((side) => [side[0], side]));
  if (sides.size > SIDES_AT_MOST) return null;
  const groups = cliquesWithout([...sides.keys()], pairs.filter(([a, b]) => sides.has(a) && sides.has(b)));
  const place = new Map(ids.map((id, at) => [id, at]));
  return groups?.map((group) => group.flatMap((id) => sides.get(id)).sort((a, b) => place.get(a) - place.get(b))) ?? null;
}

function cliquesWithout(ids, pairs) {
  const apart = new Set(pairs.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
  const hears = (a, b) => !apart.has(`${a} ${b}`);
  const found = [];
  // Bron and Kerbosch, without a pivot: `all` holds the nodes of a group so far.
  const grow = (all, open, done) => {
    if (found.length > GROUPS_AT_MOST) return;
    if (!open.length && !done.length) found.push(all);
    let rest = open;
    const seen = [...done];
    for (const id of open) {
      const near = (other) => other !== id && hears(id, other);
      grow([...all, id], rest.filter(near), seen.filter(near));
      rest = rest.filter((other) => other !== id);
      seen.push(id);
    }
  };
  grow([], ids, []);
  return found.length > GROUPS_AT_MOST ? null : found;
}

/** The groups as an Action takes them. */
export function groupsText(groups) {
  return groups.map((group) => group.join(",")).join("|");
}

/** `inside` against all others of `ids`; null where one side is empty. */
export function against(ids, inside) {
  const [within, outside] = [ids.filter((id) => inside.includes(id)), ids.filter((id) => !inside.includes(id))];
  return within.length && outside.length ? [within, outside] : null;
}

/** Whether the lanes with these frames differ in their nodes. One list of groups then does not fit them all. */
export function differInNodes(frames) {
  return new Set(frames.filter(Boolean).map(({ nodes }) => nodes.map(({ id }) => id).sort().join())).size > 1;
}

/** The two to four groups, possibly overlapping, that the directed cuts [[a, b], ...] leave; null if a link is down in one direction only. */
export function partitionOf(ids, cut) {
  const directed = new Set(cut.map(([a, b]) => `${a} ${b}`));
  const groups = cut.some(([a, b]) => !directed.has(`${b} ${a}`)) ? null : groupsWithout(ids, cut);
  return groups && groups.length > 1 && groups.length <= 4 ? groups : null;
}

/** How to describe directed cuts: {groups} for a partition, else {links}: the pairs, each with whether it is down both ways.
 *  Nodes that still reach everyone are left out of the groups; if one of them is a peer of a partitioned node, the partition is
 *  `partial`. If there are such nodes and only a few links are down, the links are listed instead. */
export function partsOf(ids, cut) {
  const groups = partitionOf(ids, cut);
  const affected = new Set(cut.flat());
  const bridges = ids.filter((id) => !affected.has(id));
  if (groups && !bridges.length) return { groups };
  if (groups && cut.length > 2 * LINKS_AT_MOST) {
    const kind = (id) => id.replace(/\d+$/, "");
    const kinds = new Set([...affected].map(kind));
    return { groups: groups.map((group) => group.filter((id) => affected.has(id))), partial: bridges.some((id) => kinds.has(kind(id))) };
  }
  const directed = new Set(cut.map(([a, b]) => `${a} ${b}`));
  const places = new Map(ids.map((id, place) => [id, place]));
  const pairs = cut.filter(([a, b]) => !directed.has(`${b} ${a}`) || places.get(a) < places.get(b));
  return { links: pairs.map(([a, b]) => ({ a, b, both: directed.has(`${b} ${a}`) })) };
}
