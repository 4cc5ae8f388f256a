// The notable moments of a run: actions, invariant violations, elections, and the first
// event of each kind.

import { engineColumn } from "./events.js";

export const [FIRST, ELECTION, ACTION, FLAG] = [1, 2, 3, 4];
const STATUS = ["standing", "phase", "status", "mode", "state"];
const LEADS = /^lead/;
const cache = new WeakMap();

/**
 * [{at_ns, weight}] sorted by time, from the loaded part of `trace` and from what `run`
 * declares in advance.
 */
export function highlights(trace, { actions = [], journal = [], summary = null } = {}) {
  const seen = new Set();
  const rows = trace
    .segments()
    .flatMap(ofSegment)
    .concat(
      (summary?.flags ?? []).map(({ at_ns, kind }) => ({
        at_ns,
        weight: FLAG,
        first: `flag ${kind}`,
      })),
    );
  const firsts = rows
    .sort((a, b) => a.at_ns - b.at_ns)
    .filter(({ first }) => !first || (!seen.has(first) && seen.add(first)));
  return [
    ...firsts,
    ...[...actions, ...journal].map(({ at_ns }) => ({ at_ns, weight: ACTION })),
  ].sort((a, b) => a.at_ns - b.at_ns);
}

/**
 * Cached, because a segment never changes.
 * A row with `first` counts only at the first occurrence of that key.
 */
function ofSegment(segment) {
  if (!cache.has(segment))
    cache.set(segment, segment.keyframe.nodes ? ofNodes(segment) : ofServers(segment));
  return cache.get(segment);
}

function ofNodes({ tables, from_ns }) {
  const {
    actions = [],
    breaches = [],
    changes = [],
    health = [],
    reached = [],
    notes = [],
    operations = [],
    samples,
  } = tables;
  return [
    ...actions.map(({ at_ns }) => ({ at_ns, weight: ACTION })),
    ...breaches.map(({ at_ns }) => ({ at_ns, weight: FLAG })),
    ...changes
      .filter(({ field, value }) => STATUS.includes(field) && LEADS.test(value))
      .map(({ at_ns }) => ({ at_ns, weight: ELECTION })),
    ...health
      .filter(({ state }) => state === "down")
      .map(({ at_ns }) => ({ at_ns, weight: ELECTION })),
    ...reached.map(({ at_ns, property }) => ({
      at_ns,
      weight: FIRST,
      first: `reached ${property}`,
    })),
    ...notes.map(({ at_ns, template }) => ({ at_ns, weight: FIRST, first: `note ${template}` })),
    ...operations
      .filter(({ outcome }) => outcome)
      .map(({ completed_ns: at_ns, outcome }) => ({ at_ns, weight: FIRST, first: outcome })),
    ...begun(samples, "sent", from_ns),
    ...begun(samples, "lost", from_ns),
  ];
}

function ofServers({ tables, from_ns }) {
  const { actions = [], changes = [], balancer_changes: fronts = [], samples } = tables;
  return [
    ...actions.map(({ at_ns }) => ({ at_ns, weight: ACTION })),
    ...[...changes, ...fronts].map(({ at_ns, state, slow, known_down: out }) => ({
      at_ns,
      weight: FIRST,
      first: `${state} ${slow > 1} ${out}`,
    })),
    ...begun(samples, "sent", from_ns),
    ...begun(samples, "failed", from_ns),
  ];
}

/** The start of the first sample with a non-zero count in the column `name`. */
function begun(samples, name, from_ns) {
  const row = (samples && engineColumn(samples, name)?.findIndex((count) => count > 0)) ?? -1;
  return row < 0
    ? []
    : [{ at_ns: row ? samples.t_ns[row - 1] : from_ns, weight: FIRST, first: name }];
}
