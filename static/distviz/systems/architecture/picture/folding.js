// Makes a ranked layout more compact by putting a callee beside its caller, in the same rank.
//
// A group is a list of names that are neighbours within a rank. `links`: [{source, target}].

/** The links as pairs of indices of different groups. */
export function groupLinks(groups, links) {
  const groupOf = new Map(groups.flatMap((names, index) => names.map((name) => [name, index])));
  return links
    .map(({ source, target }) => [groupOf.get(source), groupOf.get(target)])
    .filter(([from, to]) => from !== to);
}

/**
 * The length of the longest chain of callers of each group.
 * A link that closes a cycle does not count.
 */
export function depthsOf(groups, links) {
  const between = groupLinks(groups, links);
  const depths = [];
  const visit = (index) => {
    if (depths[index] !== undefined) return depths[index];
    depths[index] = -1;
    depths[index] =
      Math.max(-1, ...between.filter(([, to]) => to === index).map(([from]) => visit(from))) + 1;
    return depths[index];
  };
  return groups.map((_, index) => visit(index));
}

/**
 * Each way to join a group to its only calling group so that caller and callee are neighbours:
 * [{from, to, groups}].
 */
function joins(groups, links) {
  const between = groupLinks(groups, links);
  const calls = (source, target) =>
    links.some((link) => link.source === source && link.target === target);
  return between
    .filter(([from, to]) => between.every(([a, b]) => b !== to || a === from))
    .flatMap(([from, to]) => {
      const [caller, callee] = [groups[from], groups[to]];
      const joined = calls(caller.at(-1), callee[0])
        ? [...caller, ...callee]
        : calls(caller[0], callee[0]) && [...callee.toReversed(), ...caller];
      return joined
        ? [{ from, to, groups: groups.with(from, joined).filter((_, index) => index !== to) }]
        : [];
    });
}

/** The number of components in each rank. */
function crowdsOf(groups, links) {
  const crowds = [];
  depthsOf(groups, links).forEach(
    (depth, index) => (crowds[depth] = (crowds[depth] ?? 0) + groups[index].length),
  );
  return Array.from(crowds, (crowd) => crowd ?? 0);
}

const unevenness = (groups, links) =>
  crowdsOf(groups, links).reduce((sum, crowd) => sum + crowd ** 3, 0);

const evenest = (options, links) =>
  options
    .map(({ groups }) => ({ groups, cost: unevenness(groups, links) }))
    .sort((a, b) => a.cost - b.cost)[0];

/** The groups with one rank fewer, or null if that is impossible. */
export function shortened(groups, links) {
  const ranks = crowdsOf(groups, links).length;
  const backwards = links.map(({ source, target }) => ({ source: target, target: source }));
  let now = groups;
  while (now && crowdsOf(now, links).length >= ranks) {
    const [depths, heights] = [depthsOf(now, links), depthsOf(now, backwards)];
    now =
      evenest(
        joins(now, links).filter(({ from, to }) => depths[from] + heights[to] + 2 >= ranks),
        links,
      )?.groups ?? null;
  }
  return now;
}

/** The groups with one component moved out of a crowded rank, or null if no move helps. */
export function thinned(groups, links) {
  const best = evenest(joins(groups, links), links);
  return best && best.cost < unevenness(groups, links) ? best.groups : null;
}
