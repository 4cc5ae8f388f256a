// The lanes of the comparison from which Configure was opened, or that a scenario was saved from.

import { html } from "../lib/html.js";
import { same, unwrap } from "../lib/schema.js";
import { seriesColours, strategyOf } from "../lib/series_colours.js";
import { t } from "../lib/text.js";

/** The lanes that `withLanes` has put into a document. */
export function savedLanes({ compare, compare_by_default }) {
  if (!compare || !compare_by_default) return [];
  return compare.map(({ title, config }) => ({ title: title.en ?? title, config }));
}

/** `document` as it is saved with these lanes. Without any, its own remain as a suggestion. */
export function withLanes(document, lanes) {
  if (same(lanes, savedLanes(document))) return document;
  const { compare_by_default: _dropped, ...single } = document;
  return lanes.length ? { ...single, compare: lanes, compare_by_default: true } : single;
}

/** `document` without its lanes, be they saved or suggested. */
export function withoutLanes({ compare: _lanes, compare_by_default: _isSaved, ...shared }) {
  return shared;
}

/** The options that the lanes set themselves. */
export function variedOptions(lanes) {
  return [...new Set(lanes.flatMap(({ config }) => Object.keys(config)))];
}

/**
 * lanes: [{title, config: overrides}]. edit(): opens the comparison's form; optional.
 * keepOnly(lane): continues with a single run.
 */
export function CarriedLanes({ lanes, config, system: { schema }, edit, keepOnly }) {
  const colours = seriesColours(lanes.map((lane) => strategyOf({ ...config, ...lane.config })));
  const options = variedOptions(lanes)
    .map((key) => unwrap(schema.properties[key], schema).node.title)
    .join(t(", "));
  return html`<section class="group wide" data-path="lanes" aria-labelledby="lanes-title">
    <div class="group-head">
      <h2 id="lanes-title">${t("Lanes")}</h2>
      ${
        edit &&
        html`<button type="button" class="button small push" onClick=${edit}>
          ${t("Edit the lanes…")}
        </button>`
      }
    </div>
    <ul class="carried-lanes">
      ${lanes.map(
        (lane, index) => html`<li key=${index} style=${{ "--lane": `var(${colours[index]})` }}>
          <b>${lane.title}</b>
          <button
            type="button"
            class="link-button small"
            aria-label=${t("Keep only this lane: {title}", { title: lane.title })}
            onClick=${() => keepOnly(lane)}
          >
            ${t("Keep only this lane")}
          </button>
        </li>`,
      )}
    </ul>
    ${
      options &&
      html`<p class="small quiet-text">
        ${t("The lanes differ in: {options}. Everything below applies to all of them.", {
          options,
        })}
      </p>`
    }
  </section>`;
}
