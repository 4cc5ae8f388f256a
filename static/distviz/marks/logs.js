// Draws logs side by side, one row each. An entry is a cell in the hue of its term or ballot:
// filled when committed, and dashed until it is on disk. A snapshot's range is hatched, and a
// column in which entries differ is marked.

import { fitText, roundRect, textWidth } from "../lib/canvas.js";
import { number } from "../lib/format.js";
import { t } from "../lib/text.js";
import { differAt, entryAt, isGap, isStored } from "../trace/logs.js";
import { hueOf, isBallot } from "../trace/hue.js";
import { cross, hatch } from "./badge.js";
import { statusOf } from "./fields.js";
import { hueColour } from "./hue.js";
import { isGone } from "./node.js";
import { ballotText, shortId, valueText } from "./value.js";
import { plainWord } from "./field_labels.js";
import { hueEntry, shortNameEntry, swatch } from "./legend_entries.js";

const TWO_LINES = 32; // minimum row height in px for both the term and the command

/**
 * Draws `logs` (trace/logs.js) into `area`.
 * `columns`: from `placed` in layouts/logs.js; `hues`: see marks/fields.js; `marked`:
 * ids of highlighted nodes; `faulty`: ids of leaders that are deposed or otherwise at fault;
 * `painted`: an initially empty Map that caches what is on the canvas, because drawing text is
 * slow; `valueWords`: a written value in words. Returns the legend entries of what is shown.
 */
export function drawLogs(
  context,
  area,
  logs,
  columns,
  { hues, marked, faulty = [], painted, valueWords },
  theme,
) {
  const view = {
    area,
    columns: columns.map((column) => ({
      ...column,
      differs: column.index !== undefined && differAt(logs, column.index),
    })),
    hues,
    theme,
    faulty,
    painted,
    valueWords,
  };
  if (isNew(painted, "columns", [logs.length, ...columns.map(({ x }) => x)])) {
    painted.clear();
    isNew(painted, "columns", [logs.length, ...columns.map(({ x }) => x)]);
    context.clearRect(area.x - 4, area.y, area.width + 8, area.height);
    Object.assign(context, {
      font: `450 11px ${theme.font}`,
      fillStyle: theme.ink3,
      textAlign: "left",
      textBaseline: "middle",
    });
    context.fillText(t("log index"), area.x + 5, area.y + area.head / 2);
  }
  context.textBaseline = "middle";
  view.columns.forEach((column, nth) => {
    const { x, width, index, from, until, differs } = column;
    if (isNew(painted, `head ${nth}`, [index, from, until, differs]))
      drawHead(context, column, cleared(context, x, area.y, width, area.head), view);
  });
  logs.forEach((log, nth) => drawLog(context, log, nth, marked.includes(log.node.id), view));
  context.textAlign = "left";
  return legendOf(logs, view);
}

/**
 * Records `parts` under `name` and returns whether they differ from what was painted there before.
 */
function isNew(painted, name, parts) {
  const before = painted.get(name);
  if (before?.length === parts.length && before.every((part, index) => part === parts[index]))
    return false;
  painted.set(name, parts);
  return true;
}

function cleared(context, x, y, width, height) {
  context.clearRect(x, y, width, height);
  return { x, y, width, height };
}

function drawLog(context, log, nth, marked, view) {
  const { area, columns, hues, painted } = view;
  const { node, compacted, last } = log;
  const y = area.y + area.head + nth * area.row;
  const gone = isGone(node);
  const leads = !gone && Boolean(statusOf(node.fields, hues)?.leads);
  const faulty = view.faulty.includes(node.id);
  if (isNew(painted, `name ${nth}`, [node.id, gone, leads, faulty, marked])) {
    cleared(context, area.x - 4, y, area.label + 2, area.row);
    painted.set(`short ${nth}`, drawName(context, y, node, { gone, leads, faulty, marked }, view));
  }
  context.globalAlpha = gone ? 0.6 : 1;
  context.lineCap = "butt"; // cross() leaves round caps
  const over = columns.filter(({ index = Infinity, from = index }) => from <= compacted);
  if (isNew(painted, `snapshot ${nth}`, [compacted, over.length, over.at(-1)?.until, gone])) {
    cleared(context, area.x + area.label - 2, y, area.width - area.label + 4, area.row);
    columns.forEach((_, index) =>
      [`${nth} ${index}`, `text ${nth} ${index}`].forEach((name) => painted.delete(name)),
    );
    if (over.length) drawSnapshot(context, y, compacted, over, view);
  }
  columns.forEach(({ x, width, index, from, until, differs }, position) => {
    const box = [x, y, width, area.row];
    if ((until ?? index) <= compacted) return; // covered by the snapshot
    if (index === undefined) {
      const goesOn = last >= from && compacted < until;
      // the snapshot covers the first half
      const middle = x + width * (compacted >= from ? 0.75 : 0.5);
      if (isNew(painted, `${nth} ${position}`, [goesOn]))
        dots(context, cleared(context, middle - 10, y, 20, area.row), goesOn, view.theme);
    } else {
      const found = entryAt(log, index);
      const full = !found?.voted && index <= log.committed;
      const stored = found !== null && isStored(log, index);
      const look = { full, stored, differs, gap: isGap(log, index) };
      if (isNew(painted, `${nth} ${position}`, [index, found?.entry, ...Object.values(look)])) {
        painted.set(
          `text ${nth} ${position}`,
          drawCell(context, cleared(context, ...box), found, look, view),
        );
      }
    }
  });
  context.globalAlpha = 1;
}

/** The background of a column in which entries differ. */
function drawDiffering(context, { x, y, width, height }, theme) {
  context.fillStyle = theme.failedSoft;
  context.fillRect(x, y, width - 1, height);
}

/** A column header: the index, marked if entries differ, or the number of elided entries. */
function drawHead(context, { index, from, until, differs }, box, { theme }) {
  const { x, y, width, height } = box;
  if (differs) drawDiffering(context, box, theme);
  context.textAlign = "center";
  context.font = `${differs ? 700 : 500} ${Math.max(11, Math.min(15, height * 0.55))}px ${theme.font}`;
  context.fillStyle = differs ? theme.failed : theme.ink3;
  const left = number(until - from + 1);
  const text =
    index === undefined
      ? [t("{count} omitted", { count: left }), t("{count} more", { count: left }), "…"]
      : differs
        ? [`≠ ${index}`, "≠"]
        : [String(index), ""];
  context.fillText(
    text.find((option) => textWidth(context, option) <= width - 2) ?? text.at(-1),
    x + width / 2,
    y + height / 2,
  );
}

/**
 * The node's name; a leader's is on a badge, which is hollow and red if it is `faulty`.
 * Returns whether it was abbreviated.
 */
function drawName(context, y, node, { gone, leads, faulty, marked }, { area, theme }) {
  const { x, row, label } = area;
  const size = Math.max(11, Math.min(17, row * 0.45));
  const box = [x, y + 2, label - 6, row - 4];
  if (leads) {
    roundRect(context, ...box, 5);
    context.fillStyle = faulty ? theme.failedSoft : theme.accent;
    context.fill();
    if (faulty) Object.assign(context, { strokeStyle: theme.failed, lineWidth: 1.5 }).stroke();
  }
  if (marked) {
    roundRect(context, ...box, 5);
    context.strokeStyle = theme.focus;
    context.lineWidth = 2;
    context.stroke();
  }
  const from = x + 5 + (gone ? size * 0.9 : 0);
  if (gone) cross(context, x + 4 + size * 0.3, y + row / 2, size * 0.3, theme.ink2);
  context.font = `${leads ? 700 : 600} ${size}px ${theme.font}`;
  context.textAlign = "left";
  context.fillStyle = faulty ? theme.failed : leads ? theme.ground : gone ? theme.ink2 : theme.ink;
  const room = x + label - 8 - from;
  const short = textWidth(context, node.id) > room;
  context.fillText(
    short ? fitText(context, shortId(node.id), room) : node.id,
    from,
    y + row / 2 + 0.5,
  );
  return short;
}

/**
 * One hatched bar over all columns that a snapshot covers, and over half of a gap in which it ends.
 */
function drawSnapshot(context, y, compacted, over, { area, theme }) {
  const end = over.at(-1);
  const until = end.x + (compacted < end.until ? end.width / 2 : end.width);
  const box = { x: over[0].x, y: y + 3, width: until - over[0].x - 3, height: area.row - 6 };
  roundRect(context, box.x, box.y, box.width, box.height, 4);
  context.fillStyle = theme.sunken;
  context.fill();
  hatch(context, box, theme.line2, 6);
  roundRect(context, box.x, box.y, box.width, box.height, 4);
  context.strokeStyle = theme.ink3;
  context.lineWidth = 1;
  context.stroke();
  context.font = `600 ${Math.max(11, Math.min(14, area.row * 0.4))}px ${theme.font}`;
  const words = [
    t("snapshot up to {index}", { index: compacted }),
    t("snapshot"),
    `≤ ${compacted}`,
  ].find((text) => textWidth(context, text) <= box.width - 10);
  if (!words) return;
  const wide = textWidth(context, words) + 8;
  context.fillStyle = theme.sunken;
  context.fillRect(box.x + (box.width - wide) / 2, box.y + 1, wide, box.height - 2);
  context.textAlign = "center";
  context.fillStyle = theme.ink2;
  context.fillText(words, box.x + box.width / 2, y + area.row / 2 + 0.5);
}

function drawSnapshotSample(context, x, y, theme) {
  hatch(context, { x: x - 5, y: y - 5, width: 10, height: 10 }, theme.line2, 4);
  swatch(null, () => theme.ink3)(context, x, y, theme);
}

/** An ellipsis where entries are elided. */
function dots(context, { x, y, width, height }, goesOn, theme) {
  context.fillStyle = theme.ink3;
  for (const away of goesOn ? [-7, 0, 7] : []) {
    context.beginPath();
    context.arc(x + width / 2 + away, y + height / 2, 2, 0, 2 * Math.PI);
    context.fill();
  }
}

/** The cell of a log at one index, which may be empty. Returns the text of its command. */
function drawCell(
  context,
  place,
  found,
  { full, stored, differs, gap },
  { hues, theme, valueWords },
) {
  if (differs) drawDiffering(context, place, theme);
  if (gap) drawGap(context, place, theme);
  if (!found) return "";
  const { entry, command } = found;
  const box = { x: place.x, y: place.y + 2, width: place.width - 3, height: place.height - 4 };
  const colour = hueColour(theme, hueOf(entry, hues));
  const alpha = context.globalAlpha;
  roundRect(context, box.x + 1, box.y + 1, box.width - 2, box.height - 2, 4);
  context.fillStyle = colour;
  context.globalAlpha = full ? alpha : 0.14 * alpha;
  context.fill();
  context.globalAlpha = alpha;
  context.strokeStyle = colour;
  context.lineWidth = 2;
  if (!stored) context.setLineDash([3, 3]);
  context.stroke();
  context.setLineDash([]);
  context.fillStyle = full ? theme.ground : theme.ink;
  context.textAlign = "center";
  const term = termText(entry, hues);
  const what = commandText(command, valueWords);
  const two = box.height + 4 >= TWO_LINES;
  const small = box.height * 0.3;
  if (!term && two && typeof command.value === "string") {
    write(context, box, 0.3, 500, small, [`${command.key} =`], theme);
    return write(context, box, 0.72, 500, small, [valueWords(command.value), "…"], theme);
  }
  if (!term) return write(context, box, 0.52, 500, small, what, theme);
  write(
    context,
    box,
    two ? 0.34 : 0.52,
    700,
    Math.min(20, box.height * (two ? 0.46 : 0.6)),
    [term, term.split(".")[0]],
    theme,
  );
  return two ? write(context, box, 0.74, 500, small, what, theme) : "";
}

function drawGap(context, { x, y, width, height }, theme) {
  const box = { x: x + 1, y: y + 3, width: width - 5, height: height - 6 };
  hatch(context, box, theme.unknown, 4);
  roundRect(context, box.x, box.y, box.width, box.height, 2);
  Object.assign(context, { strokeStyle: theme.unknown, lineWidth: 1.5 }).stroke();
}

/**
 * Writes the first of `texts` (longest first) that fits, in a smaller font if needed,
 * and returns it.
 */
function write(context, { x, y, width, height }, at, weight, size, texts, theme) {
  const fits = (text) =>
    [size, Math.min(size, 14), 11].some((px) => {
      context.font = `${weight} ${Math.max(11, px)}px ${theme.font}`;
      return textWidth(context, text) <= width - (width < 32 ? 5 : 7);
    });
  const text = texts.find(fits) ?? "–";
  context.fillText(text, x + width / 2, y + height * at + 0.5);
  return text;
}

/** An entry's term or ballot, or "" if it has none. */
function termText(entry, { names }) {
  const value = entry[names.find((name) => name in entry)];
  return value === undefined || value === null
    ? ""
    : isBallot(value)
      ? ballotText(value)
      : String(value.number ?? value);
}

/**
 * Labels for a command, longest first: "x=3", "x".
 * A command without a key is labelled with its name.
 */
function commandText({ f, key, value }, valueWords) {
  if (typeof key !== "string") return [plainWord(f ?? "")];
  return typeof value === "string"
    ? [`${key}=${valueWords(value)}`, t("write {key}", { key }), `${key}=`]
    : [t("read {key}", { key }), `${key}?`];
}

function legendOf(logs, { area, columns, hues, painted }) {
  const cells = logs.flatMap((log) =>
    columns
      .filter(({ index }) => index > log.compacted && entryAt(log, index))
      .map(({ index }) => ({ log, index, ...entryAt(log, index) })),
  );
  const isFull = ({ log, index, voted }) => !voted && index <= log.committed;
  const termed = ({ entry }) => termText(entry, hues) !== "";
  const abbreviated = [...painted.values()].some(
    (text) => typeof text === "string" && /[=?]$/.test(text),
  );
  const grey = (theme) => theme.ink3;
  return [
    cells.some(termed) && {
      ...hueEntry(hues.names[0]),
      words: t("colour, number: {name}", { name: plainWord(hues.names[0]) }),
    },
    cells.some(isFull) && { key: "committed", words: t("committed"), draw: swatch(grey) },
    !cells.every(isFull) && {
      key: "uncommitted",
      words: t("not committed"),
      draw: swatch(null, grey),
    },
    cells.some(({ log, index }) => !isStored(log, index)) && {
      key: "unsynced entry",
      words: t("not yet on disk"),
      draw: swatch(null, grey, [2, 2]),
    },
    logs.some(({ compacted }) => compacted > 0) && {
      key: "snapshot",
      words: t("snapshot"),
      draw: drawSnapshotSample,
    },
    logs.some((log) => columns.some(({ index }) => isGap(log, index))) && {
      key: "gap",
      words: t("missing entry"),
      draw: (context, x, y, theme) =>
        drawGap(context, { x: x - 7, y: y - 8, width: 16, height: 16 }, theme),
    },
    columns.some(({ differs }) => differs) && {
      key: "differs",
      words: t("≠ logs diverge"),
      draw: swatch((theme) => theme.failedSoft),
    },
    cells.some(({ command }) => command.f === "no-op") &&
      area.cell < 48 &&
      cells.some((cell) => area.row >= TWO_LINES || !termed(cell)) && {
        key: "no-op",
        words: t("–: no-op"),
      },
    abbreviated && { key: "commands", words: t("x= write, x? read") },
    ...logs.filter((_, nth) => painted.get(`short ${nth}`)).map(({ node }) => shortNameEntry(node)),
  ].filter(Boolean);
}

/** The tooltip of an entry: its content and commit status. */
export function entryWords(log, index) {
  const found = index > log.compacted ? entryAt(log, index) : null;
  const name = { node: log.node.id, index };
  if (!found)
    return index <= log.compacted
      ? t("{node}: entry {index} is in the snapshot", name)
      : t("{node} has no entry {index}", name);
  const state = found.voted
    ? t("accepted, not decided")
    : index <= log.committed
      ? t("committed")
      : t("not committed");
  return `${t("{node}, entry {index}", name)}: ${valueText(found.entry)} (${state})`;
}

/** A one-sentence description of a log for screen readers. */
export function logWords({ node, compacted, last, list, committed }) {
  const decided = Math.min(
    committed,
    Array.isArray(list) ? last : Math.max(compacted, ...Object.keys(list).map(Number)),
  );
  const text = t("{node}: last entry {last}, committed up to {committed}", {
    node: node.id,
    last,
    committed: decided,
  });
  return compacted ? `${text}${t(", ")}${t("snapshot up to {index}", { index: compacted })}` : text;
}
