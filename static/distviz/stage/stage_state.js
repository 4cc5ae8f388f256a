// The state that all panels of the stage share: lanes, cursor, selection; and the clock that moves the cursor.

import { batch, signal } from "../lib/html.js";
import { backend } from "../lib/rest.js";
import { seriesColours, strategyOf } from "../lib/series_colours.js";
import { learnTimes } from "../marks/times.js";
import { AUTO, Clock, SPEEDS, defaultSpeed } from "../trace/clock.js";
import { highlights } from "../trace/highlights.js";
import { pacing } from "../trace/pacing.js";
import { TraceStore } from "../trace/store.js";
import { Reports } from "./reports.js";
import { wholeOf } from "./timeline_span.js";
import { statusAt } from "./status_line.js";

const WATCHED_AT_MOST_S = 600;
const PACED_MS = 300; // how often what came in may change the pace
const READOUT_MS = 100; // while playing: faster, numbers could not be read, and panels would cost more than the picture

/** The lanes for RUNs of `system`, in their order: [{run, store, colour, title}]. `storeFor(run, index)` may share one. */
export function lanesOf(runs, system, storeFor = (run) => Object.assign(new TraceStore(run), { system })) {
  const strategies = runs.map(({ config }) => strategyOf(config));
  const colours = runs.length > 1 || strategies[0] ? seriesColours(strategies) : ["--hue-0"];
  return runs.map((run, index) => ({
    run, store: storeFor(run, index), colour: colours[index], title: run.lane_label || run.lane_title || run.title,
  }));
}

export class Desk {
  /** `kernel`: see adapters.js. */
  constructor({ runs, comparison, system, t_ns, who, scenario, configure_url, trial, challenge, loopback, read_only, ...more }, kernel) {
    this.system = system;
    /** On a stage that only shows, in a frame or in a file: {original: the address of the real one, or null; languages, language: of a file}; else null. */
    this.reader = read_only ? { original: more.original, languages: more.languages, language: more.language, serverless: more.serverless, inline: more.inline } : null;
    /** In the page of `distviz maelstrom --open`, which is a reader that can act: see live/tests.js; else null. */
    this.local = more.local ?? null;
    /** Whether no other computer can reach the server. */
    this.loopback = loopback === true;
    this.configureUrl = configure_url;
    learnTimes(system);
    this.kernel = kernel;
    this.who = who;
    this.scenario = scenario ?? null;
    /** What a Comparison of the Run can begin with: see alternatives.js. */
    this.trial = trial ?? null;
    /** The challenge that is played, or null: see challenge/panel.js. */
    this.challenge = challenge ?? null;
    this.lanes = signal(lanesOf(runs.map((run) => this.#seen(run)), system));
    this.lanes.subscribe((lanes) => lanes.forEach(({ colour }, index) => document.documentElement.style.setProperty(`--lane-${index + 1}`, `var(${colour})`)));
    this.comparison = signal(comparison);
    this.reports = new Reports(more.reports, !more.feed || Boolean(backend.local));
    this.cursor = signal(0);
    /** The time of every state and number on the stage: the cursor when paused; while playing it follows in steps, and only what moves runs ahead. */
    this.readout = signal(0);
    this.readout_age_ms = 0;
    this.playing = signal(false);
    this.waiting = signal(false);
    /** Whether there was a picture yet; what takes long to build waits for it. */
    this.pictured = signal(false);
    this.speed = signal(1);
    /** null, or one of {node: id, nodes?: [ids]}, {request: k, t_ns}, {message: id, t_ns, lane}, {link: "a->b"},
     *  {operation: id, t_ns, lane}, {event: id, t_ns, lane}, {block: number}, {rack: number, nodes: [ids]}; t_ns is a moment at which it is to be found. */
    this.selection = signal(null);
    /** null, or the event whose causes are told: {event: id, at_ns, lane}. */
    this.why = signal(null);
    /** What lies under the pointer: a node's id, a link "a->b", or null. */
    this.hovered = signal(null);
    /** True while the next stroke over a picture cuts the network. */
    this.cutting = signal(false);
    this.tab = signal("topology");
    /** null or {target: {node} | {link} | {message, t_ns} | {}, x, y, kind?}: the menu of what can be done to it. */
    this.menu = signal(null);
    /** null, "help", "palette" or "share". */
    this.dialog = signal(null);
    this.toasts = signal([]);
    /** What an Action waits for: null or {tag, at_ns, action}. */
    this.acting = signal(null);
    /** Changes whenever the reader should be told where the picture stands: paused, sought, stepped. */
    this.settled = signal(0);
    /** Called when somebody takes the clock in hand, or acts: see lesson/. */
    this.touched = () => {};
    this.duration_ns = runs[0].duration_ns;
    /** The part of the run that the time line shows. */
    this.span = signal(wholeOf(this.duration_ns));
    this.clock = new Clock(this.duration_ns);
    this.setSpeed(AUTO);
    this.seek(t_ns ?? 0);
  }

  /** Whether the stage has no run yet, but only a stand-in without an id: an empty workbench. */
  get blank() {
    return this.lanes.value[0].run.id === null;
  }

  get readOnly() {
    return this.reader !== null && !this.local;
  }

  /** Where the cursor stops: at the end of the run, or of the data of a lane that ended early. */
  get end_ns() {
    const ended = this.lanes.peek().filter(({ run }) => ["budget", "cancelled", "failed"].includes(run.state));
    return Math.min(this.duration_ns, ...ended.map(({ run }) => run.progress_ns));
  }

  /** Whether a lane has data, but not yet that of the readout. Its picture is then that of another moment. */
  isAheadOf({ store }) {
    store.revision.value;
    return store.entries.size > 0 && !store.has(store.shownAt(this.readout.value));
  }

  /** For lanes of another length. A timeline that showed the whole run still does. */
  setDuration(duration_ns) {
    const { from_ns, until_ns } = this.span.peek();
    const whole = until_ns - from_ns >= this.duration_ns || until_ns > duration_ns;
    this.duration_ns = this.clock.duration_ns = duration_ns;
    if (whole) this.span.value = wholeOf(duration_ns);
    this.clock.seek(this.clock.t_ns);
    this.#show();
  }

  /** Let wall time pass; the cursor waits where a lane has not yet received what comes next. */
  tick(wall_ms, readout_ms = READOUT_MS) {
    this.#repace(wall_ms);
    const held = this.acting.peek() ? this.cursor.peek() : this.heldUntil();
    this.clock.advance(wall_ms, held);
    if (this.clock.t_ns >= this.end_ns && !this.acting.peek()) this.clock.pause();
    this.readout_age_ms += wall_ms;
    this.#show(!this.clock.playing || this.readout_age_ms >= readout_ms);
  }

  /** The time up to which every lane can be shown without a gap, from the cursor on. */
  heldUntil() {
    return Math.min(...this.lanes.peek().map(({ store }) => store.heldUntil(this.cursor.peek())));
  }

  play() {
    this.touched();
    if (this.clock.t_ns >= this.end_ns) this.clock.seek(0);
    this.clock.play();
    this.#show();
  }

  pause() {
    this.touched();
    this.clock.pause();
    this.#show();
    this.settled.value += 1;
  }

  toggle() {
    if (this.clock.playing) this.pause();
    else this.play();
  }

  seek(t_ns) {
    this.touched();
    this.clock.seek(Math.round(t_ns));
    this.#show();
    this.settled.value += 1;
  }

  /** One sample on (1) or back (-1). */
  step(direction) {
    this.touched();
    this.clock.pause();
    this.clock.step(direction, this.lanes.peek()[0].store.sample_ns);
    this.#show();
    this.settled.value += 1;
  }

  /** To the next event (1), or the one before (-1). */
  stepEvent(direction) {
    this.touched();
    this.clock.pause();
    const found = this.kernel.stepFrom(this.lanes.peek()[0].store, this.clock.t_ns, direction);
    this.seek(found ?? (direction > 0 ? this.duration_ns : 0));
  }

  /** Something has come in: the pace follows what happens in it. */
  findPace() {
    this.unpaced = true;
  }

  /** Lay out the pace anew, from what is held of all lanes. */
  #repace(wall_ms) {
    const lanes = this.lanes.peek();
    this.paced_ms = (this.paced_ms ?? PACED_MS) + wall_ms;
    if ((!this.unpaced && this.pacedLanes === lanes) || this.speed.peek() !== AUTO || this.paced_ms < PACED_MS) return;
    Object.assign(this, { unpaced: false, paced_ms: 0, pacedLanes: lanes });
    const moments = lanes.flatMap(({ store, run }) => highlights(store, run)).sort((a, b) => a.at_ns - b.at_ns);
    this.clock.stretches = pacing(this.duration_ns, moments, this.kernel.pace(lanes[0].store) ?? null);
  }

  /** The listed speed at which the eye can follow: where a hand begins that leaves AUTO. */
  #steady() {
    const pace = this.kernel.pace(this.lanes.peek()[0].store) ?? null;
    if (pace === null) return defaultSpeed(this.duration_ns);
    const least = this.duration_ns / 1e9 / WATCHED_AT_MOST_S; // slower, nobody would see its end
    return SPEEDS.findLast((speed) => speed <= Math.max(pace, least)) ?? SPEEDS[0];
  }

  setSpeed(speed) {
    this.touched();
    this.clock.speed = speed;
    this.speed.value = speed;
  }

  faster() {
    if (this.clock.speed === AUTO) this.clock.speed = this.#steady();
    this.clock.faster();
    this.setSpeed(this.clock.speed);
  }

  slower() {
    if (this.clock.speed === AUTO) this.clock.speed = this.#steady();
    this.clock.slower();
    this.setSpeed(this.clock.speed);
  }

  /** Select one thing; `why`: the event whose causes are told beside it. */
  select(selection, why = null) {
    batch(() => {
      this.selection.value = selection;
      this.why.value = why;
    });
  }

  /** Add a node to the selected ones, or take it out again. */
  toggleNode(node) {
    const { node: last, nodes = last ? [last] : [] } = this.selection.peek() ?? {};
    const left = nodes.includes(node) ? nodes.filter((one) => one !== node) : [...nodes, node];
    this.select(left.length ? { node: left.at(-1), nodes: left } : null);
  }

  /** Go to an event and ask why it happened: {event, at_ns, node?, lane?}. */
  explain({ event, at_ns, node = null, lane = 0 }) {
    this.pause();
    const known = this.explains({ event, lane });
    const seeks = known && this.kernel.isFoundLater?.(this.lanes.peek()[lane].run, event);
    if (!seeks) this.seek(at_ns);
    this.select(node ? { node } : known ? { event, t_ns: at_ns, lane } : null, known ? { event, at_ns, lane, seeks } : null);
  }

  /** The state of lane `index` at the readout, or null. */
  frame(index = 0) {
    const lane = this.lanes.peek()[index];
    return lane ? this.kernel.frame(lane.store, this.readout.peek()) : null;
  }

  /** The states of all lanes at the readout; null where one has none there. */
  frames() {
    return this.lanes.peek().map((lane, index) => this.frame(index));
  }

  /** The report of all lanes, or of the one in `lanes`; see reports.js. */
  report(lanes = this.lanes.value) {
    return this.reports.of(lanes, this.comparison.value);
  }

  /** The status line of all lanes at a moment. */
  statusAt(t_ns) {
    return statusAt(this.lanes.peek(), t_ns, this);
  }

  /** Whether another engine has begun a Run on the stage anew: what is here does not go on. */
  begunAnew(run) {
    return this.lanes.peek().some((lane) => lane.run.id === run.id && lane.run.engine_version !== run.engine_version);
  }

  /** Put a RUN's news into its lane. */
  news(run) {
    if (!this.lanes.peek().some((lane) => lane.run.id === run.id)) return;
    this.lanes.value = this.lanes.peek().map((lane) => (lane.run.id === run.id ? { ...lane, run: this.#seen(run) } : lane));
  }

  /** A RUN as this stage may use it: one that only shows leads nowhere else. */
  #seen(run) {
    return this.readOnly ? { ...run, mine: false, can_act: false, parent: null, comparison: null } : run;
  }

  /** Whether it can be said why an event of a lane happened. */
  explains({ event, lane = 0 }) {
    return event !== null && event !== undefined && event >= 0 && this.feed.explains(this.lanes.peek()[lane].run.id, event);
  }

  /** `also`: {title, run}: what can be done about it besides. */
  toast(text, { undo = null, also = null, bad = false } = {}) {
    const toast = { id: `${Date.now()}-${Math.random()}`, text, undo, also, bad };
    // Only the last thing done can be undone from a toast.
    const others = this.toasts.peek().filter((one) => !(undo && one.undo));
    this.toasts.value = [...others.slice(-2), toast];
    setTimeout(() => this.untoast(toast.id), also ? 15000 : bad ? 9000 : 7000);
  }

  /** The last thing done was undone: there is no way back from it any more. */
  undone() {
    this.toasts.value = this.toasts.peek().filter((toast) => !toast.undo);
  }

  untoast(id) {
    this.toasts.value = this.toasts.peek().filter((toast) => toast.id !== id);
  }

  #show(read = true) {
    if (this.clock.t_ns > this.end_ns) this.clock.seek(this.end_ns);
    if (read) this.readout_age_ms = 0;
    batch(() => {
      this.cursor.value = this.clock.t_ns;
      if (read) this.readout.value = this.clock.t_ns;
      if (this.playing.peek() && !this.clock.playing) this.settled.value += 1;
      this.playing.value = this.clock.playing;
      this.waiting.value = this.clock.waiting;
    });
  }
}
