// The state of the consumer groups according to their coordinators.

const coordinatorEpoch = ({ fields }) =>
  Math.max(
    -1,
    ...Object.keys(fields.leads ?? {})
      .filter((name) => name.startsWith("__consumer_offsets"))
      .map((name) => fields.leads[name]),
  );

/**
 * [{name, phase, generation, members: {name: [partition, ...]}}], sorted by name. A coordinator
 * that is cut off keeps its groups after it has been replaced, so the newest one counts.
 */
export function groupsOf(all) {
  const nodes = [...all].sort((a, b) => coordinatorEpoch(a) - coordinatorEpoch(b));
  const known = nodes
    .filter(({ role, state, fields }) => role === "broker" && state === "up" && fields.groups)
    .map(({ fields }) => fields.groups);
  return Object.entries(Object.assign({}, ...known))
    .map(([name, group]) => ({ name, ...group }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
