// Data age: the time since the region's newest reading of a device was taken, in four grades.

const SECOND = 1e9;
const ROUND_S = [
  1, 2, 3, 5, 8, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240, 300, 420, 600, 900, 1200, 1800, 2700,
  3600, 5400, 7200, 10800, 21600, 43200, 86400,
];
/** A reading still counts as fresh while it is in transit. */
const FRESH_MARGIN = 1.25;
const [STEP_LEAST, STEP_MOST] = [2, 10];

/** The grades are 0 (fresh) to 3. AWAITED is for a device whose first reading is not due yet. */
export const GRADES = 4;
export const AWAITED = 4;

/**
 * The maximum ages in ns of the grades 0, 1 and 2 in a run. Fresh is what the devices achieve
 * without faults; the other bounds are spread over the run's duration.
 */
export function boundsOf({ config, duration_ns }) {
  const usual_s = config.readings.every_s + (config.sites.summary_s ?? 0);
  const fresh_s = roundUp(FRESH_MARGIN * usual_s);
  const step = Math.max(
    STEP_LEAST,
    Math.min(STEP_MOST, (duration_ns / SECOND / fresh_s / 4) ** 0.4),
  );
  const late_s = roundUp(fresh_s * step);
  return [fresh_s, late_s, roundUp(late_s * step)].map((seconds) => seconds * SECOND);
}

function roundUp(seconds) {
  return (
    ROUND_S.find((round) => round >= seconds) ??
    Math.ceil(seconds / ROUND_S.at(-1)) * ROUND_S.at(-1)
  );
}

export function gradeOf(age_ns, bounds) {
  const grade = bounds.findIndex((bound) => age_ns <= bound);
  return grade < 0 ? bounds.length : grade;
}

/**
 * Counts a node's `devices` by grade at `t_ns`. `heard`: the times of their newest readings, 0 for
 * none. For a batch this is an evenly spaced sample, oldest first, and each device counts as its
 * nearest sample.
 */
export function gradesOf(heard, devices, t_ns, bounds) {
  const counts = Array(GRADES + 1).fill(0);
  let counted = 0;
  heard.forEach((made_ns, index) => {
    const upto =
      index === heard.length - 1
        ? devices
        : Math.floor(((index + 0.5) * (devices - 1)) / (heard.length - 1)) + 1;
    const grade = gradeOf(t_ns - made_ns, bounds);
    counts[made_ns === 0 && grade === 0 ? AWAITED : grade] += upto - counted;
    counted = upto;
  });
  return counts;
}

/**
 * The ages of several device nodes at `t_ns`: {grades: device counts, late: devices that are not
 * fresh, oldest_ns, middle: the median grade}. `heard`: the region's field.
 */
export function agesOf(devices, heard, t_ns, bounds) {
  const grades = Array(GRADES + 1).fill(0);
  let oldest_ns = 0;
  for (const node of devices) {
    const times = heardOf(heard, node);
    gradesOf(times, sizeOf(node), t_ns, bounds).forEach((count, grade) => (grades[grade] += count));
    oldest_ns = Math.max(oldest_ns, t_ns - times[0]);
  }
  const late = grades[1] + grades[2] + grades[3];
  let older = 0;
  const middle =
    [3, 2, 1].find(
      (grade) => (older += grades[grade]) > (late + grades[0] + grades[AWAITED]) / 2,
    ) ?? 0;
  return { grades, late, oldest_ns, middle };
}

/** The times of the region's newest readings of a device node. */
export function heardOf(heard, { id }) {
  return heard[id]?.length ? heard[id] : [0];
}

/** The number of devices that a node represents. */
export function sizeOf({ fields }) {
  return fields.devices || 1;
}
