// The attempts that hang because their server is unreachable. The trace has no column for this: it
// follows from an attempt's times and the periods in which its server was unreachable.

import { NO_SERVER, upTo } from "../../../trace/flight.js";

const byStore = new WeakMap();

/** {connecting, held, counts, exact} at `t_ns`. `connecting`: the attempts that wait for a
 *  connection; `held`: those whose response cannot leave; both [{k, server}], oldest first.
 *  `counts`: both by server, scaled up if requests were sampled. */
export function hangingAt(store, t_ns) {
  const segment = store.segment(store.shownAt(t_ns));
  const stride = segment?.meta?.requests?.stride ?? 1;
  const found = { connecting: [], held: [], counts: [], exact: stride === 1 };
  const periods = unreachablePeriods(store);
  if (!segment || !periods.size) return found;
  const { requests, attempts } = segment.tables;
  for (const table of [requests, attempts].filter(Boolean)) {
    for (let row = 0, last = upTo(table.sent_ns, t_ns); row < last; row += 1) {
      const kind = hangOf(periods, table, row, t_ns);
      if (!kind || isOver(requests, table.k[row], t_ns)) continue;
      if (t_ns >= attemptDeadline(store.config, table, row)) continue;
      const server = table.server[row];
      found[kind].push({ k: table.k[row], server });
      found.counts[server] = (found.counts[server] ?? 0) + stride;
    }
  }
  return found;
}

/**
 * Whether request `k` has ended. Its attempts stay in the trace until their next retransmission.
 */
function isOver(requests, k, t_ns) {
  const row = upTo(requests.k, k) - 1;
  return requests.k[row] === k && requests.sent_ns[row] + requests.done[row] <= t_ns;
}

/**
 * When the per-attempt timeout abandons an attempt, which the trace does not record. With a connect
 * timeout, the balancer starts that timer only once it is connected.
 */
function attemptDeadline(config, table, row) {
  const { try_timeout_ms, connect_timeout_ms, retrier } = config?.retries ?? {};
  if (!try_timeout_ms) return Infinity;
  const fromBalancer = connect_timeout_ms ? table.at_server[row] : table.at_balancer[row];
  return table.sent_ns[row] + (retrier === "client" ? 0 : fromBalancer) + 1e6 * try_timeout_ms;
}

/**
 * "connecting" or "held" if the attempt in `row` of `table` is stuck at `t_ns`, even
 * if nobody waits
 * for it any more; otherwise "".
 */
export function hangOf(periods, table, row, t_ns) {
  const [server, sent_ns] = [table.server[row], table.sent_ns[row]];
  const offset = t_ns - sent_ns;
  // A time that has not come yet is NaN, so no comparison with it holds.
  const isOpen = offset >= table.at_balancer[row] && !(offset >= table.back[row]);
  if (server === NO_SERVER || !isOpen) return "";
  if (!(offset >= table.at_server[row])) {
    // The connection also waits after the fault has ended, until the next SYN is sent.
    return wasUnreachable(periods, server, sent_ns + table.at_balancer[row], t_ns)
      ? "connecting"
      : "";
  }
  const left_ns = sent_ns + table.depart[row];
  return left_ns <= t_ns && wasUnreachable(periods, server, left_ns, left_ns) ? "held" : "";
}

/** Whether `server` was unreachable at any time from `from_ns` to `until_ns`. */
export function wasUnreachable(periods, server, from_ns, until_ns) {
  const overlaps = (period) => period.from_ns <= until_ns && period.until_ns > from_ns;
  return periods.get(server)?.some(overlaps) ?? false;
}

/** A Map from a server's index to the [{from_ns, until_ns}] in which it was unreachable. */
export function unreachablePeriods(store) {
  const revision = store.revision.peek();
  if (byStore.get(store)?.revision !== revision) {
    byStore.set(store, { revision, periods: collect(store) });
  }
  return byStore.get(store).periods;
}

function collect(store) {
  const periods = new Map();
  const note = (server, at_ns, isUnreachable) => {
    const last = periods.get(server)?.at(-1);
    const isOpen = last?.until_ns === Infinity;
    if (isOpen && !isUnreachable) last.until_ns = at_ns;
    if (isOpen || !isUnreachable) return;
    periods.set(server, [...(periods.get(server) ?? []), { from_ns: at_ns, until_ns: Infinity }]);
  };
  for (const { number, from_ns, keyframe, tables } of store.segments()) {
    if (!store.has(number - 1)) {
      keyframe.servers.forEach(({ unreachable }, server) => note(server, from_ns, unreachable));
    }
    for (const { server, at_ns, unreachable } of tables.changes) note(server, at_ns, unreachable);
  }
  return periods;
}
