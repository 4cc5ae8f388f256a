// How the picture writes its numbers, and which of them are alarming.

import { number, percent, short } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";

export const known = Number.isFinite;

/** A rate without its unit. */
export function rateText(rate) {
  return known(rate) && rate < 9.95 ? number(rate, rate < 0.095 ? 2 : 1) : short(rate ?? null);
}

export function perSecond(rate) {
  return known(rate) ? t("{rate}/s", { rate: rateText(rate) }) : "–";
}

export function durationText(ms) {
  if (!known(ms)) return "–";
  if (ms < 999.5) return `${number(ms, ms < 9.95 ? 1 : 0)} ms`;
  return ms < 600_000 ? `${number(ms / 1000, ms < 9950 ? 1 : 0)} s` : `${number(ms / 60_000)} min`;
}

/** A share that is never rounded to none or all. */
export function shareText(share) {
  if (!known(share) || share <= 0 || share >= 1) return percent(share ?? null);
  const limited = Math.max(0.001, Math.min(0.999, share));
  return percent(limited, limited < 0.0995 || limited > 0.99 ? 1 : 0);
}

/**
 * "12 % failed (rejected)": `amount` of failures, with their `reason` (see goodput.reasons in
 * ../readings.js) if it has a short name.
 */
export function failedText(amount, reason) {
  const name = {
    throttled: t("throttled"),
    rejected: t("rejected"),
    dropped: t("dropped"),
    timeout: t("timeout"),
  }[reason];
  return name
    ? t("{share} failed ({reason})", { share: amount, reason: name })
    : t("{share} failed", { share: amount });
}

/** "ok" below 1 % of errors, "warn" up to 10 %, else "bad". */
export function errorTone(share) {
  return share > 0.1 ? "bad" : share >= 0.01 ? "warn" : "ok";
}

/** Theme colours by tone: of text, of marks, and of a link. */
export const TONES = {
  ok: { text: "ink", mark: "ok", wire: "wireOk" },
  warn: { text: "unknown", mark: "queued", wire: "wireWarn" },
  bad: { text: "failed", mark: "failed", wire: "wireBad" },
  idle: { text: "ink3", mark: "stopped", wire: "line2" },
  attack: { text: "attack", mark: "attack", wire: "failedSoft" },
};

/**
 * A translated sentence as spans, with the text of `{value}` emphasised.
 * `sentence` takes the value.
 */
export function emphasised(sentence, value, colour = "ink", plain = "ink3") {
  const [before, after = ""] = sentence("\u0000").split("\u0000");
  return [
    [before, plain],
    [value, colour, true],
    [after, plain],
  ];
}
