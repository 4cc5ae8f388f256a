// Estimates the teacher's playback position from reported positions, speeds and timestamps.
// It needs no synchronised wall clock.

import { AUTO, Clock, MAX } from "../trace/clock.js";
import { watched } from "../trace/pacing.js";

const MAX_OFFSET_SAMPLES = 8;
// longer than any message delay, so another machine has taken the lead
const CLOCK_CHANGE_MS = 10000;
const JUMP_S = 1;
const SETTLE_S = 2;
const MAX_RATE_CHANGE = 0.25;

export class LeaderClock {
  constructor(duration_ns) {
    this.clock = new Clock(duration_ns);
    /**
     * Recent samples of this machine's clock offset from the teacher's.
     * Each includes a message delay, so the minimum is the best estimate.
     */
    this.offsets = [];
    this.state = null;
  }

  /**
   * `state`: the teacher's stage state (stage_snapshot.js); `age_ms`: time since the server
   * received it; `now_ms`: the local clock.
   */
  receive(state, age_ms, now_ms) {
    const offset_ms = now_ms - age_ms - state.said_ms;
    const same = Math.abs(offset_ms - Math.min(...this.offsets)) < CLOCK_CHANGE_MS;
    this.offsets = [...(same ? this.offsets : []), offset_ms].slice(-MAX_OFFSET_SAMPLES);
    this.state = state;
    this.clock.speed = state.speed === "max" ? MAX : state.speed;
    // The first stretch extends back to 0, because a follower may still be before it.
    this.clock.stretches = state.stretches.map(([until_ns, pace], index, all) => ({
      from_ns: all[index - 1]?.[0] ?? 0,
      until_ns,
      pace,
    }));
  }

  /** The simulated time that the teacher's stage shows now. */
  at(now_ms) {
    const { clock, state } = this;
    clock.seek(state.t_ns);
    clock.playing = state.playing;
    return clock.advance(Math.max(0, now_ms - Math.min(...this.offsets) - state.said_ms), Infinity);
  }

  /** Playback seconds from `t_ns` to `until_ns`; negative if `t_ns` is later. */
  between(t_ns, until_ns) {
    const { clock } = this;
    if (clock.speed === AUTO)
      return watched(clock.stretches, until_ns) - watched(clock.stretches, t_ns);
    return (until_ns - t_ns) / clock.pace_ns;
  }
}

/**
 * The playback rate with which a stage that is `late_s` behind (negative: ahead) catches up, or
 * null if it has to seek.
 */
export function catchUpRate(late_s) {
  if (Math.abs(late_s) > JUMP_S) return null;
  return 1 + Math.max(-MAX_RATE_CHANGE, Math.min(MAX_RATE_CHANGE, late_s / SETTLE_S));
}
