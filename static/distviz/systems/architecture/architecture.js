// The stage of an architecture: components in layers, each with its instances, and the bottleneck.

import { fitText, roundRect } from "../../lib/canvas.js";
import { moment, number, percent } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { LazyModule } from "../../controls/lazy.js";
import { arrangeComponents } from "./layout.js";
import { drawInstance, spriteKey } from "./instance.js";
import { refinements } from "../../trace/cluster.js";
import { latencySharesAt, saturatedAt, withLevels } from "./levels.js";
import { progressAt } from "../../trace/progress.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { SpriteCache } from "./sprite_cache.js";
import { workload } from "./clients.js";
import { findings } from "./status.js";
import { Waterfall } from "./waterfall.js";

const RECENT_NS = 2e9;
const DOMINANT_SHARE = 0.3;
const NEGLIGIBLE_FAILURES = 0.01;
const TINY_PX = 8;

// Requests are sampled and fields are recorded only at the start of a window, so the levels of the last sample substitute for both.
refinements.set("architecture", ({ t_ns, nodes }, trace) => {
  const sampled = withLevels(nodes, trace, t_ns);
  const time = () => moment(trace.shownAt(t_ns) * trace.window_ns, trace.duration_ns);
  return {
    nodes: () => sampled,
    in_progress: () => sampled.reduce((sum, { fields }) => sum + (fields.kind === "clients" ? fields.waiting : 0), 0),
    fields_note: () => t("The figures for cores, threads, execution environments and queues come from the latest sample. All other fields show the state at {time}.", { time: time() }),
  };
});

export class Picture extends Cards {
  place(nodes) {
    this.plan = arrangeComponents(nodes, this.width, this.height);
    const [context] = this.contexts;
    this.sprites = context.drawImage ? new SpriteCache(context.getTransform().a) : null; // SVG export needs shapes
    return this.plan.boxes.map(onPixels);
  }

  know({ t_ns, timers }, { store }) {
    this.couriers.alone = timers.length === 0;
    const saturated = saturatedAt(store, t_ns);
    const [first] = saturated === undefined ? latencySharesAt(store, t_ns, RECENT_NS) : []; // older runs record only the latency breakdown
    this.slowest = saturated ?? (first?.share > DOMINANT_SHARE ? first.part : null);
  }

  particulars({ fields: { busy, waiting, threads, taken } }) {
    return { busy, waiting, taken: threads ? taken : 0 }; // shown only if there is a limit
  }

  reachOf() {
    return 1.5;
  }

  drawOne(context, box, view) {
    const paint = (on) => drawInstance(on, box, view, this.theme);
    const look = this.sprites && spriteKey(view);
    if (look) this.sprites.draw(context, box, look, paint);
    else paint(context);
  }

  underSign() {
    return String(this.slowest);
  }

  drawUnder(context, shown, marked) {
    for (const band of this.plan.bands) this.#band(context, band);
    this.wires.draw(context, shown, marked, this.theme);
    const slowest = componentNames(shown.nodes)[this.slowest];
    for (const frame of this.plan.frames) this.#frame(context, frame, frame.name === slowest);
  }

  #band(context, { layer, y, height }) {
    context.save();
    context.translate(9, y + height / 2);
    context.rotate(-Math.PI / 2);
    context.font = `500 10px ${this.theme.font}`;
    context.textAlign = "center";
    context.textBaseline = "middle";
    context.fillStyle = this.theme.ink3;
    context.fillText(fitText(context, [t("Application"), t("Middleware"), t("Infrastructure")][layer], height), 0, 0);
    context.restore();
  }

  #frame(context, { name, x, y, width, height, head }, slowest) {
    roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, 8);
    context.fillStyle = this.theme.sunken;
    context.fill();
    context.lineWidth = slowest ? 2 : 1;
    context.strokeStyle = slowest ? this.theme.unknown : this.theme.line;
    context.stroke();
    context.font = `600 ${head < 16 ? 10 : 12}px ${this.theme.font}`;
    context.textBaseline = "middle";
    context.fillStyle = this.theme.ink;
    context.fillText(fitText(context, name.replaceAll("_", " "), width - 14), x + 8, y + head / 2 + 1);
  }

  tip({ node }, shown) {
    const place = node === undefined ? undefined : shown.index.get(node);
    if (place === undefined) return null;
    const { busy, waiting, cores, kind, environments } = shown.nodes[place].fields;
    if (kind === "function") return t("{node}: {busy} of {environments} environments busy, {waiting} queued", { node, busy: number(busy), environments: number(environments), waiting: number(waiting) });
    return kind === "clients" ? t("{node}: {count} awaiting a response", { node, count: number(waiting) })
      : t("{node}: {busy} of {cores} cores busy, {waiting} queued", { node, busy: number(busy), cores: number(cores), waiting: number(waiting) });
  }
}

/** Snaps a box to whole pixels, for sharp edges and so that identical instances share a sprite. Tiny boxes cannot spare half a pixel. */
function onPixels(box) {
  if (Math.min(box.width, box.height) < TINY_PX) return box;
  return { ...box, x: Math.round(box.x), y: Math.round(box.y), width: Math.floor(box.width), height: Math.floor(box.height) };
}

function componentNames(nodes) {
  return [...new Set(nodes.map(({ role }) => role))];
}

/** The recent failure rate, the bottleneck and the largest share of latency; see stage/adapters.js. */
export function headline({ nodes, t_ns }, store) {
  const names = componentNames(nodes);
  const [first] = latencySharesAt(store, t_ns, RECENT_NS);
  const { ok, failed } = progressAt({ store, run: { config: store.config } }, workload, t_ns); // the same counts as in the status line
  const saturated = names[saturatedAt(store, t_ns)];
  const lines = [
    failed / (ok + failed) > NEGLIGIBLE_FAILURES && { key: "failing", title: t("failed requests"), value: percent(failed / (ok + failed)), tone: "bad" },
    saturated && { key: "bottleneck", title: t("bottleneck"), value: saturated.replaceAll("_", " "), tone: "warn", hint: t("The component that limits throughput.") },
  ].filter(Boolean);
  if (!first) return lines;
  const why = [t("queueing"), t("working"), t("network time"), t("failed attempts")][first.most];
  return [...lines, { key: "slowest", title: t("largest share of latency"), value: `${names[first.part].replaceAll("_", " ")}, ${percent(first.share)}`, tone: first.most === 0 || first.most === 3 ? "warn" : "", hint: why }];
}

const Outcome = new LazyModule(() => import("./results.js")).component("Outcome");

/** See stage/adapters.js. */
export function adapt() {
  return { findings, workload, Outcome, OperationDetails: Waterfall };
}

export const fieldLabels = () => ({
  asks: t("downstream"), busy: t("busy cores"), calls: t("calls in flight"), cores: t("cores"), dead_letters: t("dead letters"),
  environments: t("environments"), hits: t("cache hits"), kept: t("cached keys"), leads: t("primary"), limit: t("concurrency limit"),
  misses: t("cache misses"), slower: t("slowdown"), taken: t("in use"), threads: t("threads"),
});
