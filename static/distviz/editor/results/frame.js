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
  return lanes.map(({ rows }) =>
    rows.flatMap((row, index) => (row ? listRowDots(row, index, unit, index / rows.length) : [])),
  );
}

/** The dots that are on their way, each with its `progress` from 0 to 1. */
export function placeDots(dots, position) {
  return dots
    .filter(({ start }) => start <= position && position < start + TRAVEL_STEPS)
    .map((dot) => ({ ...dot, progress: (position - dot.start) / TRAVEL_STEPS }));
}

/** phase: keeps the dots of equally busy servers from leaving together. */
function listRowDots(row, index, unit, phase) {
  const dots = [];
  let sent = 0;
  row.attempts.forEach((attempts, step) => {
    while ((dots.length + phase) * unit < sent + attempts) {
      const start = step + ((dots.length + phase) * unit - sent) / attempts;
      const outcome = chooseOutcome(row, step, ((dots.length + 0.5) * GOLDEN_RATIO) % 1);
      dots.push({ row: index, start, outcome });
    }
    sent += attempts;
  });
  return dots;
}

/** "unknown": a faulty server has not answered, so the request is waiting or was retried. */
function chooseOutcome({ attempts, succeeded, failed, faults }, step, quantile) {
  const rank = quantile * attempts[step];
  if (rank < failed[step]) return "failed";
  return faults[step] && rank >= failed[step] + succeeded[step] ? "unknown" : "ok";
}

function sum(values) {
  return values.reduce((total, value) => total + value, 0);
}

function divide(part, whole) {
  return whole > 0 ? part / whole : null;
}
