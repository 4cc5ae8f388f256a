// Where a load balancer's requests are at a given time.
// A time that a request never reached is null.

import { progress } from "./states.js";

const within = (t_ms, from_ms, until_ms) =>
  from_ms !== null && from_ms <= t_ms && t_ms < (until_ms ?? Infinity);

export const failed = (request) => !["ok", "in_system", "cancelled"].includes(request.outcome);

/** A server's requests: those that wait, oldest first, and those in service. */
export function heldBy(scene, server, t_ms) {
  const own = scene.requests.filter((request) => request.server === server);
  return {
    queued: own
      .filter((one) => within(t_ms, one.at_server_ms, one.start_ms ?? one.depart_ms ?? one.back_ms))
      .sort((a, b) => a.at_server_ms - b.at_server_ms),
    serving: own.filter((one) => within(t_ms, one.start_ms, one.depart_ms ?? one.back_ms)),
  };
}

/**
 * The journeys of all requests.
 * The "front" leg is between clients and balancer; a hidden balancer leaves only the "back" leg.
 */
export function tripsOf(scene) {
  const legs = scene.balancer
    ? [
        ["front", "sent_ms", "at_balancer_ms"],
        ["back", "at_balancer_ms", "at_server_ms"],
        ["back", "depart_ms", "back_ms"],
        ["front", "back_ms", "done_ms"],
      ]
    : [
        ["back", "sent_ms", "at_server_ms"],
        ["back", "depart_ms", "done_ms"],
      ];
  return legs.flatMap(([leg, from, until], index) => {
    // A journey that the run does not finish is drawn at the speed of a finished one.
    const finished = scene.requests.find((one) => one.outcome === "ok"),
      usual_ms = finished ? finished[until] - finished[from] : 0;
    return scene.requests
      .filter((request) => request[from] !== null)
      .map((request) => ({
        request,
        leg,
        returning: index >= legs.length / 2,
        from_ms: request[from],
        until_ms: request[until] ?? request[from] + usual_ms,
      }));
  });
}

/**
 * The trips that are under way, each with its position as a share of the way from the clients' end.
 */
export function travelling(trips, t_ms) {
  return trips
    .filter((trip) => within(t_ms, trip.from_ms, trip.until_ms))
    .map((trip) => {
      const done = progress(t_ms, trip.from_ms, trip.until_ms);
      return { ...trip, share: trip.returning ? 1 - done : done };
    });
}
