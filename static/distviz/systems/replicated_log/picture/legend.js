// The legend below the picture: the marks that are drawn and not labelled in place, on one
// line if they fit.

import { t } from "../../../lib/text.js";
import { dead, waiting } from "../../../marks/letter.js";
import { alteration, cutChip } from "../../../marks/wire.js";
import { Brush } from "./brush.js";
import { drawRole } from "./partition_panel.js";
import { HISTORY_ALPHA, lookOf } from "./records.js";

const LINE = 15;
const ALTERED_AT_MOST = 2;

const cell =
  (kind, epoch, committed = true) =>
  (brush, x, y) =>
    brush.box(
      { x, y: y - 5.5, width: 11, height: 11 },
      { ...lookOf({ kind, epoch }, committed, brush.theme), radius: 2 },
    );
const history = (epoch) => (brush, x, y) => {
  brush.rect(
    x,
    y - 5.5,
    10,
    11,
    lookOf({ kind: "record", epoch }, true, brush.theme).fill,
    HISTORY_ALPHA,
    2,
  );
  brush.label(x + 11, y, "//", { colour: brush.theme.ink3 });
};
const lagBar = (colour, alpha) => (brush, x, y) =>
  brush.rect(x, y - 2, 11, 4, brush.theme[colour], alpha);
const role = (name) => (brush, x, y) =>
  drawRole(brush, { x, y: y - 7, width: 34, height: 14 }, name);
const marker = (filled) => (brush, x, y) =>
  brush.marker(x + 5.5, y - 5, filled, brush.theme.accent);
const tile = (colour) => (brush, x, y) => brush.rect(x, y - 4, 14, 8, brush.theme[colour], 1, 2);
const message = (isResponse) => (brush, x, y) => brush.message(x + 5.5, y, isResponse);

/**
 * Every mark: {draw(brush, x, y), text, brief, width, when: the key by which `legendOf` decides
 * whether it is present, minor: left out first}. Marks that the picture labels in place are
 * `helpOnly`. Records have the colour of `epoch`.
 */
const marks = (epoch = 0) => [
  {
    draw: cell("record", epoch),
    text: t("record (last digits of its offset; colour: leader epoch)"),
    brief: t("record"),
    when: "record",
  },
  { draw: history(epoch), width: 19, text: t("older records, on a smaller scale"), helpOnly: true },
  {
    draw: (brush, x, y) => brush.rect(x + 1, y - 6, 2.5, 12, brush.theme.ink),
    width: 4,
    text: t("high watermark: readable up to here"),
    helpOnly: true,
  },
  { draw: role("isr"), width: 34, text: t("in-sync replica"), when: "isr" },
  {
    draw: role("elr"),
    width: 34,
    text: t("eligible leader replica: out of sync, but has every committed record"),
    brief: t("eligible leader replica"),
    when: "elr",
  },
  { draw: marker(true), text: t("committed offset"), helpOnly: true },
  { draw: marker(false), text: t("consumer's position"), helpOnly: true },
  {
    draw: lagBar("accent", 0.5),
    text: t("lag: from the committed offset to the high watermark"),
    brief: t("lag"),
    when: "consumed",
  },
  {
    draw: lagBar("failed", 1),
    text: t("lag that is high or has no running consumer"),
    brief: t("high lag"),
    when: "lagging",
  },
  {
    draw: (brush, x, y) =>
      brush.box(
        { x, y: y - 3.5, width: 11, height: 7 },
        { fill: brush.theme.failedSoft, stroke: brush.theme.failed, radius: 0 },
      ),
    text: t("skipped records"),
    when: "skipped",
  },
  { draw: cell("diverged"), text: t("missing from the leader"), when: "diverged" },
  { draw: cell("duplicate"), text: t("duplicate record"), when: "duplicate" },
  { draw: cell("open", epoch), text: t("open transaction"), when: "open" },
  { draw: cell("marker"), text: t("transaction marker"), when: "marker" },
  { draw: cell("aborted"), text: t("aborted"), when: "aborted" },
  {
    draw: (brush, x, y) =>
      brush.box(
        { x, y: y - 6, width: 14, height: 12 },
        { fill: brush.theme.accentSoft, stroke: brush.theme.accent },
      ),
    width: 14,
    text: t("active controller"),
    when: "unnamed",
  },
  {
    draw: tile("line2"),
    width: 14,
    text: t("healthy partition"),
    brief: t("healthy"),
    when: "tiled",
  },
  { draw: tile("unknown"), width: 14, text: t("degraded"), when: "warn" },
  { draw: tile("failed"), width: 14, text: t("failing"), when: "bad" },
  { draw: message(false), text: t("request"), minor: true },
  { draw: message(true), text: t("response"), minor: true },
  {
    draw: (brush, x, y) => waiting(brush.context, x + 5.5, y, 4, brush.theme.unknown),
    text: t("queued message"),
    when: "queued",
  },
  {
    draw: (brush, x, y) => dead(brush.context, x + 5.5, y, 5, brush.theme.failed, brush.theme),
    text: t("lost message"),
    when: "faults",
  },
  {
    draw: (brush, x, y) => cutChip(brush.context, x + 5.5, y, 6, brush.theme),
    text: t("link down"),
    when: "cut",
  },
  // Last, because it comes and goes with every write.
  {
    draw: cell("record", epoch, false),
    text: t("not yet committed"),
    brief: t("uncommitted"),
    when: "uncommitted",
  },
];

/**
 * {items: [{draw, text, x, y, width}] relative to its top left corner, height, inset}.
 * `roomy`: whether it gets more padding.
 * `lines`: at most. For the other options, see `presentMarks`.
 */
export function legendOf(brush, scene, width, { roomy, lines, ...options }) {
  const present = presentMarks(scene, options);
  const all = wrapped(brush, present, width, roomy);
  const items = all.every(({ y }) => y < LINE)
    ? all
    : wrapped(
        brush,
        present.filter(({ minor }) => !minor),
        width,
        roomy,
      );
  const kept = items.filter((item) => item.y < lines * LINE);
  return {
    items: kept,
    height: (kept.length && kept.at(-1).y + LINE / 2) + (roomy ? 12 : 6),
    inset: roomy ? 7 : 3.5,
  };
}

/**
 * `unnamed`: the controllers have no space for their status.
 * `tiled`: partitions have no space for theirs.
 */
function presentMarks(
  { partitions, consumers, brokers, producers, controllers, config, cut, links },
  { unnamed, tiled },
) {
  const nodes = [controllers, brokers, producers, consumers].flat().map(({ node }) => node);
  const present = new Set(
    partitions.flatMap(({ copies }) =>
      copies.flatMap((copy) => [copy.role, ...copy.spans.map(({ kind }) => kind)]),
    ),
  );
  for (const { problems, lagging } of tiled ? partitions : [])
    present.add(problems[0]?.tone ?? (lagging && "bad"));
  const conditions = {
    unnamed,
    tiled,
    lagging: partitions.some(({ lagging }) => lagging),
    queued: nodes.some(({ state, slow_ms }) => state === "paused" || slow_ms > 0),
    consumed: partitions.some(({ groups, lagging }) => groups.length > 0 && !lagging),
    skipped: partitions.some(({ skipped }) => skipped),
    cut: cut.length > 0,
    faults:
      cut.length + links.length > 0 ||
      config.network?.loss > 0 ||
      nodes.some(({ state }) => state === "down"),
    uncommitted: partitions.some(({ copies, mark }) => copies.some(({ end }) => end > mark)),
  };
  const altered = links.slice(0, ALTERED_AT_MOST).map((link) => ({
    draw: (pen, x, y) => pen.line(x, y, x + 11, y, pen.theme.unknown, 2),
    text: `${link.src} → ${link.dst} ${alteration(link)}`,
  }));
  return [
    ...marks(partitions[0]?.batches.at(-1)?.epoch).filter(
      ({ when, helpOnly }) => !helpOnly && (!when || conditions[when] || present.has(when)),
    ),
    ...altered,
  ];
}

function wrapped(brush, entries, width, roomy) {
  const gap = roomy ? 14 : 8;
  let [x, y] = [0, LINE / 2];
  return entries.map((mark) => {
    const item = { width: 11, ...mark, text: mark.brief ?? mark.text };
    const extent = item.width + 4 + brush.width(item.text);
    if (x > 0 && x + extent > width) [x, y] = [0, y + LINE + (roomy ? 3 : 0)];
    x += extent + gap;
    return { ...item, x: x - extent - gap, y };
  });
}

export function drawLegend(brush, { items, inset }, left, top) {
  for (const { draw, text, x, y, width } of items) {
    draw(brush, left + x, top + inset + y);
    brush.label(left + x + width + 4, top + inset + y, text);
  }
}

/** The legend of the help dialog; see stage/adapters.js. */
export function signs() {
  return marks()
    .filter(({ width = 11 }) => width < 20)
    .map(({ draw, text }) => [(context, theme) => draw(new Brush(context, theme), 4, 10), text]);
}
