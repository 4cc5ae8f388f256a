// The SLO of a run and the consumption of its error budget over time.

import { moment, percent, roundStep, timeStep, timeTick } from "../lib/format.js";
import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";
import { sloText } from "../lib/slo.js";
import { Sample } from "./charts.js";
import { used } from "./service.js";

const HEIGHT = 180;
const BOX = { left: 52, right: 14, top: 10, bottom: 26 };

const BUDGETS = [
  { key: "late", used: "late_budget", colour: "--accent", dash: [], title: () => t("too slow or failed") },
  { key: "failures", used: "failure_budget", colour: "--failed", dash: [7, 4], title: () => t("unsuccessful") },
];

export function Objective({ run, objective }) {
  const shown = BUDGETS.filter(({ used }) => objective[used] !== null);
  return html`<section class="objective" aria-label=${t("SLO")}>
    <h3>${t("SLO: {promise}", { promise: sloText(objective) })}</h3>
    <p class=${`note ${objective.met ? "success" : "warning"}`}>${objective.sentence}</p>
    ${shown.length > 0 && html`<${Budget} run=${run} objective=${objective} budgets=${shown} />`}
  </section>`;
}

function Budget({ run, objective, budgets }) {
  const [box, width] = useWidth(200, 600);
  const [at, setAt] = useState(null);
  const { spent } = objective;
  const scale = scaleOf(spent, budgets, run.duration_ns, width);
  const place = at ?? spent.t_ns.length - 1;
  const pointed = (event) => setAt(scale.nearest(event.clientX - event.currentTarget.getBoundingClientRect().left));
  const walk = (event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!step) return;
    event.preventDefault();
    event.stopPropagation();
    setAt(Math.min(spent.t_ns.length - 1, Math.max(0, place + step)));
  };
  if (spent.t_ns.length === 0) return null;
  const text = budgets.map(({ key, title }) => `${title()} ${used(spent[key][place])}`).join(t(", "));
  return html`<figure class="histogram">
    <figcaption class="chart-caption"><span class="chart-title">${t("Error budget used")}</span> <span class="chart-unit">${t("fraction of this run's error budget")}</span></figcaption>
    <div class="histogram-box" ref=${box} role="slider" tabindex="0" aria-label=${t("Error budget used")} aria-valuemin="0" aria-valuemax=${spent.t_ns.length - 1} aria-valuenow=${place}
        aria-valuetext=${`${moment(spent.t_ns[place], run.duration_ns)}: ${text}`} onKeyDown=${walk}>
      <svg width=${width} height=${HEIGHT} aria-hidden="true" onPointerMove=${pointed} onPointerLeave=${() => setAt(null)}>
        <${Axes} scale=${scale} width=${width} duration_ns=${run.duration_ns} />
        ${budgets.map(({ key, colour, dash }) => html`<path key=${key} d=${pathOf(spent, key, scale)} fill="none" stroke=${`var(${colour})`} stroke-width="2" stroke-dasharray=${dash.join(" ") || "none"} />`)}
        ${at !== null && html`<line class="histogram-at" x1=${scale.x(spent.t_ns[at])} x2=${scale.x(spent.t_ns[at])} y1=${BOX.top} y2=${HEIGHT - BOX.bottom} />`}
      </svg>
    </div>
    <ul class="chart-legend"><li class="chart-time">${at === null ? t("at the end") : moment(spent.t_ns[place], run.duration_ns)}</li>
      ${budgets.map(({ key, colour, dash, title }) => html`<li key=${key}><${Sample} colour=${colour} dash=${dash} /> <span>${title()}</span> <b>${used(spent[key][place])}</b></li>`)}</ul>
  </figure>`;
}

function pathOf(spent, key, scale) {
  return `M${scale.x(0)},${scale.y(0)}L${spent.t_ns.map((t_ns, index) => `${scale.x(t_ns).toFixed(1)},${scale.y(spent[key][index]).toFixed(1)}`).join("L")}`;
}

function scaleOf(spent, budgets, duration_ns, width) {
  const most = 1.1 * Math.max(1, ...budgets.flatMap(({ key }) => spent[key]));
  const inner = { width: width - BOX.left - BOX.right, height: HEIGHT - BOX.top - BOX.bottom };
  const x = (t_ns) => BOX.left + (inner.width * t_ns) / duration_ns;
  return {
    most, x, y: (share) => BOX.top + inner.height * (1 - share / most),
    nearest: (pixel) => {
      const away = spent.t_ns.map((t_ns) => Math.abs(x(t_ns) - pixel));
      return away.indexOf(Math.min(...away));
    },
  };
}

function Axes({ scale, width, duration_ns }) {
  const step = roundStep(scale.most, 4);
  const shares = Array.from({ length: Math.floor(scale.most / step) + 1 }, (_, index) => index * step);
  const every_ns = 1e9 * timeStep(duration_ns / 1e9, Math.max(2, width / 90));
  const times = Array.from({ length: Math.floor(duration_ns / every_ns + 1e-6) + 1 }, (_, index) => index * every_ns);
  return html`<g class="histogram-axes">
    ${shares.map((share) => html`<g key=${share}><line x1=${BOX.left} x2=${width - BOX.right} y1=${scale.y(share)} y2=${scale.y(share)} />
      <text x=${BOX.left - 6} y=${scale.y(share) + 4} text-anchor="end">${percent(share)}</text></g>`)}
    ${times.map((t_ns) => html`<text key=${t_ns} x=${scale.x(t_ns)} y=${HEIGHT - 8} text-anchor="middle">${timeTick(t_ns, duration_ns)}</text>`)}
    <line class="objective-limit" x1=${BOX.left} x2=${width - BOX.right} y1=${scale.y(1)} y2=${scale.y(1)} />
  </g>`;
}
