// Where messages are at a given time, and which links are blocked.

import { t } from "../../lib/text.js";
import { detailed, latest, lingering, progress, tallied } from "./states.js";

const FAILED = new Set(["lost", "cut", "down", "dropped"]);
const HALFWAY = 0.5;

export const linksAt = (scene, t_ms) => latest(scene.cuts, t_ms)?.links ?? [];
export const blocks = (links, src, dst) => links.some((link) => link[0] === src && link[1] === dst);
export const pairKey = (a, b) => JSON.stringify([a, b].sort());

/** Each unordered pair in `links` once. */
export const pairsOf = (links) => [
  ...new Map(links.filter(([a, b]) => a !== b).map((link) => [pairKey(...link), link])).values(),
];

/**
 * The messages, with the share of the way that each will `reach`, at `end_ms`.
 * All move as if they were going to arrive.
 * `barrier(message)` is the share at which a blocked link stops one.
 */
export function flightsOf(scene, barrier = () => HALFWAY) {
  return scene.messages
    .filter(({ src, dst }) => src !== dst)
    .map((message) => {
      const { src, dst, sent_ms, arrive_ms, fate } = message;
      const blocked = fate === "cut" && blocks(linksAt(scene, sent_ms), src, dst);
      const reach = blocked ? barrier(message) : fate === "lost" ? HALFWAY : 1;
      return {
        ...message,
        reach,
        fails: FAILED.has(fate),
        end_ms: reach === 1 ? arrive_ms : sent_ms + (arrive_ms - sent_ms) * reach,
      };
    });
}

export const shareAt = (flight, t_ms) =>
  flight.reach * progress(t_ms, flight.sent_ms, flight.end_ms);
export const hasFailed = (flight, t_ms) => flight.fails && flight.end_ms <= t_ms;

/**
 * A cross starts to fade only when its message would have arrived, because a caption
 * may rest there.
 */
export const crossOpacity = (flight, t_ms, time) =>
  hasFailed(flight, t_ms) ? lingering(t_ms, Math.min(t_ms, flight.arrive_ms), time) : 0;

/** The instant of arrival counts, because captions and questions rest there. */
export const isMoving = (flight, t_ms) =>
  flight.sent_ms <= t_ms && t_ms <= flight.end_ms && !hasFailed(flight, t_ms);

export function describeNetwork(scene, flights, t_ms, time) {
  const name = (id) => scene.nodes.find((node) => node.id === id).label,
    links = linksAt(scene, t_ms);
  const route = (src, dst) =>
    t("from {sender} to {receiver}", { sender: name(src), receiver: name(dst) });
  const listed = (found) =>
    tallied(found.map(({ label, src, dst }) => `${label} ${route(src, dst)}`.trim()));
  const link = ([a, b]) => (blocks(links, b, a) ? `${name(a)} – ${name(b)}` : route(a, b));
  return [
    [t("Blocked links"), pairsOf(links).map(link)],
    [t("Messages in flight"), listed(flights.filter((flight) => isMoving(flight, t_ms)))],
    [t("Messages just lost"), listed(flights.filter((flight) => crossOpacity(flight, t_ms, time)))],
  ]
    .filter(([, items]) => items.length)
    .map(([title, items]) => detailed(title, items));
}
