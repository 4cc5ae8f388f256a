// From a click to a new future: ask for a Branch, wait for its first Segment, go on without a jump.

import { batch } from "../lib/html.js";
import { moment, urlSeconds } from "../lib/format.js";
import { ask, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { lanesOf } from "./stage_state.js";
import { actionAt, barred, deedWords, forbidden } from "./actions.js";
import { isGoing } from "./run_progress.js";
import { enginesOf } from "../results/engine_versions.js";
import { apiOf, pageAt, pageOf } from "../sharing/link.js";

const TIMEOUT_MS = 20000;
const SETS_AT_MOST = 6;
const LANES_BEFORE = "distviz-lanes-before-";

export class Acting {
  constructor(desk, feeder) {
    this.desk = desk;
    this.feeder = feeder;
    this.sets = new Map();
    this.#remember(desk.lanes.peek(), desk.comparison.peek());
    addEventListener("popstate", () => this.#popped());
  }

  /** Do {kind, target, params} at the cursor: asks for a Branch of every lane. */
  act({ kind, target = "", params = {} }) {
    const { desk } = this;
    const reason = desk.acting.peek() ? t("The previous action is still being processed.") : barred(desk) || forbidden(desk, kind);
    if (reason) return desk.toast(reason, { bad: true });
    desk.touched();
    performance.mark("act");
    const tag = `${Date.now()}-${Math.random()}`;
    // Not after the moment shown, and a time that the address can say: else the picture, or the link, stands just before it.
    const at_ns = Math.min(Math.floor(desk.cursor.peek() / 1e3) * 1e3, desk.duration_ns - 1);
    desk.acting.value = { tag, at_ns, action: { kind, target, params } };
    if (!backend.local) setTimeout(() => this.#late(tag), TIMEOUT_MS); // the engine in the browser reports its own failures
    const runs = desk.lanes.peek().map(({ run }) => run.id);
    const sent = this.feeder.send({ do: "act", runs, at_ns, action: { kind, target, params }, tag });
    if (!sent) this.#actOverRest(tag, at_ns, { kind, target, params });
  }

  async #actOverRest(tag, at_ns, action) {
    try {
      const made = await ask("POST", `${apiOf(this.desk)}branch/`, { at_ns, action });
      this.branched({ tag, runs: made.runs ?? [made], comparison: made.runs ? made.id : null });
    } catch (error) {
      this.refused({ tag, error: error.message });
    }
  }

  /** The server made a Branch: {tag, runs: [RUN], comparison: id | null}. */
  branched({ tag, runs, comparison }) {
    const acting = this.desk.acting.peek();
    if (acting?.tag !== tag) return this.#drop(runs);
    const parents = this.desk.lanes.peek();
    const first = parents[0].store.numberAt(acting.at_ns);
    // Of what an older engine computed nothing is shared.
    const lanes = lanesOf(runs, this.desk.system, (run, index) => parents[index].store.fork(run.older ? 0 : first));
    this.coming = { lanes, comparison: this.#branchOf(comparison), first, acting };
    for (const { run, store } of lanes) this.feeder.watch(run.id, store, null, first);
    this.#noteQueue();
    this.stored();
  }

  /** Lets the transport say that the Branch waits for a worker. */
  #noteQueue() {
    const { lanes, first, acting } = this.coming;
    this.desk.acting.value = { ...acting, queued: lanes.some(({ run }) => run.state === "queued" && !run.unattended && run.segments <= first) };
  }

  /** Do not wait for the Branch any more. */
  cancel() {
    const coming = this.coming;
    this.coming = null;
    this.desk.acting.value = null;
    if (!coming) return; // the answer that still comes has a tag that nobody waits for
    for (const { run } of coming.lanes) this.feeder.unwatch(run.id);
    this.#drop(coming.lanes.map(({ run }) => run));
  }

  /** Runs that nobody waits for need not be simulated to their end. */
  async #drop(runs) {
    const gone = await Promise.allSettled(runs.filter(isGoing).map((run) => ask("POST", `/api/runs/${run.id}/cancel/`)));
    for (const { reason } of gone) if (reason) this.desk.toast(reason.message, { bad: true });
  }

  #branchOf(id) {
    const parent = this.desk.comparison.peek();
    return id ? { ...parent, id, parent: parent?.id ?? null } : null;
  }

  /** The server refused: {tag?, error}. */
  refused({ tag, error }) {
    if (tag && this.desk.acting.peek()?.tag === tag) this.desk.acting.value = null;
    this.desk.toast(error, { bad: true });
  }

  /** News of a Run that is not on the stage yet. */
  news(run) {
    const lane = this.coming?.lanes.find((one) => one.run.id === run.id);
    if (lane) lane.run = run;
    for (const { lanes } of this.sets.values()) for (const known of lanes) if (known.run.id === run.id) known.run = run;
    if (!lane) return;
    this.coming.heardAt = Date.now();
    if (isGoing(run) || run.segments > this.coming.first) return this.#noteQueue();
    this.cancel();
    this.desk.toast(run.error ?? t("The branch was cancelled."), { bad: true });
  }

  /** A Segment came in: the Branch takes the stage once each of its lanes covers the cursor. */
  stored() {
    if (!this.coming?.lanes.every(({ store }) => store.has(this.coming.first))) return;
    const { lanes, comparison, acting } = this.coming;
    const parent = this.current;
    this.coming = null;
    this.#enter(lanes, comparison);
    history.pushState({}, "", addressOf(lanes, comparison, this.desk.cursor.peek()));
    if (!matchMedia("(prefers-reduced-motion: reduce)").matches) this.desk.play(); // so that what follows is seen
    this.desk.toast(this.#said(lanes, acting), { undo: () => this.#return(parent) });
    if (lanes[0].run.older) this.desk.toast(enginesOf(lanes[0].run).words);
    measureNextFrame();
  }

  /** What was done; with one lane in the words of its Trace, which know what it cost. */
  #said(lanes, { at_ns, action }) {
    const { system, duration_ns } = this.desk;
    const [{ store }] = lanes;
    const rows = store.segment(store.numberAt(at_ns)).tables.actions;
    const row = rows.find((one) => one.at_ns === at_ns && one.kind === action.kind && one.target === action.target);
    if (!row || lanes.length > 1) return actionAt(system, { ...action, at_ns }, duration_ns);
    return t("{what}, at {time}", { what: deedWords(system, row), time: moment(at_ns, duration_ns) });
  }

  /** Undo: go to the parent of what is on the stage, or to the lanes before they were changed, at the same cursor. */
  async toParent() {
    const [{ run }] = this.desk.lanes.peek();
    const comparison = this.desk.comparison.peek();
    const before = lanesBefore(this.desk);
    if (before) return location.assign(pageOf(null, before, this.desk.address().search));
    if (!run.parent) return this.desk.toast(t("This run is not a branch."));
    this.desk.touched();
    const known = [...this.sets.values()].find(({ lanes }) => lanes[0].run.id === run.parent);
    if (known) return this.#return(known);
    if (comparison?.parent) await this.#fetch(`/api/comparisons/${comparison.parent}/`);
    else await this.#fetch(`/api/runs/${run.parent}/`);
  }

  async #fetch(url) {
    const from = this.current;
    try {
      const made = await ask("GET", url);
      if (this.current !== from) return; // the stage has moved on meanwhile
      const lanes = lanesOf(made.runs ?? [made], this.desk.system);
      this.#return({ lanes, comparison: made.runs ? { id: made.id, title: made.title, parent: made.parent } : null });
    } catch (error) {
      this.desk.toast(error.message, { bad: true });
    }
  }

  /** The path of what is on the stage; `sets` holds what was there before, by theirs. */
  get path() {
    return pathOf(this.current.lanes, this.current.comparison);
  }

  /** Put lanes on the stage that somebody else chose; `stepped`: the browser's way back leads to those before. */
  show({ lanes, comparison }, stepped) {
    this.#enter(lanes, comparison);
    const address = addressOf(lanes, comparison, this.desk.cursor.peek());
    if (stepped) history.pushState({}, "", address);
    else history.replaceState({}, "", address);
  }

  #return({ lanes, comparison }) {
    this.#enter(lanes, comparison);
    this.desk.undone();
    history.pushState({}, "", addressOf(lanes, comparison, this.desk.cursor.peek()));
  }

  #enter(lanes, comparison) {
    this.cancel(); // a pending Branch belongs to the lanes that leave
    const before = this.desk.lanes.peek();
    batch(() => {
      this.desk.lanes.value = lanes;
      this.desk.comparison.value = comparison;
    });
    this.#remember(lanes, comparison);
    for (const { run } of before) if (!lanes.some((lane) => lane.run.id === run.id)) this.feeder.unwatch(run.id);
    for (const { run, store } of lanes) this.feeder.watch(run.id, store);
    for (const { store } of before) store.slim(lanes.map((lane) => lane.store));
  }

  #remember(lanes, comparison) {
    this.current = { lanes, comparison };
    const key = pathOf(lanes, comparison);
    this.sets.delete(key);
    this.sets.set(key, this.current);
    if (this.sets.size > SETS_AT_MOST) this.sets.delete(this.sets.keys().next().value);
  }

  /** Back and forward: what is still in memory is shown at once, all else is loaded anew. */
  #popped() {
    const known = this.sets.get(pageAt(location));
    if (!known) return location.reload();
    const wanted = new URLSearchParams(location.search).get("t");
    this.#enter(known.lanes, known.comparison);
    if (wanted !== null && Number.isFinite(Number(wanted))) this.desk.seek(Number(wanted) * 1e9);
  }

  /** Give up, unless the Branch is known to be in a queue that workers are serving. */
  #late(tag) {
    if (this.desk.acting.peek()?.tag !== tag) return;
    const isConnected = this.feeder.connection.peek().state === "live" || Date.now() - this.coming?.heardAt < TIMEOUT_MS;
    if (isConnected && this.coming?.lanes.every(({ run }) => !run.unattended)) return void setTimeout(() => this.#late(tag), TIMEOUT_MS);
    this.coming = null;
    this.desk.acting.value = null;
    this.desk.toast(t("The branch has not started: no worker is responding, or the server cannot be reached."), { bad: true });
  }
}

/** Stands in for Acting on a stage that only shows: what leads to a deed is not offered there. */
export function onlooker(desk) {
  const nothing = () => {};
  return { act: nothing, toParent: nothing, cancel: nothing, branched: nothing, news: nothing, stored: nothing, refused: ({ error }) => desk.toast(error, { bad: true }) };
}

/** Notes for this tab that the comparison `id` was made by changing the lanes of the one on the stage. */
export function noteLaneChange({ comparison }, id) {
  try {
    sessionStorage.setItem(LANES_BEFORE + id, comparison.peek().id);
  } catch {
    // Without storage, only the browser's Back button undoes the change.
  }
}

/** The id of the comparison whose lanes were changed to make the one on the stage, or null. */
export function lanesBefore({ comparison, readOnly }) {
  try {
    return comparison.peek() && !readOnly ? sessionStorage.getItem(LANES_BEFORE + comparison.peek().id) : null;
  } catch {
    return null;
  }
}

function pathOf(lanes, comparison) {
  return pageOf(lanes[0].run.id, comparison?.id);
}

/** The address of a moment: "/runs/<id>/?t=4.21", followed by the parameters in `more`: "&why=17&tab=log". */
export function addressOf(lanes, comparison, t_ns, more = {}) {
  return pageOf(lanes[0].run.id, comparison?.id, `?${new URLSearchParams({ t: urlSeconds(t_ns), ...more })}`);
}

/** How long it took from the click to the first frame of the new future: measure "act->frame". */
function measureNextFrame() {
  // The stage's own callback for this frame was asked for earlier, so it has drawn when this one runs.
  requestAnimationFrame(() => {
    performance.mark("frame");
    performance.measure("act->frame", "act", "frame");
  });
}
