// The colours of lanes and lines that are shown together. style/tokens.css declares which
// strategies have which.

/**
 * Series in the order in which they are lent.
 * Beside strategies, the best-known ones' colours come last.
 */
const USUAL = [1, 2, 4, 5, 3, 6, 7, 8];
const BESIDE_STRATEGIES = [6, 7, 8, 5, 4, 3, 2, 1];

/**
 * The name of a CSS variable for each of `strategies`: a name, "" for an unspecified one, or null
 * where there is no load balancer.
 * A strategy that occurs once has its own colour, unless a relative that is declared before it is
 * here too. All others borrow a colour that no strategy here has. Beyond eight, colours repeat.
 * simulator/rendering/series_colours.py does the same.
 */
export function seriesColours(strategies) {
  const style = getComputedStyle(document.documentElement);
  const families = USUAL.map((series) => ({
    series,
    names: style.getPropertyValue(`--series-${series}-for`).match(/\w+/g) ?? [],
  }));
  const taken = families.filter(({ names }) => names.some((name) => strategies.includes(name)));
  const order = strategies.some((name) => name !== null) ? BESIDE_STRATEGIES : USUAL;
  const free = order.filter((series) => !taken.some((family) => family.series === series));
  return strategies.map((name, index) => {
    const own = taken.find(({ names }) => names.includes(name));
    const keeps =
      own?.names.find((other) => strategies.includes(other)) === name &&
      strategies.indexOf(name) === strategies.lastIndexOf(name);
    return `--series-${keeps ? own.series : (free.shift() ?? own?.series ?? order[index % order.length])}`;
  });
}

/** The name of the strategy in a configuration, or null. */
export function strategyOf(config) {
  return config?.strategy?.name ?? null;
}
