// Maps a run's simulated time to seconds of playback.
// At a constant speed, a 5 ms message between two timeouts would last one frame.

import { sum } from "../pictures/geometry.js";

const FLIGHT_S = 0.8;
const MIN_INTERVAL_S = 0.5;
const MIN_IDLE_SHARE = 0.35;
const MAX_READING_S = 7;

/**
 * {seconds, timeAt(seconds), secondsAt(t_ms)} for a BuiltRun, without the rests at its captions.
 */
export function paceOf({ time, captions, scenes }) {
  const inWindow = (times) =>
    [...new Set(times)]
      .filter((t_ms) => t_ms >= time.from_ms && t_ms <= time.until_ms)
      .sort((a, b) => a - b);
  const stops = inWindow([
    time.from_ms,
    time.until_ms,
    ...captions.map((caption) => caption.at_ms),
  ]);
  const messages = scenes
    .flatMap((scene) => scene.messages ?? [])
    .filter((message) => message.arrive_ms > message.sent_ms);
  const times = inWindow([
    ...stops,
    ...messages.flatMap((message) => [message.sent_ms, message.arrive_ms]),
  ]);
  const flights = pairs(times).map(([from_ms, until_ms]) =>
    flownShare(messages, from_ms, until_ms),
  );
  const flight_s = Math.min(FLIGHT_S, time.seconds / sum(flights));
  const idle_s = Math.max(time.seconds - flight_s * sum(flights), MIN_IDLE_SHARE * time.seconds);
  const slices = pairs(times).map(
    ([from_ms, until_ms], index) =>
      flights[index] * flight_s + (idle_s * (until_ms - from_ms)) / (time.until_ms - time.from_ms),
  );
  const seconds = [0];
  for (const [from_ms, until_ms] of pairs(stops)) {
    const interval = slices.slice(times.indexOf(from_ms), times.indexOf(until_ms));
    const stretch = Math.max(1, MIN_INTERVAL_S / sum(interval));
    for (const slice_s of interval) seconds.push(seconds.at(-1) + slice_s * stretch);
  }
  return {
    seconds: seconds.at(-1),
    timeAt: (at_s) => interpolate(seconds, times, at_s),
    secondsAt: (t_ms) => interpolate(times, seconds, t_ms),
  };
}

/**
 * The seconds needed to read `text`, at about 270 English words or 400 Chinese characters a minute.
 */
export function readingSeconds(text) {
  const chinese = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  return Math.min(MAX_READING_S, 0.5 + 0.15 * chinese + 0.04 * (text.length - chinese));
}

/** The share of its way that the fastest message in flight covers between two times. */
function flownShare(messages, from_ms, until_ms) {
  const flying = messages.filter(
    (message) => message.sent_ms <= from_ms && message.arrive_ms >= until_ms,
  );
  return (
    (until_ms - from_ms) / Math.min(...flying.map((message) => message.arrive_ms - message.sent_ms))
  );
}

function interpolate(xs, ys, x) {
  const next = xs.findIndex((known) => known > x);
  if (next <= 0) return ys.at(next);
  return (
    ys[next - 1] + ((ys[next] - ys[next - 1]) * (x - xs[next - 1])) / (xs[next] - xs[next - 1])
  );
}

function pairs(list) {
  return list.slice(1).map((item, index) => [list[index], item]);
}
