// What the card of a function shows besides its figures: execution environments, cold starts,
// throttles and cost.

import { fixed, number, three } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { CARD, FUNCTION_CARDS } from "./auto_layout.js";
import { drawColumns } from "./card.js";
import { drawCells, drawSwatch, inCells, perCell } from "./cells.js";
import { note } from "./explanations.js";
import { emphasised, known, perSecond } from "./figures.js";

const STYLES = {
  busy: { fill: "accent" },
  starting: { fill: "unknownSoft", stroke: "queued", hatched: true },
  idle: { fill: "accentSoft", stroke: "accent" },
  unused: { stroke: "line2", dash: [2, 2] },
};

/** Fills the room that the card has been given. */
export function addEnvironments(card) {
  const { box, part, reading } = card;
  const pool = reading.function ?? { limit: part.reserved ?? part.limit };
  if (box.width === FUNCTION_CARDS.large.width) card.drawBody = (pen) => drawLarge(pen, card, pool);
  else if (box.height > CARD.height)
    card.sections.push({ x: box.x, y: box.y + CARD.height, draw: (pen) => drawMedium(pen, pool) });
  else if (pool.starting > 0)
    card.notes.push(note(t("{count} cold-starting", { count: number(pool.starting) }), "unknown"));
  card.drawSmallBody = (pen, area) =>
    area.height >= 9 &&
    drawEnvironments(
      pen,
      area,
      { columns: Math.floor(area.width / 10), rows: Math.floor(area.height / 10.5) || 1 },
      pool,
    );
}

/** An amount in dollars. A smaller one gets more decimals. */
function money(amount) {
  if (!known(amount)) return "–";
  if (amount >= 100) return `$${three(amount)}`;
  if (amount >= 0.1 || amount === 0) return `$${fixed(amount, 2)}`;
  return `$${fixed(amount, amount >= 0.001 ? 3 : 5)}`;
}

/** Returns the number of environments per cell. */
function drawEnvironments(pen, box, grid, { busy, starting, idle, limit }) {
  const counts = [busy ?? 0, starting ?? 0, idle ?? 0];
  const all = counts[0] + counts[1] + counts[2];
  const each = perCell(all, grid.columns * grid.rows);
  const cells = inCells(counts, each);
  const unused = Math.max(
    0,
    Math.ceil((limit ?? Infinity) / each) - cells[0] - cells[1] - cells[2],
  );
  drawCells(pen, box, grid, [
    [cells[0], STYLES.busy],
    [cells[1], STYLES.starting],
    [cells[2], STYLES.idle],
    [unused, STYLES.unused],
  ]);
  return each;
}

const states = ({ busy, starting, idle }) =>
  [
    ["busy", (count) => t("{count} busy", { count }), busy],
    ["starting", (count) => t("{count} cold-starting", { count }), starting],
    ["idle", (count) => t("{count} idle", { count }), idle],
  ].map(([state, sentence, count]) => ({
    state,
    count,
    spans: emphasised(sentence, number(count), "ink", "ink2"),
  }));

function drawMedium(pen, pool) {
  const width = CARD.width - 24;
  const [busy, starting, idle] = states(pool);
  drawEnvironments(pen, { x: 12, y: -1, width, height: 32 }, { columns: 10, rows: 2 }, pool);
  pen.spans(
    [...busy.spans, [" · ", "ink3"], ...(starting.count > 0 ? starting : idle).spans],
    12,
    47,
    { width, least: 9.5 },
  );
  const throttled = emphasised(
    (rate) => t("{rate} throttled", { rate }),
    perSecond(pool.throttled_per_s),
    "failed",
    "failed",
  );
  pen.spans(
    pool.throttled_per_s > 0
      ? throttled
      : emphasised((count) => t("cold starts: {count}", { count }), number(pool.cold_starts)),
    12,
    65,
    { width },
  );
  pen.spans(
    emphasised((amount) => t("cost: {amount}/h", { amount }), money(pool.cost_per_h)),
    12,
    83,
    { width },
  );
}

/** Why a function is throttled below its own limit. */
function throttleText(bottleneck) {
  return { scaling: t("cannot scale fast enough"), account: t("account limit reached") }[
    bottleneck?.resource
  ];
}

function drawLarge(pen, card, pool) {
  const { width } = card.box;
  const { busy, starting, limit, throttled_per_s } = pool;
  const inner = width - 28;
  drawColumns(pen, card, 200, width - 14, 23);
  for (const y of [52, 226])
    pen.line(
      [
        [0, y],
        [width, y],
      ],
      { stroke: "line" },
    );
  const reason = throttled_per_s > 0 && throttleText(card.bottleneck);
  pen.spans(
    [[t("Concurrency"), "ink", true], ...(reason ? [[`  ${reason}`, "failed", true]] : [])],
    14,
    73,
    { size: 13, width: inner - 108, least: 11 },
  );
  const inUse = known(busy) ? busy + starting : null;
  pen.spans(
    emphasised(
      (count) => t("{count} of limit {limit}", { count, limit: number(limit) }),
      number(inUse),
      inUse >= limit ? "failed" : "ink",
      "ink2",
    ),
    width - 14,
    73,
    { align: "right", size: 12.5 },
  );
  pen.bar(
    { x: 14, y: 81, width: inner, height: 8 },
    [
      [busy / limit, "accent"],
      [starting / limit, "queued"],
    ],
    { radius: 2 },
  );
  if (inUse >= limit)
    pen.line(
      [
        [width - 14, 78],
        [width - 14, 92],
      ],
      { stroke: "failed", weight: 2.5 },
    );
  const each = drawEnvironments(
    pen,
    { x: 14, y: 99, width: inner, height: 96 },
    { columns: 20, rows: 5 },
    pool,
  );
  let x = 14;
  for (const { state, spans } of states(pool)) {
    drawSwatch(pen, x, 214, STYLES[state]);
    x += 28 + pen.spans(spans, x + 16, 214, { width: 112 });
  }
  if (each > 1)
    pen.text(t("1 cell = {count}", { count: number(each) }), width - 14, 214, {
      align: "right",
      size: 10.5,
      width: width - 8 - x,
    });
  [
    [
      t("Cost so far"),
      money(pool.cost),
      t("{amount}/h now", { amount: money(pool.cost_per_h) }),
      "ink",
    ],
    [
      t("Cold starts so far"),
      number(pool.cold_starts),
      t("{rate} now", { rate: perSecond(pool.cold_per_s) }),
      "ink",
    ],
    [
      t("Throttled"),
      perSecond(throttled_per_s),
      throttled_per_s > 0 ? "HTTP 429" : "",
      throttled_per_s > 0 ? "failed" : "ink",
    ],
  ].forEach(([caption, value, remark, colour], column) => {
    const [left, room] = [14 + (column * (inner + 16)) / 3, inner / 3 - 10];
    pen.text(caption, left, 247, { width: room });
    pen.text(value, left, 269, { size: 18, bold: true, colour, width: room });
    pen.text(remark, left, 287, { width: room });
  });
}
