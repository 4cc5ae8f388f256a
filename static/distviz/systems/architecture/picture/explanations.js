// What a card grows by to explain its trouble.
// Each explanation has several forms, the best first; growth.js picks one that fits.
//
// A form is {height, draw(pen, {width, height})} for a section of the card, and also has `width`
// and `style` for an attached panel.
// An explanation is {forms, side: where its panel is best, otherwise(): a last resort that
// needs no room}.

import { number } from "../../../lib/format.js";
import { t, tn } from "../../../lib/text.js";
import { drawGauge } from "./card.js";
import { gaugeOf, isBlocked, queuedOf, queuedText } from "./card_model.js";
import { drawCells, drawSwatch, inCells, perCell } from "./cells.js";
import { emphasised, known, rateText, shareText } from "./figures.js";
import { SIGNS } from "./icons.js";
import { drawQueue, drawShortQueue } from "./queue_panel.js";
import { drawFooter, drawRow } from "./section_parts.js";

export const LONG_QUEUE = 10;
const RED = { fill: "failedSoft" };
const AMBER = { fill: "unknownSoft", tint: 0.45, stroke: "wireWarn" };

/** The explanations that a card needs. Sections are stacked in this order. */
export function explanationsOf(pen, card) {
  const { reading, kind, error, tone } = card;
  if (error) return [errorOf(pen, card)];
  card.notes.push(...card.harms.map((text) => note(text, "failed")));
  if (kind === "attacker" || tone === "down") return [];
  if (reading.dead_letters > 0)
    card.notes.push(
      note(
        tn("{count} dead letter", "{count} dead letters", reading.dead_letters, {
          count: number(reading.dead_letters),
        }),
        "failed",
      ),
    );
  if (reading.backlog > reading.queued)
    card.notes.push(
      note(t("{count} in progress", { count: number(reading.backlog - reading.queued) }), "ink2"),
    );
  const { demand, capacity } = card.bottleneck ?? {};
  return [
    reading.exhausted?.limit > 0 && exhaustedOf(card),
    ...card.pools.map((link) => poolQueueOf(card, link)),
    !reading.exhausted && reading.connections && connectionsOf(card),
    !reading.exhausted &&
      !reading.function &&
      !reading.connections &&
      (reading.blocked_on || reading.threads?.used >= 0.8 * reading.threads?.limit) &&
      blockedOf(card),
    !reading.exhausted && !reading.function && known(demand) && known(capacity) && demandOf(card),
    queuedOf(card) > 0 && queueOf(card),
  ].filter(Boolean);
}

export function note(text, ink) {
  return {
    text,
    ink,
    fill: { failed: "failedSoft", unknown: "unknownSoft" }[ink] ?? "raised",
    stroke: { failed: "wireBad", unknown: "wireWarn" }[ink] ?? "line2",
  };
}

function errorOf(pen, card) {
  const write = (lines, x, y, size, width) => (on) =>
    lines.forEach((line, row) =>
      on.text(line, x, y + row * (size + 3.5), { size, colour: "failed", width, least: size }),
    );
  const panel = (width) => {
    const lines = pen.wrap(card.error, width - 24, { most: 8 });
    return {
      width,
      height: 18 + 15.5 * lines.length,
      style: RED,
      draw: write(lines, 12, 21, 12, width - 24),
    };
  };
  return {
    forms: [panel(260), panel(164)],
    side: "below",
    otherwise: () =>
      (card.drawBody = write(pen.wrap(card.error, 154, { size: 11, most: 4 }), 12, 59, 11, 154)),
  };
}

function blockedOf(card) {
  const { threads, blocked_on } = card.reading;
  const title = blocked_on && t("Blocked on {name}", { name: blocked_on });
  const [count, all] = [
    card.instances.filter((instance) => isBlocked(instance, card)).length,
    card.instances.length,
  ];
  const detail =
    count > 0 && count < all
      ? t("{count} of {all} instances", { count, all })
      : t("waiting, not working");
  const gauge = threads?.limit > 0 && {
    share: threads.used / threads.limit,
    caption:
      { queue: t("deliveries"), store: t("connections"), gateway: t("connections") }[card.kind] ??
      t("threads"),
    value: `${number(threads.used)}/${number(threads.limit)}`,
    colour: "queued",
    ink: "ink",
  };
  const form = (withGauge, footer) => ({
    height: (withGauge ? 22 : 0) + footer,
    draw(pen, size) {
      const top = withGauge ? 22 : 0;
      if (withGauge) drawGauge(pen, gauge, 9);
      if (!footer) return;
      drawFooter(pen, size, top, "unknownSoft");
      pen.text(title, 12, top + (footer > 30 ? 21 : 17), {
        size: 13,
        bold: true,
        colour: "unknown",
        width: size.width - 22,
        least: 10,
      });
      if (footer <= 30) return;
      pen.icon(SIGNS.waiting, 10, top + 28, 14, "unknown");
      pen.text(detail, 28, top + 39, { colour: "ink2", width: size.width - 38 });
    },
  });
  if (!title)
    return {
      forms: [form(true, 0)],
      otherwise: () => card.notes.push(note(`${gauge.caption} ${gauge.value}`, "unknown")),
    };
  const otherwise = () =>
    card.badge
      ? card.notes.push(note(title, "unknown"))
      : (card.badge = { text: title, fill: "unknown" });
  return {
    forms: [form(gauge, 50), ...(gauge ? [form(gauge, 26)] : []), form(false, 26)],
    otherwise,
  };
}

/** The colour of a database's open connections. */
export function connectionsInk({
  bottleneck,
  reading: {
    connections: { open, limit },
  },
}) {
  return bottleneck?.resource === "max_connections" ? "failed" : open >= limit ? "unknown" : "ink";
}

/**
 * A database's open connections against its maximum, and how many the pools want if that is more.
 */
function connectionsOf(card) {
  const { open, limit, wanted } = card.reading.connections;
  const ink = connectionsInk(card);
  const [title, value] = [t("connections"), `${number(open)}/${number(limit)}`];
  const form = (extra) => ({
    height: 32 + extra,
    draw(pen, size) {
      drawRow(pen, size, 10, [[title, "ink3"]], [[value, ink, true]]);
      pen.bar({ x: 12, y: 16, width: size.width - 24, height: 6 }, [
        [Math.min(1, open / limit), { failed: "failed", unknown: "queued" }[ink] ?? "accent"],
      ]);
      if (extra)
        pen.text(t("Pools want {count}", { count: number(wanted) }), 12, 38, {
          bold: true,
          colour: ink === "failed" ? ink : "unknown",
          width: size.width - 24,
        });
    },
  });
  return {
    forms: [...(wanted > limit ? [form(16)] : []), form(0)],
    otherwise: () => card.notes.push(note(`${title} ${value}`, ink)),
  };
}

/** The calls that wait in `card` for a connection of one of its pools. */
function poolQueueOf(card, { target, pool: { queued } }) {
  const isCause =
    card.bottleneck?.resource === "connection_pool" && card.bottleneck.target === target;
  const [ink, soft, fill] = isCause
    ? ["failed", "failedSoft", "failed"]
    : ["unknown", "unknownSoft", "queued"];
  const text = t("{count} queued for pool", { count: number(queued) });
  const form = (isFull) => ({
    height: isFull ? 56 : 27,
    draw(pen, { width, height }) {
      pen.box({ x: 6, y: 0, width: width - 12, height: height - 6 }, 6, { fill: soft });
      pen.text(text, 12, 15, { size: 12.5, bold: true, colour: ink, width: width - 24, least: 10 });
      if (!isFull) return;
      pen.text(`→ ${target}`, 12, 30, { colour: "ink2", width: width - 24 });
      drawCells(pen, { x: 12, y: 37, width: width - 24, height: 8 }, { columns: 20, rows: 1 }, [
        [Math.ceil(queued / perCell(queued, 20)), { fill, round: true }],
      ]);
    },
  });
  // A short queue comes and goes with every sample, and the card must not grow and shrink with it.
  // The link's label has it.
  const isLasting = isCause || queued >= LONG_QUEUE;
  return {
    forms: isLasting ? [form(true), form(false)] : [],
    otherwise: () => isLasting && card.notes.push(note(text, ink)),
  };
}

function demandOf(card) {
  const { demand, capacity } = card.bottleneck;
  const most = Math.max(demand, capacity, 1e-9);
  const rows = [
    [t("Demand"), demand, "failed"],
    [t("Capacity"), capacity, "ink"],
  ].map(([title, rate, colour]) => [
    [[title, "ink2"]],
    [[t("{rate} req/s", { rate: rateText(rate) }), colour, true]],
  ]);
  const draw = (pen, size) => {
    const bar = { x: 12, width: size.width - 24, height: 10 };
    rows.forEach((row, index) => drawRow(pen, size, 22 + 40 * index, ...row));
    pen.bar(
      { ...bar, y: 29 },
      [
        [Math.min(demand, capacity) / most, "ink2"],
        [(demand - capacity) / most, "failed"],
      ],
      { radius: 2, track: "wireBad" },
    );
    const met = (bar.width * capacity) / most;
    pen.box({ ...bar, y: 69, width: met - 1.5 }, 2, { fill: "ink2" });
    pen.box({ x: 12.5 + met, y: 69.5, width: bar.width - met - 1, height: 9 }, 2, {
      fill: "surface",
      stroke: "failed",
      dash: [3, 2],
    });
  };
  const footer = (pen, size) => {
    drawFooter(pen, size, 0, "failedSoft");
    rows.forEach((row, index) => drawRow(pen, size, 17 + 16 * index, ...row));
  };
  return {
    forms: [
      { width: 216, height: 92, style: RED, draw },
      { width: 160, height: 92, style: RED, draw },
      { height: 42, draw: footer },
    ],
    side: "right",
    otherwise: () =>
      card.notes.push(
        note(
          t("demand {demand}, capacity {capacity}", {
            demand: rateText(demand),
            capacity: rateText(capacity),
          }),
          "failed",
        ),
      ),
  };
}

function queueOf(card) {
  const queued = queuedOf(card);
  const otherwise = () =>
    card.notes.push(note(queuedText(card), queued >= LONG_QUEUE ? "unknown" : "ink2"));
  const forms = [
    [284, 180],
    [232, 104],
    [164, 104],
    [164, 50],
  ].map(([width, height]) => ({
    width,
    height,
    style: AMBER,
    draw: (pen, size) => drawQueue(pen, size, card),
  }));
  if (!card.reading.blocked_on && !card.bottleneck)
    forms.splice(3, 0, { height: 46, draw: (pen, size) => drawShortQueue(pen, size, card) });
  return {
    forms: queued >= LONG_QUEUE ? forms.slice(queued < 150 ? 1 : 0) : [],
    side: "left",
    otherwise,
  };
}

function exhaustedOf(card) {
  const { exhausted } = card.reading;
  const title = {
    syn_backlog: t("SYN backlog"),
    connections: t("Connections"),
    threads: t("Threads"),
    cpu: t("CPU"),
  }[exhausted.resource];
  const dropping = exhausted.dropped_share > 0;
  const form = (rows, width) => ({
    width,
    style: width && { fill: "raised", stroke: "wireBad" },
    height: 88 + 12 * rows + (dropping ? 60 : 0),
    draw: (pen, size) => drawExhausted(pen, size, title, exhausted, width ? 0 : 1, rows),
  });
  const held =
    exhausted.resource === "cpu"
      ? gaugeOf(card).value
      : shareText(Math.min(1, (exhausted.attacker + exhausted.users) / exhausted.limit));
  const slim = (pen, size) => {
    drawRow(pen, size, 7, [[title, "ink", true]], [[held, "failed", true]]);
    pen.bar(
      { x: 12, y: 12, width: size.width - 24, height: 7 },
      [
        [exhausted.users / exhausted.limit, "ok"],
        [exhausted.attacker / exhausted.limit, "attack"],
      ],
      { radius: 2 },
    );
  };
  return {
    forms: [form(8), form(4), form(2), form(2, 200), { height: 28, draw: slim }],
    side: "below",
    otherwise: () => card.notes.push(note(`${title} ${held}`, "failed")),
  };
}

function drawExhausted(
  pen,
  size,
  title,
  { resource, limit, attacker, users, dropped_share, dropped_per_s },
  rule,
  rows,
) {
  const { width } = size;
  const [used, digits] = [(attacker ?? 0) + (users ?? 0), resource === "cpu" ? 1 : 0];
  const full = used >= 0.98 * limit;
  if (rule)
    pen.line(
      [
        [0, 0],
        [width, 0],
      ],
      { stroke: "line" },
    );
  drawRow(
    pen,
    size,
    20,
    [[title, "ink", true]],
    [[full ? t("full") : shareText(used / limit), full ? "failed" : "ink2", true]],
    13,
  );
  pen.spans(
    emphasised(
      (count) => t("{count} of {limit} in use", { count, limit: number(limit) }),
      number(used, digits),
      full ? "failed" : "ink",
      "ink2",
    ),
    12,
    37,
    { width: width - 24 },
  );
  const grid = { columns: width > 180 ? 15 : 13, rows };
  const cells = grid.columns * rows;
  const [ours, theirs] = inCells([users ?? 0, attacker ?? 0], Math.max(limit, used) / cells);
  drawCells(pen, { x: 12, y: 46, width: width - 24, height: 12 * rows }, grid, [
    [ours, { fill: "ok" }],
    [theirs, { fill: "attack" }],
    [cells, { fill: "line" }],
  ]);
  [
    [t("attacker"), attacker, "attack"],
    [t("real users"), users, "ok"],
  ].forEach(([holder, count, fill], row) => {
    drawSwatch(pen, 12, 62 + 12 * rows + 17 * row, { fill });
    drawRow(
      pen,
      { x: 28, width },
      62 + 12 * rows + 17 * row,
      [[holder, "ink2"]],
      [[number(count, digits), "ink", true]],
    );
  });
  if (!(dropped_share > 0)) return;
  const top = 88 + 12 * rows;
  drawFooter(pen, size, top, "failedSoft");
  pen.text(
    resource === "syn_backlog"
      ? t("{share} dropped", { share: shareText(dropped_share) })
      : t("{rate} rejected", { rate: shareText(dropped_share) }),
    12,
    top + 19,
    { size: 13, bold: true, colour: "failed", width: width - 24 },
  );
  pen
    .wrap(
      t("{rate} req/s of real users do not get in.", { rate: rateText(dropped_per_s) }),
      width - 22,
    )
    .forEach((line, row) =>
      pen.text(line, 12, top + 36 + 14 * row, { colour: "ink2", width: width - 22 }),
    );
}
