// The cards of the nodes outside the racks: clients, NameNodes, JournalNodes, the GFS master and
// the administrator.

import { roundRect, textWidth } from "../../lib/canvas.js";
import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { badges, condition } from "../../marks/node.js";
import { countOf } from "./files.js";
import { countText } from "./replicas.js";

export function hasRoleCard({ width, height }) {
  return width >= 104 && height >= 30;
}

/** Whether several running NameNodes consider themselves active. */
export function isSplitBrain(nodes) {
  return (
    nodes.filter(
      ({ role, state, fields }) => role === "name_node" && state === "up" && fields.active,
    ).length > 1
  );
}

/** The lines below a node's name, most important first: [{texts: longest first, tone}]. */
export function roleLines(node, ills, splitBrain) {
  const { role, state, fields } = node;
  if (state !== "up")
    return [line(state === "paused" ? "unknown" : "failed", condition(node, [state]))];
  const own =
    role === "client"
      ? clientLines(fields)
      : role === "journal_node"
        ? journalLines(fields)
        : role === "administrator"
          ? [line("", t("manages the membership"), t("membership"))]
          : serverLines(role, fields, splitBrain);
  return [ills.length > 0 && line("unknown", condition(node, ills), t("degraded")), ...own].filter(
    Boolean,
  );
}

function line(tone, ...texts) {
  return { tone, texts };
}

function clientLines({ doing, done }) {
  const [verb, file] = (doing ?? "").split(" ");
  const verbs = {
    create: t("creating"),
    write: t("writing to"),
    append: t("appending to"),
    read: t("reading"),
    delete: t("deleting"),
  };
  const action = verbs[verb] ?? verb;
  return [
    doing
      ? line("", t("{action} file {file}", { action, file }), `${action} ${file}`, t("busy"))
      : line("", t("idle")),
    typeof done === "number" &&
      line(
        "",
        tn("{count} operation ended", "{count} operations ended", done, { count: number(done) }),
        t("{count} ended", { count: number(done) }),
      ),
  ];
}

function journalLines({ promised, txid }) {
  return [
    line(
      "",
      t("edit log: {count} edits", { count: number(txid) }),
      t("{count} edits", { count: number(txid) }),
    ),
    line("", t("epoch {number}", { number: promised })),
  ];
}

function serverLines(role, fields, splitBrain) {
  if (fields.active === false) return [line("", t("standby"))];
  const count = (liveness) =>
    Object.values(fields.liveness ?? {}).filter((value) => value === liveness).length;
  const [stale, dead, lost, repairs] = [
    count("stale"),
    count("dead"),
    countOf(fields.lost),
    countOf(fields.replicating),
  ];
  const epoch = { number: fields.epoch };
  return [
    splitBrain && line("failed", t("split brain: both active"), t("both active")),
    fields.safe_mode && line("failed", t("safe mode: rejects writes"), t("safe mode")),
    lost > 0 &&
      line(
        "failed",
        t("lost: {blocks}", { blocks: countText(role === "master" ? "chunk" : "block", lost) }),
      ),
    dead > 0 &&
      line(
        "failed",
        tn("{count} node declared dead", "{count} nodes declared dead", dead, {
          count: number(dead),
        }),
        t("{count} dead", { count: number(dead) }),
      ),
    repairs > 0 && line("", t("re-replicating {count}", { count: number(repairs) })),
    stale > 0 &&
      line(
        "unknown",
        tn("no heartbeat from {count} node", "no heartbeat from {count} nodes", stale, {
          count: number(stale),
        }),
        t("{count} stale", { count: number(stale) }),
      ),
    role === "name_node" && fields.epoch !== undefined
      ? line("", t("active, epoch {number}", epoch), t("active"))
      : line("", t("active")),
    line("", t("keeps the metadata")),
  ];
}

export function drawRoleCard(
  context,
  { x, y, width, height },
  { node, ills, splitBrain, selected, hovered },
  theme,
) {
  const lines = roleLines(node, ills, splitBrain);
  const { tone } = lines[0];
  roundRect(context, x + 1, y + 1, width - 2, height - 2, 7);
  Object.assign(context, {
    fillStyle: theme[`${tone}Soft`] ?? theme.raised,
    lineWidth: selected ? 2 : tone ? 1.75 : 1,
  }).fill();
  context.strokeStyle = selected
    ? theme.focus
    : (theme[tone] ?? (hovered ? theme.ink3 : theme.line2));
  context.stroke();
  const size = height >= 54 && width >= 140 ? 12 : 11;
  const fitting = lines
    .map(({ texts, tone: own }) => {
      const font = `${own ? 600 : 400} ${size}px ${theme.font}`;
      context.font = font;
      return {
        font,
        colour: theme[own] ?? theme.ink2,
        text: texts.find((text) => textWidth(context, text) <= width - 13),
      };
    })
    .filter(({ text }) => text)
    .slice(0, height >= 50 ? 2 : 1);
  const top = y + height / 2 - (fitting.length * (size + 3)) / 2 + 0.5;
  const left = badges(context, x + 7, top, 3.5, width >= 124 ? ills.slice(0, 1) : [], theme);
  Object.assign(context, {
    font: `620 ${size}px ${theme.font}`,
    fillStyle: theme.ink,
    textAlign: "left",
    textBaseline: "middle",
  });
  context.fillText(node.id, left, top);
  fitting.forEach(({ font, colour, text }, nth) =>
    Object.assign(context, { font, fillStyle: colour }).fillText(
      text,
      x + 7,
      top + (nth + 1) * (size + 3),
    ),
  );
}
