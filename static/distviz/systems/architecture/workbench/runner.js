// Reruns the diagram after an edit, and puts the new run on the stage once it covers the cursor.
// Moving a card or changing the title needs no rerun.

import { batch, signal } from "../../../lib/html.js";
import { ask, backend } from "../../../lib/rest.js";
import { same } from "../../../lib/schema.js";
import { addressOf } from "../../../stage/branching.js";
import { isGoing } from "../../../stage/run_progress.js";
import { lanesOf } from "../../../stage/stage_state.js";
import { setupOf } from "./documents.js";

/** The worker reaches earlier segments as soon as they could be computed ahead of it. */
const FIRST_AHEAD = 15;
/**
 * How long the engine in the browser may take to reach the cursor, before the run is shown from its
 * start instead.
 */
const CURSOR_WAIT_MS = 2000;

export class Runner {
  /** Whether a run is on its way. */
  busy = signal(false);
  /**
   * The ids of the runs that an edit made and that nobody can have a link to.
   * The next edit deletes them, so that they do not pile up.
   */
  #transient = new Set();
  #wanted = null;
  #coming = null;
  #sending = false;
  #isAhead = false;

  /**
   * `events`: {running(): the document of the run on the stage, entering(run, document),
   * refused(error, document), renamed(run): the run on the stage gets another id, rewind(): it has
   * not reached the cursor}.
   */
  constructor(desk, acting, events) {
    Object.assign(this, { desk, acting, events });
    addEventListener("blur", () => this.keep()); // the user may have copied the address
  }

  get #run() {
    return this.desk.lanes.peek()[0].run;
  }

  get comingLanes() {
    return this.#coming ? [this.#coming.lane] : [];
  }

  /** Brings the stage up to date with `document`. null gives up whatever is on its way. */
  async follow(document) {
    this.#wanted = document;
    if (this.#sending) return;
    this.#sending = this.busy.value = true;
    for (let sent; sent !== this.#wanted;) await this.#send((sent = this.#wanted));
    this.#sending = false;
    this.busy.value = Boolean(this.#coming);
    this.stored();
  }

  async #send(document) {
    const setup = (of) => of && setupOf(of, this.desk.system.schema);
    if (this.#coming && !same(setup(document), setup(this.#coming.document))) this.#abandon();
    if (!document) return;
    const isSameSetup = this.#coming || same(setup(document), setup(this.events.running()));
    try {
      if (!isSameSetup) this.#await(await ask("POST", "/api/runs/", { document }), document);
      else if (backend.local) await this.#relink(document);
      else this.#showLayout(document);
    } catch (error) {
      if (error.field === undefined) throw error;
      if (document === this.#wanted) this.events.refused(error, document);
    }
  }

  /** The server gives the run its title and positions when the diagram is saved. */
  #showLayout(document) {
    const run = this.#coming?.lane.run ?? this.#run;
    const changes = layoutChanges(run, document);
    if (!changes) return;
    if (this.#coming) this.#coming.lane.run = { ...run, ...changes };
    else this.desk.news({ ...run, ...changes });
  }

  /**
   * Without a server a run's id is its link, which holds the layout too.
   * So the run gets another id, and keeps what is computed.
   */
  async #relink(document) {
    const current = () => this.#coming?.lane ?? this.desk.lanes.peek()[0];
    const { run } = current();
    const changes = layoutChanges(run, document);
    if (!changes) return;
    const { id, url, parent } = await ask("PATCH", `/api/runs/${run.id}/layout/`, changes);
    // a branch has taken the stage meanwhile
    if (current().run.id !== run.id) return this.#send(this.#wanted);
    const lane = {
      ...current(),
      title: document.title,
      run: { ...current().run, ...changes, id, url, parent },
    };
    this.desk.feed.rename(run.id, id);
    if (this.#coming) return void (this.#coming.lane = lane);
    batch(() => {
      this.events.renamed(lane.run);
      this.acting.show({ lanes: [lane], comparison: null }, false);
    });
  }

  #await(run, document) {
    const [lane] = lanesOf([run], this.desk.system);
    this.#coming = { lane, document };
    if (backend.local) return this.#awaitEngine(this.#coming);
    this.desk.feed.watch(run.id, lane.store);
    this.#fetchAhead(lane);
  }

  #awaitEngine(coming) {
    const { lane } = coming;
    // an undone edit has its former id again
    const earlier = this.acting.sets.get(backend.pageOf(lane.run.id));
    if (earlier) lane.store = earlier.lanes[0].store;
    this.desk.feed.watch(
      lane.run.id,
      lane.store,
      null,
      lane.store.numberAt(this.desk.cursor.peek()),
    );
    setTimeout(() => {
      coming.isLate = true;
      this.stored();
    }, CURSOR_WAIT_MS);
  }

  /** Asks for the segment at the cursor. It is only a shortcut, so a failure needs no message. */
  async #fetchAhead({ run, store }) {
    const number = store.numberAt(this.desk.cursor.peek());
    if (this.#isAhead || number < FIRST_AHEAD || !isGoing(run)) return;
    this.#isAhead = true;
    const payload = await fetch(`/api/runs/${run.id}/segments/${number}/ahead/`)
      .then((response) => response.status === 200 && response.arrayBuffer())
      .catch(() => null);
    this.#isAhead = false;
    if (payload) await store.put(number, new Uint8Array(payload));
    this.stored();
  }

  #abandon() {
    const { run } = this.#coming.lane;
    this.#coming = null;
    if (run.id !== this.#run.id) this.desk.feed.unwatch(run.id);
    if (!backend.local) discard(run);
  }

  news(run) {
    const lane = this.#coming?.lane;
    if (lane?.run.id !== run.id) return;
    lane.run = { ...run, title: lane.run.title, positions: lane.run.positions };
    this.stored();
  }

  /** Enters the coming run once it has the segment at the cursor, or all that it will ever have. */
  stored() {
    if (!this.#coming || this.#sending) return;
    const { desk } = this;
    const { lane, document, isLate } = this.#coming;
    const needed = Math.min(
      lane.store.numberAt(desk.cursor.peek()),
      isGoing(lane.run) ? Infinity : lane.run.segments - 1,
    );
    const isInLesson = desk.lesson?.state.peek(); // whose clocks have a fixed duration
    if (lane.run.duration_ns !== desk.duration_ns && isInLesson)
      return location.assign(
        addressOf([lane], null, Math.min(desk.cursor.peek(), lane.run.duration_ns)),
      );
    const isBehind = needed >= 0 && !lane.store.has(needed);
    if (isBehind && !(isLate && lane.store.has(0))) return;
    const before = this.#run;
    const replaces =
      this.#transient.has(before.id) &&
      before.visibility === "private" &&
      !before.kept &&
      !isInLesson;
    this.#coming = null;
    this.#transient.add(lane.run.id);
    batch(() => {
      this.events.entering(lane.run, document);
      this.acting.show(
        { lanes: [{ ...lane, title: lane.run.title }], comparison: null },
        !replaces && before.id !== null,
      );
      if (isBehind) this.events.rewind();
      this.busy.value = false;
    });
    if (replaces) discard(before);
    requestAnimationFrame(() => performance.mark("edited frame"));
  }

  /** Keeps the run on the stage from being deleted, because something refers to it. */
  keep(id = this.#run.id) {
    this.#transient.delete(id);
  }
}

/** The title and the positions of a document as far as they differ from those of `run`, or null. */
function layoutChanges(run, { title, positions }) {
  const changes = {
    ...(title !== run.title && { title }),
    ...(!same(positions, run.positions ?? {}) && { positions }),
  };
  return Object.keys(changes).length ? changes : null;
}

async function discard(run) {
  try {
    if (isGoing(run)) await ask("POST", `/api/runs/${run.id}/cancel/`);
    await ask("DELETE", `/api/runs/${run.id}/`);
  } catch (error) {
    if (error.field === undefined) throw error; // otherwise the run only stays in the list
  }
}
