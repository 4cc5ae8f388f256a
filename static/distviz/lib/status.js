// Findings about a run at one moment, and the status line that lists them worst first.

import { listed, number } from "./format.js";
import { t } from "./text.js";

/**
 * FAILED: part of the service is lost, or all of it is falling behind.
 * OUTAGE: no service or no progress.
 */
export const [HEALTHY, DEGRADED, FAILED, OUTAGE, VIOLATION] = [0, 1, 2, 3, 4];
const TONES = ["ok", "unknown", "failed", "failed", "failed"];
const MAX_NAMED = 3;
const MAX_FACTS = 3;

/**
 * A finding. `fact` is a clause. `more`: {label: replaces the name of the level, next: {title,
 * run(desk)}, a step that explains it}.
 */
export const finding = (level, fact, more = {}) => ({ level, fact, ...more });

/** A fault that explains other findings. `remedy`: the {title, action} that undoes it. */
export const cause = (fact, remedy = null) => finding(DEGRADED, fact, { isCause: true, remedy });

/** The ids of up to three nodes, otherwise their number. */
export function named(nodes) {
  return nodes.length > MAX_NAMED
    ? t("{count} nodes", { count: number(nodes.length) })
    : listed(nodes.map(({ id }) => id));
}

/**
 * Combines findings into {level, tone, label, clauses, facts, words, next, remedy, problems: the
 * clauses of all symptoms, and then of all causes}. Falsy entries are skipped, and the first of
 * equally severe ones leads. Every cause is named; healthy findings appear only if nothing has failed.
 */
export function statusOf(findings) {
  const sorted = findings.filter(Boolean).sort((a, b) => b.level - a.level);
  const [{ level, label: own, next }] = sorted;
  const causes = sorted.filter(({ isCause }) => isCause);
  const problems = sorted.filter((item) => !item.isCause && item.level > HEALTHY);
  const symptoms = problems.slice(0, MAX_FACTS - 1);
  const good =
    level > DEGRADED
      ? []
      : sorted.filter((item) => item.level === HEALTHY && !(level && item.ifHealthy));
  const room = Math.max(MAX_FACTS, symptoms.length + causes.length);
  const clauses = [...symptoms, ...causes, ...good]
    .slice(0, room)
    .sort((a, b) => b.level - a.level)
    .map(({ fact }) => fact);
  const facts = clauses.join(t("; "));
  const label =
    own ??
    [t("Healthy"), t("Degraded"), t("Partial outage"), t("Outage"), t("Invariant violated")][level];
  return {
    level,
    tone: TONES[level],
    label,
    clauses,
    problems: [...problems, ...causes].map(({ fact }) => fact),
    facts,
    words: t("{label}: {facts}.", { label, facts }),
    next,
    remedy: sorted.find((item) => item.remedy)?.remedy,
  };
}

/** Joins sentences, skipping empty ones. */
export function sentences(...all) {
  return all
    .filter(Boolean)
    .reduce((sentence, next) => (sentence ? t("{sentence} {next}", { sentence, next }) : next), "");
}

/** Lists lane titles in quotation marks, because a title is a name and not part of the sentence. */
export function quoted(lanes) {
  return listed(lanes.map(({ title }) => t("“{title}”", { title })));
}

/** "Label: 432 in “A”, 756 in “B”." `valueOf(lane, index)` returns the text of a value. */
export function byLane(what, lanes, valueOf) {
  const counts = lanes.map((lane, index) =>
    t("{value} in {lanes}", { value: valueOf(lane, index), lanes: quoted([lane]) }),
  );
  return t("{what}: {counts}.", { what, counts: counts.join(t(", ")) });
}
