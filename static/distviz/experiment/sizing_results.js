// What a sizing found: a strip for each strategy, with the numbers of servers that were tried and how each did against the limit.

import { html } from "../lib/html.js";
import { t, tn } from "../lib/text.js";
import { useWidth } from "../lib/width.js";
import { number, roundStep, span } from "../lib/format.js";
import { titleOf } from "./cell.js";
import { interval, time } from "./measures.js";
import { countWords, percentileName, soughtBy } from "./sizing.js";
import { Configurations } from "./table.js";

const HEIGHT = 124;
const BOX = { left: 56, right: 12, top: 20, bottom: 24 };

const TITLES = { servers: () => t("Number of servers"), instances: () => t("Number of instances"), load: () => t("Maximum load") };
const NOUNS = { servers: (count) => (count === 1 ? t("server") : t("servers")), instances: (count) => tn("instance", "instances", count), load: () => t("requests/s") };

export function Sizes({ experiment, model, chosen, choose }) {
  const [box, width] = useWidth(240, 560);
  const { sizing, answer } = experiment;
  const sizes = answer?.sizes ?? [];
  const probes = sizes.flatMap((size) => size.probes.map((probe) => told(probe, model, sizing)));
  const scale = scaleOf(probes, sizing, width);
  const group = probes.find(({ pool }) => pool)?.pool.group;
  return html`<section class="panel" aria-labelledby="sizes-title">
    <h2 id="sizes-title">${TITLES[soughtBy(sizing)]()}</h2>
    ${sizes.length === 0 && html`<p class="results-quiet">${t("Waiting for the first results of the search.")}</p>`}
    <div class="experiment-sizes"><div ref=${box} class="experiment-sizes-measure"></div>
      ${sizes.map((size) => html`<${Size} key=${size.at.join()} ...${{ size, model, sizing, scale, width, chosen, choose }} title=${size.at.map((index, axis) => model.title(axis, index)).join(" · ")} />`)}</div>
    <p class="experiment-key"><span><span class="experiment-sign holds" aria-hidden="true"></span>${t("sufficient")}</span><span><span class="experiment-sign breaks" aria-hidden="true"></span>${t("insufficient")}</span>
      <span><span class="experiment-sign undecided" aria-hidden="true"></span>${t("inconclusive after all seeds: treated as insufficient")}</span>
      <span>${t("Each marker shows the {percentile} latency for one tested value, with its 95 % confidence interval. The dashed line is the {limit} threshold. Values at which the system is unstable appear at the top edge.", { percentile: percentileName(sizing.percentile), limit: span(sizing.below_ms * 1e6) })}</span>
      ${group && html`<span>${t("The horizontal axis counts the servers of group {group} only.", { group })}</span>`}</p>
    ${sizes.length > 0 && html`<${Probes} table=${experiment.report.tables[0]} ...${{ sizes, model, sizing, choose, chosen }} />`}
  </section>`;
}

/** A probe with what its cell says of the percentile. */
function told(probe, model, sizing) {
  const cell = model.byNumber.get(probe.cell) ?? null;
  const est = cell?.latency_ms?.[percentileName(sizing.percentile).replace(".", "_")] ?? (probe.percentile_ms === null ? null : { mean: probe.percentile_ms, half: null, count: 0 });
  const unstable = cell?.stable === false;
  const tone = probe.holds ? "holds" : probe.undecided ? "undecided" : probe.holds === false ? "breaks" : "open";
  return { ...probe, est: unstable ? null : est, unstable, tone, pool: cell?.pool };
}

function scaleOf(probes, sizing, width) {
  const tried = probes.map(({ servers }) => servers);
  const values = probes.flatMap(({ est }) => (est ? [est.mean, Math.max(est.mean - (est.half ?? 0), est.mean / 4), est.mean + (est.half ?? 0)] : [])).filter((value) => value > 0);
  const [low, high] = [Math.min(...values, sizing.below_ms) / 1.3, Math.max(...values, sizing.below_ms) * 1.3];
  const [least, most] = tried.length ? [Math.min(...tried) - 1, Math.max(...tried) + 1] : [sizing.low, sizing.high];
  const [left, right, top, bottom] = [BOX.left + 8, width - BOX.right - 8, BOX.top, HEIGHT - BOX.bottom];
  const step = Math.max(1, roundStep(Math.max(1, most - least), Math.max(2, width / 70)));
  return {
    x: (servers) => left + ((right - left) * (servers - least)) / Math.max(1, most - least),
    y: (ms) => bottom - ((bottom - top) * Math.log(Math.min(Math.max(ms, low), high) / low)) / Math.log(high / low),
    ticks: Array.from({ length: Math.floor(most / step) - Math.ceil(least / step) + 1 }, (ignored, index) => (Math.ceil(least / step) + index) * step),
    top, bottom,
  };
}

function Size({ size, title, model, sizing, scale, width, chosen, choose }) {
  const probes = size.probes.map((probe) => told(probe, model, sizing));
  return html`<article class="experiment-size">
    <div class="experiment-size-said"><h3>${title || t("the scenario")}</h3>
      <p class="experiment-size-answer">${!size.over ? html`<span class="tag">${t("searching")}</span>` : size.servers === null ? html`<span class="tag failed">${t("none")}</span>` : size.pool ? html`<b>${number(size.pool.total)}</b> ${t("servers in total")}` : html`<b>${number(size.servers)}</b> ${NOUNS[soughtBy(sizing)](size.servers)}`}</p>
      <p class="quiet-text small">${size.said}</p></div>
    <svg width=${width} height=${HEIGHT} role="img" aria-label=${[title, size.said].filter(Boolean).join(": ")}>
      <g class="histogram-axes">${scale.ticks.map((tick) => html`<g key=${tick}><line x1=${scale.x(tick)} x2=${scale.x(tick)} y1=${scale.bottom} y2=${scale.bottom + 4} /><text x=${scale.x(tick)} y=${HEIGHT - 6} text-anchor="middle">${number(tick)}</text></g>`)}
        <line x1=${BOX.left} x2=${width - BOX.right} y1=${scale.bottom} y2=${scale.bottom} />
        <line class="experiment-limit" x1=${BOX.left} x2=${width - BOX.right} y1=${scale.y(sizing.below_ms)} y2=${scale.y(sizing.below_ms)} />
        <text x=${BOX.left - 6} y=${scale.y(sizing.below_ms) + 4} text-anchor="end">${span(sizing.below_ms * 1e6)}</text></g>
      ${size.servers !== null && html`<rect class="experiment-found" x=${scale.x(size.servers) - 9} y=${scale.top - 14} width="18" height=${scale.bottom - scale.top + 14} rx="4" />`}
      ${probes.map((probe) => html`<${Mark} key=${probe.cell} probe=${probe} sizing=${sizing} scale=${scale} chosen=${probe.cell === chosen} choose=${choose} />`)}
    </svg>
  </article>`;
}

function Mark({ probe, sizing, scale, chosen, choose }) {
  const x = scale.x(probe.servers);
  const y = probe.est ? scale.y(probe.est.mean) : scale.top - 6;
  const [low, high] = probe.est && probe.est.half !== null ? [scale.y(probe.est.mean - probe.est.half), scale.y(probe.est.mean + probe.est.half)] : [y, y];
  const shape = probe.unstable || !probe.est ? `M${x - 4},${y - 4}l8,8m0,-8l-8,8` : probe.tone === "breaks" ? `M${x - 4.5},${y - 4.5}h9v9h-9z` : probe.tone === "undecided" ? `M${x},${y - 6}l6,6l-6,6l-6,-6z` : `M${x - 5},${y}a5,5 0 1 0 10,0a5,5 0 1 0 -10,0`;
  return html`<g class=${`experiment-probe ${probe.tone} ${chosen ? "chosen" : ""}`} onClick=${() => choose(probe.cell)}>
    <title>${probeWords(probe, sizing)}</title>
    <rect x=${x - 9} y=${scale.top - 16} width="18" height=${scale.bottom - scale.top + 18} fill="transparent" />
    <path class="whisker" d=${`M${x},${low}V${high}M${x - 4},${low}h8M${x - 4},${high}h8`} /><path class="mark" d=${shape} /></g>`;
}

function probeWords(probe, sizing) {
  const verdict = { holds: t("sufficient"), breaks: t("insufficient"), undecided: t("undecided"), open: t("being tested") }[probe.tone];
  return [countWords(sizing, probe.servers, probe.pool), verdict, probe.unstable ? t("unstable") : probe.est ? interval(time, probe.est) : ""].filter(Boolean).join(t(", "));
}

function tried(sizing) {
  return soughtBy(sizing) === "servers" ? t("All tested server counts") : t("All tested values");
}

/** The same as a table. */
function Probes({ table, sizes, model, sizing, choose, chosen }) {
  const rows = sizes.flatMap(({ probes }) => probes.map(({ cell }) => model.byNumber.get(cell)).filter(Boolean)).map((cell) => ({ cell, title: titleOf(model, cell) }));
  return table.rows.length > 0 && html`<details class="experiment-seeds"><summary>${tried(sizing)}</summary>
    <${Configurations} ...${{ table, model, rows, choose, chosen }} label=${tried(sizing)} /></details>`;
}
