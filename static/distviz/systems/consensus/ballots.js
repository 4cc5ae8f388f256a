// The ballots of Paxos and Multi-Paxos: their order, and the legend entry that explains
// their notation.

import { t } from "../../lib/text.js";
import { hueEntry } from "../../marks/legend_entries.js";
import { ballotText } from "../../marks/value.js";

/**
 * Spells out the highest ballot of `nodes`; false if there is none yet.
 * It replaces the general entry for colours.
 */
export function ballotEntry(nodes) {
  const [highest] = nodes
    .flatMap(({ fields }) => [fields.ballot, fields.promised])
    .filter(Boolean)
    .sort((a, b) => compareBallots(b, a));
  return (
    Boolean(highest) && {
      ...hueEntry("ballot"),
      words: t("ballot {ballot} = round {round} of {node}", {
        ballot: ballotText(highest),
        round: highest.number,
        node: highest.node,
      }),
    }
  );
}

/** The order of simulator/parts/ballot.py. */
export function compareBallots(a, b) {
  return a.number - b.number || (a.node > b.node) - (a.node < b.node);
}
