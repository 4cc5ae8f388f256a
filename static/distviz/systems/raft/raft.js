// The stage of Raft: its picture, and a status line about leaders and quorums.

import { number } from "../../lib/format.js";
import { OUTAGE, finding } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { plainWord } from "../../marks/field_labels.js";
import { leaderPicture } from "../consensus/leader_picture.js";
import { leaderFindings } from "../consensus/status.js";

const MEMBERSHIP_ACTIONS = ["add_server", "include", "exclude"];

/** The members of the leader's configuration, or without a leader, of the newest configuration. */
function voters(servers, leader) {
  const [newest] = servers
    .filter(({ fields }) => fields.members?.length)
    .sort((a, b) => b.fields.members_index - a.fields.members_index);
  const members = (leader ?? newest)?.fields.members;
  return members ? servers.filter(({ id }) => members.includes(id)) : servers;
}

const PROTOCOL = {
  leads: ({ standing }) => standing === "leader",
  round: ({ term }) => term,
  compare: (a, b) => a.term - b.term,
  voters,
  used: ({ log, snapshot }) => log?.length > 0 || snapshot?.last_index > 0,
  numbered: (node, { term }) => t("{node} (term {term})", { node, term: number(term) }),
  contested: (term) =>
    finding(
      OUTAGE,
      t("elections keep failing, and there is still no leader in term {term}", { term }),
      { label: t("No leader") },
    ),
  status: ({ standing }) => plainWord(standing),
  roundLine: ({ term }) => ({ text: t("term {term}", { term }), hue: term }),
  votes: ({ standing, votes }) => (standing === "candidate" ? votes.length : null),
  applied: ({ last_applied }) => last_applied,
};

export class Picture extends leaderPicture(PROTOCOL) {
  unusedRoles(config, actions) {
    return config.change_every_s || actions.some(({ kind }) => MEMBERSHIP_ACTIONS.includes(kind))
      ? []
      : ["administrator"];
  }
}

/** See stage/adapters.js. */
export function adapt() {
  return { findings: leaderFindings(PROTOCOL) };
}

export const fieldLabels = () => ({
  adds: t("adds a server"),
  asked_by: t("requested by"),
  goal: t("catch-up index"),
  last_applied: t("last applied"),
  last_term: t("last term"),
  match_index: t("match index"),
  members_index: t("members index"),
  next_index: t("next index"),
  pre_votes: t("pre-votes"),
  servers: t("members"),
});
