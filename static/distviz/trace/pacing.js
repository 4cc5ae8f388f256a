// Automatic playback speed that shows a run in about a minute: slow around notable moments and
// fast in between.

import { ACTION, ELECTION, FIRST } from "./highlights.js";

const WATCHED_S = 60;
const BEFORE_S = 1;
const AFTER_S = 2;
const MAX_SLOW_S = 38;
const MIN_QUICK_S = 22;
const FIRST_WITHIN_S = 8;
const QUICKEST = 12; // maximum ratio of the average pace to the slow pace

/**
 * Intervals [{from_ns, until_ns, pace}] that cover the whole run; pace: simulated seconds per
 * second of playback. `moments`: see highlights.js; `natural`: the pace at which messages can be
 * followed, or null.
 */
export function pacing(duration_ns, moments, natural = null) {
  const average = duration_ns / 1e9 / WATCHED_S;
  const slow = Math.min(average, Math.max(natural ?? average / 4, average / QUICKEST));
  const main = mainOf(moments);
  const windows = slowWindows(duration_ns, moments, main, slow);
  const quick = quickPaces(duration_ns, windows, main, slow);
  const stretches = [];
  let at_ns = 0;
  const add = (until_ns, pace) => {
    if (until_ns > at_ns) stretches.push({ from_ns: at_ns, until_ns, pace });
    at_ns = Math.max(at_ns, until_ns);
  };
  for (const [from_ns, until_ns] of windows) {
    add(from_ns, from_ns <= main ? quick.before : quick.after);
    add(until_ns, slow);
  }
  add(duration_ns, quick.after);
  return stretches;
}

/** The playback time in seconds of `stretches` up to `t_ns`. */
export function watched(stretches, t_ns = Infinity) {
  return stretches.reduce(
    (sum, { from_ns, until_ns, pace }) =>
      sum + Math.max(0, Math.min(until_ns, t_ns) - from_ns) / 1e9 / pace,
    0,
  );
}

/**
 * The time of the run's main event: the first action or flag, else the first election, else the
 * first notable moment.
 */
export function mainOf(moments) {
  for (const least of [ACTION, ELECTION, FIRST]) {
    const first = moments.find(({ weight }) => weight >= least);
    if (first) return first.at_ns;
  }
  return 0;
}

/**
 * The slow intervals, [[from_ns, until_ns], ...] in order: around the most important moments, as
 * many as time allows.
 */
function slowWindows(duration_ns, moments, main, slow) {
  const second = slow * 1e9;
  const around = ({ at_ns }) => [
    Math.max(0, at_ns - BEFORE_S * second),
    Math.min(duration_ns, at_ns + AFTER_S * second),
  ];
  const ranked = [...moments].sort(
    (a, b) => (b.at_ns === main) - (a.at_ns === main) || b.weight - a.weight || a.at_ns - b.at_ns,
  );
  let windows = [];
  for (const moment of ranked) {
    const more = joined([...windows, around(moment)]);
    if (
      lengthOf(more) > MAX_SLOW_S * second ||
      lengthOf(more, main) > (FIRST_WITHIN_S / 2) * second
    )
      continue;
    windows = more;
  }
  return windows;
}

/** Sorts `windows` and merges those that overlap or touch. */
function joined(windows) {
  const made = [];
  for (const [from_ns, until_ns] of windows.sort(([a], [b]) => a - b)) {
    const last = made.at(-1);
    if (last && from_ns <= last[1]) last[1] = Math.max(last[1], until_ns);
    else made.push([from_ns, until_ns]);
  }
  return made;
}

function lengthOf(windows, until_ns = Infinity) {
  return windows.reduce(
    (sum, [from, until]) => sum + Math.max(0, Math.min(until, until_ns) - from),
    0,
  );
}

/** The paces between the slow intervals, before and after the main event. */
function quickPaces(duration_ns, windows, main, slow) {
  const second = slow * 1e9;
  const slow_s = lengthOf(windows) / second;
  const quick_s = Math.max(MIN_QUICK_S, WATCHED_S - slow_s);
  const [before, all] = [main - lengthOf(windows, main), duration_ns - lengthOf(windows)].map(
    (ns) => Math.max(0, ns) / 1e9,
  );
  const before_s = Math.min(FIRST_WITHIN_S / 2, (quick_s * before) / Math.max(all, 1e-9));
  const after = all - before;
  return {
    before: before / Math.max(before_s, 1e-9) || slow,
    after: after / (quick_s - before_s) || slow,
  };
}
