// The legend below the picture: the marks that are always there, and the rarer ones while they are.

import { t } from "../../../lib/text.js";
import { dead, waiting } from "../../../marks/letter.js";
import { alteration, cutChip } from "../../../marks/wire.js";
import { Brush } from "./brush.js";
import { drawRole } from "./partition_panel.js";
import { HISTORY_ALPHA, lookOf } from "./records.js";

const LINE = 15;
const ALTERED_AT_MOST = 2;

const cell = (kind, epoch, committed = true) => (brush, x, y) => brush.box({ x, y: y - 5.5, width: 11, height: 11 }, { ...lookOf({ kind, epoch }, committed, brush.theme), radius: 2 });
const history = (epoch) => (brush, x, y) => {
  brush.rect(x, y - 5.5, 10, 11, lookOf({ kind: "record", epoch }, true, brush.theme).fill, HISTORY_ALPHA, 2);
  brush.label(x + 11, y, "//", { colour: brush.theme.ink3 });
};
const lagBar = (colour, alpha) => (brush, x, y) => brush.rect(x, y - 2, 11, 4, brush.theme[colour], alpha);
const role = (name) => (brush, x, y) => drawRole(brush, { x, y: y - 7, width: 34, height: 14 }, name);
const marker = (filled) => (brush, x, y) => brush.marker(x + 5.5, y - 5, filled, brush.theme.accent);
const tile = (colour) => (brush, x, y) => brush.rect(x, y - 4, 14, 8, brush.theme[colour], 1, 2);
const message = (isResponse) => (brush, x, y) => brush.message(x + 5.5, y, isResponse);

/** Every mark: {draw(brush, x, y), text, brief, width, when: the key by which `legendOf` decides whether it is present}.
 *  Records have the colour of `epoch`. */
const marks = (epoch = 0) => [
  { draw: cell("record", epoch), text: t("record (last digits of its offset; colour: leader epoch)"), brief: t("record") },
  { draw: cell("record", epoch, false), text: t("not yet committed"), brief: t("uncommitted") },
  { draw: history(epoch), width: 19, text: t("older records, on a smaller scale"), brief: t("older records"), minor: true },
  { draw: (brush, x, y) => brush.rect(x + 1, y - 6, 2.5, 12, brush.theme.ink), width: 4, text: t("high watermark: readable up to here"), brief: t("high watermark") },
  { draw: role("isr"), width: 34, text: t("in-sync replica") },
  { draw: role("elr"), width: 34, text: t("eligible leader replica: out of sync, but has every committed record"), brief: t("eligible leader replica"), when: "elr" },
  { draw: marker(true), text: t("committed offset"), when: "consumed" },
  { draw: marker(false), text: t("consumer's position"), brief: t("position"), when: "consumed" },
  { draw: lagBar("accent", 0.5), text: t("lag: from the committed offset to the high watermark"), brief: t("lag"), when: "consumed" },
  { draw: lagBar("failed", 1), text: t("lag that is high or has no running consumer"), brief: t("high lag"), when: "lagging" },
  { draw: (brush, x, y) => brush.box({ x, y: y - 3.5, width: 11, height: 7 }, { fill: brush.theme.failedSoft, stroke: brush.theme.failed, radius: 0 }), text: t("skipped records"), when: "skipped" },
  { draw: cell("diverged"), text: t("missing from the leader"), when: "diverged" },
  { draw: cell("duplicate"), text: t("duplicate record"), when: "duplicate" },
  { draw: cell("open", epoch), text: t("open transaction"), when: "transactions" },
  { draw: cell("marker"), text: t("transaction marker"), when: "transactions" },
  { draw: cell("aborted"), text: t("aborted"), when: "aborted" },
  { draw: (brush, x, y) => brush.box({ x, y: y - 6, width: 14, height: 12 }, { fill: brush.theme.accentSoft, stroke: brush.theme.accent }), width: 14, text: t("active controller"), when: "unnamed" },
  { draw: tile("line2"), width: 14, text: t("healthy partition"), brief: t("healthy"), when: "tiled" },
  { draw: tile("unknown"), width: 14, text: t("degraded"), when: "warn" },
  { draw: tile("failed"), width: 14, text: t("failing"), when: "bad" },
  { draw: message(false), text: t("request") },
  { draw: message(true), text: t("response") },
  { draw: (brush, x, y) => waiting(brush.context, x + 5.5, y, 4, brush.theme.unknown), text: t("queued message"), when: "queued" },
  { draw: (brush, x, y) => dead(brush.context, x + 5.5, y, 5, brush.theme.failed, brush.theme), text: t("lost message"), when: "faults" },
  { draw: (brush, x, y) => cutChip(brush.context, x + 5.5, y, 6, brush.theme), text: t("link down"), when: "cut" },
];

/** The meaning of the producers' `acks` setting, as an entry without a mark. */
function acksEntry(acks) {
  const [text, brief] = {
    all: [t("acks=all: acknowledged once every in-sync replica has it"), t("acks=all: wait for the whole ISR")],
    1: [t("acks=1: acknowledged once the leader has it"), t("acks=1: wait for the leader only")],
    0: [t("acks=0: the producer waits for no acknowledgement"), t("acks=0: do not wait")],
  }[acks];
  return { width: 0, text, brief, minor: true };
}

/** {items: [{draw, text, x, y, width}] relative to its top left corner, height, inset}. `roomy`: whether the longer texts are used.
 *  `unnamed`: the controllers have no space for their status. `tiled`: partitions have no space for theirs. `lines`: at most.
 *  `cramped`: minor entries are left out. */
export function legendOf(brush, { partitions, consumers, brokers, producers, controllers, config, cut, links }, width, { roomy, cramped, unnamed, tiled, lines }) {
  const nodes = [controllers, brokers, producers, consumers].flat().map(({ node }) => node);
  const present = new Set(partitions.flatMap(({ copies }) => copies.flatMap((copy) => [copy.role, ...copy.spans.map(({ kind }) => kind)])));
  for (const { problems, lagging } of tiled ? partitions : []) present.add(problems[0]?.tone ?? (lagging && "bad"));
  const conditions = {
    unnamed, tiled, lagging: partitions.some(({ lagging }) => lagging), queued: nodes.some(({ state, slow_ms }) => state === "paused" || slow_ms > 0),
    consumed: partitions[0]?.groups.length > 0, skipped: partitions.some(({ skipped }) => skipped), transactions: config.producers.transaction_ms > 0, cut: cut.length > 0,
    faults: cut.length + links.length > 0 || config.network?.loss > 0 || nodes.some(({ state }) => state === "down"),
  };
  const altered = links.slice(0, ALTERED_AT_MOST).map((link) => (
    { draw: (pen, x, y) => pen.line(x, y, x + 11, y, pen.theme.unknown, 2), text: `${link.src} → ${link.dst} ${alteration(link)}` }));
  let [x, y] = [0, LINE / 2];
  const shown = marks(partitions[0]?.batches.at(-1)?.epoch).filter(({ when }) => !when || conditions[when] || present.has(when));
  const items = [...shown, ...altered, ...(producers.length ? [acksEntry(config.producers.acks)] : [])].filter(({ minor }) => !(minor && cramped)).map((mark) => {
    const item = { width: 11, ...mark, text: roomy ? mark.text : mark.brief ?? mark.text };
    const extent = item.width + 4 + brush.width(item.text);
    if (x > 0 && x + extent > width) [x, y] = [0, y + LINE + (roomy ? 3 : 0)];
    x += extent + (roomy ? 16 : 8);
    return { ...item, x: x - extent - (roomy ? 16 : 8), y };
  });
  const kept = items.filter((item) => item.y < lines * LINE);
  return { items: kept, height: (kept.length && kept.at(-1).y + LINE / 2) + (roomy ? 12 : 6), inset: roomy ? 7 : 3.5 };
}

export function drawLegend(brush, { items, inset }, left, top) {
  for (const { draw, text, x, y, width } of items) {
    draw?.(brush, left + x, top + inset + y);
    brush.label(left + x + width + 4, top + inset + y, text);
  }
}

/** The legend of the help dialog; see stage/adapters.js. */
export function signs() {
  return marks().filter(({ width = 11 }) => width < 20).map(({ draw, text }) => [(context, theme) => draw(new Brush(context, theme), 4, 10), text]);
}
