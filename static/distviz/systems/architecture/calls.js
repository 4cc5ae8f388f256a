// The call tree of one request to an architecture, and its critical path.

import { described } from "../../trace/messages.js";

/**
 * [{id, from, at, endpoint, attempt, sent_ns, arrived_ns, left_ns, done_ns, outcome, depth,
 * critical}] in depth-first order. A time that is not known yet is null. critical: the response
 * would have come earlier if this call had been faster.
 */
export function callsOf(trace, request, from_ns, until_ns) {
  const children = new Map([[null, []]]);
  const calls = paired(messagesOf(trace, request, from_ns, until_ns));
  calls.forEach((call, index) => {
    const parent =
      calls
        .slice(0, index)
        .findLast(
          ({ at, arrived_ns, left_ns }) =>
            at === call.from && arrived_ns <= call.sent_ns && (left_ns ?? Infinity) >= call.sent_ns,
        ) ?? null;
    children.set(call, []);
    children.get(parent).push(call);
  });
  markCritical(children, null, until_ns);
  return inOrder(children, null, 0);
}

/**
 * The request's messages, deduplicated by id: a message in flight at the end of a segment is also
 * in the next one.
 */
function messagesOf(trace, request, from_ns, until_ns) {
  const found = new Map();
  for (const segment of trace.segments()) {
    if (segment.until_ns < from_ns || segment.from_ns > until_ns) continue;
    segment.tables.bodies?.forEach(([of], row) => {
      if (of === request)
        found.set(segment.tables.messages.id[row], described(trace, segment, row));
    });
  }
  return [...found.values()]
    .filter(({ body }) => body.request === request)
    .sort((a, b) => a.sent_ns - b.sent_ns || a.id - b.id);
}

/** Matches each call with its response. */
function paired(messages) {
  const calls = [];
  for (const { id, kind, src, dst, sent_ns, arrive_ns, fate, body } of messages) {
    const arrived_ns = fate === "delivered" ? arrive_ns : null;
    if (kind === "call")
      calls.push({
        id,
        from: src,
        at: dst,
        endpoint: body.endpoint,
        attempt: body.attempt,
        sent_ns,
        arrived_ns,
        left_ns: null,
        done_ns: null,
        outcome: null,
      });
    const request =
      kind === "answer" &&
      calls.find(
        (call) =>
          call.left_ns === null &&
          call.at === src &&
          call.from === dst &&
          call.attempt === body.attempt,
      );
    if (request)
      Object.assign(request, { left_ns: sent_ns, done_ns: arrived_ns, outcome: body.outcome });
  }
  return calls;
}

/**
 * Marks the critical path backwards from the end of a call: the child that returned last, then the
 * last to return before that child was sent, and so on.
 */
function markCritical(children, parent, until_ns) {
  let end_ns = parent ? (parent.left_ns ?? until_ns) : until_ns;
  for (const call of children
    .get(parent)
    .toSorted((a, b) => (b.done_ns ?? Infinity) - (a.done_ns ?? Infinity))) {
    if ((call.done_ns ?? end_ns) > end_ns) continue;
    call.critical = true;
    markCritical(children, call, until_ns);
    end_ns = call.sent_ns;
  }
}

function inOrder(children, parent, depth) {
  return children
    .get(parent)
    .flatMap((call) => [
      { ...call, critical: call.critical === true, depth },
      ...inOrder(children, call, depth + 1),
    ]);
}

const componentOf = (instance) => instance?.replace(/-\d+$/, "") ?? "";

/**
 * [{source, target, wait_ms}]: the pools of the components that a request reached, if their mean
 * wait is at least `least_ms`. The trace has no event for the wait of a single call.
 * `linksAt(t_ns)`: [{source, target, pool}].
 */
export function poolWaitsOf(calls, linksAt, until_ns, least_ms) {
  const waits = new Map();
  for (const { at, left_ns } of calls) {
    for (const { source, target, pool } of linksAt(left_ns ?? until_ns)) {
      if (!pool || source !== componentOf(at) || !(pool.wait_ms >= least_ms)) continue;
      const isUsed = calls.some((call) => call.from === at && componentOf(call.at) === target);
      if (isUsed || calls.some((call) => call.at === at && call.outcome === "pool_timeout"))
        waits.set(`${source} ${target}`, { source, target, wait_ms: pool.wait_ms });
    }
  }
  return [...waits.values()];
}

/** {part, ns} of the component with the most self time on the critical path; null without calls. */
export function slowestOf(calls, until_ns) {
  const spent = new Map();
  calls.forEach((call, index) => {
    if (!call.critical) return;
    const self_ns =
      (call.done_ns ?? until_ns) -
      call.sent_ns -
      criticalChildren(calls, index).reduce(
        (sum, child) => sum + (child.done_ns ?? until_ns) - child.sent_ns,
        0,
      );
    const part = componentOf(call.at);
    spent.set(part, (spent.get(part) ?? 0) + self_ns);
  });
  const [most] = [...spent].sort(([, a], [, b]) => b - a);
  return most ? { part: most[0], ns: most[1] } : null;
}

/** The direct critical children of the call at `index`. */
function criticalChildren(calls, place) {
  const found = [];
  for (
    let next = place + 1;
    next < calls.length && calls[next].depth > calls[place].depth;
    next += 1
  ) {
    if (calls[next].critical && calls[next].depth === calls[place].depth + 1)
      found.push(calls[next]);
  }
  return found;
}
