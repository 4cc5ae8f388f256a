// An Experiment as its views need it: which axis is the load, which is compared, and the cell at a place of the grid.

import { quantity } from "../lib/format.js";
import { t } from "../lib/text.js";
import { marksOf } from "./line_styles.js";
import { measuresOf } from "./measures.js";

/** {axes, compared, load, across, rest, cellAt(at), title(axis, index), setting(axis, index), cells, measures, studied}.
 *  studied: whether the measures are the system's own metrics, and not those of requests under load.
 *  compared: index of the axis whose values are told apart by lines; load: of the axis along x; rest: those between. null where there is none.
 *  reported(number): a cell's row in the report's table; resultOf(number): its entry in the column "result".
 *  marks: how the line of each compared value is drawn. ranking: the evidence of the finding that ranks, if there is one.
 *  ranked: the axis whose values are listed in tables; unranked: the others. rowsAt(place): [{index, cell, title}] along it, best first. */
export function modelOf(experiment) {
  const { axes, cells } = experiment;
  const byPlace = new Map(cells.map((cell) => [cell.at.join(), cell]));
  const studied = Boolean(experiment.metrics);
  const load = studied ? besideAxis(axes, experiment.compared) : xAxis(axes);
  const compared = studied ? experiment.compared : comparedAxis(axes, experiment.answer?.compared, load);
  const [{ columns, rows }] = experiment.report.tables;
  const result = columns.findIndex(({ key }) => key === "result");
  const reported = new Map(rows.map((row) => [row.cells.at(-1).value, row.cells]));
  const rank = columns.findIndex(({ key }) => key === "rank");
  const ranked = experiment.answer?.compared ?? compared;
  const order = new Map([...reported.keys()].map((number, index) => [number, index]));
  const rowsAt = (place) => (ranked === null ? [{ index: null, cell: byPlace.get(place.join()), title: t("all") }]
    : axes[ranked].values.map((value, index) => ({ index, cell: byPlace.get(with_(place, ranked, index).join()), title: labelOf(axes[ranked], value) })))
    .filter(({ cell }) => cell).sort((a, b) => order.get(a.cell.number) - order.get(b.cell.number));
  return {
    ranking: experiment.report.findings.find(({ evidence }) => evidence.verdict)?.evidence ?? null, rankOf: (number) => reported.get(number)?.[rank],
    ranked, unranked: axes.map((axis, index) => index).filter((index) => index !== ranked), rowsAt,
    reported: (number) => reported.get(number) ?? [], resultOf: (number) => reported.get(number)?.[result],
    axes, cells, load, compared, sizing: experiment.sizing, studied, measures: measuresOf(experiment.report),
    rest: axes.map((axis, index) => index).filter((index) => index !== load && index !== compared),
    cellAt: (at) => byPlace.get(at.join()) ?? null,
    title: (axis, index) => labelOf(axes[axis], axes[axis].values[index]),
    setting: (axis, index) => axes[axis].values[index].setting ?? labelOf(axes[axis], axes[axis].values[index]),
    marks: marksOf(compared === null ? [""] : axes[compared].values.map((_, index) => strategyOn(axes[compared], index))),
    byNumber: new Map(cells.map((cell) => [cell.number, cell])),
  };
}

/** The name of the strategy that value `index` of an axis sets; "" if it sets none. */
export function strategyOn({ path, values }, index) {
  const { value } = values[index];
  return path === "strategy" || path === "strategy.name" ? value?.name ?? value : "";
}

/** What a value is called where it stands alone: a number with its unit. */
function labelOf({ unit }, { value, label }) {
  return typeof value === "number" ? quantity(label, unit) : label;
}

/** The axis along x: the load, else the longest one of numbers. */
function xAxis(axes) {
  const numeric = axes.map((axis, index) => index).filter((index) => axes[index].values.every(({ value }) => typeof value === "number") && axes[index].values.length > 1);
  if (numeric.length === 0) return null;
  return numeric.find((index) => axes[index].load) ?? numeric.sort((a, b) => axes[b].values.length - axes[a].values.length)[0];
}

/** The axis along x where metrics are studied: one of numbers before one of choices, and the compared one where there is no other. */
function besideAxis(axes, compared) {
  const others = axes.map((axis, index) => index).filter((index) => index !== compared && axes[index].values.length > 1);
  return others.find((index) => isScale(axes[index])) ?? others[0] ?? compared;
}

/** Whether the values of an axis are numbers that stand for themselves, so that they can lie on a scale. */
export function isScale({ values }) {
  return values.every(({ value, label }) => typeof value === "number" && /^[-+\d.,e]+$/.test(label));
}

function comparedAxis(axes, said, load) {
  if (said !== null && said !== undefined && said !== load) return said;
  const other = axes.findIndex((axis, index) => index !== load);
  return other < 0 ? null : other;
}

/** The lines of a chart at `fixed` (a place for each axis; those of load and compared are ignored). */
export function linesOf(model, fixed, measure, answer) {
  const { axes, compared, load } = model;
  const scaled = !model.studied || isScale(axes[load]);
  const places = compared === null || (compared === load && scaled) ? [null] : axes[compared].values.map((value, index) => index);
  return places.map((place) => {
    const at = fixed.map((index, axis) => (axis === compared ? place : index));
    const own = (index) => compared !== load || place === null || place === index; // choices that stand side by side are a point each
    const points = axes[load].values.map(({ value }, index) => own(index) && pointOf(model.cellAt(with_(at, load, index)), scaled ? value : index, measure)).filter(Boolean).sort((a, b) => a.x - b.x);
    const said = answer?.loads?.find((one) => one.axis === load && one.at.every((index, axis) => axis === load || index === at[axis]));
    return {
      key: place ?? 0, title: place === null ? "" : model.setting(compared, place), mark: model.marks[place ?? 0], points, said: said ?? null,
      knee: points.find(({ x, y }) => y !== null && x === said?.knee) ?? null, last: points.find(({ x, y }) => y !== null && x === (said?.largest_met === undefined ? said?.largest_served : said.largest_met)) ?? null,
    };
  });
}

function with_(list, index, value) {
  return list.map((one, place) => (place === index ? value : one));
}

function pointOf(cell, x, measure) {
  if (!cell) return null;
  const est = measure.of(cell);
  const unstable = cell.stable === false;
  const y = est && !(unstable && measure.latency) ? est.mean : null;
  const half = y === null ? null : est.half;
  return { x, y, low: half === null ? null : y - half, high: half === null ? null : y + half, est, unstable: unstable && y === null, unserved: isFlawed(cell), broken: cell.broken, cell: cell.number };
}

/** Whether a cell's numbers come with a flaw: it is over the error limit, or a seed violated an invariant. */
export function isFlawed(cell) {
  return (cell.stable === true && cell.served === false) || cell.broken > 0;
}

/** Where the tables begin: the point of the headline, else the current load of a proxy's scenario, else the largest load that most of what is compared serves. */
export function firstPlace(model) {
  const { axes, load, compared } = model;
  if (model.ranking) return model.byNumber.get(model.ranking.cell).at;
  const fixed = axes.map(() => 0);
  if (load === null) return fixed;
  const current = axes[load].values.findIndex((value) => value.current);
  if (current >= 0) return with_(fixed, load, current);
  const rows = compared === null ? [0] : axes[compared].values.map((value, index) => index);
  const served = axes[load].values.map((value, index) => rows.filter((row) => model.cellAt(fixed.map((one, axis) => (axis === load ? index : axis === compared ? row : one)))?.served).length);
  const most = Math.max(...served);
  fixed[load] = Math.max(0, served.lastIndexOf(most));
  return fixed;
}

/** The news of a poll laid over what is known: cells by their number. */
export function merged(before, news) {
  const cells = new Map(before.cells.map((cell) => [cell.number, cell]));
  for (const cell of news.cells) cells.set(cell.number, cell);
  return { ...news, cells: [...cells.values()].sort((a, b) => a.number - b.number) };
}
