// The legend entries of the MapReduce picture, for the marks that are visible.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { cross, hatch } from "../../marks/badge.js";
import { markEntry, swatch } from "../../marks/legend_entries.js";
import { isGone } from "../../marks/node.js";
import { CanvasPen } from "../../marks/pen.js";
import { TEXT_FROM, recordsPerDot } from "./flow_layout.js";
import { drawCorner } from "./gantt.js";
import { reducerColour } from "./labels.js";
import { estimatedEnd, parseAttempt } from "./tasks.js";

const entry = (words, draw) => ({ key: words, words, draw });

function reducerColours(context, x, y, theme) {
  for (const part of [0, 1, 2]) {
    context.fillStyle = reducerColour(theme, part);
    context.fillRect(x - 6 + 4 * part, y - 5, 4, 10);
  }
}

function dots(context, x, y, theme) {
  for (const left of [x - 6, x + 1])
    new CanvasPen(context, theme).rect(left, y - 2, 4, 4, reducerColour(theme, 0), 1, 2);
}

function repeated(context, x, y, theme) {
  swatch(() => theme.line2)(context, x, y, theme);
  drawCorner(context, { x: x - 6, y: y - 5, width: 12, height: 10 }, theme);
}

/** The marks of the data flow; see flow_state.js. */
export function flowEntries({ maps, reducers, failures }, layout) {
  const fetched = reducers.some(({ input }) => input?.records);
  const perDot = recordsPerDot(layout, reducers);
  return [
    failures.length > 0 && { ...markEntry("cut"), key: "unfetched", words: t("failed fetch") },
    maps.some(({ hasOutput }) => hasOutput) &&
      entry(
        t("key: value (+n more keys)"),
        swatch((theme) => `${reducerColour(theme, 0)}44`),
      ),
    [...layout.maps, ...layout.reducers].some(({ height }) => height < TEXT_FROM) &&
      entry(t("thin bar: one task")),
    fetched &&
      layout.reducers.some(({ height }) => height >= TEXT_FROM) &&
      entry(
        tn("dot: {count} record", "dot: {count} records", perDot, { count: number(perDot) }),
        dots,
      ),
  ];
}

/**
 * The marks of the Gantt chart. `ended` attempts have `gone` if their output is lost; `ills`: the
 * faults whose badges need explaining.
 */
export function ganttEntries({ ended, running, late }, ills) {
  const some = (how) => ended.some((attempt) => attempt.how === how && !attempt.late);
  const kinds = new Set([...ended, ...running].map(({ attempt }) => parseAttempt(attempt).kind));
  return [
    kinds.has("map") &&
      entry(
        t("m: map task"),
        swatch((theme) => theme.hues[0]),
      ),
    kinds.has("reduce") && entry(t("r: reduce task"), reducerColours),
    (late.size > 0 || ended.some((attempt) => attempt.late)) &&
      entry(
        t("straggler"),
        swatch((theme) => theme.unknown),
      ),
    ...ills.map(markEntry),
    some("failed") &&
      entry(t("failed attempt"), (context, x, y, theme) => cross(context, x, y, 4, theme.failed)),
    ended.some(({ gone }) => gone) &&
      entry(
        t("output lost"),
        swatch(null, (theme) => theme.failed, [3, 2]),
      ),
    (some("killed") || some("lost") || running.some(isGone)) &&
      entry(
        t("killed or lost"),
        swatch((theme) => `${theme.stopped}66`),
      ),
    running.some(({ phase }) => phase === "copy" || phase === "read") &&
      entry(t("fetching input"), (context, x, y, theme) =>
        hatch(context, { x: x - 6, y: y - 5, width: 12, height: 10 }, theme.ink2, 4),
      ),
    running.some(estimatedEnd) &&
      entry(
        t("estimated time left"),
        swatch(null, (theme) => theme.ink3, [3, 2]),
      ),
    [...ended, ...running].some(({ attempt }) => parseAttempt(attempt).nth > 0) &&
      entry(t("repeated attempt"), repeated),
  ];
}

/** The marks of a cluster that is too large for rows. */
export function squareEntries() {
  return [
    entry(
      t("worker running a map task"),
      swatch((theme) => theme.hues[0]),
    ),
    entry(
      t("worker running a reduce task"),
      swatch((theme) => theme.hues[2]),
    ),
  ];
}
