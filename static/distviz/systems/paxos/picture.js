// The picture of single-decree Paxos: each proposer's ballot and progress, each acceptor's promise
// and vote, and what has been learned.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { isGone } from "../../marks/node.js";
import { ballotText } from "../../marks/value.js";
import { hueOf } from "../../trace/hue.js";
import { ballotEntry } from "../consensus/ballots.js";
import { ProtocolPicture } from "../consensus/picture.js";
import { reachable } from "../consensus/quorum.js";
import { ACTIVE, isDuelling, quorumsOf } from "./progress.js";

export class Picture extends ProtocolPicture {
  prefer = "columns";

  tiers() {
    return [
      { roles: ["proposer"], width: 12, lines: 6 },
      { roles: ["acceptor"], width: 12.5, lines: 4 },
      { roles: ["learner"], width: 9.5, lines: 4, minor: true },
      { roles: ["server"], width: 12, lines: 7, peers: true },
    ];
  }

  legend(shown, view) {
    return [ballotEntry(shown.nodes), ...super.legend(shown, view)];
  }

  describe(shown, { store }) {
    const { nodes, cut } = shown;
    const acceptors = nodes.filter(({ fields }) => "promised" in fields);
    const informed = nodes.filter((node) => !isGone(node) && hasValue(node.fields.learned));
    const facts = {
      acceptors,
      cut,
      informed,
      hues: this.huesOf(shown),
      quorums: quorumsOf(acceptors.length, store.config ?? {}),
      rivals: informed.length
        ? []
        : nodes.filter((node) => node.state === "up" && isDuelling(node.fields)),
    };
    return (node) => cardOf(node, facts);
  }
}

function hasValue(value) {
  return value !== null && value !== undefined;
}

function cardOf(node, facts) {
  const held = isGone(node) ? node.durable : node.fields;
  const voting = "promised" in node.fields ? acceptorLines(held, facts) : [];
  if (isGone(node) || node.role === "acceptor") return { lines: voting };
  const card = hasValue(held.learned)
    ? learnedCard(node, facts)
    : ACTIVE.includes(held.phase)
      ? proposerCard(node, facts)
      : idleCard(node, facts);
  return { ...card, lines: [...card.lines, ...voting].filter(Boolean) };
}

function acceptorLines({ promised, accepted }, { hues }) {
  const ballot = (held) => ({ ballot: ballotText(held), node: held.node });
  const vote = accepted && { value: accepted.value, ...ballot(accepted.ballot) };
  return [
    accepted
      ? {
          text: [t("accepted {value} in ballot {ballot}", vote), t("accepted {value}", vote)],
          strong: true,
          hue: hueOf(accepted.ballot, hues),
        }
      : { text: t("nothing accepted") },
    ...(promised
      ? [
          {
            text: [
              t("promised ballot {ballot}", ballot(promised)),
              t("promised {ballot}", ballot(promised)),
            ],
            hue: hueOf(promised, hues),
          },
          { text: t("to {node}", ballot(promised)) },
        ]
      : [{ text: t("no promise yet") }]),
  ];
}

function learnedCard({ fields: { learned, wanted } }, { informed }) {
  const other = informed.find(({ fields }) => fields.learned !== learned);
  const conflict = other && { node: other.id, value: other.fields.learned };
  return {
    tone: other ? "bad" : "good",
    status: other ? t("conflict") : "",
    lines: [
      { text: t("learned {value}", { value: learned }), strong: true },
      other && {
        text: [t("but {node} learned {value}", conflict), t("others: {value}", conflict)],
        tone: "bad",
      },
      hasValue(wanted) && { text: t("proposed {value}", { value: wanted }) },
    ],
  };
}

function idleCard({ role }, { informed }) {
  return role === "learner"
    ? { tone: informed.length ? "warn" : undefined, lines: [{ text: t("nothing learned yet") }] }
    : { status: t("idle"), lines: [] };
}

function proposerCard(node, { acceptors, cut, hues, quorums, rivals }) {
  const { phase, ballot, value, wanted, promises, tries } = node.fields;
  const needed = quorums[phase === "accepting" ? 1 : 0];
  const reached = reachable(node, acceptors, cut).length;
  const counts = { count: number(reached), all: number(acceptors.length), needed: number(needed) };
  const rival = rivals.includes(node) && rivals.find((other) => other !== node);
  const status = { preparing: t("phase 1"), accepting: t("phase 2"), preempted: t("preempted") }[
    phase
  ];
  const proposal = { ballot: ballotText(ballot), value: value ?? wanted };
  const gathered = { count: number(Object.keys(promises).length), needed: number(quorums[0]) };
  return {
    status,
    timed: true,
    tone: rival || reached < needed ? "bad" : phase === "preempted" ? "warn" : undefined,
    lines: [
      {
        text: hasValue(proposal.value)
          ? t("ballot {ballot}: value {value}", proposal)
          : t("ballot {ballot}", proposal),
        strong: true,
        hue: hueOf(ballot, hues),
      },
      ...(reached < needed
        ? [
            { text: t("no quorum"), tone: "bad", strong: true },
            { text: t("reaches {count} of {all} acceptors, needs {needed}", counts), tone: "bad" },
          ]
        : []),
      rival && {
        text: [t("duelling with {node}", { node: rival.id }), t("duelling")],
        tone: "bad",
        strong: true,
      },
      tries > 1 && {
        text: [
          t("attempt {count}, no success yet", { count: number(tries) }),
          t("attempt {count}", { count: number(tries) }),
        ],
        tone: rival ? "bad" : undefined,
      },
      phase === "preparing" && {
        text: [
          t("promises: has {count}, needs {needed}", gathered),
          t("promises: {count} of {needed}", gathered),
        ],
      },
      phase === "accepting" && { text: t("waiting for votes") },
    ],
  };
}
