// The facts on the card of an actor scenario: node count, planted bug and random faults.

import { number } from "../lib/format.js";
import { t, tn } from "../lib/text.js";

/** The facts of a CARD, as texts. */
export function facts({ nodes, config }) {
  const { nemesis } = config;
  return [
    nodes?.length > 0 &&
      tn("{count} node", "{count} nodes", nodes.length, { count: number(nodes.length) }),
    config.faulty && config.faulty !== "none" && t("planted bug"),
    nemesis?.rate_per_s > 0 && t("random faults"),
  ].filter(Boolean);
}
