// The picture of a MapReduce job: its records from the input to the output files, and a Gantt chart
// of task attempts per worker.

import { number, span } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { isGone, levelOf } from "../../marks/node.js";
import { CanvasPen } from "../../marks/pen.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { RoutedLinks } from "../../pictures/routed_links.js";
import { displayAt } from "../../trace/display.js";
import { illsOf } from "../../trace/usual.js";
import { drawFlow } from "./flow.js";
import { arrangeFlow } from "./flow_layout.js";
import { flowState } from "./flow_state.js";
import {
  barOf,
  drawEnded,
  drawHead,
  drawRunning,
  drawScale,
  drawSquare,
  headTexts,
  xOf,
} from "./gantt.js";
import { firstFitting } from "./labels.js";
import { arrangeGantt, ganttRoute, subjectOf } from "./layout.js";
import { flowEntries, ganttEntries, squareEntries } from "./legend.js";
import { jobTitle } from "./records.js";
import { drawShuffle, drawTransfers } from "./shuffle.js";
import { drawLabel, drawTrunk, roleTexts } from "./strip.js";
import {
  beginOf,
  crashesOf,
  endedOf,
  endedStragglersOf,
  estimatedEnd,
  linesOf,
  masterOf,
  parseAttempt,
  runningOf,
  spanAt,
  stragglersOf,
  unreachableFrom,
} from "./tasks.js";

/**
 * Falls back to the default picture if there are too many workers for rows. Without sampled
 * records, as in a job of sizes only or a run stored by an earlier version, the Gantt chart
 * takes all the room.
 */
export class Picture extends Cards {
  #revision = 0;

  draw(view) {
    const samples = displayAt(view.store, view.state_ns ?? view.t_ns);
    const subject = samples.has("job")
      ? subjectOf(view.store.config ?? {}, view.run?.actions ?? [])
      : "time";
    if (subject !== this.subject) this.nodes = null;
    Object.assign(this, { samples, subject });
    return super.draw(view);
  }

  legendLines(width, height) {
    if (width < 560 && height >= 460) return 5;
    return Math.max(super.legendLines(width, height), width < 900 && height >= 300 ? 3 : 0);
  }

  place(nodes) {
    this.plan = nodes.some(({ fields }) => Array.isArray(fields.ended))
      ? arrangeGantt(nodes, this.width, this.height, this.subject)
      : null;
    this.couriers.tiny = this.plan !== null;
    return this.plan ? this.plan.boxes : super.place(nodes);
  }

  wire(nodes) {
    return this.plan
      ? new RoutedLinks(
          (a, b) => ganttRoute(this.plan, a, b),
          this.boxes,
          nodes,
          this.talk,
          this.room,
        )
      : super.wire(nodes);
  }

  know({ nodes, t_ns, cut }, { store }) {
    this.unreachable = unreachableFrom(nodes, cut);
    // a resize or a new theme makes a new plan for the same nodes
    const changed = this.seen !== nodes || this.seenIn !== this.plan;
    if (changed) this.#learn(nodes);
    if (!this.plan) return;
    // the segment with a crash may arrive after the one that is shown
    this.crashes = crashesOf(store, nodes);
    this.span = spanAt(t_ns - this.plan.chart.from_ns);
    const late = stragglersOf(
      this.ended,
      this.running.filter(({ state }) => state === "up"),
      t_ns,
    );
    if (!changed && this.seenSamples === this.samples && [...late].join() === [...this.late].join())
      return;
    Object.assign(this, {
      late,
      seenSamples: this.samples,
      flow:
        this.plan.flow &&
        flowState(nodes, this.samples, {
          ended: this.ended,
          running: this.running,
          lost: this.lost,
          late,
        }),
    });
    this.flowLayout = this.flow && arrangeFlow(this.plan.flow, this.flow);
    this.#revision += 1;
  }

  #learn(nodes) {
    Object.assign(this, { seen: nodes, seenIn: this.plan });
    this.lost = masterOf(nodes)?.fields.lost ?? [];
    if (!this.plan) return;
    const gone = new Set([
      ...this.lost,
      ...nodes.filter(({ state }) => state === "down").map(({ id }) => id),
    ]);
    const straggled = endedStragglersOf(endedOf(nodes), gone);
    this.ended = endedOf(nodes).map((bar) => ({
      ...bar,
      late: straggled.has(bar.attempt),
      gone: bar.how === "done" && parseAttempt(bar.attempt).kind === "map" && gone.has(bar.worker),
    }));
    const over = new Set(this.ended.map(({ attempt }) => attempt));
    this.running = runningOf(nodes).filter(({ attempt }) => !over.has(attempt));
    this.plan.chart.from_ns = beginOf([...this.ended, ...this.running]);
    this.lines = linesOf([
      ...this.ended.map((attempt) => ({ ...attempt, until: attempt.until_ns })),
      ...this.running.map((attempt) => ({ ...attempt, until: Infinity })),
    ]);
    this.ills = [...new Set(nodes.flatMap((node) => illsOf(node, this.usual.get(node.id))))];
  }

  legend({ nodes }) {
    if (this.plan)
      return [
        ...ganttEntries(this, this.plan.worded ? [] : this.ills),
        ...(this.flow ? flowEntries(this.flow, this.flowLayout) : []),
      ];
    return levelOf(this.boxes[nodes.length - 1]) === "cell" ? squareEntries() : [];
  }

  particulars({ id, role }) {
    return role === "worker"
      ? { lost: this.lost.includes(id), unreachable: this.unreachable.get(id) ?? "" }
      : {};
  }

  reachOf(box, place) {
    if (!this.plan) return super.reachOf(box, place);
    return this.plan.rows.has(place) ? Math.min(1.5, Math.max(0.5, this.plan.gap / 2)) : 1.5;
  }

  drawOne(context, box, view, place) {
    if (this.plan?.rows.has(place)) drawHead(context, box, view, this.theme);
    else if (this.plan) drawLabel(new CanvasPen(context, this.theme), box, view);
    else if (view.node.role === "worker" && levelOf(box) === "cell")
      drawSquare(context, box, view, this.theme);
    else super.drawOne(context, box, view, place);
  }

  underSign() {
    return this.plan ? `${this.span}/${this.#revision}/${this.crashes.length}` : "";
  }

  drawUnder(context, shown, marked) {
    if (!this.plan) return super.drawUnder(context, shown, marked);
    const pen = new CanvasPen(context, this.theme);
    if (this.flow) {
      this.#drawTitle(pen);
      drawShuffle(pen, this.flowLayout, this.flow);
      drawFlow(pen, this.flowLayout, this.flow);
    }
    drawScale(context, this.plan, this.span, this.theme);
    drawTrunk(pen, this.plan);
    for (const attempt of this.ended) {
      const box = this.#barAt(shown.index, attempt, attempt.until_ns);
      if (box) drawEnded(context, box, attempt, this.theme);
    }
    return this.wires.draw(context, shown, marked, this.theme);
  }

  /** The kind of job, if the strip has room for it. */
  #drawTitle(pen) {
    const { strip, boxes } = this.plan;
    const title = firstFitting(
      pen,
      [t("Job: {job}", { job: jobTitle(this.flow.job) })],
      boxes[0].x - strip.x - 8,
      14,
      650,
    );
    pen.text(strip.x, strip.y + strip.height / 2, title, {
      size: 14,
      weight: 650,
      colour: this.theme.ink,
    });
  }

  /**
   * Running attempts and transfers change on every frame, so they are drawn on the message layer.
   */
  drawTimers(context, shown, timers, now_ns) {
    if (!this.plan) return super.drawTimers(context, shown, timers, now_ns);
    const { chart } = this.plan;
    for (const attempt of this.running) {
      const box = this.#barAt(shown.index, attempt, shown.t_ns);
      if (box && attempt.state === "down")
        drawEnded(context, box, { ...attempt, how: "lost" }, this.theme);
      else if (box)
        drawRunning(
          context,
          box,
          xOf(chart, this.span, estimatedEnd(attempt)),
          attempt,
          this.late.has(attempt.attempt),
          this.theme,
        );
    }
    context.fillStyle = this.theme.ink2;
    context.fillRect(xOf(chart, this.span, shown.t_ns) - 0.75, chart.y - 4, 1.5, chart.height + 4);
    return this.flow
      ? drawTransfers(new CanvasPen(context, this.theme), this.flowLayout, this.flow, now_ns)
      : undefined;
  }

  /** A bar ends when its worker crashes. */
  #barAt(index, { attempt, worker, since_ns: since, how }, until_ns) {
    const row = this.plan.rows.get(index.get(worker));
    if (!row) return null;
    const x = xOf(this.plan.chart, this.span, since);
    const crash =
      how === "done"
        ? null
        : this.crashes.find((candidate) => candidate.worker === worker && candidate.at_ns >= since);
    const right = xOf(this.plan.chart, this.span, Math.min(until_ns, crash?.at_ns ?? Infinity));
    return { x, width: Math.max(2, right - x - 1), ...barOf(row, attempt, this.lines) };
  }

  /**
   * Hit test: as `Cards.hit`, or {node, attempt} in a worker's row, or {node, task} in
   * the data flow.
   */
  hit(x, y, shown, reach = 8) {
    const found = super.hit(x, y, shown, reach);
    if (found || !this.plan || !shown) return found;
    const inside = (box) =>
      box && x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
    const bar = [...this.running, ...this.ended].find((some) =>
      inside(this.#barAt(shown.index, some, some.how ? some.until_ns : shown.t_ns)),
    );
    if (bar) return { node: bar.worker, attempt: bar.attempt };
    const task = this.#tasks().find(({ box }) => inside(box));
    return task?.worker ? { node: task.worker, task: task.name } : null;
  }

  /** The tasks of the data flow, each with its `box`. */
  #tasks() {
    if (!this.flow) return [];
    const boxed = (list, column) =>
      this.flow[list].map((task, nth) => ({
        ...task,
        box: { ...this.flowLayout.columns[column], ...this.flowLayout[list][nth] },
      }));
    return [...boxed("maps", "map"), ...boxed("reducers", "reduce")];
  }

  tip({ node, attempt, task: name }, shown) {
    const found = shown.nodes[shown.index.get(node)];
    if (!this.plan || !found) return null;
    if (name) return `${name}: ${this.#tasks().find((task) => task.name === name)?.status[0]}`;
    const ills = illsOf(found, this.usual.get(node));
    if (found.role !== "worker") return ills.length ? null : `${node}: ${roleTexts(found)[0]}`;
    if (!attempt)
      return `${node}: ${headTexts(found, ills, this.lost.includes(node), this.particulars(found).unreachable)[0]}`;
    const over = this.ended.find((bar) => bar.attempt === attempt);
    const since =
      (over ?? this.running.find((bar) => bar.attempt === attempt))?.since_ns ?? shown.t_ns;
    const crash =
      over?.how === "done"
        ? null
        : this.crashes.find(({ worker, at_ns }) => worker === node && at_ns >= since);
    const until = Math.min(over?.until_ns ?? shown.t_ns, crash?.at_ns ?? Infinity);
    const { task, nth } = parseAttempt(attempt);
    const values = {
      task,
      nth: number(nth + 1),
      time: span(until - since),
      how: howText(over?.how ?? (isGone(found) ? "lost" : found.state)),
    };
    return t("{task}, attempt {nth}: {how}, {time}", values);
  }
}

function howText(how) {
  const words = {
    done: () => t("done"),
    killed: () => t("killed"),
    failed: () => t("failed"),
    lost: () => t("lost"),
    paused: () => t("paused"),
  };
  return words[how]?.() ?? t("running");
}
