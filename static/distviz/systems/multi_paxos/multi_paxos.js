// The stage of Multi-Paxos: its picture, and a status line about leaders and quorums.

import { OUTAGE, finding } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { ballotText } from "../../marks/value.js";
import { ballotEntry, compareBallots } from "../consensus/ballots.js";
import { leaderPicture } from "../consensus/leader_picture.js";
import { leaderFindings } from "../consensus/status.js";

const PROTOCOL = {
  leads: ({ phase }) => phase === "leading",
  round: ({ ballot }) => ballot?.number ?? 0,
  compare: (a, b) => compareBallots(a.ballot, b.ballot),
  voters: (servers) => servers,
  used: ({ log = {}, accepted = {}, floor }) =>
    floor > 0 || Object.keys(log).length + Object.keys(accepted).length > 0,
  numbered: (node, { ballot }) =>
    t("{node} (ballot {ballot})", { node, ballot: ballotText(ballot) }),
  contested: (round) =>
    finding(
      OUTAGE,
      t("no server completes phase 1, and the ballots have reached round {round}", { round }),
      { label: t("Livelock") },
    ),
  status: ({ phase }) => (phase === "preparing" ? t("candidate") : t("follower")),
  roundLine({ phase, ballot, promised }, hue) {
    const followed = phase === "following" ? promised : ballot;
    const text = followed
      ? t("ballot {ballot}", { ballot: ballotText(followed) })
      : t("no promise yet");
    // the hue is that of the server's own ballot, if it ever had one
    return phase === "following" && ballot ? { text } : { text, hue };
  },
  votes: ({ phase, promises }) => (phase === "preparing" ? Object.keys(promises).length : null),
  applied: ({ applied }) => applied,
  lagsInApplying: true,
};

export class Picture extends leaderPicture(PROTOCOL) {
  legend(shown, view) {
    return [ballotEntry(shown.nodes), ...super.legend(shown, view)];
  }
}

/** See stage/adapters.js. */
export function adapt() {
  return { findings: leaderFindings(PROTOCOL) };
}

export const fieldLabels = () => ({
  executed: t("executed"),
  next_slot: t("next slot"),
  proposals: t("proposals"),
  replies: t("replies"),
  result: t("result"),
});
