// The marks of measured, inferred and unknown values.
// Nearly everything in an import has one, so they are small and grey.

import { SYMBOLS, optionName } from "../origins.js";
import { firstFreeBox } from "./geometry.js";

const DIAMETER = 12;

/**
 * Pills for a card with `origins`, the fullest first; none if it has none. Only limits are named.
 * They give way to other badges.
 */
export function originPills(origins) {
  const groups = Object.entries(SYMBOLS)
    .map(([origin, symbol]) => ({
      origin,
      symbol,
      options: origins.filter((found) => found.origin === origin),
    }))
    .filter(({ options }) => options.length);
  const named = ({ origin, symbol, options }) =>
    origin === "measured"
      ? symbol
      : `${symbol} ${options.map(({ option }) => optionName(option)).join(" · ")}`;
  const texts = groups.length
    ? [groups.map(named).join("  "), groups.map(({ symbol }) => symbol).join(" ")]
    : [];
  return texts.map((text) => ({
    text,
    fill: "raised",
    ink: "ink3",
    stroke: "line2",
    bold: false,
    yields: true,
  }));
}

/**
 * Sets `query` = {box} at the calling end of the links whose pool size is unknown, and adds the
 * boxes to `taken`.
 */
export function placeQueries(links, { taken, unit }) {
  for (const link of links.filter(({ origins }) => origins[0]?.origin === "unknown")) {
    link.query = firstFreeBox(link.route, DIAMETER * unit, DIAMETER * unit, taken);
    if (link.query) taken.push(link.query.box);
  }
}

/** The symbol of `origin` on a disc that fills `box`. */
export function drawOrigin(pen, origin, { x, y, width }) {
  pen.disc(x + width / 2, y + width / 2, width / 2, {
    fill: "raised",
    stroke: "line2",
    weight: width / 12,
  });
  pen.text(SYMBOLS[origin], x + width / 2, y + width * 0.79, {
    size: width * 0.8,
    colour: "ink2",
    align: "center",
  });
}
