// The stage of MapReduce: a Gantt chart of task attempts with one row per worker, and the shuffle traffic between them.

import { number, span } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { arrangeGantt, ganttWay } from "./layout.js";
import { barOf, drawEnded, drawHead, drawLegend, drawRunning, drawScale, drawSquare, headText, xOf } from "./gantt.js";
import { levelOf } from "../../marks/node.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { Wires } from "../../pictures/link_layer.js";
import { beginOf, endedOf, linesOf, masterOf, parseAttempt, runningOf, spanAt } from "./tasks.js";
import { figures, jobFindings } from "./status.js";

const STRAGGLER_FACTOR = 1.5;

/** Paths for messages. A link itself is drawn only if it has a fault. */
class Paths extends Wires {
  constructor(plan, ...more) {
    super(plan.boxes, ...more, { quiet: true });
    this.plan = plan;
    this.known = new Map();
  }

  between(a, b) {
    const key = a < b ? `${a}/${b}` : `${b}/${a}`;
    if (!this.known.has(key)) this.known.set(key, ganttWay(this.plan, Math.min(a, b), Math.max(a, b), this.area));
    return this.known.get(key);
  }
}

/** Falls back to the default picture if there are too many workers for rows. */
export class Picture extends Cards {
  place(nodes) {
    this.plan = nodes.some(({ fields }) => Array.isArray(fields.ended)) ? arrangeGantt(nodes, this.width, this.height) : null;
    return this.plan ? this.plan.boxes : super.place(nodes);
  }

  wire(nodes) {
    return this.plan ? new Paths(this.plan, nodes, this.talk, [this.width, this.height]) : super.wire(nodes);
  }

  know({ nodes, t_ns }) {
    this.#learn(nodes);
    if (this.plan) this.span = spanAt(t_ns - this.plan.chart.from_ns);
  }

  #learn(nodes) {
    if (this.seen === nodes && this.seenIn === this.plan) return; // a resize or a new theme makes a new plan for the same nodes
    Object.assign(this, { seen: nodes, seenIn: this.plan });
    this.lost = masterOf(nodes)?.fields.lost ?? [];
    if (!this.plan) return;
    this.ended = endedOf(nodes);
    const over = new Set(this.ended.map(({ attempt }) => attempt));
    this.running = runningOf(nodes).filter(({ attempt }) => !over.has(attempt));
    this.plan.chart.from_ns = beginOf([...this.ended, ...this.running]);
    this.lines = linesOf([...this.ended.map((attempt) => ({ ...attempt, until: attempt.until_ns })), ...this.running.map((attempt) => ({ ...attempt, until: Infinity }))]);
  }

  particulars({ id, role }) {
    return role === "worker" ? { lost: this.lost.includes(id) } : {};
  }

  reachOf(box, place) {
    return this.plan?.rows.has(place) ? 1.5 : super.reachOf(box, place);
  }

  drawOne(context, box, view, place) {
    if (this.plan?.rows.has(place)) drawHead(context, box, view, this.theme);
    else if (view.node.role === "worker" && levelOf(box) === "cell") drawSquare(context, box, view, this.theme);
    else super.drawOne(context, box, view, place);
  }

  underSign() {
    return this.plan ? `${this.plan.chart.from_ns}/${this.span}/${this.ended.length}/${this.lost.join()}/${this.lines.most.map}/${this.lines.most.reduce}` : "";
  }

  drawUnder(context, shown, marked) {
    if (!this.plan) return super.drawUnder(context, shown, marked);
    drawScale(context, this.plan, this.span, this.theme);
    drawLegend(context, this.plan, this.theme);
    for (const attempt of this.ended) {
      const box = this.#barAt(shown.index, attempt, attempt.until_ns);
      if (box) drawEnded(context, box, attempt, attempt.how === "done" && parseAttempt(attempt.attempt).kind === "map" && this.lost.includes(attempt.worker), this.theme);
    }
    return this.wires.draw(context, shown, marked, this.theme);
  }

  /** Running attempts change on every frame, so they are drawn on the message layer. */
  drawTimers(context, shown, timers) {
    if (!this.plan) return super.drawTimers(context, shown, timers);
    const { chart } = this.plan;
    const late = stragglersOf(this.ended, this.running, shown.t_ns);
    for (const attempt of this.running) {
      const box = this.#barAt(shown.index, attempt, shown.t_ns);
      if (box) drawRunning(context, box, attempt.state === "up" ? xOf(chart, this.span, attempt.until_ns) : 0, attempt, late.has(attempt.attempt), this.theme);
    }
    context.fillStyle = this.theme.ink2;
    context.fillRect(xOf(chart, this.span, shown.t_ns) - 0.75, chart.y - 6, 1.5, chart.height + 8);
    return undefined;
  }

  #barAt(index, { attempt, worker, since_ns: since }, until_ns) {
    const row = this.plan.rows.get(index.get(worker));
    if (!row) return null;
    const x = xOf(this.plan.chart, this.span, since);
    return { x, width: Math.max(2, xOf(this.plan.chart, this.span, until_ns) - x - 1), ...barOf(row, attempt, this.lines) };
  }

  /** Hit test: as `Cards.hit`, or {node, attempt} in a worker's row. */
  hit(x, y, shown, reach = 8) {
    const found = super.hit(x, y, shown, reach);
    if (found || !this.plan || !shown || x < this.plan.chart.x) return found;
    const inside = (box) => box && x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
    const bar = [...this.running, ...this.ended].find((some) => inside(this.#barAt(shown.index, some, some.how ? some.until_ns : shown.t_ns)));
    return bar ? { node: bar.worker, attempt: bar.attempt } : null;
  }

  tip({ node, attempt }, shown) {
    const place = shown.index.get(node);
    if (!this.plan?.rows.has(place)) return null;
    if (!attempt) return `${node}: ${headText(shown.nodes[place], [], this.lost.includes(node))}`;
    const over = this.ended.find((bar) => bar.attempt === attempt);
    const since = (over ?? this.running.find((bar) => bar.attempt === attempt))?.since_ns ?? shown.t_ns;
    const { task, nth } = parseAttempt(attempt);
    const values = { task, nth: number(nth + 1), time: span((over?.until_ns ?? shown.t_ns) - since), how: howText(over?.how) };
    return t("{task}, attempt {nth}: {how}, {time}", values);
  }
}

function howText(how) {
  const words = { done: () => t("done"), killed: () => t("killed, another attempt finished first"), failed: () => t("failed"), lost: () => t("lost") };
  return words[how]?.() ?? t("running");
}

/** The attempts that take, or will take, much longer than the completed ones of their kind. */
function stragglersOf(ended, running, t_ns) {
  const late = new Set();
  for (const kind of ["map", "reduce"]) {
    const took = ended.filter(({ how, attempt }) => how === "done" && parseAttempt(attempt).kind === kind).map(({ since_ns: since, until_ns: until }) => until - since);
    if (!took.length) continue;
    const mean = took.reduce((sum, duration) => sum + duration, 0) / took.length;
    for (const { attempt, since_ns: since, until_ns: until, phase } of running) {
      if (parseAttempt(attempt).kind === kind && phase !== "copy" && Math.max(t_ns, until) - since > STRAGGLER_FACTOR * mean) late.add(attempt);
    }
  }
  return late;
}

/** The job's progress and its stragglers; see stage/adapters.js. */
export function headline({ nodes, t_ns, gauges }) {
  const master = masterOf(nodes);
  if (!master) return [];
  const { fields } = master;
  const copies = Number.isFinite(gauges.copies) ? gauges.copies : fields.copies;
  const running = runningOf(nodes).filter(({ state }) => state === "up");
  const ended = endedOf(nodes);
  const late = [...stragglersOf(ended, running, t_ns)].filter((attempt) => !ended.some((finished) => finished.attempt === attempt));
  const share = (done, all) => t("{done} of {all}", { done: number(done), all: number(all) });
  return [
    { key: "maps", title: t("maps"), value: share(gauges.maps_done, fields.maps) },
    { key: "reducers", title: t("reducers"), value: share(gauges.reduces_done, fields.reduces) },
    copies > 0 && { key: "copies", title: t("speculative attempts"), value: number(copies) },
    late.length > 0 && late.length < 4 && { key: "late", title: t("stragglers"), value: late.map((attempt) => parseAttempt(attempt).task).join(t(", ")), tone: "warn", hint: t("Stragglers: these tasks are taking much longer than the tasks that have already finished.") },
    fields.phase === "done" && { key: "job", title: t("job"), value: t("done"), tone: "busy" },
    fields.phase === "failed" && { key: "job", title: t("job"), value: t("failed"), tone: "bad" },
    master.state !== "up" && { key: "master", title: t("master"), value: t("none running"), tone: "bad" },
  ].filter(Boolean);
}

/** See stage/adapters.js. */
export function adapt() {
  return { findings: jobFindings(stragglersOf), figures };
}

export const fieldLabels = () => ({
  ailment: t("fault"), how: t("outcome"), job: t("job"), maps: t("maps"), maps_done: t("maps done"), outputs: t("outputs"),
  parts: t("output files"), reduce: t("reduce"), reduces: t("reducers"), reduces_done: t("reducers done"), slowness: t("slowdown"),
  worker: t("worker"),
});
