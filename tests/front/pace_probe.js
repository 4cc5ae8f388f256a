// Computes how long automatic playback of a loaded run takes, from its events and
// without playing it.

import { AUTO, Clock } from "/static/distviz/trace/clock.js";
import { ACTION, ELECTION, highlights } from "/static/distviz/trace/highlights.js";
import { pacing } from "/static/distviz/trace/pacing.js";

const STEP_MS = 50;

/**
 * The viewer's seconds: {live_s: while the segments arrive, whole_s: with all of them, first_s:
 * until the first major event}.
 */
export function measure({
  kernel,
  duration_ns,
  lanes: [
    {
      store,
      run: { actions },
    },
  ],
}) {
  const clock = new Clock(duration_ns, AUTO);
  const setPace = (held) =>
    (clock.stretches = pacing(
      duration_ns,
      highlights(held, { actions }),
      kernel.pace(held) ?? null,
    ));
  const live_s = watch(clock, store, (number) => setPace(store.fork(number + 1)));
  const whole_s = watch(clock, store, () => {});
  const major = highlights(store, { actions }).filter(({ weight }) => weight >= ELECTION);
  const first = major.find(({ weight }) => weight >= ACTION) ?? major[0] ?? { at_ns: 0 };
  clock.seek(0);
  clock.play();
  let first_s = 0;
  for (; clock.t_ns < first.at_ns; first_s += STEP_MS / 1000) clock.advance(STEP_MS, duration_ns);
  return { live_s, whole_s, first_s };
}

function watch(clock, store, beforeSegment) {
  let wall_s = 0;
  clock.seek(0);
  clock.play();
  for (const { number, until_ns } of store.segments()) {
    beforeSegment(number);
    for (; clock.t_ns < until_ns; wall_s += STEP_MS / 1000) clock.advance(STEP_MS, until_ns);
  }
  return wall_s;
}
