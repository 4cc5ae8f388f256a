// The status line of a replicated state machine with an elected leader: Raft and Multi-Paxos.

import { listed, number } from "../../lib/format.js";
import { DEGRADED, HEALTHY, OUTAGE, finding } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { isGone } from "../../marks/node.js";
import { noQuorum, reachable } from "./quorum.js";

/** The number of terms or ballots that may pass before the first leader is elected. */
const FIRST_ROUNDS = 3;

/** The servers that claim to be leader, that of the highest term or ballot first. */
export function leadersOf(servers, protocol) {
  return servers
    .filter((node) => !isGone(node) && protocol.leads(node.fields))
    .sort((a, b) => protocol.compare(b.fields, a.fields));
}

/**
 * `findings` for stage/adapters.js.
 * `protocol`: {leads(fields), round(fields): its term or ballot number, compare(fields, fields):
 * the order of two leaders' terms or ballots, voters(servers, leader): the
 * members of the configuration, used(fields): whether its log shows that there has been a
 * leader, numbered(id, fields): a leader in words, contested(round): the finding that elections
 * keep failing}.
 */
export function leaderFindings(protocol) {
  return ({ frame: { nodes, cut }, service, faults }) => {
    const servers = nodes.filter(({ role }) => role === "server");
    const running = servers.filter(({ state }) => state === "up");
    const leaders = leadersOf(servers, protocol);
    const voters = protocol.voters(servers, leaders[0]);
    const needed = (voters.length >> 1) + 1;
    const able = leaders.filter(
      (leader) => leader.state === "up" && reachable(leader, voters, cut).length >= needed,
    );
    const lost = noQuorum(running, voters, needed, cut);
    const state =
      lost ??
      (leaders.length ? led(leaders, able, protocol) : leaderless(servers, running, protocol));
    return [
      state,
      ...service.filter(({ level }) => !state.label || level > state.level),
      ...faults,
    ];
  };
}

function led(leaders, able, protocol) {
  const leader = leaders[0].id;
  if (leaders.length > 1) {
    const names = listed(leaders.map(({ id, fields }) => protocol.numbered(id, fields)));
    const fact =
      able.length === 1
        ? t("{names} each claim to be leader, but only {leader} can reach a quorum", {
            names,
            leader: able[0].id,
          })
        : t("{names} each claim to be leader", { names });
    return finding(
      able.length ? DEGRADED : OUTAGE,
      fact,
      able.length ? { label: leaders.length === 2 ? t("Two leaders") : t("Multiple leaders") } : {},
    );
  }
  if (leaders[0].state === "paused")
    return finding(OUTAGE, t("the leader, {leader}, is not responding", { leader }));
  return able.length
    ? finding(HEALTHY, t("{leader} is the leader", { leader }), { leader })
    : finding(OUTAGE, t("the leader, {leader}, cannot reach a quorum", { leader }));
}

function leaderless(servers, running, protocol) {
  const round = Math.max(...running.map(({ fields }) => protocol.round(fields)));
  if (servers.some(({ fields, durable }) => protocol.used(fields) || protocol.used(durable)))
    return finding(OUTAGE, t("there is no leader"));
  return round > FIRST_ROUNDS
    ? protocol.contested(number(round))
    : finding(HEALTHY, t("the first leader has not been elected yet"), { label: t("Starting") });
}
