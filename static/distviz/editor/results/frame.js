// What a lane of the playback shows at a position, which is counted in steps. It has no DOM.

const WINDOW_REQUESTS = 150;
const MAX_WINDOW_STEPS = 4;
const DOTS_PER_STEP = 4;
const TRAVEL_STEPS = 3;
const GOLDEN_RATIO = 0.618034; // its multiples fill the unit interval evenly

/** How many steps "now" covers: a single one may have too few requests for a share. */
export function countWindowSteps({ lanes: [lane] }) {
  const perStep = (sum(lane.timely) + sum(lane.harmed)) / lane.timely.length;
  return Math.max(1, Math.min(MAX_WINDOW_STEPS, Math.round(WINDOW_REQUESTS / perStep)));
}

/**
 * {harm, rows: [{share, fault, faulty} or null]} over the `windowSteps` that end with `step`.
 * harm: the share of the requests that failed or became late. A share is null without requests.
 */
export function readFrame(lane, step, windowSteps) {
  const recent = (values) => sum(values.slice(Math.max(0, step + 1 - windowSteps), step + 1));
  const attempts = lane.rows.map((row) => (row ? recent(row.attempts) : 0));
  const harmed = Math.max(0, recent(lane.harmed));
  const rows = lane.rows.map(
    (row, index) =>
      row && {
        share: divide(attempts[index], sum(attempts)),
        fault: row.faults[step],
        faulty: row.faulty[step],
      },
  );
  return { harm: divide(harmed, harmed + Math.max(0, recent(lane.timely))), rows };
}

/**
 * For each lane, [{row, start, outcome}]. Every dot stands for the same number of attempts, so the
 * lanes can be compared. load: the factor by which the user has multiplied the traffic.
 */
export function listDots({ lanes }, load) {
  const busiest = Math.max(
    ...lanes.map(({ rows }) => sum(rows.flatMap((row) => row?.attempts ?? []))),
  );
  const unit = Math.max(1, busiest / lanes[0].timely.length / DOTS_PER_STEP / load);
  return lanes.map((lane) => {
    const delayed = listDelayedShares(lane);
    const listRow = (row, index) =>
      listRowDots(row, index, unit, index / lane.rows.length, delayed);
    return lane.rows.flatMap((row, index) => (row ? listRow(row, index) : []));
  });
}

/** The dots that are on their way, each with its `progress` from 0 to 1. */
export function placeDots(dots, position) {
  return dots
    .filter(({ start }) => start <= position && position < start + TRAVEL_STEPS)
    .map((dot) => ({ ...dot, progress: (position - dot.start) / TRAVEL_STEPS }));
}

/**
 * For each step, the share of the healthy servers' attempts that were late or timed out. No server
 * counts those, so they are the harm that neither failures nor faulty servers explain.
 */
function listDelayedShares({ harmed, rows }) {
  const present = rows.filter(Boolean);
  return harmed.map((count, step) => {
    const healthy = present.filter(({ faults }) => !faults[step]);
    const explained = present.map((row) => (row.faults[step] ? row.attempts : row.failed)[step]);
    return divide(count - sum(explained), sum(healthy.map(({ attempts }) => attempts[step]))) ?? 0;
  });
}

/** phase: keeps the dots of equally busy servers from leaving together. */
function listRowDots(row, index, unit, phase, delayed) {
  const dots = [];
  let sent = 0;
  row.attempts.forEach((attempts, step) => {
    while ((dots.length + phase) * unit < sent + attempts) {
      const start = step + ((dots.length + phase) * unit - sent) / attempts;
      const quantile = ((dots.length + 0.5) * GOLDEN_RATIO) % 1;
      const outcome = chooseOutcome(row, step, quantile, delayed[step]);
      dots.push({ row: index, start, outcome });
    }
    sent += attempts;
  });
  return dots;
}

/** "unknown": no answer came in time, so the request is waiting, timed out or was retried. */
function chooseOutcome({ attempts, succeeded, failed, faults }, step, quantile, delayed) {
  const rank = quantile * attempts[step];
  if (rank < failed[step]) return "failed";
  const isUnanswered = faults[step]
    ? rank >= failed[step] + succeeded[step]
    : quantile > 1 - delayed;
  return isUnanswered ? "unknown" : "ok";
}

function sum(values) {
  return values.reduce((total, value) => total + value, 0);
}

function divide(part, whole) {
  return whole > 0 ? part / whole : null;
}
