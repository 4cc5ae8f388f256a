// Draws the nodes, each with as much detail as its box allows, and the headings.

import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { cross } from "../../../marks/badge.js";
import { numberOf } from "../partitions.js";
import { lagText } from "./partition_panel.js";

const DOT = 7; // px between the dots of a heap
const ROW_SHARE = 0.87; // of DOT between its rows: sin 60°, as each dot rests between two others
const DOT_RADIUS = DOT * 0.43;
const HEAP_CAPTION = 46; // px above a heap, for the lag and its unit

export const roleTitle = (role) => (role === "controller" ? t("Controllers") : t("Brokers"));

/** `card`: see scene.js. `outline`: a colour if the node is selected or hovered. */
export function drawCard(brush, box, card, outline) {
  const { theme } = brush;
  const { node, tone } = card;
  const alarmed = tone === "bad" || tone === "warn";
  const fill =
    tone === "active" ? theme.accentSoft : brush.tint(card.lagging ? "bad" : tone, theme.raised);
  const stroke = alarmed ? brush.ink(tone) : tone === "active" ? theme.accent : theme.line2;
  const small = box.width < 16 || box.height < 14;
  brush.box(
    box,
    small
      ? { fill: stroke, radius: 2 }
      : {
          fill,
          stroke,
          dash: node.state !== "up",
          line: alarmed ? 1.5 : 1,
          radius: box.height < 30 ? 11 : 7,
        },
  );
  if (outline)
    brush.box(
      { x: box.x - 2, y: box.y - 2, width: box.width + 4, height: box.height + 4 },
      { stroke: outline, line: 2, radius: box.height < 30 ? 13 : 9 },
    );
  if (small) return;
  if (box.height < 30 || box.width < 70) drawChip(brush, box, card);
  else
    drawLines(
      brush,
      { ...box, y: box.y + (box.heap ?? 0), height: box.height - (box.heap ?? 0) },
      card,
    );
  if (box.heap) drawHeap(brush, { ...box, height: box.heap }, card.lag);
}

function drawChip(brush, box, { node, status, tone, lag, lagging }) {
  const y = box.y + box.height / 2;
  const down = node.state === "down";
  const name = { weight: 600, colour: brush.ink(tone || "strong") };
  const nameWidth = brush.width(node.id, 11, 600);
  const details = [
    tone ? status : lag === undefined ? status : lagText(lag),
    node.role === "broker" && !tone && status && t("coordinator"),
  ];
  const detail = details.find((text) => text && nameWidth + brush.width(text) + 18 <= box.width);
  if (detail) {
    brush.label(box.x + 7, y, node.id, name);
    return void brush.label(box.x + box.width - 7, y, detail, {
      align: "right",
      colour: brush.ink(lagging ? "bad" : tone),
    });
  }
  const shift = down && box.width >= 28 ? 5 : 0;
  const width = brush.label(
    box.x + box.width / 2 + shift,
    y,
    [node.id, String(numberOf(node.id))],
    { ...name, align: "center", room: box.width - 4 - 2 * shift, whole: true },
  );
  if (shift)
    cross(brush.context, box.x + (box.width - width) / 2 - 2, y, 3, brush.theme.failed, 1.6);
}

/** The name, then the status and lag, then as many further lines as fit. */
function drawLines(brush, box, { node, status, tone, lines, lag, lagging }) {
  const pad = box.width < 100 ? 4 : 8;
  const room = box.width - 2 * pad;
  const lagLine = lag !== undefined && { text: lagText(lag), tone: lagging ? "bad" : "strong" };
  const statusLine = status && { text: status, tone };
  const beside = [lagLine || statusLine].find(
    (line) => line && brush.width(node.id, 13, 700) + brush.width(line.text, 12, 600) + 6 <= room,
  );
  const rest = [statusLine, lagLine, ...lines].filter((line) => line && line !== beside);
  const step = box.height >= 66 ? 16 : 14;
  const most = Math.floor((box.height - 2) / step) - 1;
  const shown = rest.filter(({ minor }) => !minor || rest.length <= most).slice(0, most);
  const top = box.y + box.height / 2 - (shown.length * step) / 2;
  brush.label(box.x + pad, top, [node.id, String(numberOf(node.id))], {
    size: box.width >= 110 ? 13 : 11,
    weight: 700,
    room,
    colour: brush.theme.ink,
  });
  const style = (line) => ({ colour: brush.ink(line.tone), weight: line.tone ? 600 : 400 });
  if (beside)
    brush.label(box.x + box.width - pad, top, beside.text, {
      ...style(beside),
      size: 12,
      align: "right",
    });
  shown.forEach((line, nth) =>
    brush.label(box.x + pad, top + (nth + 1) * step, [line.text, line.brief], {
      ...style(line),
      room,
    }),
  );
}

/**
 * The shape of a heap for `lag` records in a box: {unit: records per dot, dots, base: the dots in
 * its lowest row}. Each row has one dot less than the row below, up to the tip or the top of the
 * box. The unit is the smallest round number with which the heap fits, and the base the narrowest.
 */
function planHeap({ width, height }, lag) {
  const widestBase = Math.floor((width - 14) / DOT);
  const mostRows = Math.floor((height - HEAP_CAPTION) / (DOT * ROW_SHARE));
  const capacityOf = (base) => {
    const rows = Math.min(mostRows, base);
    return rows * base - (rows * (rows - 1)) / 2;
  };
  const capacity = capacityOf(widestBase);
  const factors = [2, 2.5, 2]; // 1, 2, 5, 10, 20, ...
  let unit = 1;
  for (let step = 0; lag / unit > capacity; step += 1) unit *= factors[step % factors.length];
  const dots = Math.ceil(lag / unit);
  let base = 1;
  while (capacityOf(base) < dots) base += 1;
  return { unit, dots, base };
}

/** The lag as a heap of dots, below its number. */
function drawHeap(brush, { x, y, width, height }, lag) {
  const { failed } = brush.theme;
  const { unit, dots, base } = planHeap({ width, height }, lag);
  let remaining = dots;
  for (let row = 0; remaining > 0; row += 1) {
    const places = base - row;
    const count = Math.min(remaining, places);
    const firstPlaceX = x + width / 2 - ((places - 1) * DOT) / 2;
    // The top row may be short. It skips whole places, so that its dots still rest between others.
    const firstX = firstPlaceX + Math.floor((places - count) / 2) * DOT;
    const rowY = y + height - 2 - row * DOT * ROW_SHARE;
    for (let nth = 0; nth < count; nth += 1)
      brush.ring(firstX + nth * DOT, rowY, DOT_RADIUS, null, 0, failed);
    remaining -= count;
  }
  brush.label(x + width / 2, y + 18, number(lag), {
    align: "center",
    size: 20,
    weight: 700,
    room: width - 8,
    colour: failed,
  });
  brush.label(
    x + width / 2,
    y + 37,
    [
      t("records of lag, {count} per dot", { count: number(unit) }),
      t("{count} per dot", { count: number(unit) }),
    ],
    { align: "center", room: width - 8, colour: failed },
  );
}

export function drawHeadings(
  brush,
  { producers, consumers, groups, config },
  { labels, headings, body, area, boxes, panels },
) {
  for (const { role, x, y } of labels) brush.label(x, y, roleTitle(role), { align: "right" });
  if (!headings) return;
  const y =
    Math.min(
      panels[0]?.box.y ?? body.y,
      ...[producers[0], consumers[0]].filter(Boolean).map(({ node }) => boxes.get(node.id).y),
    ) - 11;
  const style = { size: 13, weight: 700, colour: brush.theme.ink };
  if (producers.length) brush.label(body.x, y, t("Producers"), style);
  const width = brush.label(area.x, y, t("Partition logs"), style) + 10;
  const { replication_factor: factor, min_insync_replicas: least } = config.topics;
  brush.label(
    area.x + width,
    y,
    t("replication factor {factor}, min ISR {least}", { factor, least: Math.min(least, factor) }),
    { room: area.width - width, whole: true, colour: brush.theme.ink3 },
  );
  if (!consumers.length) return;
  const { x } = boxes.get(consumers[0].node.id);
  const used = brush.label(x, y, t("Consumers"), style) + 8;
  const rebalancing = groups.some(({ phase }) => phase !== "Stable" && phase !== "Empty");
  if (rebalancing)
    brush.label(x + used, y, t("rebalancing"), {
      weight: 600,
      room: body.x + body.width - x - used,
      whole: true,
      colour: brush.ink("warn"),
    });
}
