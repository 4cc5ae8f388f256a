// The labels of links. Each takes its fullest form that fits beside its link without touching a
// card, a link or another label.

import { number, percent } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { TONES, errorTone, failedText, perSecond, shareText } from "./figures.js";
import { encloses, overlap, padded, passesThrough, pointAt } from "./geometry.js";
import { threatTitle } from "./intruders.js";
import { poolInk, poolSpan } from "./pools.js";

const [SIZE, LINE, DISC] = [12, 15, 19];
const ALONG = [0.5, 0.36, 0.64, 0.22, 0.78];
const [NARROW, WIDE] = [62, 190];

/**
 * Sets `label` = {box, lines, scale} on the links that have room for one.
 * `space`: {room, taken: boxes, scale, brief}.
 */
export function placeLabels(pen, links, { room, taken, scale, brief }) {
  const boxes = [...taken];
  const wanted = links
    .map((link) => ({ link, ...itemsOf(link) }))
    .sort(
      (a, b) => b.troubles.length - a.troubles.length || a.link.route.length - b.link.route.length,
    );
  for (const { link, ...items } of wanted) {
    const area = padded(link.route.bounds, WIDE * scale);
    const near = {
      room,
      boxes: boxes.filter((box) => overlap(box, area)),
      links: links.filter(({ route }) => overlap(route.bounds, area)),
    };
    const pool = poolSpan(link);
    for (const form of [...poolForms(pool, items), ...formsOf(pen, link.arrow, items, brief)]) {
      const lines = form();
      const box = lines.length && freePlace(link, sizeOf(pen, lines, scale), near);
      if (!box) continue;
      link.label = { box, lines, scale };
      boxes.push(padded(box, 3));
      break;
    }
  }
}

/** {names, rate, troubles}: what a label can say, each as a span [text, colour, bold]. */
function itemsOf({
  arrow,
  reading,
  tone,
  cut,
  open,
  altered,
  threats,
  intruder,
  refusal,
  misses,
  pool,
}) {
  const { rate, errors, retries, rejected, attack_rate, breaker } = reading;
  const paths =
    arrow.paths.length > 2
      ? [arrow.paths[0], t("and {count} more", { count: arrow.paths.length - 1 })]
      : arrow.paths;
  const onMiss =
    misses === null
      ? t("on a cache miss")
      : t("cache miss ({share})", { share: shareText(misses) });
  const names = [
    ...paths,
    arrow.weight !== null && t("weight {share}", { share: percent(arrow.weight) }),
    arrow.onMiss && onMiss,
    arrow.async && t("async"),
  ];
  const troubles = [
    cut > 0 && [cut === 1 ? t("network partition") : t("partial partition"), "failed", true],
    open && [t("circuit open"), "failed", true],
    breaker === "half_open" && [t("circuit half-open"), "unknown", true],
    altered && [t("degraded link"), "unknown", true],
    ...(intruder ? [] : threats).map(({ type }) => [threatTitle(type), "attack", true]),
    attack_rate > 0 && [
      tone === "attack"
        ? perSecond(attack_rate)
        : t("{rate} attack", { rate: perSecond(attack_rate) }),
      "attack",
      true,
    ],
    pool?.queued > 0 && [t("{count} queued", { count: number(pool.queued) }), poolInk(pool), true],
    errorTone(errors) !== "ok" && [
      failedText(shareText(errors), rejected >= 0.8 * errors * rate && refusal),
      TONES[errorTone(errors)].text,
      true,
    ],
    retries > 0 &&
      retries >= 0.01 * rate && [
        t("{rate} retries", { rate: perSecond(retries) }),
        "unknown",
        true,
      ],
  ];
  return {
    names: names.filter(Boolean).map((name) => [name, "ink2"]),
    rate: rate > 0 ? [[perSecond(rate), "ink2", arrow.paths.length > 0]] : [],
    troubles: troubles.filter(Boolean),
  };
}

/**
 * Functions that return lines {spans, step}, from the fullest label to the shortest.
 * `step`: the arrow, if its number leads the line.
 */
function formsOf(pen, arrow, { names, rate, troubles }, brief) {
  const numbered = arrow.order !== null || arrow.parallel;
  const wide = (items) =>
    items.map((span, row) => ({ spans: [span], step: numbered && row === 0 && arrow, most: WIDE }));
  const narrow = (items, step = numbered) => [
    ...(step ? [{ spans: [], step: arrow }] : []),
    ...items.flatMap(([text, colour, bold]) => {
      const joined = text.replace(" %", "\u202f%");
      const words = joined.split(" ");
      const parts =
        words.length === 2
          ? words
          : words.length > 2 || text.length > 12
            ? pen.wrap(joined, NARROW + 10, { bold, most: 3 })
            : [text];
      return parts.map((line, row) => ({
        spans: [[line, colour, bold && row === 0]],
        most: NARROW,
      }));
    }),
  ];
  const short = [
    () => narrow([...rate, ...troubles.slice(0, 1)], false),
    () => narrow(troubles.slice(0, 1), false),
    () => narrow(rate, false),
  ];
  if (brief)
    return troubles.length
      ? [
          () => wide(troubles.slice(0, 1)).map((line) => ({ ...line, step: null })),
          ...short.slice(1),
        ]
      : short.slice(2);
  const all = [...names, ...rate, ...troubles];
  return [
    () => wide(all),
    () => narrow(all),
    () => narrow([...rate, ...troubles]),
    ...short,
    () => narrow([]),
  ];
}

/**
 * The figures of a pool, if its meter lacks them.
 * They come after the gravest trouble, and before the rate.
 */
function poolForms(pool, { troubles }) {
  return pool
    ? [[...troubles.slice(0, 1), pool], [pool]].map(
        (spans) => () => spans.map((span) => ({ spans: [span], most: WIDE })),
      )
    : [];
}

const stepWidth = (step) => (!step ? 0 : step.order !== null && step.parallel ? 27 : 17);
const textWidth = (pen, { spans, most }) => Math.min(most ?? 0, pen.widthOf(spans, SIZE));
const lineWidth = (pen, line) =>
  stepWidth(line.step) + (line.step && line.spans.length ? 5 : 0) + textWidth(pen, line);

/** The width grows in steps, so that a label does not move with every digit. */
function sizeOf(pen, lines, scale) {
  const width = Math.max(...lines.map((line) => lineWidth(pen, line)));
  return {
    width: scale * (Math.ceil((width - 2) / 6) * 6 + 2),
    height: scale * lines.reduce((sum, { step }) => sum + (step ? DISC : LINE), 0),
  };
}

/**
 * The first free box of this `size` beside a link, or null. It tries the middle of the link and
 * then points nearer to its ends, and after that all of them again with a wider gap.
 */
function freePlace(link, size, near) {
  for (const extraGap of [0, 9]) {
    for (const share of ALONG) {
      const box = boxesBeside(link, share, size, extraGap).find((box) => isFree(box, near));
      if (box) return box;
    }
  }
  return null;
}

/** The boxes on both sides of a link at `share` of its length, the upper one first. */
function boxesBeside(link, share, { width, height }, extraGap) {
  const { x, y, dx, dy } = pointAt(link.route, share * link.route.length);
  // How far the box extends from its middle at right angles to the link.
  const extent = (Math.abs(dy) * width + Math.abs(dx) * height) / 2;
  const distance = extent + link.width / 2 + 6 + extraGap;
  return (dx >= 0 ? [1, -1] : [-1, 1]).map((side) => {
    const middleX = x + side * dy * distance;
    const middleY = y - side * dx * distance;
    return { x: middleX - width / 2, y: middleY - height / 2, width, height };
  });
}

function isFree(box, { room, boxes, links }) {
  if (!encloses(room, box) || boxes.some((other) => overlap(other, box))) return false;
  return !links.some(({ route, width }) => passesThrough(route.points, padded(box, width / 2 + 2)));
}

export function drawLabel(pen, { box, lines, scale }) {
  pen.within({ x: box.x + box.width / 2, y: box.y, zoom: scale }, () => {
    let y = 0;
    for (const line of lines) {
      const [width, height] = [lineWidth(pen, line), line.step ? DISC : LINE];
      if (line.step) drawStep(pen, line.step, -width / 2, y + height / 2);
      pen.spans(line.spans, width / 2, y + height / 2 + 4.2, {
        size: SIZE,
        align: "right",
        width: line.most,
        least: 9.5,
      });
      y += height;
    }
  });
}

/** The number of a call, and two bars if it runs in parallel with others. */
function drawStep(pen, step, x, y) {
  const width = stepWidth(step);
  pen.box({ x, y: y - 8.5, width, height: 17 }, 8.5, { fill: "ink2" });
  if (step.order !== null)
    pen.text(String(step.order), x + 8.5, y + 4, {
      size: 11.5,
      bold: true,
      colour: "surface",
      align: "center",
      width: 15,
      least: 8,
    });
  if (step.parallel)
    for (const offset of [-10.2, -6.8])
      pen.line(
        [
          [x + width + offset, y - 4.5],
          [x + width + offset, y + 4.5],
        ],
        { stroke: "surface", weight: 1.5 },
      );
}
