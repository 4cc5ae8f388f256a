// Draws a job's data: the input splits, the output of each map task, the grouped input of each
// reducer, and the output files.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { DOT_PITCH, TEXT_FROM, recordsPerDot } from "./flow_layout.js";
import {
  alarmColour,
  chip,
  drawCard,
  excerpt,
  firstFitting,
  reducerColour,
  wrapped,
} from "./labels.js";
import { chipValue, errorText, groupTexts, keyText, recordCount, valueText } from "./records.js";

const PAD = 6;
const LEADING = 3; // px between lines of text
const TWO_LINES_FROM = 33; // px of a map task's height
const FEW_LINES = 4; // a card with no more may have two columns

/** `layout`: see flow_layout.js; `state`: see flow_state.js. */
export function drawFlow(pen, layout, state) {
  const { input, map, reduce, output } = layout.columns;
  drawHeadings(pen, layout, state);
  state.maps.forEach((task, split) => {
    const row = layout.maps[split];
    if (input) drawInput(pen, { ...input, ...row }, task);
    drawMap(pen, { ...map, ...row }, task, state.job, !input);
  });
  const most = Math.max(1, ...state.reducers.map((reducer) => reducer.input?.records ?? 0));
  const perDot = recordsPerDot(layout, state.reducers);
  state.reducers.forEach((reducer, part) => {
    const row = layout.reducers[part];
    if (output || !reducer.output)
      drawReducer(pen, { ...reduce, ...row }, reducer, state.job, { most, perDot });
    if (output) drawArrow(pen, output.x - 12, row, reducer.output);
    if (output || reducer.output)
      drawOutput(pen, { ...(output ?? reduce), ...row }, reducer, state.job);
  });
}

function drawHeadings(pen, { columns, headingY }, { combiner }) {
  const map = combiner ? [t("Map and combine"), t("Map")] : [t("Map, no combiner"), t("Map")];
  const titles = {
    input: [t("Input splits")],
    map: columns.input
      ? map
      : [...map.map((title) => t("Input → {step}", { step: title })), t("Map")],
    shuffle: [t("Shuffle")],
    reduce: columns.output
      ? [t("Reduce: values by key"), t("Reduce")]
      : [t("Reduce → Output"), t("Reduce")],
    output: [t("Output files")],
  };
  for (const [name, column] of Object.entries(columns)) {
    if (!column) continue;
    const centred = name === "shuffle";
    const title = firstFitting(pen, titles[name], column.width + (centred ? 0 : -4), 12, 650);
    pen.text(column.x + (centred ? column.width / 2 : 0), headingY, title, {
      size: 12,
      weight: 650,
      colour: pen.theme.ink,
      align: centred ? "center" : "left",
    });
  }
}

function drawArrow(pen, x, { y, height }, active) {
  if (height >= TEXT_FROM)
    pen.poly(
      [x + 2, y + height / 2 - 4, x + 8, y + height / 2, x + 2, y + height / 2 + 4],
      active ? pen.theme.ink3 : pen.theme.line2,
    );
}

/** A split's text, or the record that crashed its task. */
function drawInput(pen, box, { input, crash, tone }) {
  const { theme } = pen;
  const crashed = crash && tone === "bad";
  pen.rect(box.x, box.y, box.width, box.height, crashed ? theme.failedSoft : theme.sunken, 1, 4);
  drawArrow(pen, box.x + box.width + 2, box, tone !== "idle");
  if (box.height < TEXT_FROM) return;

  const size = box.height > 50 ? 13 : 11;
  const pitch = size + LEADING;
  const text = (crashed ? crash.text : input.text) || t("(empty)");
  const mostLines = Math.max(1, Math.floor((box.height - 4) / pitch));
  const lines = wrapped(pen, text, box.width - 2 * PAD, mostLines, size);
  const look = { size, colour: crashed ? theme.failed : theme.ink2 };
  const middle = box.y + box.height / 2;
  lines.forEach((line, nth) => {
    const offset = (nth - (lines.length - 1) / 2) * pitch;
    pen.text(box.x + PAD, middle + offset + 0.5, line, look);
  });
}

/** A map task in a row that is too low for text. */
function drawMapBar(pen, { x, y, width, height }, tone) {
  const { theme } = pen;
  const usual = tone === "idle" ? theme.line : theme.hues[0];
  const alpha = tone === "running" ? 0.35 : 0.8;
  pen.rect(x, y, width, height, alarmColour(theme, tone) ?? usual, alpha, 2);
}

/**
 * A map task: its name and a caption, with its data on a second line. In a card of one line, the
 * data takes the caption's place unless the task is in trouble.
 * `withInput`: the splits have no column, so the data is the split until the task has output.
 */
function drawMap(pen, box, task, job, withInput) {
  const { theme } = pen;
  const { name, tone, hasOutput } = task;
  if (box.height < TEXT_FROM) return void drawMapBar(pen, box, tone);
  drawCard(pen, box, tone, tone === "running" ? theme.hues[0] : theme.line2);

  const alarm = alarmColour(theme, tone);
  const size = box.height > 50 && box.width > 200 ? 13 : 11;
  const hasData = hasOutput || withInput;
  const twoLines = hasData && box.height >= TWO_LINES_FROM;
  const middle = box.y + box.height / 2;
  const offset = twoLines ? 0.68 * size : 0;
  const left = box.x + PAD;
  const longNameExtra = name.length > 3 ? 7 : 0;
  const afterName = left + pen.width("m00", size, 650) + 4 + longNameExtra;
  const caption = { x: afterName, y: middle - offset + 0.5, right: box.x + box.width - 4, size };
  const data = { ...caption, x: twoLines ? left : afterName, y: middle + offset + 0.5 };
  const hasCaption = twoLines || alarm || !hasData;

  pen.text(left, caption.y, name, { size, weight: 650, colour: alarm ?? theme.hues[0] });
  if (hasOutput) drawPairs(pen, data, task.output, job);
  else if (withInput && (twoLines || !alarm)) drawSplitExcerpt(pen, data, task.input);
  if (!hasCaption) return;
  if (hasOutput && withInput) drawSplitExcerpt(pen, caption, task.input);
  else drawMapStatus(pen, caption, task, alarm);
}

function drawSplitExcerpt(pen, { x, y, right, size }, { text }) {
  pen.text(x, y, excerpt(pen, text, right - x, size), { size, colour: pen.theme.ink2 });
}

/** The longest status that fits, with the number of records once there is output. */
function drawMapStatus(pen, { x, y, right, size }, { status, hasOutput, output }, alarm) {
  let texts = status;
  if (hasOutput) {
    const records = recordCount(output.sizes.reduce((sum, count) => sum + count, 0));
    texts = [...status.map((text) => `${text} · ${records}`), records];
  }
  const look = { size, weight: alarm ? 650 : 400, colour: alarm ?? pen.theme.ink3 };
  pen.text(x, y, firstFitting(pen, texts, right - x, size, look.weight), look);
}

/** As many chips as fit, and the number of keys left out. */
function drawPairs(pen, { x, y, right, size }, { groups, keys }, job) {
  const quiet = { size, colour: pen.theme.ink3 };
  if (!keys) return void pen.text(x, y, t("no output"), quiet);
  let [left, count] = [x, 0];
  for (const group of groups) {
    const room =
      right - left - (count + 1 < keys ? pen.width(`+${number(keys - count - 1)}`, size) + 3 : 0);
    const pair = (value) =>
      chip(
        pen,
        keyText(group.key),
        value,
        reducerColour(pen.theme, group.reducer),
        size,
        count ? Infinity : room,
      );
    const fitting = [pair(chipValue(job, group)), ...(count ? [] : [pair("")])].find(
      ({ width }) => width <= room,
    );
    if (!fitting) break;
    fitting.draw(left, y);
    [left, count] = [left + fitting.width + 3, count + 1];
  }
  if (count < keys) pen.text(left, y + 0.5, `+${number(keys - count)}`, quiet);
}

/** The text lines of a card: {size, count, y(nth), left, width}. */
function linesIn(box) {
  const size = box.height > 80 && box.width > 150 ? 12.5 : 11;
  const step = size + LEADING;
  const count = Math.max(1, Math.floor((box.height - 6) / step));
  const top =
    count === 1 ? box.y + box.height / 2 - (box.height > 18 ? 1 : 0) : box.y + 2 + step / 2;
  return {
    size,
    count,
    y: (nth) => top + nth * step + 0.5,
    left: box.x + PAD,
    width: box.width - 2 * PAD,
  };
}

function drawReducer(pen, box, { name, part, tone, status, input }, job, { most, perDot }) {
  const { theme } = pen;
  const [colour, alarm] = [reducerColour(theme, part), alarmColour(theme, tone)];
  const share = (input?.records ?? 0) / most;
  if (box.height < TEXT_FROM) {
    pen.rect(box.x, box.y, box.width, box.height, theme.sunken, 1, 2);
    return void pen.rect(box.x, box.y, box.width * share, box.height, alarm ?? colour, 0.8, 2);
  }
  drawCard(pen, box, tone, colour);
  const lines = linesIn(box);
  const thick = box.height - lines.count * (lines.size + LEADING) > 8 ? 4 : 2;
  const dots = Math.ceil((input?.records ?? 0) / perDot);
  for (let nth = 0; nth < dots; nth += 1)
    pen.rect(
      lines.left + nth * DOT_PITCH,
      box.y + box.height - 1.5 * thick - 1,
      thick,
      thick,
      colour,
      1,
      thick / 2,
    );
  const rows = (input?.groups ?? []).map((group) => ({
    key: keyText(group.key),
    texts: groupTexts(job, group),
  }));
  const counted =
    input && status.slice(0, 2).map((text) => `${text} · ${recordCount(input.records)}`);
  drawTitled(pen, lines, {
    name,
    colour,
    alarm,
    status: counted && !alarm ? [...counted, ...status] : status,
    rows,
    all: input?.keys ?? 0,
  });
}

function drawOutput(pen, box, { part, output }, job) {
  const { theme } = pen;
  const colour = reducerColour(theme, part);
  const isWrong = output?.errors > 0;
  if (box.height < TEXT_FROM) {
    const written = isWrong ? theme.failed : colour;
    return void pen.rect(
      box.x,
      box.y,
      box.width,
      box.height,
      output ? written : theme.sunken,
      0.8,
      2,
    );
  }
  const name = t("file {number}", { number: part });
  if (!output) {
    const status = [t("not written yet"), t("empty")];
    drawCard(pen, box, "idle", colour);
    drawTitled(pen, linesIn(box), { name, colour: theme.ink3, status, rows: [], all: 0 });
    return;
  }
  drawCard(pen, box, isWrong ? "bad" : "done", colour);
  drawTitled(pen, linesIn(box), {
    name,
    colour,
    alarm: isWrong && theme.failed,
    status: outputStatus(output),
    rows: output.rows.map((row) => describeOutputRow(row, job, theme)),
    all: output.records,
  });
}

/** The status of an output file, longest text first. */
function outputStatus({ errors, records, rows }) {
  if (!errors) return [recordCount(records)];
  const hasDuplicate = rows.some(({ error }) => error === "duplicate");
  return [hasDuplicate ? t("written twice") : t("wrong result"), t("wrong")];
}

/** A row for `drawRow`. Only the first of its texts, the longest, names an error. */
function describeOutputRow(row, job, theme) {
  const value = row.value === null ? "–" : valueText(job, row.value, 4);
  const error = errorText(job, row);
  const texts = error ? [`${value} (${error})`, value] : [value];
  if (Array.isArray(row.value)) {
    const ellipsis = row.value.length > 1 ? ", …" : "";
    texts.push(valueText(job, row.value, 1), `${row.value[0]}${ellipsis}`);
  }
  return { key: keyText(row.key), texts, alarm: error && theme.failed, error };
}

/**
 * A title with its status, then as many of `rows` as fit. `all`: how many rows exist, which may be
 * more than are given. A card of one line shows its first row instead of a status that is no alarm.
 */
function drawTitled(pen, lines, { name, colour, alarm, status, rows, all }) {
  const { size, count, y, left, width } = lines;
  const indent = pen.width(name, size, 650) + 6;
  pen.text(left, y(0), name, { size, weight: 650, colour: alarm || colour });
  const isRowInTitle = count === 1 && rows.length > 0 && !alarm;
  if (isRowInTitle) return void drawRow(pen, left + indent, y(0), width - indent, size, rows[0]);
  const look = { size: 11, weight: alarm ? 650 : 400, colour: alarm || pen.theme.ink3 };
  const statusText = firstFitting(pen, status, width - indent, look.size, look.weight);
  pen.text(left + indent, y(0), statusText, look);
  drawRows(pen, lines, { rows, all, alarm });
}

/**
 * The rows below a title. A line that is left over counts the rows that are not shown, or else
 * names the first error for which its own row had no room.
 */
function drawRows(pen, lines, { rows, all, alarm }) {
  const { size, count, y, left, width } = lines;
  const { columns, shown } = chooseRows(pen, lines, rows, all);
  let omittedError = null;
  shown.forEach((row, nth) => {
    const x = left + ((nth % columns) * width) / columns;
    const line = 1 + Math.floor(nth / columns);
    const isShortened = drawRow(pen, x, y(line), width / columns, size, row) > 0;
    if (isShortened) omittedError ||= row.error;
  });

  const freeLine = 1 + Math.ceil(shown.length / columns);
  if (freeLine >= count) return;
  const more = all - shown.length;
  if (more > 0) {
    const text = t("and {count} more", { count: number(more) });
    pen.text(left, y(freeLine), text, { colour: pen.theme.ink3 });
  } else if (omittedError) {
    const text = firstFitting(pen, [omittedError], width, size, 650);
    pen.text(left, y(freeLine), text, { size, weight: 650, colour: alarm });
  }
}

/**
 * {columns, shown: the rows that fit}. A card of few lines uses all of them for rows, in two
 * columns if every row is short. A taller one keeps its last line to count what is left out.
 */
function chooseRows(pen, { size, count, width }, rows, all) {
  const belowTitle = count - 1;
  if (count > FEW_LINES) {
    const allFit = all <= Math.min(rows.length, belowTitle);
    return { columns: 1, shown: rows.slice(0, allFit ? belowTitle : belowTitle - 1) };
  }
  const isShort = ({ key, texts }) => pen.width(`${key}: ${texts[0]}`, size, 600) < width / 2 - 4;
  const columns = rows.every(isShort) ? 2 : 1;
  return { columns, shown: rows.slice(0, columns * belowTitle) };
}

/**
 * "key: value", with the longest text that leaves room for the key. Returns the index of that text.
 */
function drawRow(pen, x, y, width, size, { key, texts, alarm }) {
  const needed = Math.min(pen.width(key, size, 600), width * 0.55);
  const value = firstFitting(
    pen,
    texts.map((text) => `: ${text}`),
    width - needed,
    size,
  );
  const shown = excerpt(pen, key, width - pen.width(value, size) + 0.5, size, 600);
  pen.text(x, y, shown, { size, weight: 600, colour: alarm || pen.theme.ink });
  pen.text(x + pen.width(shown, size, 600), y, value, { size, colour: alarm || pen.theme.ink });
  return texts.indexOf(value.slice(2));
}
