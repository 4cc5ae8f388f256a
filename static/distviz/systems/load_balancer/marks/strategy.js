// The title of a load balancing strategy.

/** The display name of the strategy of a RUN or CARD. */
export function strategyTitle({ chosen, config }) {
  return chosen?.strategy ?? config?.strategy?.name.replaceAll("_", " ") ?? "";
}
