// A write skew in Jepsen's format: two doctors go off call at the same time, each having read that
// the other is on call.

import { t } from "../lib/text.js";

export function transactionExample() {
  const entry = (time_ms, type, process, value) =>
    JSON.stringify({ type, process, f: "txn", value, time: time_ms * 1e6 });
  const read = (ada, bob) => [
    ["r", "ada", ada],
    ["r", "bob", bob],
  ];
  const lines = [
    entry(0, "invoke", 0, [
      ["w", "ada", "on call"],
      ["w", "bob", "on call"],
    ]),
    entry(8, "ok", 0, [
      ["w", "ada", "on call"],
      ["w", "bob", "on call"],
    ]),
    entry(12, "invoke", 1, [...read(null, null), ["w", "ada", "at home"]]),
    entry(14, "invoke", 2, [...read(null, null), ["w", "bob", "at home"]]),
    entry(28, "ok", 1, [...read("on call", "on call"), ["w", "ada", "at home"]]),
    entry(31, "ok", 2, [...read("on call", "on call"), ["w", "bob", "at home"]]),
    entry(36, "invoke", 0, read(null, null)),
    entry(42, "ok", 0, read("at home", "at home")),
  ];
  return new File([lines.join("\n")], t("transactions.jsonl"), { lastModified: 0 });
}
