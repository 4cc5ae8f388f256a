// The picture of a replicated state machine with a leader, Raft or Multi-Paxos: clients, servers,
// and their logs side by side.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { isGone } from "../../marks/node.js";
import { firstGap, logsOf } from "../../trace/logs.js";
import { clientCards } from "./clients.js";
import { ProtocolPicture } from "./picture.js";
import { reachable } from "./quorum.js";
import { leadersOf } from "./status.js";

/** A follower is a few entries behind whenever there are writes. */
const BEHIND_FROM = 8;

/**
 * The Picture of a `protocol`: see `leaderFindings` in status.js, and {status(fields): a server's
 * state in words, roundLine(fields, hue): the line with its term or ballot, votes(fields): how many
 * it has as a candidate, or else null, applied(fields): its last applied index, lagsInApplying:
 * whether lag is counted from that index instead of the end of the log}.
 */
export function leaderPicture(protocol) {
  return class extends ProtocolPicture {
    tiers() {
      return [
        { roles: ["client"], width: 9.5, lines: 4, minor: true },
        { roles: ["server"], width: 11, lines: 4, peers: true },
      ];
    }

    /** The logs need a third line. */
    legendLines(width, height) {
      return Math.max(super.legendLines(width, height), width < 900 && height >= 250 ? 3 : 0);
    }

    describe({ nodes, cut, t_ns }, { store }) {
      const client = clientCards(store, t_ns, (value) => this.valueWords(value));
      const servers = nodes.filter(({ role }) => role === "server");
      const leaders = leadersOf(servers, protocol);
      const voters = protocol.voters(servers, leaders[0]);
      const newest = Math.max(
        0,
        ...servers.filter((node) => !isGone(node)).map(({ fields }) => protocol.applied(fields)),
      );
      const facts = { cut, leaders, voters, newest, logs: logsOf(servers, this.system) };
      return (node) =>
        node.role === "server"
          ? serverCard(node, protocol, facts)
          : node.role === "client"
            ? client(node)
            : { lines: [{ text: [t("for membership changes"), t("membership")] }] };
    }
  };
}

function serverCard(node, protocol, { cut, leaders, voters, newest, logs }) {
  const { fields } = node;
  const log = logs.find((found) => found.node === node);
  const lag =
    newest - (protocol.lagsInApplying && !isGone(node) ? protocol.applied(fields) : log.last);
  const behind = lag >= BEHIND_FROM && {
    text: [
      tn("{count} entry behind", "{count} entries behind", lag, { count: number(lag) }),
      t("{count} behind", { count: number(lag) }),
    ],
    tone: "warn",
    strong: true,
  };
  if (isGone(node))
    return {
      lines: [
        protocol.leads(fields) && { text: [t("was the leader"), t("was leader")] },
        behind,
      ].filter(Boolean),
    };
  const leads = leaders.includes(node);
  const superseded = leads && protocol.compare(fields, leaders[0].fields) < 0;
  const rival =
    leads &&
    leaders.find((other) => other !== node && protocol.compare(fields, other.fields) === 0);
  const reachableCount = reachable(node, voters, cut).length;
  const reached = { count: number(reachableCount), all: number(voters.length) };
  const votes = protocol.votes(fields);
  const stuck = (leads || votes !== null) && reachableCount <= voters.length >> 1;
  const gap = firstGap(log);
  const lines = [
    protocol.roundLine(fields, node.hue),
    rival && {
      text: [t("split brain with {node}", { node: rival.id }), t("split brain")],
      tone: "bad",
      strong: true,
    },
    stuck && {
      text: [t("no quorum: reaches {count} of {all}", reached), t("no quorum")],
      tone: "bad",
      strong: true,
    },
    votes !== null && {
      text: [
        t("votes: {count} of {all}", { ...reached, count: number(votes) }),
        t("{done} of {all}", { ...reached, done: number(votes) }),
      ],
      strong: true,
    },
    gap && {
      text: [t("entry {index} is missing", { index: gap }), t("gap at {index}", { index: gap })],
      tone: "warn",
      strong: true,
    },
    behind,
    !leaders.length && !stuck && { text: t("no leader"), tone: "warn" },
    leaders.length > 0 &&
      !stuck &&
      !behind &&
      !gap && {
        text: [
          t("applied up to entry {index}", { index: protocol.applied(fields) }),
          t("applied: {index}", { index: protocol.applied(fields) }),
        ],
      },
  ];
  const status = superseded
    ? t("old leader")
    : leads
      ? t("leader")
      : voters.includes(node)
        ? protocol.status(fields)
        : t("not a member");
  const tone =
    stuck || superseded || rival ? "bad" : behind || gap || votes !== null ? "warn" : undefined;
  const fault = superseded || (votes !== null && !stuck) ? status : "";
  return {
    status,
    fault,
    obvious: status === t("follower"),
    leads,
    timed: !leads,
    tone,
    lines: lines.filter(Boolean),
  };
}
