// Plots the latency distribution of a log against that of its replay.
// The two curves should coincide.

import { percent, span } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";

const HEIGHT = 200;
const MARGIN = { left: 44, right: 12, top: 10, bottom: 26 };
const SHARES = [0, 0.25, 0.5, 0.75, 1];
const CURVES = [
  { key: "log", title: () => t("Original log"), colour: "--series-6", dash: "none" },
  { key: "replay", title: () => t("Replay"), colour: "--series-7", dash: "7 4" },
];

/**
 * `calibration`: {sentence, trusted, shares, log, replay}.
 * The last two hold a mean, percentiles and the latencies at `shares`.
 */
export function Calibration({ calibration }) {
  const [box, width] = useWidth(200, 560);
  const scale = scaleOf(calibration, width);
  return html`<figure class="histogram calibration">
    <figcaption class="chart-caption">
      <span class="chart-title">${t("Calibration: latency CDF")}</span>
    </figcaption>
    <p class="note ${calibration.trusted ? "success" : "warning"}">${calibration.sentence}</p>
    <div class="histogram-box" ref=${box}>
      <svg
        width=${width}
        height=${HEIGHT}
        role="img"
        aria-label=${t("Cumulative latency distribution of the log and of its replay")}
      >
        <g class="histogram-axes">
          ${SHARES.map(
            (share) => html`<g key=${share}>
              <line
                x1=${MARGIN.left}
                x2=${width - MARGIN.right}
                y1=${scale.y(share)}
                y2=${scale.y(share)}
              />
              <text x=${MARGIN.left - 6} y=${scale.y(share) + 4} text-anchor="end">
                ${percent(share)}
              </text>
            </g>`,
          )}
          ${scale.ticks.map(
            (ms) => html`<g key=${ms}>
              <line x1=${scale.x(ms)} x2=${scale.x(ms)} y1=${scale.y(0)} y2=${scale.y(0) + 4} />
              <text x=${scale.x(ms)} y=${HEIGHT - 8} text-anchor="middle">${span(ms * 1e6)}</text>
            </g>`,
          )}
        </g>
        ${CURVES.map(
          ({ key, colour, dash }) => html`<polyline
            key=${key}
            fill="none"
            stroke="var(${colour})"
            stroke-width="2"
            stroke-dasharray=${dash}
            points=${calibration[key].ms
              .map(
                (ms, at) =>
                  `${scale.x(ms).toFixed(1)},${scale.y(calibration.shares[at]).toFixed(1)}`,
              )
              .join(" ")}
          />`,
        )}
      </svg>
    </div>
    <${Figures} calibration=${calibration} />
  </figure>`;
}

function scaleOf({ log, replay }, width) {
  const times = [...log.ms, ...replay.ms].filter((ms) => ms > 0);
  const [low, high] = [Math.min(...times), Math.max(...times) * 1.02];
  const inner = {
    width: width - MARGIN.left - MARGIN.right,
    height: HEIGHT - MARGIN.top - MARGIN.bottom,
  };
  const wide = Math.log(high / low) || 1;
  const decades = Array.from({ length: 24 }, (_, at) => 10 ** (at - 9)).flatMap((power) =>
    wide > 6 ? [power] : wide > 2.5 ? [power, 3 * power] : [power, 2 * power, 5 * power],
  );
  return {
    x: (ms) => MARGIN.left + (inner.width * Math.log(Math.max(ms, low) / low)) / wide,
    y: (share) => MARGIN.top + inner.height * (1 - share),
    ticks: decades.filter((ms) => ms >= low && ms <= high),
  };
}

function Sample({ colour, dash }) {
  return html`<svg class="chart-sample" width="26" height="8" aria-hidden="true">
    <line
      x1="1"
      y1="4"
      x2="25"
      y2="4"
      stroke="var(${colour})"
      stroke-width="2.5"
      stroke-dasharray=${dash}
    />
  </svg>`;
}

function Figures({ calibration }) {
  const figures = [
    ["mean_ms", t("mean")],
    ["p50_ms", "p50"],
    ["p90_ms", "p90"],
    ["p99_ms", "p99"],
  ];
  return html`<div class="table-wrap">
    <table class="table compact">
      <thead>
        <tr>
          <td></td>
          ${figures.map(
            ([key, title]) => html`<th key=${key} scope="col" class="number">${title}</th>`,
          )}
        </tr>
      </thead>
      <tbody>
        ${CURVES.map(
          ({ key, title, colour, dash }) => html`<tr key=${key}>
            <th scope="row"><${Sample} colour=${colour} dash=${dash} /> ${title()}</th>
            ${figures.map(
              ([figure]) =>
                html`<td key=${figure} class="number">${span(calibration[key][figure] * 1e6)}</td>`,
            )}
          </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}
