// Draws a card when the diagram is zoomed out.
// It works in screen coordinates, so that the name and the trouble stay legible.

import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { guessesOf } from "../origins.js";
import { drawTile, frameStyle } from "./card.js";
import { attackText, figuresOf, gaugeOf, queuedOf, queuedText } from "./card_model.js";
import { LONG_QUEUE, connectionsInk } from "./explanations.js";
import { errorTone, perSecond } from "./figures.js";
import { clamp } from "./geometry.js";
import { originPills } from "./origin_marks.js";

const TINY = 36; // below this height a card has only its name

/** `box`: the card on the screen. */
export function drawSmallCard(pen, card, box) {
  const style = frameStyle(card, pen.theme);
  const tiny = box.height < TINY;
  const tone =
    card.tone ??
    (card.kind === "attacker"
      ? null
      : { bad: "bad", warn: "warn" }[errorTone(card.reading.errors)]);
  const fill = { bad: "failedSoft", warn: "unknownSoft" }[tone] ?? pen.theme.kinds[card.kind][1];
  pen.within({ alpha: card.idle ? 0.55 : 1 }, () => {
    pen.box(box, clamp(box.height / 9, 2, 8), {
      ...style,
      weight: card.tone ? 1.8 : 1,
      ...(tiny && card.tone !== "down" && { fill }),
    });
    pen.within({ x: box.x, y: box.y, alpha: card.tone === "down" ? 0.65 : 1 }, () =>
      tiny ? drawName(pen, card, box) : drawSummary(pen, card, box),
    );
  });
}

/**
 * The badge of a small card as [{pill, size, x, y, width, height}] in world coordinates, like
 * badgeBoxes. If the card is too small for its name, the badge has it.
 */
export function smallBadgeBoxes(
  pen,
  { name, badge, tone, box, part, origins },
  { x: shift, zoom },
  canvasWidth,
) {
  const tiny = box.height * zoom < TINY;
  const mark =
    !tiny &&
    (guessesOf(part).length
      ? { text: t("guessed"), fill: "raised", ink: "unknown", stroke: "wireWarn" }
      : originPills(origins).at(-1));
  if (!(badge || mark) || (tiny && !tone)) return [];
  const full = tiny ? { ...badge, text: `${name}: ${badge.text}` } : (badge ?? mark);
  const pill = pen.pillWidth(full, 10) > (box.width + 18) * zoom ? { ...full, sign: null } : full;
  const size = (badge ? 10 : 8.5) / zoom;
  const width = Math.min(
    pen.pillWidth(pill, size * zoom) / zoom,
    Math.max(box.width + 18, (tiny ? 220 : 124) / zoom),
  );
  const x = width < box.width - 20 ? box.x + 10 : box.x + (box.width - width) / 2;
  const [left, right] = [
    Math.min(box.x, (2 - shift) / zoom),
    Math.max(box.x + box.width, (canvasWidth - 2 - shift) / zoom),
  ];
  return [
    {
      pill,
      size,
      x: clamp(x, left, right - width),
      y: box.y - size * (tiny ? 1.75 : 1.4),
      width,
      height: size * 1.7,
    },
  ];
}

function drawName(pen, { name, kind }, { width, height }) {
  if (width < 24) return;
  const size = width < 44 ? 8 : 9;
  const lines = pen.wrap(name, width - 4, { size, most: Math.floor((height - 3) / size) });
  lines.forEach((line, row) => {
    pen.text(line, width / 2, height / 2 + size * (0.36 + 1.05 * (row - (lines.length - 1) / 2)), {
      size,
      least: size,
      colour: kind === "attacker" ? "onAttack" : "ink",
      align: "center",
      width: width - 3,
    });
  });
}

function drawSummary(pen, card, { width, height }) {
  const { name, kind } = card;
  const edge = width < 70 ? 4 : width < 90 ? 6 : 8;
  const tile = height >= 60 ? 20 : height >= 44 ? 15 : 12;
  const withTile = pen.widthOf([[name, "", true]], 10.5) <= width - 2 * edge - tile - 3;
  const left = edge + (withTile ? tile + 3 : 0);
  const top = height >= 60 ? 7 : 3.5;
  if (withTile) drawTile(pen, kind, edge - 1, top, tile);
  const title = {
    size: width < 70 ? 10 : width < 90 ? 11 : 12,
    least: 8.5,
    colour: kind === "attacker" ? "onAttack" : "ink",
    width: width - left - edge + 3,
  };
  const isLong = pen.widthOf([[name]], title.least) > title.width;
  const size = width < 90 ? 8.5 : 9.5;
  if (isLong)
    pen.lines(name, left, top + size - 1, { ...title, size, least: 8, bold: width >= 110 });
  else
    pen.text(name, left, top + tile / 2 + 3.5, {
      ...title,
      bold: pen.widthOf([[name, "", true]], 9) <= title.width,
    });
  const below = top + (isLong ? Math.max(tile, 2 * size + 1) : tile);
  const room = height - below - (kind === "attacker" ? 3 : 10);
  const count = Math.max(room < 8 ? 0 : 1, Math.floor(room / 12));
  const rows = rowsOf(pen, card, width - 2 * edge, count).slice(0, count);
  const step = Math.min(15, room / (rows.length || 1));
  rows.forEach((spans, row) =>
    pen.spans(spans, edge, below + step * (row + 0.5) + 4, {
      size: width < 70 ? 9.5 : 10.5,
      least: 9,
      width: width - 2 * edge + 1,
    }),
  );
  if (kind === "attacker") return;
  const { share, colour } = gaugeOf(card);
  pen.bar(
    {
      x: edge,
      y: height - (height >= 60 ? 10 : 7),
      width: width - 2 * edge,
      height: height >= 60 ? 4 : 3,
    },
    [[Math.min(1, share ?? 0), colour]],
  );
  card.drawSmallBody?.(pen, {
    x: edge,
    y: below + step * rows.length + 6,
    width: width - 2 * edge,
    height: room - step * rows.length - 10,
  });
}

/** Rows of spans, the most urgent first. Each has the first of its wordings that fits. */
function rowsOf(pen, card, width, count) {
  if (card.kind === "attacker")
    return pen.wrap(attackText(card)[0], width, { size: 10.5 }).map((line) => [[line, "onAttack"]]);
  const [, [p99, , p99Colour], [errors, , errorColour]] = figuresOf(card);
  const queued = queuedOf(card);
  const { connections, queued_for_connection: waiting } = card.reading;
  const open = connections && `${number(connections.open)}/${number(connections.limit)}`;
  const poolColour = card.bottleneck?.resource === "connection_pool" ? "failed" : "unknown";
  const boldOrPlain = (text, colour) => [[[text, colour, true]], [[text, colour]]];
  const failing = errorTone(card.reading.errors) !== "ok";
  const [rate, latency] = [
    [perSecond(card.reading.rate), "ink", true],
    [p99, p99Colour, true],
  ];
  return [
    ...card.harms.map((text) => [[[text, "failed", true]], [[text, "failed"]]]),
    failing && [
      [[t("{share} failed", { share: errors }), errorColour, true]],
      [[t("{share} failed", { share: errors }), errorColour]],
      [[`× ${errors}`, errorColour, true]],
    ],
    queued >= LONG_QUEUE && [
      [[queuedText(card), "unknown", true]],
      [[queuedText(card), "unknown"]],
    ],
    waiting > 0 &&
      [
        t("{count} queued for pool", { count: number(waiting) }),
        t("pool: {count} queued", { count: number(waiting) }),
      ].flatMap((text) => boldOrPlain(text, poolColour)),
    connections &&
      [t("connections {used}", { used: open }), t("conn. {used}", { used: open }), open].flatMap(
        (text) => boldOrPlain(text, connectionsInk(card)),
      ),
    card.automatic && [[[card.subtitles.at(-1), "accent"]]],
    [
      ...(count === 1
        ? [
            [
              [rate[0], "ink2"],
              [" · ", "ink3"],
              [p99, p99Colour === "ink" ? "ink2" : p99Colour],
            ],
          ]
        : []),
      [rate],
    ],
    count > 1 && [[["p99 ", "ink3"], latency], [latency]],
  ]
    .filter(Boolean)
    .map((wordings) => wordings.find((spans) => pen.widthOf(spans, 9) <= width))
    .filter(Boolean);
}
