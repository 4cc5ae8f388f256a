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

function drawInput(pen, box, { input, crash, tone }) {
  const { theme } = pen;
  const bad = crash && tone === "bad";
  pen.rect(box.x, box.y, box.width, box.height, bad ? theme.failedSoft : theme.sunken, 1, 4);
  drawArrow(pen, box.x + box.width + 2, box, tone !== "idle");
  if (box.height < TEXT_FROM) return;
  const size = box.height > 50 ? 13 : 11;
  const lines = wrapped(
    pen,
    (bad ? crash.text : input.text) || t("(empty)"),
    box.width - 2 * PAD,
    Math.max(1, Math.floor((box.height - 4) / (size + 3))),
    size,
  );
  lines.forEach((line, nth) => {
    pen.text(
      box.x + PAD,
      box.y + box.height / 2 + (nth - (lines.length - 1) / 2) * (size + 3) + 0.5,
      line,
      { size, colour: bad ? theme.failed : theme.ink2 },
    );
  });
}

/** `withInput`: the row shows its split until it has output. */
function drawMap(pen, box, task, job, withInput) {
  const { theme } = pen;
  const { name, tone, status, hasOutput, output } = task;
  const alarm = alarmColour(theme, tone);
  if (box.height < TEXT_FROM)
    return void pen.rect(
      box.x,
      box.y,
      box.width,
      box.height,
      alarm ?? (tone === "idle" ? theme.line : theme.hues[0]),
      tone === "running" ? 0.35 : 0.8,
      2,
    );
  drawCard(pen, box, tone, tone === "running" ? theme.hues[0] : theme.line2);
  const size = box.height > 50 && box.width > 200 ? 13 : 11;
  const two = box.height >= 33 && (hasOutput || withInput);
  const [first, second] = (two ? [-0.68, 0.68] : [0, 0]).map(
    (lines) => box.y + box.height / 2 + lines * size + 0.5,
  );
  const [left, right] = [
    box.x + PAD + pen.width("m00", size, 650) + 4 + (name.length > 3 ? 7 : 0),
    box.x + box.width - 4,
  ];
  pen.text(box.x + PAD, first, name, { size, weight: 650, colour: alarm ?? theme.hues[0] });
  const data = { x: two ? box.x + PAD : left, y: second, right, size };
  if (hasOutput) drawPairs(pen, data, output, job);
  else if (withInput && (two || !alarm))
    pen.text(data.x, second, excerpt(pen, task.input.text, right - data.x, size), {
      size,
      colour: theme.ink2,
    });
  if (!two && !alarm && (hasOutput || withInput)) return;
  if (hasOutput && withInput)
    return void pen.text(left, first, excerpt(pen, task.input.text, right - left, size), {
      size,
      colour: theme.ink2,
    });
  const records = hasOutput && recordCount(output.sizes.reduce((sum, count) => sum + count, 0));
  const texts = records ? [...status.map((text) => `${text} · ${records}`), records] : status;
  const look = { size, weight: alarm ? 650 : 400, colour: alarm ?? theme.ink3 };
  pen.text(left, first, firstFitting(pen, texts, right - left, size, look.weight), look);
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
  const step = size + 3;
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
  const thick = box.height - lines.count * (lines.size + 3) > 8 ? 4 : 2;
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
  if (box.height < TEXT_FROM)
    return void pen.rect(
      box.x,
      box.y,
      box.width,
      box.height,
      !output ? theme.sunken : output.errors ? theme.failed : colour,
      0.8,
      2,
    );
  const name = t("file {number}", { number: part });
  drawCard(pen, box, !output ? "idle" : output.errors ? "bad" : "done", colour);
  if (!output)
    return void drawTitled(pen, linesIn(box), {
      name,
      colour: theme.ink3,
      status: [t("not written yet"), t("empty")],
      rows: [],
      all: 0,
    });
  const rows = output.rows.map((row) => {
    const [value, error] = [
      row.value === null ? "–" : valueText(job, row.value, 4),
      errorText(job, row),
    ];
    const short = Array.isArray(row.value)
      ? [valueText(job, row.value, 1), `${row.value[0]}${row.value.length > 1 ? ", …" : ""}`]
      : [];
    return {
      key: keyText(row.key),
      texts: error ? [`${value} (${error})`, value, ...short] : [value, ...short],
      alarm: error && theme.failed,
      error,
    };
  });
  const twice = output.rows.some(({ error }) => error === "duplicate");
  const status = !output.errors
    ? [recordCount(output.records)]
    : twice
      ? [t("written twice"), t("wrong")]
      : [t("wrong result"), t("wrong")];
  drawTitled(pen, linesIn(box), {
    name,
    colour,
    alarm: output.errors > 0 && theme.failed,
    status,
    rows,
    all: output.records,
  });
}

/**
 * A title with its status, then a line for each of `rows` that fits, of `all`.
 * A card of one line shows its first row instead of a status that is no alarm.
 */
function drawTitled(pen, lines, { name, colour, alarm, status, rows, all }) {
  const { size, count, y, left, width } = lines;
  const indent = pen.width(name, size, 650) + 6;
  pen.text(left, y(0), name, { size, weight: 650, colour: alarm || colour });
  if (count === 1 && rows.length && !alarm)
    return void drawRow(pen, left + indent, y(0), width - indent, size, rows[0]);
  const look = { size: 11, weight: alarm ? 650 : 400, colour: alarm || pen.theme.ink3 };
  pen.text(
    left + indent,
    y(0),
    firstFitting(pen, status, width - indent, look.size, look.weight),
    look,
  );
  const across =
    count <= 4 &&
    rows.every(({ key, texts }) => pen.width(`${key}: ${texts[0]}`, size, 600) < width / 2 - 4)
      ? 2
      : 1;
  const shown = rows.slice(
    0,
    across * (count > 4 && all > Math.min(rows.length, count - 1) ? count - 2 : count - 1),
  );
  const unexplained = shown.filter(
    (row, nth) =>
      drawRow(
        pen,
        left + ((nth % across) * width) / across,
        y(1 + Math.floor(nth / across)),
        width / across,
        size,
        row,
      ) > 0 && row.error,
  );
  const next = 1 + Math.ceil(shown.length / across);
  if (next >= count) return;
  const more = all - shown.length;
  if (more > 0)
    pen.text(left, y(next), t("and {count} more", { count: number(more) }), {
      colour: pen.theme.ink3,
    });
  else if (unexplained.length)
    pen.text(left, y(next), firstFitting(pen, [unexplained[0].error], width, size, 650), {
      size,
      weight: 650,
      colour: alarm,
    });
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
