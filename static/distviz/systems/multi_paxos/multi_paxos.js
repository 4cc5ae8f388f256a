// The stage of Multi-Paxos: the usual picture, and a status line about leaders and quorums.

import { OUTAGE, finding } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { leaderFindings } from "../consensus/status.js";

const findings = leaderFindings({
  leads: ({ phase }) => phase === "leading",
  round: ({ ballot }) => ballot?.number ?? 0,
  voters: (servers) => servers,
  used: ({ log = {}, accepted = {}, floor }) => floor > 0 || Object.keys(log).length + Object.keys(accepted).length > 0,
  numbered: (node, ballot) => t("{node} (ballot {ballot})", { node, ballot }),
  contested: (ballot) => finding(OUTAGE, t("no server completes phase 1, and the ballot number has reached {ballot}", { ballot }), { label: t("Livelock") }),
});

/** See stage/adapters.js. */
export function adapt() {
  return { findings };
}

export const fieldLabels = () => ({
  executed: t("executed"), next_slot: t("next slot"), proposals: t("proposals"), replies: t("replies"), result: t("result"),
});
