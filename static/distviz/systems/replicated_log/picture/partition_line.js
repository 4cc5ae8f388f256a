// Draws a partition that is not expanded: a line with its leader's log, or a tile in the colour
// of its health.

import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { lagText } from "./partition_panel.js";
import { axisOf, drawLog } from "./records.js";

/** `largest`: the highest lag of any partition, which fills a lag bar. */
export function drawLine(brush, { partition, box }, largest) {
  const { theme } = brush;
  const {
    name,
    problems: [problem],
    groups,
    lag,
    lagging,
    isr,
    replicas,
  } = partition;
  const tone = problem?.tone ?? (lagging ? "bad" : "");
  if (box.width < 44 || box.height < 12)
    return brush.box(box, { fill: tone ? brush.ink(tone) : theme.line2, radius: 2 });
  brush.box(box, { fill: brush.tint(tone, theme.ground), radius: 4 });
  const y = box.y + box.height / 2;
  const right = box.x + box.width - (box.width < 200 ? 4 : 9);
  const left = box.x + (box.width < 200 ? 4 : 9);
  const size = box.height >= 19 && box.width >= 480 ? 12 : 11;
  const named = Math.max(
    40,
    brush.label(left, y, name, {
      size,
      weight: 600,
      room: right - left,
      colour: brush.ink(tone || "strong"),
    }) + 4,
  );
  const lagWidth = groups.length ? 68 : 0;
  const lagStyle = {
    size,
    align: "right",
    weight: lagging ? 700 : 400,
    colour: brush.ink(lagging ? "bad" : ""),
  };
  const state = { size, weight: tone ? 600 : 400, colour: brush.ink(tone), whole: true };
  if (box.width < 250) {
    const room = right - left - named;
    return void (problem && !lagging
      ? brush.label(right, y, problem.brief, { ...state, align: "right", room })
      : groups.length && brush.label(right, y, lagText(lag), { ...lagStyle, room, whole: true }));
  }
  if (groups.length) brush.label(right, y, lagText(lag), lagStyle);
  const bar = groups.length && box.width >= 480 ? box.width * 0.17 : 0;
  const stateLeft = right - lagWidth - bar - 104;
  brush.label(
    stateLeft,
    y,
    problem?.brief ??
      t("{count} of {all} in sync", { count: number(isr.length), all: number(replicas.length) }),
    { ...state, room: 102 },
  );
  if (bar && lag > 0)
    brush.rect(
      right - lagWidth - bar,
      y - 2,
      Math.max(1, ((bar - 8) * lag) / largest),
      4,
      lagging ? theme.failed : theme.accent,
      lagging ? 1 : 0.5,
    );
  const height = Math.min(10, box.height - 4);
  drawLeaderLog(
    brush,
    partition,
    { x: left + named + 4, y: y - height / 2, width: stateLeft - left - named - 14, height },
    !tone,
  );
}

/** A `healthy` log is mostly pale history, so that those in trouble stand out. */
function drawLeaderLog(brush, partition, { x, y, width, height }, healthy) {
  const axis = axisOf(partition, x, width, 12, healthy ? 0.9 : undefined);
  drawLog(
    brush,
    axis,
    { y, height },
    (partition.head ?? partition.copies[0])?.spans ?? [],
    partition.mark,
    false,
  );
  brush.rect(axis.at(partition.mark) - 0.5, y - 1, 2, height + 1, brush.theme.ink);
}

/** The tooltip of a partition, or of one of its replicas. */
export function partitionText({ name, leader, epoch, isr, elr, end, mark, lag }, copy) {
  if (copy)
    return t("{node}: log end offset {end}, its own high watermark {mark}", {
      node: copy.node.id,
      end: number(copy.end),
      mark: number(copy.mark),
    });
  const values = {
    name,
    leader,
    epoch: number(epoch),
    isr: isr.join(t(", ")) || t("none"),
    elr: elr.join(t(", ")),
    end: number(end),
    mark: number(mark),
    lag: number(lag),
  };
  const parts = [
    leader === null
      ? t("{name}: no leader", values)
      : t("{name}: leader is broker {leader}, epoch {epoch}", values),
    t("ISR: {isr}", values),
    elr.length && t("ELR: {elr}", values),
    t("log end offset {end}, high watermark {mark}", values),
    lag > 0 && t("consumer lag {lag}", values),
  ];
  return parts.filter(Boolean).join(t("; "));
}
