// How a load balancer stands at a moment, in one sentence.

import { listed, number, three } from "../lib/format.js";
import { t, tn } from "../lib/text.js";
import { frame } from "../trace/frame.js";
import { isServed } from "../results/service.js";

const RECENT_NS = 1e9;
const TREND_NS = 5e9; // over less, a queue that grows is shorter now and then
const LONG = 10; // requests that wait for one slot
const NAMED_AT_MOST = 3;

/** {tone: "failed" | "unknown" | "ok", words}: what was not answered first, then who waits; at the end what the whole
 *  came to. null where nothing is held. */
export function standing({ run: { summary }, store }, t_ns, { duration_ns }) {
  if (t_ns >= duration_ns && summary) return { tone: isServed(summary) ? "ok" : "failed", words: summary.stable ? summary.service ?? summary.stability : summary.stability };
  const now = frame(store, t_ns);
  if (!now) return null;
  const before = frame(store, Math.max(0, t_ns - RECENT_NS)) ?? now;
  const failed = now.totals.failed - before.totals.failed;
  const wrong = crashed(now) ?? (failed > 0 ? t("Failed in the last second: {count} of {all} requests.", { count: number(failed), all: number(failed + now.totals.ok - before.totals.ok) }) : "");
  if (wrong) return { tone: "failed", words: wrong };
  return waiting(now, frame(store, Math.max(0, t_ns - TREND_NS))) ?? idle(now);
}

/** Of servers that are down and still get requests. */
function crashed({ servers }) {
  const unseen = servers.filter(({ state, known_down: known }) => state === "down" && !known);
  if (unseen.length === 0) return null;
  return t("Crashed, but still receiving requests: {servers}.", { servers: named(unseen) });
}

/** `before`: how it was some seconds ago, or null while that is not held. */
function waiting({ servers, queue, queued }, before) {
  const place = queue.reduce((most, count, index) => (count > queue[most] ? index : most), 0);
  const longest = Math.round(queue[place]);
  const more = queue[place] > (before?.queue[place] ?? 0);
  const slots = servers.reduce((sum, server) => sum + (server.state === "up" ? server.slots : 0), 0);
  if (longest >= LONG * servers[place]?.slots && longest > queued / 2 && servers.length > 1) {
    const values = { server: servers[place].id, count: number(longest), others: number(Math.max(0, queued - longest)) };
    return more ? { tone: "failed", words: t("{server} cannot keep up: {count} requests are waiting there, {others} at all other servers.", values) }
      : { tone: "unknown", words: t("{server} is catching up: {count} requests are waiting there, {others} at all other servers.", values) };
  }
  if (queued < (LONG / 2) * Math.max(1, slots)) return null;
  return queued > (before?.queued ?? 0) ? { tone: "failed", words: t("The servers cannot keep up: {count} requests are waiting, and more keep coming.", { count: number(queued) }) }
    : { tone: "unknown", words: t("The servers are catching up: {count} requests are waiting.", { count: number(queued) }) };
}

function idle({ servers, queued, rate_per_s: rate }) {
  const values = { rate: three(rate), count: number(queued) };
  const down = servers.filter(({ state }) => state === "down");
  if (down.length) return { tone: "unknown", words: tn("{servers} is down; the others keep up. Waiting: {count}.", "{servers} are down; the others keep up. Waiting: {count}.", down.length, { servers: named(down), ...values }) };
  return { tone: "ok", words: t("The servers keep up with {rate} requests a second. Waiting: {count}.", values) };
}

function named(servers) {
  return servers.length > NAMED_AT_MOST ? tn("{count} server", "{count} servers", servers.length, { count: number(servers.length) }) : listed(servers.map(({ id }) => id));
}

/** The same of several lanes: what failed so far where they differ in it, else who waits. lanes: [{title, store}]. */
export function standings(lanes, t_ns) {
  const frames = lanes.map(({ store }) => frame(store, t_ns));
  if (frames.some((one) => !one)) return null;
  const each = (value) => lanes.map(({ title }, place) => t("{name} {count}", { name: title, count: number(value(frames[place])) })).join(t(", "));
  const failed = frames.map(({ totals }) => totals.failed);
  if (failed.some((count) => count !== failed[0])) return { tone: "failed", words: t("Requests that failed so far: {counts}.", { counts: each(({ totals }) => totals.failed) }) };
  return { tone: "unknown", words: t("Waiting now: {counts}.", { counts: each(({ queued }) => queued) }) };
}
