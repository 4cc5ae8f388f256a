// Why a request ended as it did: the declared explanation of its outcome, with the request's values.

import { moment, span } from "../../../lib/format.js";
import { sentences } from "../../../lib/status.js";
import { t } from "../../../lib/text.js";
import { serversAt } from "../../../trace/servers.js";
import { nameOf } from "../../../lib/node_names.js";
import { unreachablePeriods, wasUnreachable } from "../trace/hanging.js";
import { declared } from "../trace/outcomes.js";
import { hasPods } from "../trace/pods.js";

/** The values that only one outcome's explanation needs. */
const DETAILS = { ok: serviceTimes, crashed: crashDetails, error: errorStatus };

/** The sentence for `life` (see systems/load_balancer/trace/request.js) of a lane; `store` tells when its server changed. */
export function why(life, store) {
  const attempt = decisiveAttempt(life);
  if (life.outcome === "ok" && attempt.server === null) {
    return t("Served from the balancer's cache in {whole}.", { whole: span(life.done) });
  }
  const end_ns = life.sent_ns + (life.done ?? 0);
  const explanation = declared(life.outcome, hasPods(store)).explanation({
    server: serverName(attempt, store),
    balancer: `balancer-${attempt.balancer}`,
    whole: span(life.done),
    place: placeOf(attempt, store, end_ns),
    ...DETAILS[life.outcome]?.(attempt, store, end_ns),
  });
  const isLater = attempt !== life && attempt.server !== null;
  const which = { number: attempt.attempt + 1, server: serverName(attempt, store) };
  return sentences(
    explanation,
    isLater && t("This was attempt {number}, on {server}.", which),
    life.outcome === "ok" && unreachableDelay(attempt, store),
    life.outcome === "in_system" && isHanging(attempt, store) && t("It hangs because {server} was unreachable.", which),
  );
}

/** How long a successful attempt waited for retransmissions, as a sentence; "" if it did not. */
function unreachableDelay(attempt, store) {
  const { at_balancer: chosen, at_server: there, depart, back } = attempt;
  const lost = (from, until) => (metUnreachable(attempt, store, from, until) ? until - from : 0);
  const delay_ns = lost(chosen, there) + lost(depart, back);
  const values = { server: serverName(attempt, store), time: span(delay_ns) };
  return delay_ns > 0 ? t("{server} was unreachable, which delayed the request by {time}.", values) : "";
}

function isHanging(attempt, store) {
  const left = attempt.at_server === null ? attempt.at_balancer : attempt.depart;
  return attempt.back === null && left !== null && metUnreachable(attempt, store, left, left);
}

/** Whether the attempt's server was unreachable at any time between two of its offsets. */
function metUnreachable({ server, sent_ns }, store, from, until) {
  return wasUnreachable(unreachablePeriods(store), server, sent_ns + from, sent_ns + until);
}

/** The attempt whose response ended the request, or else the last one. */
function decisiveAttempt(life) {
  const all = [life, ...life.attempts ?? []];
  const matching = all.filter(({ answer }) => answer === life.outcome);
  const returned = ({ sent_ns, back }) => sent_ns + (back ?? Infinity);
  // The first success wins, whereas a request fails with its last attempt.
  if (life.outcome === "ok") return matching.sort((a, b) => returned(a) - returned(b))[0] ?? life;
  return life.outcome === "timeout" ? all.at(-1) : matching.at(-1) ?? all.at(-1);
}

/** The name of an attempt's server; "" if it has none. */
export function serverName({ server }, store) {
  return server === null ? "" : nameOf({ id: `server-${server}`, pod: hasPods(store), name: store.names?.servers[server] });
}

function serviceTimes({ start, at_server: there, depart }) {
  return { waited: span(start - there), served: span(depart - start) };
}

function crashDetails(attempt, store, end_ns) {
  const crash = lastChange(store, attempt, end_ns, "down") ?? lastChange(store, attempt, end_ns, "removed");
  const left = crash ?? end_ns;
  const hadStarted = attempt.start !== null && attempt.sent_ns + attempt.start <= left;
  return { time: moment(left, store.duration_ns), place: hadStarted ? t("in service") : t("in the queue") };
}

/** The trace has no status for each request, but has its server's at the time of the response. */
function errorStatus({ server, sent_ns, at_server: there, depart }, store) {
  const at_ns = sent_ns + (depart ?? there ?? 0);
  const segment = store.segment(store.shownAt(at_ns));
  return { status: (segment && serversAt(segment, at_ns)[server]?.status) ?? "5xx" };
}

/** Where an attempt was at `at_ns`. */
function placeOf(attempt, store, at_ns) {
  const { sent_ns, at_balancer: balancer, at_server: there, start, depart } = attempt;
  const server = serverName(attempt, store);
  const passed = (offset) => offset !== null && sent_ns + offset <= at_ns;
  const isOnLink = server !== "" && (passed(depart) || (passed(balancer) && !passed(there)));
  if (isOnLink && metUnreachable(attempt, store, passed(depart) ? depart : balancer, at_ns - sent_ns)) {
    return t("waiting for {server}, which was unreachable", { server });
  }
  if (passed(depart)) return t("on its way back from {server}", { server });
  if (passed(start)) return t("in service on {server}", { server });
  if (passed(there)) return t("queued at {server}", { server });
  if (!passed(balancer)) return t("on its way to the balancer");
  return server ? t("on its way to {server}", { server }) : t("at the balancer");
}

/** When the attempt's server last went into `state` up to `until`; null if it did not. */
function lastChange(store, { server, sent_ns: sent }, until, state) {
  let found = null;
  for (let number = store.numberAt(sent); number <= store.numberAt(until); number += 1) {
    for (const change of store.segment(number)?.tables.changes ?? []) {
      if (change.server === server && change.state === state && change.pod !== "stopping" && change.at_ns >= sent && change.at_ns <= until) found = change.at_ns;
    }
  }
  return found;
}
