// The card of a client: its current or last operation, or a recent stale read.

import { moment, span } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { plainWord } from "../../marks/field_labels.js";
import { operationsOf } from "./operations.js";

/**
 * A stale read stays on the card for this share of the run, and for at most so many operations: the
 * next one often follows at once.
 */
const STALE_FOR = { share: 0.02, operations: 12 };
/** An operation is shown as waiting once it has taken this share of the run. */
const WAITING_FROM = 0.04;

/**
 * A function from a client to its card (see card.js) at `t_ns`.
 * `valueWords`: a written value in words.
 */
export function clientCards(store, t_ns, valueWords) {
  const operations = operationsOf(store);
  const words = (value) =>
    value === null ? t("empty") : [value].flat().map(valueWords).join(" | ") || t("empty");
  const isOver = ({ completed_ns }) => completed_ns !== null && completed_ns <= t_ns;
  return ({ id, state }) => {
    const recent = state === "down" ? [] : operations.latest(id, t_ns, STALE_FOR.operations);
    const stale = recent.find(
      (operation, nth) =>
        isOver(operation) &&
        (nth === 0 || t_ns - operation.completed_ns <= STALE_FOR.share * store.duration_ns) &&
        operations.missedBy(operation),
    );
    if (stale) return staleCard(stale, operations.missedBy(stale), words, store);
    if (!recent.length) return { lines: state === "up" ? [{ text: t("idle") }] : [] };
    return isOver(recent[0])
      ? endedCard(recent[0], words)
      : pendingCard(recent[0], recent.find(isOver), t_ns, words, store);
  };
}

function staleCard({ key, result, completed_ns }, missed, words, { duration_ns }) {
  const [value, newer] = [result, missed.value].map(words);
  return {
    tone: "bad",
    lines: [
      {
        text: [
          t("stale read at {time}", { time: moment(completed_ns, duration_ns) }),
          t("stale read"),
        ],
        tone: "bad",
        strong: true,
      },
      { text: [t("got {key} = {value}", { key, value }), `${key} = ${value}`], strong: true },
      {
        text: [
          result === null
            ? t("missed write {value}", { value: newer })
            : t("overwritten by {value}", { value: newer }),
          t("newer: {value}", { value: newer }),
        ],
        tone: "bad",
      },
    ],
  };
}

function isTransaction({ f }) {
  return f === "txn" || f === "transaction";
}

function subjectOf({ f, key, value }, words) {
  if (isTransaction({ f })) return [t("in a transaction"), t("transaction")];
  if (f === "read") return [t("read {key}", { key })];
  return f === "write"
    ? [t("write {key} = {value}", { key, value: words(value) }), t("write {key}", { key })]
    : [`${plainWord(f)} ${key ?? ""}`.trim()];
}

function endedCard(operation, words) {
  const { f, key, result, outcome } = operation;
  const subject = { text: subjectOf(operation, words) };
  if (isTransaction(operation) && outcome !== "info") {
    const [text, tone] = outcome === "ok" ? [t("committed")] : [t("aborted"), "warn"];
    return {
      tone,
      lines: [
        { text, tone, strong: Boolean(tone) },
        { text: [t("its last transaction"), t("transaction")] },
      ],
    };
  }
  if (outcome !== "ok")
    return {
      tone: "warn",
      lines: [
        {
          text: outcome === "info" ? [t("outcome unknown"), t("no reply")] : t("failed"),
          tone: "warn",
          strong: true,
        },
        subject,
      ],
    };
  if (f === "read")
    return {
      lines: [
        subject,
        {
          text: [
            t("got {key} = {value}", { key, value: words(result) }),
            `${key} = ${words(result)}`,
            words(result),
          ],
        },
      ],
    };
  return { lines: [subject, { text: [t("acknowledged"), t("done")] }] };
}

function pendingCard(operation, before, t_ns, words, { duration_ns }) {
  const subject = { text: subjectOf(operation, words) };
  const waited_ns = t_ns - operation.invoked_ns;
  if (waited_ns >= WAITING_FROM * duration_ns) {
    return {
      tone: "warn",
      lines: [
        {
          text: [t("no reply for {time}", { time: roughly(waited_ns) }), t("no reply")],
          tone: "warn",
          strong: true,
        },
        subject,
      ],
    };
  }
  const failing = before && before.outcome !== "ok" && !isTransaction(before);
  const last =
    before?.outcome === "info"
      ? [t("last: no reply"), t("no reply")]
      : [t("last one failed"), t("failing")];
  return {
    tone: failing ? "warn" : undefined,
    lines: [subject, { text: t("waiting") }, ...(failing ? [{ text: last, tone: "warn" }] : [])],
  };
}

/** A duration to two digits, so that a card is not repainted in every frame. */
export function roughly(duration_ns) {
  return span(Number(Math.max(0, duration_ns).toPrecision(2)));
}
