// Connection pools in the picture: a meter at the calling end of a link, the queue at the caller,
// and a database's open connections.

import { number } from "../../../lib/format.js";
import { t, tn } from "../../../lib/text.js";
import { SYMBOLS } from "../origins.js";
import { durationText, known, perSecond } from "./figures.js";
import { firstFreeBox } from "./geometry.js";

const HEIGHT = 32;
const SMALL_HEIGHT = 21; // without the caption
// all that is left where text would be too small or has no room
const BAR = { width: 18, height: 7 };

/**
 * The pool of a link, or null: {size, used, queued, ...: see ../readings.js; tone: "bad" | "warn" |
 * null}. Without a run, only its size is known. `settings`: the link's options; `source`: the
 * caller's card.
 */
export function poolOf(settings, reading, source) {
  if (!(settings.pool_size > 0)) return null;
  const pool = reading.pool ?? {
    size: settings.pool_size * source.instances.length,
    per_instance: settings.pool_size,
    used: null,
    queued: 0,
  };
  const isBottleneck =
    source.bottleneck?.resource === "connection_pool" &&
    source.bottleneck.target === settings.target;
  return {
    ...pool,
    tone: isBottleneck ? "bad" : pool.queued > 0 || pool.timeouts > 0 ? "warn" : null,
  };
}

export const poolInk = ({ tone }) => ({ bad: "failed", warn: "unknown" })[tone] ?? "ink";

/**
 * Whether the database keeps the pools below their size.
 * The meter then shows the open connections: the rest are not free.
 */
const isRefused = ({ starved, open, size }) => starved > 0 && open < size;
const openText = ({ open, size }) =>
  t("{open} of {size} open", { open: number(open), size: number(size) });

/** "5/5": the connections in use, or the open ones, of the size. */
const usage = (pool) =>
  known(pool.used)
    ? `${number(isRefused(pool) ? pool.open : pool.used)}/${number(pool.size)}`
    : number(pool.size);

/** The span for the label of a link whose meter has no room for figures, or null. */
export function poolSpan({ pool, meter }) {
  return pool && !meter?.scale
    ? [isRefused(pool) ? openText(pool) : `${t("pool")} ${usage(pool)}`, poolInk(pool), true]
    : null;
}

/**
 * Sets `meter` = {box, distance, scale, captioned} on the links that have a pool, and adds the
 * boxes to `taken`. `scale`: of text, or 0 for none.
 */
export function placeMeters(pen, links, { taken, scale, unit, detailed }) {
  for (const link of links.filter(({ pool }) => pool)) {
    const figures = pen.widthOf(
      [[usage({ ...link.pool, used: link.pool.size, starved: 0 }), "", true]],
      11,
    );
    const forms = [
      detailed && {
        width: Math.max(figures, pen.widthOf([[captionOf(link)]], 9.5)) + 9,
        height: HEIGHT,
        scale,
        captioned: true,
      },
      scale > 0 && { width: (figures + 9) * scale, height: SMALL_HEIGHT * scale, scale },
      { width: BAR.width * unit, height: BAR.height * unit, scale: 0 },
    ];
    link.meter = forms
      .filter(Boolean)
      .map(({ width, height, ...form }) => ({
        ...form,
        ...firstFreeBox(link.route, width, height, taken),
      }))
      .find(({ box }) => box);
    if (link.meter) taken.push(link.meter.box);
  }
}

const captionOf = ({ origins, pool }) =>
  isRefused(pool)
    ? t("connected")
    : origins.length
      ? `${SYMBOLS.inferred} ${t("pool")}`
      : t("pool");

export function drawMeter(pen, link) {
  const {
    pool,
    meter: { box, scale, captioned },
  } = link;
  const [fill, stroke, bar] = {
    bad: ["failedSoft", "failed", "failed"],
    warn: ["unknownSoft", "queued", "queued"],
  }[pool.tone] ?? ["raised", "line2", "accent"];
  const share = isRefused(pool)
    ? [
        [pool.open / pool.size, "accent"],
        [1 - pool.open / pool.size, "failed"],
      ]
    : [[pool.size > 0 ? (pool.used ?? 0) / pool.size : 0, bar]];
  if (!scale) return pen.bar(box, share, { radius: 2, track: "line2" });
  const [width, height] = [box.width / scale, box.height / scale];
  return pen.within({ ...box, zoom: scale }, () => {
    pen.box({ x: 0, y: 0, width, height }, 5, {
      fill,
      stroke,
      weight: pool.tone === "bad" ? 1.8 : 1.2,
    });
    if (captioned)
      pen.text(captionOf(link), width / 2, 10.5, { size: 9.5, colour: "ink2", align: "center" });
    pen.text(usage(pool), width / 2, height - 9, {
      size: 11,
      bold: true,
      colour: poolInk(pool),
      align: "center",
    });
    pen.bar({ x: 4, y: height - 6.5, width: width - 8, height: 3.5 }, share, { track: "line2" });
  });
}

/** Clauses about a pool, for tooltips and screen readers. */
export function poolTexts(
  { size, per_instance, open, used, queued, wait_ms, timeouts, starved },
  source,
) {
  const values = {
    used: number(used),
    size: number(size),
    each: number(per_instance),
    count: number(queued),
    name: source,
  };
  return [
    known(used)
      ? t("connection pool: {used} of {size} in use ({each} per instance)", values)
      : t("connection pool: {each} per instance", values),
    queued > 0 && t("{count} queued at {name}", values),
    queued > 0 && known(wait_ms) && t("mean wait {time}", { time: durationText(wait_ms) }),
    timeouts > 0 && t("{rate} acquisition timeouts", { rate: perSecond(timeouts) }),
    starved > 0 && openText({ open, size }),
    starved > 0 &&
      tn(
        "{count} instance lacks connections: the database refuses more",
        "{count} instances lack connections: the database refuses more",
        starved,
        { count: number(starved) },
      ),
  ].filter(Boolean);
}

/** A database's connections in words. */
export function connectionsText({ open, limit, wanted }) {
  return t("{open} of at most {limit} connections open; the pools want up to {wanted}", {
    open: number(open),
    limit: number(limit),
    wanted: number(wanted),
  });
}
