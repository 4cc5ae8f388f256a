// The title of a load balancing strategy, and what it does.

import { t } from "../../../lib/text.js";

/** The display name of the strategy of a RUN or CARD. */
export function strategyTitle({ chosen, config }) {
  return chosen?.strategy ?? config?.strategy?.name.replaceAll("_", " ") ?? "";
}

const HINTS = {
  round_robin: () => t("sends to each server in turn"),
  random: () => t("picks a server at random"),
  power_of_two: () => t("picks the least busy of a random sample"),
  least_connections: () => t("picks the server with the fewest open requests"),
  peak_ewma: () => t("prefers servers that respond quickly"),
};

/** What the strategy of a RUN does, in a few words; "" for the less common ones. */
export function strategyHint({ config }) {
  if (config?.balancers?.kind?.name === "layer_4")
    return t("picks a server once for each connection");
  return HINTS[config?.strategy?.name]?.() ?? "";
}
