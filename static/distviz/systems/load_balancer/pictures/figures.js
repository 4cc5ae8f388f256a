// The three numbers at the top of a lane: p99 latency of the responses so far, queued requests, and
// failed requests.

import { brief, number, span } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { approximate, fitting, write } from "../marks/text.js";

const LONG_TAIL = 15; // p99 over the median; exponential latencies have 6.6

/** The p99 of `responses` (see trace/responses.js) as text. */
export function p99Text(responses) {
  return responses?.count ? approximate(span(responses.p99), responses.exact) : "–";
}

/** Draws the figures of `scene` (see fan.js) into `box`. */
export function drawFigures(context, box, { shown, responses, backlog }, theme) {
  const counts = (count, exact) => [
    approximate(number(count), exact),
    approximate(brief(count), exact),
    brief(count),
  ];
  const { failed } = shown.totals;
  const longTail = backlog.kind !== "none" && responses?.p99 > LONG_TAIL * responses?.p50;
  const figures = [
    {
      labels: [t("p99 latency of responses so far"), t("p99 latency so far"), t("p99 so far")],
      values: [p99Text(responses)],
      colour: longTail ? theme.failed : theme.ink,
    },
    {
      labels: [t("queued")],
      values: counts(shown.queued, shown.steady),
      colour: backlog.kind === "none" ? theme.ink : theme.failed,
    },
    {
      labels: [t("failed so far"), t("failed")],
      values: counts(failed, shown.exact),
      colour: failed ? theme.failed : theme.ink,
    },
  ];
  const [large, inset] = [box.height > 50, box.width >= 300 ? 12 : 5];
  const edges = [0, 0.42, 0.72, 1].map((share) => Math.round(share * box.width));
  context.fillStyle = theme.line;
  context.fillRect(0, box.height - 1, box.width, 1);
  for (const x of edges.slice(1, -1)) context.fillRect(x, box.height * 0.15, 1, box.height * 0.7);
  figures.forEach(({ labels, values, colour }, index) => {
    const [x, room] = [edges[index] + inset, edges[index + 1] - edges[index] - inset - 2];
    const label = { size: large ? 12 : 11, colour: theme.ink3, room };
    const value = {
      size: Math.min(box.height * 0.46, box.width / 12.5),
      weight: 700,
      colour,
      room,
    };
    write(
      context,
      fitting(context, labels, room, label, theme) || labels.at(-1),
      x,
      box.height * 0.25,
      label,
      theme,
    );
    write(
      context,
      fitting(context, values, room, value, theme) || values.at(-1),
      x,
      box.height * 0.66,
      value,
      theme,
    );
  });
}
