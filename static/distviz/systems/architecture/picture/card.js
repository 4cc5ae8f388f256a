// Draws a card in full detail, in world coordinates.
// Every card has the same anatomy; growth.js adds sections below it.

import { CARD } from "./auto_layout.js";
import {
  attackText,
  figuresOf,
  gaugeOf,
  guessedText,
  isBlocked,
  isUnreachable,
} from "./card_model.js";
import { padded } from "./geometry.js";
import { KINDS } from "./icons.js";
import { originPills } from "./origin_marks.js";

export const RADIUS = 10;
const DOT = { radius: 3.6, step: 9.5 };

/** The fill and the border of a card. */
export function frameStyle({ kind, tone, idle }, theme) {
  if (kind === "attacker" && tone !== "bad") return { fill: theme.kinds.attacker[1] };
  const fill = kind === "attacker" ? theme.kinds.attacker[1] : "raised";
  if (tone === "down") return { fill: "stoppedSoft", stroke: "stopped", weight: 1.6, dash: [6, 4] };
  if (tone)
    return {
      fill,
      stroke: tone === "bad" ? "failed" : "queued",
      weight: tone === "bad" ? 2.4 : 1.8,
    };
  return { fill, stroke: "line2", weight: 1.2, dash: idle ? [4, 4] : undefined };
}

/**
 * The positions [{instance, x, y, radius}] of the instance dots: beside the name if they fit there,
 * else along the top edge.
 */
export function dotsOf(pen, { name, kind, part, instances, box }) {
  if (kind === "attacker" || part.kind === "clients" || part.kind === "function") return [];
  const beside = box.width - 49 - 12 - pen.widthOf([[name, "", true]], 13.5) * 0.92;
  const inline = instances.length * DOT.step <= beside;
  const step = inline ? DOT.step : Math.max(4.5, Math.min(7.5, 114 / instances.length));
  const shown =
    instances.length * step <= 114.01
      ? instances
      : [...instances].sort((a, b) => (a.state === "up") - (b.state === "up")).slice(0, 25);
  return shown.map((instance, index) => ({
    instance,
    x: box.x + box.width - 14 - (shown.length - 1 - index) * step,
    y: box.y + (inline ? 18 : 7.5),
    radius: inline ? DOT.radius : step * 0.36,
    inline,
  }));
}

export function drawCard(pen, card, marks) {
  const { box, kind } = card;
  const { fill, ...border } = frameStyle(card, pen.theme);
  pen.within({ alpha: card.idle ? 0.55 : 1 }, () => {
    for (const spread of [3.5, 2, 0.8])
      pen.box(padded({ ...box, y: box.y + 1.5 }, spread), RADIUS + spread, {
        fill: "rgba(10, 14, 20, 0.028)",
      });
    pen.box(box, RADIUS, { fill });
    pen.within({ x: box.x, y: box.y, alpha: card.tone === "down" ? 0.6 : 1 }, () => {
      drawHead(pen, card);
      if (kind === "attacker") drawAttack(pen, card);
      else if (card.drawBody) card.drawBody(pen);
      else drawFigures(pen, card);
    });
    for (const section of card.sections)
      pen.within(section, () =>
        section.draw(pen, { width: section.width, height: section.height }),
      );
    pen.box(box, RADIUS, border);
    for (const dot of card.dots) {
      drawDot(pen, lookOf(dot.instance, card), dot);
      if (marks.nodes.has(dot.instance.id))
        pen.disc(dot.x, dot.y, dot.radius + 2.2, { stroke: "focus", weight: 1.5 });
    }
  });
}

/**
 * [{pill, size, x, y, width, height}]: the badge on the top edge of a card, the marks of its
 * values' origins, and notes on its bottom edge, or on that of a panel below it.
 */
export function badgeBoxes(pen, { box, badge, notes, panels, part, origins = [] }) {
  const place = (pill, size, x, y) => ({
    pill,
    size,
    x,
    y: y - size * 0.85,
    width: Math.min(pen.pillWidth(pill, size), box.width - 16),
    height: size * 1.7,
  });
  const placed = badge ? [place(badge, 12, box.x + 8, box.y - 6)] : [];
  const guessed = guessedText(part);
  const mark = guessed && { text: guessed, fill: "raised", ink: "unknown", stroke: "wireWarn" };
  const rest = [];
  let right = box.x + box.width - 8;
  const left = box.x + 12 + (placed[0]?.width ?? 0);
  for (const forms of [mark ? [mark] : [], originPills(origins)]) {
    const fitting = forms.find((pill) => left + pen.pillWidth(pill, 10) <= right);
    if (fitting) placed.push(place(fitting, 10, right - pen.pillWidth(fitting, 10), box.y - 5));
    if (fitting) right -= pen.pillWidth(fitting, 10) + 4;
    else rest.push(...forms.slice(0, 1));
  }
  const below = [...notes, ...rest].slice(0, 2);
  const under = panels
    .map((panel) => panel.box)
    .filter(({ x, width }) => x < box.x + box.width / 2 && x + width > box.x + box.width / 2);
  const bottom = Math.max(...[box, ...under].map(({ y, height }) => y + height));
  return [
    ...placed,
    ...below.map((note, row) => place(note, 10.5, box.x + 8, bottom + 4 + 20 * row)),
  ];
}

export function drawTile(pen, kind, x, y, size) {
  const [colour, soft] =
    kind === "attacker" ? [...pen.theme.kinds.attacker].reverse() : pen.theme.kinds[kind];
  pen.box({ x, y, width: size, height: size }, size / 4, { fill: soft });
  pen.icon(
    KINDS[kind].path,
    x + size * 0.156,
    y + size * 0.156,
    size * 0.688,
    colour,
    size < 24 ? 2.2 : 1.8,
  );
}

function drawHead(pen, { name, kind, subtitles, automatic, dots, box }) {
  const hostile = kind === "attacker";
  const width = (box.width > CARD.width ? 190 : box.width) - 49 - 8;
  drawTile(pen, kind, 10, 10, 32);
  const title = {
    size: 13.5,
    bold: true,
    colour: hostile ? "onAttack" : "ink",
    width: dots[0]?.inline ? dots[0].x - box.x - 49 - 6 : width,
    least: 10.5,
  };
  const isLong = pen.widthOf([[name, "", true]], title.least) > title.width;
  if (isLong) pen.lines(name, 49, 20, { ...title, size: 11, least: 9.5 });
  else pen.text(name, 49, 23, title);
  const subtitle =
    subtitles.find((text) => pen.widthOf([[text, "", automatic]], 10.5) <= width) ??
    subtitles.at(-1);
  pen.text(subtitle, 49, isLong ? 44 : 39, {
    colour: hostile ? "onAttack2" : automatic ? "accent" : "ink3",
    bold: automatic,
    width,
    least: 10,
  });
}

function drawAttack(pen, card) {
  const [title, explanation] = attackText(card);
  pen.text(title, 12, 66, { size: 13.5, bold: true, colour: "onAttack", width: CARD.width - 24 });
  pen
    .wrap(explanation, CARD.width - 22)
    .forEach((line, row) =>
      pen.text(line, 12, 84 + 15 * row, { colour: "onAttack2", width: CARD.width - 22 }),
    );
}

/** Rate, p99 and errors in three columns from `left` to `right`. */
export function drawColumns(pen, card, left, right, y) {
  const figures = figuresOf(card);
  const widths = figures.map(([value]) => pen.widthOf([[value, "", true]], 13.5));
  const size = Math.min(
    13.5,
    Math.floor((27 * (right - left - 12)) / (widths[0] + widths[1] + widths[2])) / 2,
  );
  const [first, second, third] = widths.map((width) => (width * size) / 13.5);
  const middle = Math.min(
    Math.max((left + right) / 2, left + first + 6 + second / 2),
    right - third - 6 - second / 2,
  );
  figures.forEach(([value, caption, colour], column) => {
    const [x, align] = [
      [left, "left"],
      [middle, "center"],
      [right, "right"],
    ][column];
    pen.text(value, x, y, { size, bold: true, colour, align });
    pen.text(caption, x, y + 15, { align, width: (right - left) / 3 });
  });
}

/** A bar with its caption and value, on the baseline `y`. */
export function drawGauge(pen, { share, caption, value, colour, ink }, y) {
  const used = pen.spans(
    [
      [`${caption} `, "ink3"],
      [value, ink, true],
    ],
    CARD.width - 12,
    y,
    { align: "right", width: 112 },
  );
  pen.bar({ x: 12, y: y - 7, width: Math.min(72, CARD.width - 32 - used), height: 6 }, [
    [Math.min(1, share ?? 0), colour],
  ]);
}

function drawFigures(pen, card) {
  drawColumns(pen, card, 12, CARD.width - 12, 64);
  drawGauge(pen, gaugeOf(card), 101);
}

/**
 * How an instance of `card` is drawn: its state, or if it is running "unready", "failing",
 * "overloaded", "slow" (cold, stalled and blocked too) or "up".
 */
export function lookOf(instance, card = {}) {
  const [{ state, full, stalled, condition, error_share }, { tone, bottleneck, reading }] = [
    instance,
    card,
  ];
  const slow = instance.slow || condition === "cold";
  if (state !== "up") return state;
  if (condition === "unready") return "unready";
  if (error_share > 0) return "failing";
  // the calls hang in the network, not at an instance
  if (isUnreachable({ bottleneck })) return slow ? "slow" : "up";
  return bottleneck && full
    ? "overloaded"
    : slow || stalled || (tone === "warn" && reading.blocked_on && isBlocked(instance, card))
      ? "slow"
      : "up";
}

/**
 * `state`: a result of lookOf. Serving: a disc. Starting: a ring. Draining: a half disc.
 * Paused: two bars. Down: a cross.
 * Unready: a square frame. Failing: a triangle.
 */
export function drawDot(pen, state, { x, y, radius }) {
  const colour = { unknown: "line2", overloaded: "failed", slow: "queued" }[state] ?? "accent";
  const r = radius * 0.85;
  if (state === "down")
    for (const side of [-r, r])
      pen.line(
        [
          [x - r, y - side],
          [x + r, y + side],
        ],
        { stroke: "failed", weight: radius / 2, cap: "round" },
      );
  else if (state === "paused")
    for (const side of [-r / 2, r / 2])
      pen.line(
        [
          [x + side, y - radius],
          [x + side, y + radius],
        ],
        { stroke: "queued", weight: radius / 2 },
      );
  else if (state === "starting" || state === "draining")
    pen.disc(x, y, r, { stroke: state === "starting" ? "accent" : "stopped", weight: 1.2 });
  else if (state === "unready")
    pen.box({ x: x - r, y: y - r, width: 2 * r, height: 2 * r }, 0.5, {
      stroke: "queued",
      weight: 1.4,
    });
  else if (state === "failing")
    pen.line(
      [
        [x, y - radius],
        [x + radius, y + radius],
        [x - radius, y + radius],
      ],
      { fill: "failed" },
    );
  else pen.disc(x, y, radius, { fill: colour });
  if (state === "draining") {
    pen.context.beginPath();
    pen.context.arc(x, y, r, 0, Math.PI);
    pen.paint({ fill: "stopped" });
  }
}
