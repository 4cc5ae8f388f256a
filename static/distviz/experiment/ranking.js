// The compared values at one point of the grid, in the report's order: a bar for each, with its
// 95 % interval.

import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number } from "../lib/format.js";
import { SaveChart } from "../results/save_chart.js";
import { cellInterval } from "./measures.js";
import { MeasurePick, PlacePick, withPlace } from "./selectors.js";

const FIRST_ROWS = 10;
const TONES = {
  best: "ok",
  leads: "ok",
  trade_off: "unknown",
  same: "plain",
  noisy: "plain",
  worse: "stopped",
  baseline: "stopped",
};

export function RankTag({ rank }) {
  return rank ? html`<span class=${`tag ${TONES[rank.value]}`}>${rank.text}</span>` : null;
}

export function Ranking({ experiment, model, place, setPlace, chosen, choose }) {
  const [key, setKey] = useState(null);
  const [isOpen, setOpen] = useState(false);
  const measure =
    [key, model.ranking.column]
      .map((wanted) => model.measures.find((one) => one.key === wanted))
      .find(Boolean) ?? model.measures[0];
  const all = model.rowsAt(place).map((row) => ({
    ...row,
    estimate: measure.of(row.cell),
    rank: model.rankOf(row.cell.number),
  }));
  const baselines = all.filter(({ rank }) => rank?.value === "baseline");
  const rows = all.filter((row) => !baselines.includes(row));
  const shown = isOpen ? rows : rows.slice(0, FIRST_ROWS);
  const share = scaleOf([...shown, ...baselines]);
  const x = (value) => `${(100 * share(value)).toFixed(2)}%`;
  const bounds = baselines
    .filter(({ estimate }) => estimate)
    .map(({ estimate }) => x(estimate.mean));
  const draw = (row) =>
    html`<${Bar} key=${row.cell.number} ...${{ row, measure, x, bounds, chosen, choose }} />`;
  const title =
    measure.better === 0
      ? measure.title()
      : measure.better > 0
        ? t("{measure}, higher is better", { measure: measure.title() })
        : t("{measure}, lower is better", { measure: measure.title() });
  const drawPicture = async () => {
    const { rankingPicture } = await import("./chart_pictures.js");
    const labelled = [...shown, ...baselines].map((row) => ({
      ...row,
      value: valueOf(row, measure),
      notes: notesOf(row),
    }));
    return rankingPicture(
      withPlace(title, model, place, model.unranked),
      labelled,
      share,
      experiment.report,
    );
  };
  return html`<section class="panel experiment-ranking" aria-labelledby="ranking-title">
    <div class="experiment-caption">
      <h2 id="ranking-title">${t("Ranking")} <small>${title}</small></h2>
      <div class="row">
        <${PlacePick} model=${model} place=${place} setPlace=${setPlace} which=${model.unranked} />
        <${MeasurePick} model=${model} measure=${measure} setMeasure=${setKey} label=${t("Bars")} />
        <${MoreSeeds}
          id=${experiment.id}
          seeds=${model.ranking.more_seeds}
          isNeeded=${model.ranking.verdict === "noisy"}
        />
      </div>
    </div>
    <ol class="experiment-bars">${shown.map(draw)}${baselines.map(draw)}</ol>
    ${
      rows.length > FIRST_ROWS &&
      html`<p>
        <button
          type="button"
          class="link-button small"
          aria-expanded=${isOpen}
          onClick=${() => setOpen(!isOpen)}
        >
          ${
            isOpen
              ? t("Show the first {count}", { count: number(FIRST_ROWS) })
              : t("Show all {count}", { count: number(all.length) })
          }
        </button>
      </p>`
    }
    <${SaveChart} title=${title} draw=${drawPicture} />
  </section>`;
}

/** Opens the form, which says what that costs. */
function MoreSeeds({ id, seeds, isNeeded }) {
  return (
    seeds &&
    html`<a
      class=${`button small ${isNeeded ? "primary" : ""}`}
      href=${`/experiments/new/?experiment=${id}&seeds=${seeds}`}
    >
      ${t("Run with {count} seeds…", { count: number(seeds) })}
    </a>`
  );
}

/** From a value to its position in a track, from 0 to 1. */
function scaleOf(rows) {
  const most = Math.max(
    0,
    ...rows.map(({ estimate }) => (estimate ? estimate.mean + (estimate.half ?? 0) : 0)),
  );
  return (value) => (most > 0 ? Math.max(0, value) / most : 0);
}

function valueOf({ cell, estimate }, measure) {
  return estimate || cell.stable !== false ? cellInterval(measure, cell) : "";
}

function notesOf({ cell, rank }) {
  return [rank?.text, cell.stable === false && t("unstable")];
}

function Bar({ row: { cell, title, estimate, rank }, measure, x, bounds, chosen, choose }) {
  const isUnstable = cell.stable === false;
  const isBaseline = rank?.value === "baseline";
  const low = estimate?.half ? Math.max(0, estimate.mean - estimate.half) : null;
  return html`<li class=${`is-${rank?.value} ${cell.number === chosen ? "chosen" : ""}`}>
    <button type="button" class="link-button" onClick=${() => choose(cell.number)}>${title}</button>
    <span class="experiment-track" aria-hidden="true">
      ${
        estimate &&
        !isBaseline &&
        html`<span class="experiment-bar" style=${{ width: x(estimate.mean) }}></span>`
      }
      ${
        low !== null &&
        html`<span
          class="experiment-whisker"
          style=${{ left: x(low), width: x(estimate.mean + estimate.half - low) }}
        ></span>`
      }
      ${bounds.map(
        (left, index) =>
          html`<span class="experiment-bound" key=${index} style=${{ left }}></span>`,
      )}
    </span>
    <span class="number">${valueOf({ cell, estimate }, measure)}</span>
    <span class="experiment-rank">
      <${RankTag} rank=${rank} />${" "}
      ${isUnstable && html`<span class="tag failed">${t("unstable")}</span>`}
    </span>
  </li>`;
}
