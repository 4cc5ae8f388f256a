// A measure against the load, a line for each strategy, with the knee and the largest load that is served.

import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number, percent, quantity, span, three, unitName } from "../lib/format.js";
import { Chart } from "./line_chart.js";
import { interval } from "./measures.js";
import { linesOf } from "./model.js";
import { MeasurePick, PlacePick, withPlace } from "./selectors.js";

export function Lines({ experiment, model, measure, setMeasure, chosen, choose, place, setPlace }) {
  const [logs, setLogs] = useState({});
  const axis = model.axes[model.load];
  const lines = linesOf(model, place, measure, experiment.answer);
  const log = logs[measure.key] ?? measure.log;
  const title = t("{measure} vs {axis}", { measure: measure.title(), axis: axis.title });
  return html`<section class="panel" aria-labelledby="lines-title">
    <div class="experiment-caption">
      <h2 id="lines-title">${title}</h2>
      <div class="row">
        <${PlacePick} model=${model} place=${place} setPlace=${setPlace} which=${model.rest} />
        <${MeasurePick} model=${model} measure=${measure} setMeasure=${setMeasure} />
        <label class="chart-switch"><input type="checkbox" checked=${log} onChange=${() => setLogs({ ...logs, [measure.key]: !log })} /> ${t("log scale")}</label>
      </div>
    </div>
    <${Chart} lines=${lines} log=${log} title=${title} xTitle=${`${axis.title}${axis.unit ? ` (${unitName(axis.unit)})` : ""}`} chosen=${chosen} pick=${choose}
      xTick=${(value) => quantity(number(value, 6), axis.unit)} yTick=${(value) => tick(measure, value)} say=${(point) => said(measure, point)} lowest=${quantity(number(Math.min(...axis.values.map(({ value }) => value)), 6), axis.unit)}
      report=${experiment.report} caption=${withPlace(title, model, place, model.rest)}
      explanation=${t("Bands and error bars show 95 % confidence intervals across seeds. A ring marks the knee, where the ratio of throughput to latency peaks. A vertical bar next to a point marks the highest load that is stable and within the error limit, or meets the SLO. A struck-through point is over the error limit. A cross above the plot marks an unstable configuration, which has no value to plot.")} />
  </section>`;
}

function tick(measure, value) {
  if (measure.latency) return value === 0 ? "0" : span(value * 1e6);
  return measure.units[0][1] === "%" ? percent(value, 3) : value >= 10000 ? three(value / 1000) + "k" : number(value, 4);
}

function said(measure, { est, unstable, unserved, broken, y }) {
  if (unstable) return t("unstable");
  if (y === null) return "–";
  if (broken) return t("{value}, invariant violated", { value: interval(measure, est) });
  return unserved ? t("{value}, over the error limit", { value: interval(measure, est) }) : interval(measure, est);
}
