// Estimates the teacher's playback position from reported positions, speeds and timestamps. It needs no synchronised wall clock.

import { AUTO, Clock, MAX } from "../trace/clock.js";
import { watched } from "../trace/pacing.js";

const HEARD_AT_MOST = 8;
const ANOTHER_CLOCK_MS = 10000; // longer than any message delay, so another machine has taken the lead
const JUMP_S = 1;
const SETTLE_S = 2;
const HASTE_AT_MOST = 0.25;

export class TeachersClock {
  constructor(duration_ns) {
    this.clock = new Clock(duration_ns);
    /** Recent samples of this machine's clock offset from the teacher's. Each includes a message delay, so the minimum is the best
     *  estimate. */
    this.apart = [];
    this.told = null;
  }

  /** `state`: the teacher's stage state (stage_snapshot.js); `age_ms`: time since the server received it; `now_ms`: the local clock. */
  hear(told, age_ms, now_ms) {
    const apart_ms = now_ms - age_ms - told.said_ms;
    const same = Math.abs(apart_ms - Math.min(...this.apart)) < ANOTHER_CLOCK_MS;
    this.apart = [...(same ? this.apart : []), apart_ms].slice(-HEARD_AT_MOST);
    this.told = told;
    this.clock.speed = told.speed === "max" ? MAX : told.speed;
    // The first stretch extends back to 0, because a follower may still be before it.
    this.clock.stretches = told.stretches.map(([until_ns, pace], index, all) => ({ from_ns: all[index - 1]?.[0] ?? 0, until_ns, pace }));
  }

  /** The simulated time that the teacher's stage shows now. */
  at(now_ms) {
    const { clock, told } = this;
    clock.seek(told.t_ns);
    clock.playing = told.playing;
    return clock.advance(Math.max(0, now_ms - Math.min(...this.apart) - told.said_ms), Infinity);
  }

  /** Playback seconds from `t_ns` to `until_ns`; negative if `t_ns` is later. */
  between(t_ns, until_ns) {
    const { clock } = this;
    if (clock.speed === AUTO) return watched(clock.stretches, until_ns) - watched(clock.stretches, t_ns);
    return (until_ns - t_ns) / clock.pace_ns;
  }
}

/** The playback rate with which a stage that is `late_s` behind (negative: ahead) catches up, or null if it has to seek. */
export function haste(late_s) {
  if (Math.abs(late_s) > JUMP_S) return null;
  return 1 + Math.max(-HASTE_AT_MOST, Math.min(HASTE_AT_MOST, late_s / SETTLE_S));
}
