// The stage of Multi-Paxos: its picture, and a status line about leaders and quorums.

import { OUTAGE, finding } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { leaderPicture } from "../consensus/leader_picture.js";
import { leaderFindings } from "../consensus/status.js";

const PROTOCOL = {
  leads: ({ phase }) => phase === "leading",
  round: ({ ballot }) => ballot?.number ?? 0,
  compare: ({ ballot: a }, { ballot: b }) => a.number - b.number || (a.node > b.node) - (a.node < b.node),
  voters: (servers) => servers,
  used: ({ log = {}, accepted = {}, floor }) => floor > 0 || Object.keys(log).length + Object.keys(accepted).length > 0,
  numbered: (node, ballot) => t("{node} (ballot {ballot})", { node, ballot }),
  contested: (ballot) => finding(OUTAGE, t("no server completes phase 1, and the ballot number has reached {ballot}", { ballot }), { label: t("Livelock") }),
  status: ({ phase }) => (phase === "preparing" ? t("candidate") : t("follower")),
  roundLine({ phase, ballot, promised }, hue) {
    const followed = phase === "following" ? promised : ballot;
    const text = followed ? t("ballot {ballot}", { ballot: followed.number }) : t("no promise yet");
    return phase === "following" && ballot ? { text } : { text, hue }; // the hue is that of the server's own ballot, if it ever had one
  },
  votes: ({ phase, promises }) => (phase === "preparing" ? Object.keys(promises).length : null),
  applied: ({ applied }) => applied,
  lagsInApplying: true,
};

export const Picture = leaderPicture(PROTOCOL);

/** See stage/adapters.js. */
export function adapt() {
  return { findings: leaderFindings(PROTOCOL) };
}

export const fieldLabels = () => ({
  executed: t("executed"), next_slot: t("next slot"), proposals: t("proposals"), replies: t("replies"), result: t("result"),
});
