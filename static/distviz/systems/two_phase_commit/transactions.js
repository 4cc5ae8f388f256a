// Finds what is wrong with transactions in a frame: overdue decisions, conflicting outcomes
// and deadlocks.

import { isGone } from "../../marks/node.js";

/**
 * The transactions that are in doubt at a running participant, oldest first: [{node, txn,
 * coordinator, age_ns, overdue: whether the decision is later than the participant's timeout,
 * blocked: whether, in 2PC, asking for it has not helped either}].
 */
export function doubtsOf(node, t_ns, { doubt_timeout_ms, protocol }) {
  if (isGone(node)) return [];
  return Object.entries(node.fields.in_doubt)
    .map(([txn, since_ns]) => {
      const age_ns = t_ns + node.skew_ms * 1e6 - since_ns;
      const timeouts = age_ns / (doubt_timeout_ms * 1e6);
      const { coordinator } = node.fields.branches[txn];
      return {
        node,
        txn,
        coordinator,
        age_ns,
        overdue: timeouts >= 1,
        blocked: timeouts >= 1.5 && protocol.name === "two_phase",
      };
    })
    .sort((a, b) => b.age_ns - a.age_ns);
}

/**
 * The transactions that one participant has committed and another has aborted: a Map to {commit,
 * abort: the id of such a participant}.
 */
export function conflicts(participants) {
  const outcomes = new Map();
  for (const { id, fields } of participants.filter((node) => !isGone(node))) {
    for (const [txn, { decision }] of Object.entries(fields.decided))
      outcomes.set(txn, { [decision]: id, ...outcomes.get(txn) });
  }
  return new Map([...outcomes].filter(([, { commit, abort }]) => commit && abort));
}

/**
 * The other transactions that hold the lock for which `txn` waits at a participant
 * with these fields.
 */
export function holdersFor(txn, { waiting, locks }) {
  return (locks[waiting[txn].key]?.holders ?? []).filter((holder) => holder !== txn);
}

/** The Set of the transactions that lie on a cycle of the waits-for graph. */
export function deadlocked(participants) {
  const waitsFor = new Map();
  for (const { fields } of participants.filter((node) => !isGone(node))) {
    for (const txn of Object.keys(fields.waiting))
      waitsFor.set(txn, [...(waitsFor.get(txn) ?? []), ...holdersFor(txn, fields)]);
  }
  return new Set(
    [...waitsFor.keys()].filter((txn) => {
      const reached = new Set(waitsFor.get(txn));
      for (const holder of reached)
        for (const next of waitsFor.get(holder) ?? []) reached.add(next);
      return reached.has(txn);
    }),
  );
}
