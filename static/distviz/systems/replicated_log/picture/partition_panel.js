// Draws an expanded partition: a row for each replica on one offset axis, the high watermark, and
// the consumer group's offsets and lag.

import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { cross } from "../../../marks/badge.js";
import { axisOf, drawLog } from "./records.js";

const roleNames = () => ({ leader: t("Leader"), isr: "ISR", elr: "ELR", out: t("Out of sync") });
export const lagText = (lag) => t("lag {count}", { count: number(lag) });

/**
 * `panel`: see layout.js. `statuses`: node id -> its card in the scene.
 * `marked(id)`: the colour of a node's outline, if it has one.
 */
export function drawPanel(brush, panel, statuses, marked) {
  const { partition, box, rows, sizes } = panel;
  const { theme } = brush;
  const tone = partition.problems[0]?.tone;
  brush.box(box, {
    fill: theme.ground,
    stroke: tone ? brush.ink(tone) : theme.line,
    line: tone ? 1.5 : 1,
    radius: 8,
  });
  if (!rows.length) return drawTitle(brush, panel);
  const narrow = box.width < 480;
  const columns = narrow ? { name: 59, role: 70 } : { name: 70, role: 84 };
  const left = rows[0].x + columns.name + columns.role + 5;
  const axis = axisOf(
    partition,
    left,
    rows[0].x + rows[0].width - left - 4,
    Math.max(19, Math.min(narrow ? 20 : 32, sizes.row - 1)),
  );
  partition.copies.forEach((copy, nth) => {
    drawReplica(brush, rows[nth], copy, columns, statuses.get(copy.node.id));
    drawRecords(brush, axis, rows[nth], copy, partition, nth === 0 || copy.role === "leader");
    if (marked(copy.node.id))
      brush.box(
        { ...rows[nth], x: rows[nth].x - 3, width: columns.name + columns.role + 6 },
        { stroke: marked(copy.node.id), line: 1.5, radius: 5 },
      );
  });
  const bottom = rows.at(-1).y + sizes.row;
  brush.rect(
    axis.at(partition.mark) - 1,
    rows[0].y - (sizes.axis ? sizes.axis - 2 : 1),
    2.5,
    bottom - rows[0].y + (sizes.axis || 2),
    theme.ink,
  );
  drawTitle(brush, panel);
  if (sizes.axis) drawOffsets(brush, axis, rows[0].y - sizes.axis / 2, partition.mark, rows[0].x);
  if (partition.slowest)
    drawProgress(brush, axis, { x: box.x + 6, y: bottom + 1, height: sizes.foot }, partition);
}

function drawTitle(
  brush,
  { partition: { name, problems, groups, lag, lagging, mark }, box, sizes },
) {
  const y = box.y + sizes.head / 2 + 1;
  const style = { size: sizes.axis ? 13 : 12, weight: 700, colour: brush.theme.ink };
  let x = box.x + 9;
  if (box.width >= 480 || sizes.note) x += brush.label(x, y, t("Partition"), style) + 4;
  x += brush.label(x, y, name, style) + 10;
  let right = box.x + box.width - 9;
  if (groups.length)
    right -=
      brush.label(right, y, lagText(lag), {
        ...style,
        weight: lagging ? 700 : 500,
        align: "right",
        colour: brush.ink(lagging ? "bad" : ""),
      }) + 10;
  const [problem] = problems;
  if (!sizes.axis && (!problem || sizes.note))
    brush.label(right, y, t("high watermark {offset}", { offset: number(mark) }), {
      align: "right",
      room: right - x,
      whole: true,
    });
  if (!problem) return;
  const words = { weight: 600, colour: brush.ink(problem.tone) };
  if (sizes.note)
    return drawWrapped(
      brush,
      problem,
      { x: box.x + 9, y: box.y + sizes.head, width: box.width - 18, height: sizes.note },
      words,
    );
  const size =
    [13, 12].find(
      (option) => option <= style.size && brush.width(problem.text, option, 600) <= right - x,
    ) ?? 11;
  brush.label(x, y, [problem.text, problem.text.split(/[:：]/)[0], problem.brief], {
    ...words,
    size,
    room: right - x,
  });
}

/** A problem on one or two lines, broken between words or, in Chinese, between characters. */
function drawWrapped(brush, { text, brief }, { x, y, width, height }, style) {
  if (height < 26)
    return void brush.label(x, y + 5, [text, text.split(/[:：]/)[0], brief], {
      ...style,
      room: width,
    });
  const words = text.match(/[\u3000-\uffff]|[^\s\u3000-\uffff]+\s*|\s+/g);
  let count = words.length;
  while (count > 1 && brush.width(words.slice(0, count).join(""), 11, style.weight) > width)
    count -= 1;
  [words.slice(0, count), words.slice(count)].forEach((line, nth) =>
    brush.label(x, y + 5 + 14 * nth, line.join("").trim(), { ...style, room: width }),
  );
}

/** The pill shows the replica's role, or why its broker is not running. */
function drawReplica(brush, row, { node, role }, columns, { status }) {
  const { theme } = brush;
  const y = row.y + row.height / 2;
  const stopped = node.state !== "up";
  const leads = role === "leader";
  brush.label(row.x, y, [node.id, node.id.replace(/\D+/, "")], {
    room: columns.name,
    size: columns.name > 60 ? 12 : 11,
    weight: leads ? 600 : 400,
    colour: stopped ? theme.failed : leads ? theme.ink : theme.ink2,
  });
  const height = Math.min(20, row.height - 1);
  const pill = { x: row.x + columns.name, y: y - height / 2, width: columns.role, height };
  if (!stopped) return drawRole(brush, pill, role);
  brush.box(pill, { fill: theme.failedSoft, stroke: theme.failed, radius: 10 });
  const text = role === "out" || role === "isr" ? status : roleNames()[role];
  const crossed = text !== status;
  if (crossed) cross(brush.context, pill.x + 11, y, 3, theme.failed, 1.6);
  brush.label(pill.x + pill.width / 2 + (crossed ? 5 : 0), y, text, {
    align: "center",
    room: pill.width - 4,
    weight: 600,
    colour: theme.failed,
  });
}

export function drawRole(brush, pill, role) {
  const { ink, ink2, ink3, surface, unknown, unknownSoft } = brush.theme;
  const look = {
    leader: { fill: ink, colour: surface },
    isr: { fill: surface, stroke: ink3, colour: ink2 },
    elr: { fill: surface, stroke: unknown, dash: true, colour: unknown },
    out: { fill: unknownSoft, stroke: unknown, colour: unknown },
  }[role];
  brush.box(pill, { ...look, radius: 10 });
  brush.label(pill.x + pill.width / 2, pill.y + pill.height / 2, roleNames()[role], {
    align: "center",
    room: pill.width - 2,
    weight: role === "leader" ? 700 : 400,
    colour: look.colour,
  });
}

function drawRecords(brush, axis, row, copy, { mark, end, head, problems }, labelled) {
  const inset = row.height >= 20 ? 2 : 1;
  const band = { y: row.y + inset, height: row.height - 2 * inset };
  const y = row.y + row.height / 2;
  if (!axis.broken)
    brush.rect(axis.left, band.y, axis.right - axis.left, band.height, brush.theme.sunken, 1, 3);
  else if (copy.end >= axis.split)
    brush.label(axis.cells - 6, y, "//", { align: "center", colour: brush.theme.ink3 });
  drawLog(brush, axis, band, copy.spans, mark, labelled);
  // The gap is labelled on the wider side of the high watermark's line.
  const [from, line, to] = [copy.end, Math.max(copy.end, mark), end].map((offset) =>
    axis.at(offset),
  );
  const gaps = [
    [from, Math.min(line, axis.historyEnd)],
    [Math.max(from, axis.cells), line],
    [Math.max(line, axis.cells), to],
  ];
  const [left, right] = gaps.sort((a, b) => b[1] - b[0] - (a[1] - a[0]))[0];
  if (copy.end >= end || right - left < 60) return;
  const count = number(end - copy.end);
  const tone =
    copy.role === "isr" && !problems.some(({ blocker }) => blocker === copy.node) ? "" : "warn";
  brush.box(
    { ...band, x: left + 3, width: right - left - 6 },
    { fill: brush.tint(tone, null), radius: 3 },
  );
  brush.label(
    (left + right) / 2,
    y,
    [head && t("{count} behind the leader", { count }), t("{count} behind", { count })],
    {
      align: "center",
      room: right - left - 8,
      whole: true,
      weight: tone ? 600 : 400,
      colour: brush.ink(tone),
    },
  );
}

/** The high watermark is labelled beside its line; the other labels take what space is left. */
function drawOffsets(brush, axis, y, mark, least) {
  const line = axis.at(mark);
  const text = t("high watermark {offset}", { offset: number(mark) });
  const width = brush.width(text, 11, 600);
  const from = line - 5 - width >= least ? line - 5 - width : line + 6;
  brush.label(from, y, text, { weight: 600, colour: brush.theme.ink });
  const taken = [
    [from, from + width],
    [line, line],
  ];
  const ticks = [
    [axis.left, t("offset {offset}", { offset: number(axis.start) })],
    ...(axis.broken ? [[axis.cells + 1, number(axis.split)]] : []),
  ];
  for (const [x, label] of ticks) {
    const right = x + brush.width(label);
    if (right > axis.right || taken.some(([low, high]) => x < high + 6 && right > low - 6))
      continue;
    brush.label(x, y, label, { colour: brush.theme.ink3 });
    taken.push([x, right]);
  }
}

/**
 * The lag as a bar up to the high watermark, and markers for the committed offset and the position.
 */
function drawProgress(
  brush,
  axis,
  { x: least, y, height },
  { slowest, groups, mark, lagging, skipped },
) {
  const { theme } = brush;
  const colour = theme.accent;
  const { committed, position, readers, lag } = slowest;
  if (lag > 0)
    brush.rect(
      axis.at(mark - lag),
      y + 1,
      Math.max(2, axis.at(mark) - axis.at(mark - lag)),
      4,
      lagging ? theme.failed : colour,
      lagging ? 1 : 0.5,
    );
  if (skipped)
    brush.box(
      {
        x: axis.at(skipped.from),
        y: y - 1,
        width: Math.max(4, axis.at(skipped.to) - axis.at(skipped.from)),
        height: 7,
      },
      { fill: theme.failedSoft, stroke: theme.failed, radius: 0 },
    );
  const top = y + (height >= 24 ? 8 : 5);
  const markers = [
    readers.length > 0 && {
      x: axis.at(position),
      filled: false,
      texts: [t("position {offset}", { offset: number(position) })],
    },
    committed !== undefined && {
      x: axis.at(committed),
      filled: true,
      texts: [
        t("committed offset {offset}", { offset: number(committed) }),
        t("committed {offset}", { offset: number(committed) }),
      ],
    },
  ].filter(Boolean);
  for (const marker of markers) brush.marker(marker.x, top, marker.filled, colour);
  markers.sort((a, b) => b.x - a.x);
  let left = (markers.at(-1)?.x ?? axis.left) - 10;
  markers.forEach(({ x, texts }, nth) => {
    const width = brush.width(texts[0]);
    // the marker on the right has its label next to it if it fits
    const beside = nth === 0 && (markers.length > 1 || !markers[0].filled);
    if (beside && x + 10 + width <= axis.right) brush.label(x + 10, top + 6, texts, { colour });
    else if (beside && x - left - 30 >= width)
      brush.label(x - 10, top + 6, texts, { colour, align: "right" });
    else
      left -=
        brush.label(left, top + 6, texts, {
          colour,
          align: "right",
          room: left - least,
          whole: true,
        }) + 10;
  });
  if (groups.length > 1)
    brush.label(least + 3, top + 6, slowest.group, {
      room: left - least - 3,
      whole: true,
      weight: 600,
    });
}
