// The client, the masters and the file system as labels in a strip, and the wire that connects them
// with the workers.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { badges, condition } from "../../marks/node.js";
import { drawWire } from "../../marks/wire.js";
import { drawCard, firstFitting } from "./labels.js";
import { stubOf } from "./layout.js";

/** The state of a node other than a worker, in words, longest first. */
export function roleTexts({ role, fields }) {
  if (role === "file_system")
    return [t("output files: {count}", { count: number(fields.parts?.length ?? 0) })];
  const outcome = { done: t("job done"), failed: t("job failed") }[
    role === "client" ? fields.outcome : fields.phase
  ];
  if (role === "client") return [outcome ?? t("waiting")];
  return [fields.active ? t("active") : (outcome ?? t("standby"))];
}

export function drawLabel(pen, box, { node, ills, selected, hovered }) {
  const { context, theme } = pen;
  const failed = node.state === "down" || node.fields.outcome === "failed";
  drawCard(
    pen,
    box,
    failed ? "bad" : ills.length ? "warn" : "done",
    selected ? theme.focus : hovered ? theme.ink3 : theme.line2,
  );
  if (selected) pen.rect(box.x + 3, box.y + box.height - 3, box.width - 6, 2, theme.focus);
  const line = box.y + box.height / 2 + 0.5;
  const left = badges(context, box.x + 5, line, 3, ills.slice(0, 1), theme);
  const weight = node.fields.active && box.width > 90 ? 650 : 450;
  pen.text(left, line, node.id, { weight, colour: theme.ink });
  const room = box.x + box.width - 12 - left - pen.width(node.id, 11, weight);
  const words = firstFitting(pen, ills.length ? [condition(node, ills)] : roleTexts(node), room);
  pen.text(box.x + box.width - 6, line, words, {
    align: "right",
    colour: failed ? theme.failed : ills.length ? theme.unknown : theme.ink3,
  });
}

export function drawTrunk({ context, theme }, plan) {
  plan.boxes.forEach((_, place) =>
    drawWire(context, [...stubOf(plan, place).flat(), plan.trunk.x, plan.trunk.y], theme.line),
  );
}
