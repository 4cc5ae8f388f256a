// The tier names and legends of the edge map. The legends count the devices per symbol.

import { enlarged, roundRect } from "../../lib/canvas.js";
import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { AWAITED } from "./ages.js";
import { PLACES, sum } from "./fleet.js";
import { colourOf, drawTaskTier, drawSymbol } from "./devices.js";
import { ageText, placeText, waveText } from "./format.js";
import { fitted, widthOf } from "./sites.js";

const LEGEND_LINE = 18;

/** Shades alternate tiers and labels each. */
export function drawBands(pen, { bands, width, scale, cloud, region, sites, fields }) {
  const { theme } = pen;
  const names = [t("Cloud"), t("Region"), t("Edge"), t("Devices")];
  [cloud, region, sites[0], fields[0]].forEach((box, tier) => {
    if (tier % 2 === 0) pen.rect(0, bands[tier].y, width, bands[tier].height, theme.ground, 0.75);
    pen.text(11 * scale, box.y + box.height / 2, names[tier], {
      size: 12.5 * scale,
      weight: 620,
      colour: theme.ink3,
    });
  });
}

/**
 * A legend is {title, short: a short title, rows: [{words, count, colour, sign or place}], all: the
 * total of the counts}. A row that is `apart` counts devices that the other rows count too.
 */
export function ageLegend(fleet, { grades }, bounds, theme) {
  const words = [...bounds.map((bound) => `≤ ${ageText(bound)}`), `> ${ageText(bounds.at(-1))}`];
  const rows = words.map((text, grade) => ({
    words: text,
    count: grades[grade],
    colour: colourOf(grade, theme),
    sign: { grade },
  }));
  const more = [
    {
      words: t("no reading yet"),
      count: grades[AWAITED],
      colour: theme.stopped,
      sign: { grade: AWAITED },
    },
    {
      words: t("hollow: not connected"),
      count: fleet.all - fleet.connected,
      sign: { grade: 0, hollow: true },
      apart: true,
    },
  ];
  return {
    title: t("Devices by data age"),
    short: t("Data age"),
    rows: [...rows, ...more.filter(({ count }) => count > 0)],
    all: fleet.all,
  };
}

/** The legend of the rollout if there is one, else that of tasks; null without either. */
export function secondLegend(fleet, theme) {
  const { rollout } = fleet.cloud.fields;
  if (rollout || fleet.updated || fleet.broken) {
    const counts = { ...fleet, updated: Math.max(0, fleet.updated - fleet.broken) };
    const row = (update, words, colour) => ({
      words,
      count: counts[update],
      colour,
      sign: { grade: 0, update },
    });
    const rows = [
      row("installing", t("installing"), theme.hues[2]),
      row("updated", t("updated"), theme.hues[2]),
      row("broken", t("broken"), theme.ink),
    ];
    return {
      title: rollout ? t("Firmware {version}", { version: rollout.version }) : t("Firmware"),
      rows,
      all: fleet.all,
      rollout,
    };
  }
  const rows = PLACES.map((place) => ({
    words: placeText(place),
    count: sum(fleet.devices, ({ fields }) => Number(fields.place === place)),
    colour: theme.hues[7],
    place,
  }));
  return rows.some(({ count }) => count > 0)
    ? { title: t("Where the last task ran"), rows, all: fleet.devices.length }
    : null;
}

function drawMark(pen, x, y, { sign, place }) {
  if (place) drawTaskTier(pen, x, y, 7, place);
  else drawSymbol(pen.context, x, y, 15, sign, pen.theme);
}

/** A legend as a card, with a bar and a count per symbol. */
export function drawPanel(pen, box, { title, rows, all, rollout }, scale) {
  const { context, theme } = pen;
  enlarged(context, { ...box, scale }, ({ x, y, width, height }) => {
    const head = rollout ? 60 : 28;
    const step = Math.min(20, (height - head - 6) / rows.length);
    roundRect(context, x + 0.5, y + 0.5, width - 1, head + 6 + step * rows.length, 9);
    Object.assign(context, { fillStyle: theme.raised, strokeStyle: theme.line, lineWidth: 1 });
    context.fill();
    context.stroke();
    pen.text(x + 11, y + 16, fitted(pen, title, width - 22, 12.5, 650), {
      size: 12.5,
      weight: 650,
      colour: theme.ink,
    });
    if (rollout) drawWaves(pen, { x: x + 11, y: y + 28, width: width - 22 }, rollout);
    const from =
      x +
      39 +
      Math.max(
        ...rows.filter(({ apart }) => !apart).map(({ words }) => widthOf(pen, words, 12, 450)),
      );
    const room = x + width - 18 - widthOf(pen, number(all), 12, 650) - from;
    rows.forEach((row, nth) => {
      const line = y + head + (nth + 0.5) * step;
      drawMark(pen, x + 18, line, row);
      pen.text(x + 31, line, row.words, { size: 12, weight: 450, colour: theme.ink2 });
      if (row.apart) return void drawApart(pen, { x, y: line, width, step }, row, all);
      if (room > 10) pen.rect(from, line - 4, room, 8, theme.sunken, 1, 3);
      if (room > 10 && row.count)
        pen.rect(from, line - 4, Math.max(2, (room * row.count) / all), 8, row.colour, 1, 3);
      pen.text(x + width - 11, line, number(row.count), {
        size: 12,
        weight: row.count ? 650 : 450,
        colour: row.count ? theme.ink : theme.ink3,
        align: "right",
      });
    });
  });
}

/** The count of a row that is not part of the total, below a rule. */
function drawApart(pen, { x, y, width, step }, { words, count }, all) {
  const room = width - 48 - widthOf(pen, words, 12, 450);
  const share = t("{done} of {all}", { done: number(count), all: number(all) });
  const text = widthOf(pen, share, 12, 650) <= room ? share : number(count);
  pen.line(x + 11, y - step / 2, x + width - 11, y - step / 2, pen.theme.line2);
  pen.text(x + width - 11, y, text, {
    size: 12,
    weight: 650,
    colour: pen.theme.ink,
    align: "right",
  });
}

/** One segment per wave, filled up to the rollout's progress. */
function drawWaves(pen, { x, y, width }, rollout) {
  const { theme } = pen;
  const { wave, waves, phase } = rollout;
  const step = (width + 3) / waves;
  const colour = phase === "halted" ? theme.failed : theme.hues[2];
  for (let nth = 1; nth <= waves; nth += 1)
    pen.rect(
      x + (nth - 1) * step,
      y,
      Math.max(1, step - 3),
      8,
      nth > wave ? theme.sunken : nth === wave ? colour : theme.hues[2],
      1,
      3,
    );
  pen.text(x, y + 20, waveText(rollout), { size: 12, weight: 650, colour });
}

/**
 * The legends as inline text, for pictures too small for cards.
 * Entries that do not fit are omitted.
 */
export function drawInlineLegends(pen, { x, y, width, height }, ages, other) {
  const { theme } = pen;
  let [left, line] = [x, y + LEGEND_LINE / 2];
  const rows = [
    { words: ages.short },
    ...ages.rows.slice(0, 4),
    ...(other?.rows ?? []),
    ...ages.rows.slice(4),
  ];
  for (const row of rows) {
    const mark = row.sign || row.place ? 17 : 0;
    const look = { size: 11, weight: mark ? 450 : 650, colour: theme.ink2 };
    const length = mark + widthOf(pen, row.words, look.size, look.weight);
    if (left + length > x + width) [left, line] = [x, line + LEGEND_LINE];
    if (line > y + height) return;
    if (mark) drawMark(pen, left + 7, line, row);
    pen.text(left + mark, line + 0.5, row.words, look);
    left += length + 8;
  }
}
