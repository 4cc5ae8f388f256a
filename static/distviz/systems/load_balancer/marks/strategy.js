// What a load balancer chooses by, in a word.

/** The strategy of a RUN or CARD as people call it. */
export function strategyTitle({ chosen, config }) {
  return chosen?.strategy ?? config?.strategy?.name.replaceAll("_", " ") ?? "";
}
