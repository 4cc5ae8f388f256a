// How groups of consumers stand at a moment, as the brokers that coordinate them know it.

/** [{name, phase, generation, members: {its name: [partition, ...]}}] in the order of their names. */
export function groupsOf(nodes) {
  const known = nodes.filter(({ role, state, fields }) => role === "broker" && state === "up" && fields.groups).map(({ fields }) => fields.groups);
  return Object.entries(Object.assign({}, ...known)).map(([name, group]) => ({ name, ...group })).sort((a, b) => (a.name < b.name ? -1 : 1));
}
