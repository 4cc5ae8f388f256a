// A balancer: a circle if it is the only one, otherwise a small box.

import { roundRect } from "../../../lib/canvas.js";
import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { drawFocus, shortId } from "./server.js";
import { SMALLEST_TEXT, fitting, write } from "./text.js";

/** The state of a balancer in words. */
export function frontCondition({ state }) {
  return state === "down" ? t("crashed") : t("up");
}

/** Requests that a balancer carries, as text: about so many where not all were kept; "" where nobody knows. */
export function carriedText({ carried, exact }) {
  return carried === null ? "" : exact ? number(carried) : `≈${number(carried)}`;
}

/** Draws `view` = {balancer, alone, selected, hovered} into `box`. */
export function drawBalancer(context, box, view, theme) {
  const { balancer, alone } = view;
  const down = balancer.state === "down";
  const radius = alone ? box.height / 2 : Math.min(6, box.height / 4);
  roundRect(context, box.x, box.y, box.width, box.height, radius);
  context.fillStyle = down ? theme.failedSoft : theme.raised;
  context.fill();
  context.strokeStyle = down ? theme.failed : theme.ink;
  context.lineWidth = alone || down ? 2 : 1;
  context.setLineDash(down ? [4, 3] : []);
  context.stroke();
  context.setLineDash([]);
  drawFocus(context, box, view, theme, radius + 2);
  if (box.height < SMALLEST_TEXT) return;
  const style = { size: alone ? box.width / 5.6 : SMALLEST_TEXT, weight: 500, colour: down ? theme.failed : theme.ink, align: "center" };
  const names = alone ? [t("Balancer")] : [balancer.id, shortId(balancer.id)];
  write(context, fitting(context, names, box.width - (alone ? 2 : 4), style, theme), box.x + box.width / 2, box.y + box.height / 2 + 0.5, style, theme);
}
