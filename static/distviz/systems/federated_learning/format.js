// Labels for the nodes of federated learning.

import { number, percent, three } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { mainDigits } from "./federation.js";

/** See `activityOf` in federation.js. */
export function activityWord(activity) {
  return {
    down: () => t("crashed"),
    paused: () => t("paused"),
    removed: () => t("removed"),
    dropped: () => t("dropped out"),
    late: () => t("late"),
    keys: () => t("key setup"),
    training: () => t("training"),
    sending: () => t("sending"),
    answered: () => t("delivered"),
    ignored: () => t("ignored"),
    sent: () => t("update sent"),
    asked: () => t("selected"),
    idle: () => t("idle"),
  }[activity]();
}

/** A client's activity, and whether it is poisoning. */
export function clientState({ activity, poisoning }) {
  return poisoning
    ? [t("poisoning"), activityWord(activity)].join(t(", "))
    : activityWord(activity);
}

/** The size and the labels of a client's data set. */
export function datasetText({ labels = [] }) {
  const all = labels.reduce((sum, examples) => sum + examples, 0);
  const count = number(all);
  const main = mainDigits(labels);
  const digits = (main.length ? main : labels.flatMap((held, digit) => (held ? [digit] : []))).join(
    t(", "),
  );
  if (main.length)
    return tn("{count} example, of {digits}", "{count} examples, mostly {digits}", all, {
      count,
      digits,
    });
  return labels.every(Boolean)
    ? t("{count} examples covering all digits", { count })
    : tn("{count} example of {digits}", "{count} examples of {digits}", all, { count, digits });
}

/** An update's norm, direction and weight in the aggregate. */
export function updateText({ x, y, norm, weight }) {
  const angle = number((Math.abs(Math.atan2(y, x)) * 180) / Math.PI);
  return t(
    "norm {length}, {angle}° from the majority direction, {share} of the aggregated update",
    { length: three(norm), angle, share: percent(weight) },
  );
}

/** The server's activity. `brief`: with fewer words. */
export function serverState({ server, held: { phase, picked, answered } }, brief = false) {
  if (server.state !== "up") return activityWord(server.state);
  const words = {
    keys: () => t("key exchange"),
    shares: () => t("key exchange"),
    unmasking: () => t("unmasking"),
    done: () => t("done"),
    spent: () => t("budget exhausted"),
  };
  const [done, all] = [number(answered.length), number(picked.length)];
  const progress = brief
    ? t("{done} of {all}", { done, all })
    : t("{answered} of {picked} received", { answered: done, picked: all });
  return words[phase]?.() ?? (picked.length ? progress : t("idle"));
}

/** The round in progress, or else the last one. */
export function roundShown({ held: { phase, round } }) {
  return ["keys", "shares", "training", "unmasking"].includes(phase) ? round + 1 : round;
}

/** "52 kB", "1.04 MB". */
export function trafficText(kilobytes) {
  return kilobytes < 1000 ? `${three(kilobytes)} kB` : `${three(kilobytes / 1000)} MB`;
}

/** "2.1 of 8", or "2.1" without a budget. */
export function privacyText(epsilon, budget) {
  return budget
    ? t("{done} of {all}", { done: three(epsilon), all: three(budget) })
    : three(epsilon);
}
