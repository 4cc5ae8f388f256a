// The state of the consumer groups according to their coordinators.

/** [{name, phase, generation, members: {name: [partition, ...]}}], sorted by name. */
export function groupsOf(nodes) {
  const known = nodes.filter(({ role, state, fields }) => role === "broker" && state === "up" && fields.groups).map(({ fields }) => fields.groups);
  return Object.entries(Object.assign({}, ...known)).map(([name, group]) => ({ name, ...group })).sort((a, b) => (a.name < b.name ? -1 : 1));
}
