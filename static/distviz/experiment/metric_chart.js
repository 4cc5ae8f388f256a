// Line chart of a system-specific metric along one axis of the grid, with one line per
// compared value.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number, percent, quantity, short } from "../lib/format.js";
import { Chart } from "./line_chart.js";
import { cellInterval } from "./measures.js";
import { isScale, linesOf } from "./model.js";
import { MeasurePick, PlacePick, withPlace } from "./selectors.js";

const CHARACTER_WIDTH = 6.5; // pixels; a Chinese character is twice as wide

export function MetricLines({
  experiment,
  model,
  measure,
  setMeasure,
  chosen,
  choose,
  place,
  setPlace,
}) {
  const axis = model.axes[model.load];
  const scaled = isScale(axis);
  const [[times, unit]] = measure.units;
  const title = t("{measure} vs {axis}", {
    measure: withUnit(measure.title(), unit),
    axis: axis.title,
  });
  const xTick = (x) => (scaled ? quantity(number(x, 6), axis.unit) : axis.values[x].label);
  const yTick = (y) =>
    unit === "%" ? percent((y * times) / 100, 3) : y >= 1e5 ? short(y) : number(y, 6);
  return html`<section class="panel" aria-labelledby="lines-title">
    <div class="experiment-caption">
      <h2 id="lines-title">${title}</h2>
      <div class="row">
        <${PlacePick} model=${model} place=${place} setPlace=${setPlace} which=${model.rest} />
        <${MeasurePick} model=${model} measure=${measure} setMeasure=${setMeasure} />
      </div>
    </div>
    <${Chart}
      lines=${linesOf(model, place, measure, null)}
      log=${false}
      loaded=${false}
      title=${title}
      xTitle=${withUnit(axis.title, axis.unit)}
      chosen=${chosen}
      pick=${choose}
      xTick=${xTick}
      yTick=${yTick}
      names=${scaled ? null : (room) => (x) => clipped(xTick(x), room)}
      say=${({ cell }) => cellInterval(measure, model.byNumber.get(cell))}
      report=${experiment.report}
      caption=${withPlace(title, model, place, model.rest)}
      explanation=${t(
        "Bands and error bars show 95 % confidence intervals across seeds. A struck-through point marks a configuration that violated an invariant with at least one seed.",
      )}
    />
  </section>`;
}

function withUnit(title, unit) {
  return unit ? `${title} (${unit})` : title;
}

/** Truncates a name to `room` pixels. */
function clipped(name, room) {
  const fitting = Math.floor(room / (CHARACTER_WIDTH * (/\p{Script=Han}/u.test(name) ? 2 : 1)));
  return name.length <= fitting ? name : `${name.slice(0, Math.max(1, fitting - 1))}…`;
}
