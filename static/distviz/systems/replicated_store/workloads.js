// The keys of the transaction workloads and the meaning of their values, as in
// transactions/workloads.py.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";

const LETTERS = "xyzabcdefghijklmnopqrstuvw";
const OPENING_BALANCE = 100;

const amountOf = (move) => Number(/^[+-]?\d+(?= |$)/.exec(move)?.[0] ?? 0);

/**
 * The keys that the workload uses.
 * Lists are replaced now and then by new ones, whose names end in `suffix`.
 */
export function workloadKeys({ keys, replication: { workload } }, suffix) {
  const length =
    { on_call: Math.max(2, keys - (keys % 2)), transfers: Math.max(2, keys) }[workload] ?? keys;
  return Array.from({ length }, (_, index) => `${LETTERS[index] ?? `k${index}`}${suffix}`);
}

/** Whether a doctor is on call; initially all are. */
export function isOnCall(value) {
  return value === null || value.startsWith("on");
}

/**
 * How a workload's values are written: {state(key, value): a key's value, null if never written;
 * stored(key, value): the same for a replica's card, from long to short; changes([{f, key,
 * value}]): writes}. `valueWords`: a written value in words.
 */
export function wording(workload, valueWords) {
  const plain = (value) => {
    if (workload === "transfers")
      return number((value ?? []).reduce((sum, move) => sum + amountOf(move), OPENING_BALANCE));
    if (workload === "on_call")
      return value === null ? "on" : (/^(on|off) /.exec(value)?.[1] ?? valueWords(value));
    return value === null ? t("empty") : valueWords(value);
  };
  const items = (key, { length }) =>
    tn("{key}: {count} item", "{key}: {count} items", length, { key, count: number(length) });
  const state = (key, value) =>
    workload === "lists" ? items(key, value ?? []) : `${key} = ${plain(value)}`;
  const stored = (key, value) => {
    const text = state(key, value);
    return [
      {
        on_call: t("doctor {value}", { value: text }),
        transfers: t("account {value}", { value: text }),
      }[workload] ?? text,
      text,
    ];
  };
  const change = ({ f, key, value }) => {
    if (f !== "append") return state(key, value);
    if (workload === "lists") return t("{value} to {key}", { key, value: valueWords(value) });
    const values = { key, value: number(Math.abs(amountOf(value))) };
    return amountOf(value) < 0 ? t("{value} from {key}", values) : t("{value} to {key}", values);
  };
  const changes = (writes) => {
    if (workload !== "transfers" || writes.length !== 2) return writes.map(change).join(t(", "));
    return t("{value} from {source} to {target}", {
      value: number(amountOf(writes[1].value)),
      source: writes[0].key,
      target: writes[1].key,
    });
  };
  return { state, stored, changes };
}
