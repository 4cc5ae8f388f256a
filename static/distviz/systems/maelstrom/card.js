// Draws the nodes of a test: cards with reported state and the last lines of standard error, and
// chips for clients.

import { fitText, roundRect, textWidth } from "../../lib/canvas.js";
import { t } from "../../lib/text.js";
import { hatch } from "../../marks/badge.js";
import { badges, condition } from "../../marks/node.js";
import { SERVICE } from "./cluster.js";
import { plainText } from "./program_text.js";

const ROLE_FIELDS = ["role", "state", "status"];
const MAX_CHARACTERS = 100;
const MIN_TABLE_PX = 64;
const LOG_LINE = 15;

/** Whether a node reports that it is the leader. */
export function isLeader({ state, fields }) {
  return (
    state !== "down" &&
    ROLE_FIELDS.some(
      (name) => typeof fields[name] === "string" && fields[name].toLowerCase() === "leader",
    )
  );
}

/** Whether a card has room for larger text, and for a hint. */
export function isLargeCard({ width, height }) {
  return width >= 170 && height >= 90;
}

/** How many lines of standard error a card of this size can show at most. */
export function logRoom({ width, height }) {
  return width < 110 ? 0 : Math.max(0, Math.floor((height - 36) / LOG_LINE));
}

/**
 * `view`: {node, ills, selected, hovered, failed: its error ended the test, lines: of standard
 * error, hint: shown if it has no state}
 */
export function drawCard(context, box, view, theme) {
  const isLarge = isLargeCard(box);
  const head = Math.min(box.height, isLarge ? 30 : box.height >= 56 ? 24 : 19);
  const hasBody = box.height - head >= 14 && box.width >= 44;
  drawFrame(context, box, hasBody ? head : box.height, view, theme);
  const inset = box.width < 70 ? 4 : isLarge ? 11 : 8;
  const inner = { x: box.x + inset, width: box.width - 2 * inset };
  Object.assign(context, { textAlign: "left", textBaseline: "middle" });
  drawHead(
    context,
    { ...inner, y: box.y + (hasBody ? head : box.height) / 2 + 0.5 },
    isLarge ? 16 : box.width < 44 ? 10 : 13,
    view,
    theme,
  );
  const body = {
    ...inner,
    y: box.y + head + (isLarge ? 3 : 0),
    height: box.height - head - (isLarge ? 8 : 1),
  };
  if (hasBody) drawBody(context, body, isLarge, view, theme);
  drawSelection(context, box, 8, view, theme);
}

/** A client, which is filled while it waits for a reply. */
export function drawClient(context, box, view, theme) {
  const { x, y, width, height } = box;
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, height / 2);
  const [fill, edge, ink] = view.waiting
    ? [theme.unknown, theme.unknown, theme.surface]
    : [theme.sunken, theme.line2, theme.ink2];
  Object.assign(context, { fillStyle: fill, strokeStyle: edge, lineWidth: 1 }).fill();
  context.stroke();
  drawSelection(context, box, height / 2, view, theme);
  if (width < 24) return;
  Object.assign(context, {
    font: `500 11px ${theme.font}`,
    fillStyle: ink,
    textAlign: "center",
    textBaseline: "middle",
  });
  context.fillText(view.node.id, x + width / 2, y + height / 2 + 0.5);
  context.textAlign = "left";
}

function drawFrame(context, box, head, { node, ills, failed }, theme) {
  const outline = () =>
    roundRect(
      context,
      box.x + 0.5,
      box.y + 0.5,
      box.width - 1,
      box.height - 1,
      box.height < 30 ? 4 : 8,
    );
  outline();
  context.fillStyle = failed
    ? theme.failedSoft
    : node.state === "down"
      ? theme.stoppedSoft
      : node.role === SERVICE
        ? theme.sunken
        : theme.raised;
  context.fill();
  context.save();
  context.clip();
  if (node.state === "paused") hatch(context, box, theme.line, 7);
  if (isLeader(node))
    Object.assign(context, { fillStyle: theme.accent }).fillRect(box.x, box.y, box.width, head);
  context.restore();
  outline();
  context.strokeStyle = failed
    ? theme.failed
    : node.state !== "up"
      ? theme.stopped
      : ills.length
        ? theme.unknown
        : theme.ink3;
  context.lineWidth = failed || ills.length ? 2.5 : 1;
  context.setLineDash(node.state === "down" ? [5, 3] : []);
  context.stroke();
  context.setLineDash([]);
}

function drawHead(context, { x, y, width }, size, { node, ills, failed, timers }, theme) {
  const leads = isLeader(node);
  const colours = leads ? { ...theme, stopped: theme.ground, unknown: theme.ground } : theme;
  const left = badges(context, x, y, size * 0.36, ills.slice(0, 1), colours);
  const right = x + width - (timers && width >= 68 ? 16 : 0);
  Object.assign(context, {
    font: `650 ${size}px ${theme.font}`,
    fillStyle: leads ? theme.ground : theme.ink,
  });
  const name = width < 30 && !ills.length ? node.id : fitText(context, node.id, right - left);
  context.fillText(name, left, y, Math.max(1, right - left));
  const after = left + textWidth(context, name) + 7;
  const note = failed
    ? t("failed")
    : ills.length
      ? condition(node, ills)
      : node.role === SERVICE
        ? t("service")
        : "";
  Object.assign(context, {
    font: `550 12px ${theme.font}`,
    fillStyle: leads ? theme.ground : failed ? theme.failed : theme.ink2,
  });
  if (textWidth(context, note) <= right - after) context.fillText(note, after, y);
}

/** The state comes first, and standard error gets the room that is left. */
function drawBody(context, area, isLarge, { node, lines = [], hint = [] }, theme) {
  const pitch = isLarge ? 19 : 14;
  const fields =
    node.state === "down" ? [] : Object.entries(node.fields).filter(([, value]) => value !== null);
  const room = Math.floor(area.height / pitch);
  if (area.width < MIN_TABLE_PX) return void drawNarrowState(context, area, fields, room, theme);
  const shown = fields.slice(0, fields.length > room && room > 2 ? room - 1 : room);
  const size = isLarge ? 13 : 11;
  const widest = (texts, weight) => {
    context.font = `${weight} ${size}px ${theme.font}`;
    return Math.max(0, ...texts.map((text) => textWidth(context, text.slice(0, MAX_CHARACTERS))));
  };
  const left =
    area.width -
    widest(
      shown.map(([, value]) => plainText(value)),
      600,
    ) -
    1;
  const column = Math.min(
    widest(
      shown.map(([name]) => name),
      400,
    ) + 9,
    Math.max(area.width * 0.5, left),
  );
  const write = (...text) => drawText(context, ...text);
  shown.forEach(([name, value], row) => {
    const y = area.y + (row + 0.5) * pitch;
    write(name, area.x, y, column - 4, `400 ${size}px ${theme.font}`, theme.ink3);
    write(
      plainText(value),
      area.x + column,
      y,
      area.width - column,
      `600 ${size}px ${theme.font}`,
      theme.ink,
    );
  });
  const notes =
    fields.length > shown.length
      ? [t("and {count} more", { count: fields.length - shown.length })]
      : !fields.length && isLarge
        ? hint
        : [];
  const noted = notes.slice(0, room - shown.length);
  noted.forEach((note, row) =>
    write(
      note,
      area.x,
      area.y + (shown.length + row + 0.5) * pitch,
      area.width,
      `400 11px ${theme.font}`,
      theme.ink3,
    ),
  );
  const used = (shown.length + noted.length) * pitch;
  const count = Math.min(
    lines.length,
    Math.floor((area.height - used - (used ? 5 : 0)) / LOG_LINE),
  );
  if (count <= 0) return;
  const top = used ? area.y + area.height - count * LOG_LINE : area.y;
  Object.assign(context, { fillStyle: theme.line }).fillRect(area.x, top - 2, area.width, 1);
  lines
    .slice(-count)
    .forEach(({ text }, row) =>
      write(
        text,
        area.x,
        top + (row + 0.5) * LOG_LINE,
        area.width,
        `400 11px ${theme.mono}`,
        theme.ink2,
      ),
    );
}

/** Each value is below its name. A role needs no name. */
function drawNarrowState(context, { x, y, width }, fields, room, theme) {
  const rows = fields
    .flatMap(([name, value]) => [
      ...(ROLE_FIELDS.includes(name) ? [] : [[name, false]]),
      [plainText(value), true],
    ])
    .slice(0, room);
  rows
    .slice(0, rows.findLastIndex(([, isValue]) => isValue) + 1)
    .forEach(([text, isValue], row) => {
      drawText(
        context,
        text,
        x,
        y + (row + 0.5) * 14,
        width,
        `${isValue ? 600 : 400} 11px ${theme.font}`,
        isValue ? theme.ink : theme.ink3,
      );
    });
}

function drawText(context, text, x, y, width, font, fillStyle) {
  Object.assign(context, { font, fillStyle }).fillText(
    fitText(context, text.slice(0, MAX_CHARACTERS), width),
    x,
    y,
  );
}

function drawSelection(context, { x, y, width, height }, radius, { selected, hovered }, theme) {
  if (!selected && !hovered) return;
  const out = height < 18 ? -0.5 : 1.5;
  roundRect(context, x - out, y - out, width + 2 * out, height + 2 * out, radius + out);
  Object.assign(context, {
    strokeStyle: selected ? theme.focus : theme.ink3,
    lineWidth: selected ? 2.5 : 1.25,
  }).stroke();
}
