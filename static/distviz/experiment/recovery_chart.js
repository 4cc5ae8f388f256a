// The queued requests during and after a disturbance, with and without the mitigation.

import { html } from "../lib/html.js";
import { brief, number, roundStep } from "../lib/format.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";
import { recoveryText } from "./recovery_map.js";

const HEIGHT = 150;
const MARGIN = { left: 40, right: 14, top: 8, bottom: 22 };

function outcome({ state, recovery_s }) {
  if (state === "recovers") return t("recovers in {time}", { time: recoveryText(recovery_s) });
  return { never: t("never recovers"), slow: t("drains slowly"), unstable: t("unstable") }[state];
}

/** The points up to `until`, with the last segment cut off there. */
function clipped(points, until) {
  const next = points.findIndex(([at]) => at > until);
  if (next < 1) return points;
  const [[from, before], [to, after]] = [points[next - 1], points[next]];
  return [
    ...points.slice(0, next),
    [until, before + ((after - before) * (until - from)) / (to - from)],
  ];
}

/** Long enough to show each recovery, and no longer than the longest run. */
function extent(cells, length_s) {
  const wanted = Math.max(
    1,
    3 * length_s,
    ...cells.map(({ state, recovery_s }) =>
      state === "slow" ? Infinity : 1.3 * (length_s + (recovery_s ?? 0)),
    ),
  );
  return Math.min(wanted, Math.max(length_s, ...cells.map(({ queue }) => queue.at(-1)[0])));
}

/** `drawn`, `mitigated`: cells of the two maps, or undefined while they are being computed. */
export function QueueChart({ drawn, mitigated, mitigation, length_s }) {
  const [element, width] = useWidth(240, 480);
  const named = [
    ["drawn", t("As drawn"), drawn],
    [
      "mitigated",
      mitigation === "retry_budget" ? t("Retry budget") : t("Load shedding"),
      mitigated,
    ],
  ];
  const known = named.filter(([, , cell]) => cell);
  const until = extent(
    known.map(([, , cell]) => cell),
    length_s,
  );
  const from = -until / 12;
  const lines = known.map(([key, title, cell]) => ({
    key,
    cell,
    text: t("{title}: {outcome}", { title, outcome: outcome(cell) }),
    points: clipped(cell.queue, until).map(([at, queued]) => [Math.max(from, at), queued]),
  }));
  const most = Math.max(4, ...lines.flatMap(({ points }) => points.map(([, queued]) => queued)));
  const [step, tick] = [roundStep(most, 4), roundStep(until, width / 90)];
  const top = step * Math.ceil(most / step);
  const x = (at) =>
    MARGIN.left + ((at - from) / (until - from)) * (width - MARGIN.left - MARGIN.right);
  const y = (queued) =>
    HEIGHT - MARGIN.bottom - (queued / top) * (HEIGHT - MARGIN.top - MARGIN.bottom);
  const multiples = (of, upTo) =>
    Array.from({ length: Math.floor(upTo / of + 1e-9) + 1 }, (_, count) => count * of);
  const isDisturbed = lines.some(({ cell }) => cell.state !== "unstable");
  return html`<div class="recovery-chart" ref=${element}>
    <svg
      width=${width}
      height=${HEIGHT}
      role="img"
      aria-label=${[t("queued requests"), ...lines.map(({ text }) => text)].join(". ")}
    >
      ${
        isDisturbed &&
        html`
          <rect
            class="disturbance"
            x=${x(0)}
            y=${y(top)}
            width=${x(length_s) - x(0)}
            height=${y(0) - y(top)}
          />
          <text class="disturbance" x=${x(0) + 6} y=${y(top) + 15}>${t("disturbance")}</text>
        `
      }
      ${multiples(step, top).map(
        (queued) => html`
          <path class="grid" d=${`M${MARGIN.left} ${y(queued)}H${x(until)}`} />
          <text x=${MARGIN.left - 6} y=${y(queued) + 4} text-anchor="end">${brief(queued)}</text>
        `,
      )}
      ${multiples(tick, until).map(
        (at) =>
          html`<text x=${x(at)} y=${HEIGHT - 5} text-anchor="middle">${number(at, 2)} s</text>`,
      )}
      ${lines.map(
        ({ key, cell, points }) => html`<g class=${key}>
          <polyline points=${points.map(([at, queued]) => `${x(at)},${y(queued)}`).join(" ")} />
          ${
            cell.state === "recovers" &&
            html`<circle
              cx=${x(length_s + cell.recovery_s)}
              cy=${y(clipped(points, length_s + cell.recovery_s).at(-1)[1])}
              r="4"
            />`
          }
        </g>`,
      )}
    </svg>
    <p aria-hidden="true">
      ${lines.map(({ key, text }) => html`<span class=${key}>${text}</span>`)}
    </p>
  </div>`;
}
