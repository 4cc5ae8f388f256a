// Reads the partitions from a frame: leaders, replicas, the latest records and consumer positions.

/**
 * [{name, leader: a broker's number or null, epoch, replicas, adding, isr, elr, batches: the latest
 * ones, end, mark: the high watermark, groups: see `progressOf`, lag, backlog: the sums over them}]
 * in the controller's order, without internal topics.
 * `config`: the run's, which also names groups without members.
 */
export function partitionsOf(nodes, config = null) {
  const known = partitionMetadata(nodes);
  const brokers = new Map(
    nodes.filter(({ role }) => role === "broker").map((node) => [numberOf(node.id), node]),
  );
  const declared =
    (config?.consumers?.protocol ?? "none") !== "none"
      ? Array.from({ length: config.consumers.groups }, (_, nth) => `group-${nth}`)
      : [];
  const coordinators = declared.length
    ? [...brokers.values()].filter(({ fields }) => fields.offsets)
    : [];
  const members = new Map(declared.map((group) => [group, []]));
  for (const node of nodes.filter(({ role }) => role === "consumer"))
    members.set(node.fields.group, [...(members.get(node.fields.group) ?? []), node]);
  return Object.entries(known)
    .filter(([name]) => !name.startsWith("__"))
    .map(([name, state]) => {
      const batches = batchesOf(name, state, brokers);
      const last = batches.at(-1);
      const source = sourceOf(name, brokers);
      const mark = source?.high_watermarks?.[name] ?? 0;
      const groups = [...members].map(([group, consumers]) =>
        progressOf(coordinators, name, group, consumers, source),
      );
      return {
        name,
        leader: state.leader,
        epoch: state.leader_epoch,
        replicas: state.replicas,
        adding: state.adding ?? [],
        isr: state.isr,
        elr: state.elr,
        batches,
        end: last ? last.base + last.records : mark,
        mark,
        groups,
        lag: sumOf(groups, "lag"),
        backlog: sumOf(groups, "backlog"),
      };
    });
}

/**
 * A group's progress in a partition: {group, members, readers: the running members that have a
 * position, furthest first, owner: the furthest reader, else the member to which it is assigned, if
 * any, committed: undefined before the first commit, position, deleted: by retention, beyond the
 * position, and three counts}.
 * unprocessed: records below the high watermark that the group has not processed and still can
 *   (the gauge `lag`).
 * lag: the high watermark minus the committed offset; without one, `unprocessed` (the gauge
 *   `committed_lag`).
 * backlog: the part of the lag that is unprocessed.
 *   Only this indicates a problem, since the rest just waits for the next commit.
 */
function progressOf(brokers, name, group, members, source) {
  const readers = members
    .filter(
      ({ state, fields }) =>
        (state === "up" || state === "paused") && fields.positions?.[name] >= 0,
    )
    .sort((a, b) => b.fields.positions[name] - a.fields.positions[name]);
  const reader = readers[0]?.fields;
  const committed = committedOf(brokers, name, group, members);
  const position =
    reader?.positions[name] ?? committed ?? largest(members, ({ resets }) => resets?.[name]) ?? 0;
  const deleted = Math.max(
    0,
    (source?.log_starts?.[name] ?? 0) - Math.max(position, reader?.fetch_positions?.[name] ?? 0),
  );
  const mark = source?.high_watermarks?.[name] ?? 0;
  const unprocessed = Math.max(0, mark - position - deleted);
  const lag = committed === undefined ? unprocessed : Math.max(0, mark - committed);
  const owner = readers[0] ?? assigneeOf(brokers, name, group, members);
  return {
    group,
    members,
    readers,
    owner,
    committed,
    position,
    deleted,
    unprocessed,
    lag,
    backlog: Math.min(lag, unprocessed),
  };
}

/** A stopped consumer keeps its partitions until the coordinator removes it from the group. */
function assigneeOf(brokers, name, group, members) {
  const listed = brokers.find(({ state, fields }) => state === "up" && fields.groups?.[group])
    ?.fields.groups[group].members;
  const claimants = members.filter(({ fields }) => fields.owned?.includes(name));
  return (
    claimants.find(({ state }) => state === "up") ??
    claimants.find(({ fields }) => !listed || fields.member in listed)
  );
}

export const sumOf = (items, key) => items.reduce((sum, item) => sum + item[key], 0);

/**
 * The committed offset according to the group coordinator, or to the consumers if no broker
 * stores offsets.
 */
function committedOf(brokers, name, group, members) {
  if (!brokers.length) return largest(members, ({ committed }) => committed?.[name]);
  const coordinators = brokers.filter(
    ({ state, fields }) => state === "up" && fields.groups?.[group],
  );
  return largest(
    coordinators.length ? coordinators : brokers,
    ({ offsets }) => offsets[group]?.[name],
  );
}

function largest(nodes, read) {
  const offsets = nodes.map(({ fields }) => read(fields)).filter((offset) => offset >= 0);
  return offsets.length ? Math.max(...offsets) : undefined;
}

/**
 * The fields of the newest leader if it is running, else of the broker with the highest
 * high watermark.
 */
function sourceOf(name, brokers) {
  const epoch = ({ fields }) => fields.leads?.[name] ?? -1;
  const [newest] = [...brokers.values()].sort((a, b) => epoch(b) - epoch(a));
  if (newest && epoch(newest) >= 0 && (newest.state === "up" || newest.state === "paused"))
    return newest.fields;
  const mark = (fields) => fields.high_watermarks?.[name] ?? -1;
  return [...brokers.values()].map(({ fields }) => fields).sort((a, b) => mark(b) - mark(a))[0];
}

/** The partition metadata of the controller with the latest epoch. */
export function partitionMetadata(nodes) {
  const controllers = nodes.filter(
    ({ role, fields }) => role === "controller" && Object.keys(fields.partitions ?? {}).length,
  );
  const rank = ({ fields }) => fields.epoch + (fields.standing === "leader" ? 0.5 : 0);
  return controllers.sort((a, b) => rank(b) - rank(a))[0]?.fields.partitions ?? {};
}

/** The leader's log, or without a leader, that of the most advanced replica. */
function batchesOf(name, { leader, replicas }, brokers) {
  const held = (leader === null ? replicas : [leader])
    .map((number) => brokers.get(number)?.fields)
    .filter((fields) => fields?.logs?.[name]);
  const ends = held.map(({ logs }) => logs[name].at(-1)?.base ?? -1);
  return held[ends.indexOf(Math.max(...ends))]?.logs[name] ?? [];
}

/** The number in a node's id. */
export function numberOf(id) {
  return Number(id.slice(id.lastIndexOf("-") + 1));
}
