// Options under a name, such as a product's defaults: one choice lays them over the set-up.

import { html } from "../lib/html.js";
import { complete, laid, same, unwrap } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { idOf } from "../controls/fields.js";

/** A choice among `presets` of `system`; the one that `form` agrees with is chosen. */
export function PresetChoice({ form, system, presets }) {
  const config = form.get("config");
  const { schema } = system;
  const cleared = presets.reduce((rest, preset) => withoutOptional(rest, preset.config, schema, schema), config);
  const over = (preset) => complete(schema, schema, laid(cleared, preset.config));
  const current = presets.find((preset) => same(over(preset), complete(schema, schema, config)));
  const pick = (event) => {
    const preset = presets.find(({ key }) => key === event.target.value);
    if (preset) form.set("config", over(preset));
  };
  return html`<section class="group" aria-label=${t("Presets")}><div class="fields"><div class="field">
    <div class="field-head"><label for="preset">${t("Vendor preset")}</label></div>
    <select class="select" id="preset" aria-describedby="preset-about" onChange=${pick}>
      <option value="" selected=${!current}>${t("none")}</option>
      ${presets.map(({ key, title }) => html`<option key=${key} value=${key} selected=${current?.key === key}>${title}</option>`)}
    </select>
    <p class="field-help" id="preset-about">${current?.about ?? t("A preset applies a product's defaults to many options, including those above. The system's model description gives the source of each value.")}</p>
    <${Validation} preset=${current} url=${system.url} />
  </div></div></section>`;
}

/** `value` without the `only_set` options that `covered` names or whose group it lists in full: presets omit those at their defaults. */
function withoutOptional(value, covered, raw, root) {
  const { properties } = unwrap(raw, root).node;
  if (!properties || !value || !covered) return value;
  const inFull = raw !== root && Object.entries(properties).every(([key, child]) => child.only_set || key in covered);
  const kept = Object.entries(value).filter(([key]) => !(properties[key]?.only_set && (inFull || key in covered)));
  return Object.fromEntries(kept.map(([key, inner]) => [key, withoutOptional(inner, covered[key], properties[key], root)]));
}

/** The measured error of a preset against the real product, or that it was never measured. */
function Validation({ preset, url }) {
  if (!preset?.validation) return null;
  const { validated, sentence } = preset.validation;
  return html`<p class="note ${validated ? "info" : "warning"} preset-validation">${sentence}
    ${validated && url && html` <a href="${url}#validation">${t("Measured error")}</a>`}</p>`;
}

/** The same for one part of a drawing: `node`, its schema, has the presets. `at`: its path. */
export function PartPreset({ form, node, at }) {
  if (!node.presets) return null;
  const part = form.get(at);
  const over = (preset) => complete(node, form.root, { ...part, ...preset.config });
  const current = node.presets.find((preset) => same(over(preset), complete(node, form.root, part)));
  const pick = (event) => {
    const preset = node.presets.find(({ key }) => key === event.target.value);
    if (preset) form.set(at, { kind: part.kind, ...over(preset) });
  };
  const id = `${idOf(at)}-preset`;
  return html`<div class="fields"><div class="field">
    <div class="field-head"><label for=${id}>${t("Preset")}</label></div>
    <select class="select" id=${id} aria-describedby="${id}-about" onChange=${pick}>
      <option value="" selected=${!current}>${t("custom (as set below)")}</option>
      ${node.presets.map(({ key, title }) => html`<option key=${key} value=${key} selected=${current?.key === key}>${title}</option>`)}
    </select>
    <p class="field-help" id="${id}-about">${current?.about ?? t("A preset applies a provider's limits to many of the options below.")}</p>
    <${Validation} preset=${current} />
  </div></div>`;
}
