// The nodes of a test and the state of the network between them.
// See simulator/maelstrom/endpoints.py.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { alteration } from "../../marks/wire.js";

export const [SERVER, CLIENT, SERVICE] = ["server", "client", "service"];
export const SETUP_CLIENT = "c0";

const MAX_NAMED = 4;
const MAX_SIDES = 4;

/**
 * The ids of the nodes that run the program.
 * They come first in a frame, so their places here are their indices.
 */
export function serverIds(nodes) {
  return nodes.filter(({ role }) => role === SERVER).map(({ id }) => id);
}

/** The index of the node that a client talks to; -1 for any other node and for the setup client. */
export function homeOf({ id, role }, serverCount) {
  return role === CLIENT && id !== SETUP_CLIENT ? (Number(id.slice(1)) - 1) % serverCount : -1;
}

/**
 * The connected components of the network, as lists of ids, smallest first.
 * `cut`: the directed links that are down.
 */
export function sidesOf(ids, cut) {
  const down = new Set(cut.map(([src, dst]) => `${src} ${dst}`));
  const left = new Set(ids);
  const sides = [];
  for (const first of ids) {
    if (!left.delete(first)) continue;
    const side = [first];
    for (const member of side) {
      const reached = [...left].filter(
        (other) => !down.has(`${member} ${other}`) || !down.has(`${other} ${member}`),
      );
      for (const other of reached) left.delete(other);
      side.push(...reached);
    }
    sides.push(ids.filter((id) => side.includes(id)));
  }
  return sides.sort((a, b) => a.length - b.length);
}

/** Describes the links that are down; "" if there are none. */
export function partitionText(ids, cut) {
  if (!cut.length) return "";
  const sides = sidesOf(ids, cut);
  if (sides.length > MAX_SIDES)
    return t("network partition into {count} groups", { count: sides.length });
  const names = (side) =>
    side.length > MAX_NAMED ? t("{count} nodes", { count: side.length }) : side.join(", ");
  if (sides.length > 1)
    return t("network partition: {groups}", { groups: sides.map(names).join(" | ") });
  const down = new Set(cut.map(([src, dst]) => `${src} ${dst}`));
  const links = cut.filter(
    ([src, dst]) => !down.has(`${dst} ${src}`) || ids.indexOf(src) < ids.indexOf(dst),
  );
  if (links.length >= MAX_NAMED) {
    return t("partial network partition: {count} of {all} links are down", {
      count: number(links.length),
      all: number((ids.length * (ids.length - 1)) / 2),
    });
  }
  return t("link failure: {links}", {
    links: links
      .map(([src, dst]) => `${src} ${down.has(`${dst} ${src}`) ? "↮" : "↛"} ${dst}`)
      .join(", "),
  });
}

/** The altered links that have any effect. */
export function impairedLinks(links) {
  return links.filter(({ extra_ms, loss, duplicate }) => extra_ms > 0 || loss > 0 || duplicate > 0);
}

/** Describes loss, duplication and delay; "" if there are none. */
export function impairmentText(ids, links) {
  const impaired = impairedLinks(links);
  if (!impaired.length) return "";
  const effects = new Set(impaired.map(alteration));
  if (effects.size === 1 && impaired.length === ids.length * (ids.length - 1)) {
    return t("messages between all nodes: {effect}", { effect: [...effects][0] });
  }
  return tn("{count} link is slow or lossy", "{count} links are slow or lossy", impaired.length);
}

/**
 * The pairs [low, high] of indices in the topology that the broadcast workload suggests; [] for
 * other workloads and for a full mesh.
 */
export function suggestedLinks({ workload, topology }, count) {
  if (workload !== "broadcast" || topology === "total") return [];
  const side = Math.ceil(Math.sqrt(count));
  const earlier = (index) => {
    if (topology === "grid") return [index - side, index % side ? index - 1 : -1];
    return [topology === "line" ? index - 1 : Math.floor((index - 1) / branchesOf(topology))];
  };
  return Array.from({ length: count }, (_, index) =>
    earlier(index)
      .filter((other) => other >= 0)
      .map((other) => [other, index]),
  ).flat();
}

/** The children of each node in a tree topology, such as "tree4". */
export function branchesOf(topology) {
  return Number(topology.slice("tree".length)) || 2;
}
