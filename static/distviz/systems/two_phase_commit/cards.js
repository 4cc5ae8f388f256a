// The cards of coordinators, participants and acceptors; see consensus/card.js.
// `facts`: {doubts, conflicts, deadlocked}, from transactions.js.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { isGone } from "../../marks/node.js";
import { roughly } from "../consensus/clients.js";
import { holdersFor } from "./transactions.js";

const LISTED = 2;

function outcomeWords(txn, decision) {
  if (decision === "read") return t("{txn}: read only", { txn });
  return decision === "commit" ? t("committed {txn}", { txn }) : t("aborted {txn}", { txn });
}

/** The last of `outcomes`, other than those of transactions that are still `open`. */
function lastOutcome(outcomes, strong, open = {}) {
  const [txn, outcome] = Object.entries(outcomes).findLast(([name]) => !(name in open)) ?? [];
  return txn !== undefined && { text: outcomeWords(txn, outcome.decision), strong };
}

/**
 * Open transactions, oldest first.
 * A crashed coordinator shows what its log holds about those that are in doubt.
 */
export function coordinatorCard(node, { doubts }) {
  if (isGone(node)) return { lines: awaitedLines(node, doubts) };
  const open = Object.entries(node.fields.open);
  const more = open.length - LISTED;
  const lines = [
    ...open.slice(0, LISTED).map(([txn, transaction]) => ({
      text: progressWords(txn, transaction),
      strong: open.length === 1,
    })),
    more > 0 && { text: t("and {count} more", { count: number(more) }) },
    lastOutcome(node.fields.told, !open.length, node.fields.open),
  ].filter(Boolean);
  return { status: open.length ? "" : t("idle"), obvious: true, lines };
}

function progressWords(txn, { state, votes, branches }) {
  const values = { txn, count: number(votes.length), all: number(branches.length) };
  return (
    {
      working: t("{txn}: acquiring locks", values),
      voting: t("{txn}: {count} of {all} votes", values),
      precommitting: t("{txn}: pre-committing", values),
      deciding: t("{txn}: logging the decision", values),
      aborting: t("{txn}: sending abort", values),
      committing: [
        t("{txn}: committed, awaiting acks", values),
        t("{txn}: sending commit", values),
      ],
    }[state] ?? t("{txn}: asking for the outcome", values)
  );
}

function awaitedLines({ id, durable }, doubts) {
  const awaited = new Set(
    doubts.filter(({ coordinator }) => coordinator === id).map(({ txn }) => txn),
  );
  return [...awaited].map((txn) => {
    const logged = durable.log?.find(
      (record) => record.txn === txn && ["commit", "abort"].includes(record.kind),
    )?.kind;
    const text = {
      commit: t("logged commit for {txn}, but not everyone knows", { txn }),
      abort: t("logged abort for {txn}, but not everyone knows", { txn }),
    }[logged];
    return { text: text ?? t("no decision on {txn} in its log", { txn }), tone: "bad" };
  });
}

/** Conflicting outcomes first, then doubts, lock waits, locks and the last outcome. */
export function participantCard(node, facts) {
  if (isGone(node)) return { lines: [] };
  const { fields } = node;
  const [doubt] = facts.doubts.filter((found) => found.node === node);
  const conflict = conflictLines(node, facts);
  const waiting = Object.keys(fields.waiting).sort(
    (a, b) => facts.deadlocked.has(b) - facts.deadlocked.has(a),
  );
  const deadlock = facts.deadlocked.has(waiting[0]);
  const locks = Object.keys(fields.locks).length;
  const lines = [
    ...conflict,
    ...Object.entries(fields.heuristic ?? {}).map(([txn, { decision }]) => ({
      text: forcedWords(txn, decision),
      tone: "warn",
      strong: true,
    })),
    ...(doubt ? doubtLines(doubt) : []),
    locks > 0 &&
      !deadlock && {
        text: tn("holds {count} lock", "holds {count} locks", locks, { count: number(locks) }),
        tone: doubt?.blocked ? "bad" : undefined,
      },
    ...waiting.slice(0, LISTED).map((txn) => waitLine(txn, fields, facts)),
    !conflict.length && !doubt?.overdue && lastOutcome(fields.decided, !locks),
  ].filter(Boolean);
  const card = (status, tone) => ({ status, fault: status, tone, lines });
  if (conflict.length) return card(t("inconsistent"), "bad");
  if (doubt?.blocked) return card([t("blocked in doubt"), t("blocked")], "bad");
  if (deadlock) return card(t("deadlock"), "bad");
  if (!lines.length && !doubt) return { status: t("idle"), obvious: true, lines };
  return card(doubt ? t("in doubt") : "", doubt?.overdue ? "warn" : undefined);
}

function forcedWords(txn, decision) {
  return decision === "commit"
    ? t("operator committed {txn}", { txn })
    : t("operator aborted {txn}", { txn });
}

function conflictLines({ fields: { decided } }, { conflicts }) {
  const txn = [...conflicts.keys()].find((name) =>
    ["commit", "abort"].includes(decided[name]?.decision),
  );
  if (txn === undefined) return [];
  const { decision, by } = decided[txn];
  const { commit, abort } = conflicts.get(txn);
  return [
    {
      text: by === "operator" ? forcedWords(txn, decision) : outcomeWords(txn, decision),
      strong: true,
    },
    {
      text:
        decision === "commit"
          ? t("but {node} aborted it", { node: abort })
          : t("but {node} committed it", { node: commit }),
      tone: "bad",
    },
  ];
}

function doubtLines({ node, txn, age_ns, overdue, blocked }) {
  const vote =
    node.fields.branches[txn].state === "precommitted"
      ? t("pre-committed {txn}", { txn })
      : t("voted yes on {txn}", { txn });
  const time = roughly(age_ns);
  const late = {
    text: [t("no decision for {time}", { time }), t("waits {time}", { time })],
    tone: blocked ? "bad" : "warn",
    strong: true,
  };
  return [{ text: vote, strong: true }, overdue && late];
}

function waitLine(txn, fields, { deadlocked }) {
  const [holder] = holdersFor(txn, fields);
  const text = holder
    ? [
        t("{txn} waits for {holder}'s lock", { txn, holder }),
        t("{txn} waits for {holder}", { txn, holder }),
      ]
    : t("{txn} waits for a lock", { txn });
  return { text, tone: deadlocked.has(txn) ? "bad" : "warn", strong: deadlocked.has(txn) };
}

/** An acceptor of Paxos Commit. */
export function acceptorCard({ state }) {
  return { lines: state === "up" ? [{ text: t("stores the votes") }] : [] };
}
