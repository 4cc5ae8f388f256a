// Simulated time: timers, animation frames and asynchronous results happen only in `pass`, and
// always in the same order.

const START_MS = Date.UTC(2026, 0, 1, 12);
const timers = new Map();
const frames = new Map();
const results = [];
const channel = new MessageChannel();
let [now_ms, lastId, random] = [0, 0, 1];

/** Functions that run in every frame, before those of the page. */
export const everyFrame = [];

/**
 * A promise that settles like that of `begin()`, but only after all earlier ones.
 * `begin` is called when it is their turn.
 */
export function inOrder(begin) {
  return new Promise((resolve, reject) => results.push({ begin, resolve, reject }));
}

/** Lets `count` frames of `each_ms` pass. Everything asynchronous completes before each. */
export async function pass(count, each_ms) {
  await drain();
  for (let frame = 0; frame < count; frame += 1) {
    const until_ms = now_ms + each_ms;
    for (let due = nextTimer(until_ms); due; due = nextTimer(until_ms)) {
      now_ms = due.at_ms;
      if (due.every_ms) due.at_ms += due.every_ms;
      else timers.delete(due.id);
      due.callback();
      await microtasks();
    }
    now_ms = until_ms;
    for (const callback of everyFrame) callback();
    for (const [id, callback] of [...frames]) if (frames.delete(id)) callback(now_ms);
    await drain();
  }
}

/** Drops the timers and frames of a page that is left. */
export function stopTimers() {
  timers.clear();
  frames.clear();
}

/** Waits until the page has rendered. Results of `inOrder` stay pending. */
export function microtasks() {
  return new Promise((resolve) => {
    channel.port1.onmessage = resolve;
    channel.port2.postMessage(null);
  });
}

async function drain() {
  await microtasks();
  while (results.length) {
    const outcomes = [];
    for (const { begin, resolve, reject } of results.splice(0))
      outcomes.push(
        await begin().then(
          (value) => () => resolve(value),
          (error) => () => reject(error),
        ),
      );
    // together, so that the page renders once for all segments of a run
    for (const deliver of outcomes) deliver();
    await microtasks();
  }
}

function nextTimer(until_ms) {
  let first = null;
  for (const timer of timers.values())
    if (timer.at_ms <= until_ms && (!first || timer.at_ms < first.at_ms)) first = timer;
  return first;
}

function schedule(callback, delay_ms, every_ms) {
  timers.set((lastId += 1), {
    id: lastId,
    callback,
    at_ms: now_ms + Math.max(1, delay_ms || 0),
    every_ms,
  });
  return lastId;
}

Object.assign(globalThis, {
  setTimeout: (callback, delay_ms) => schedule(callback, delay_ms, 0),
  setInterval: (callback, every_ms) => schedule(callback, every_ms, every_ms),
  clearTimeout: (id) => timers.delete(id),
  clearInterval: (id) => timers.delete(id),
  requestAnimationFrame: (callback) => frames.set((lastId += 1), callback) && lastId,
  cancelAnimationFrame: (id) => frames.delete(id),
});
performance.now = () => now_ms;
Date.now = () => START_MS + now_ms;
// the wording depends on the browser's version
Date.prototype.toLocaleString = Date.prototype.toISOString;
Date.prototype.getTimezoneOffset = () => -60;
Math.random = () => (random = (random * 48271) % 2147483647) / 2147483647;
