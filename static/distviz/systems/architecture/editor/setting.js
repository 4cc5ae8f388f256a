// One main setting: a label with a compact input, and buttons to step a count.

import { html } from "../../../lib/html.js";
import { icon } from "../../../lib/icons.js";
import { limits } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { Field } from "../../../controls/fields.js";
import { isOffered } from "../../../setup/applicable.js";
import { schemaAt } from "./errors.js";
import { OriginNote, limitOrigin } from "./origin_notes.js";

/**
 * The option `field`, a dotted path inside the object at `path`, whose schema is `node`. Nothing if
 * the object has no such option, or if it has no effect. `step`: show − and + buttons.
 * `write(value)` replaces the form's own way to set it.
 * `empty`: what an empty field means.
 */
export function Setting({
  form,
  node,
  path,
  field,
  title,
  step = false,
  write,
  empty = t("no limit"),
}) {
  const at = `${path}.${field}`;
  const schema = schemaAt(node, form.root, form.get(path), field.split("."));
  const key = at.slice(at.lastIndexOf(".") + 1);
  if (!schema || !isOffered(form, schema.node, at.slice(0, -key.length - 1), key)) return null;
  const value = form.get(at) === undefined ? schema.node.default : form.get(at);
  const label = title ?? schema.node.title;
  const put = write ?? ((next) => form.set(at, next));
  // The same option may also appear among the folded ones, and an id must be unique.
  const view = {
    root: form.root,
    set: (_at, next) => put(next),
    errorAt: () => form.errorAt(at),
    baseAt: () => undefined,
    touch: () => form.touch(at),
  };
  const found = limitOrigin(form.get(path), field);
  const { low = 1, high = Infinity } = limits(schema.node);
  const stepper = (delta, name, text) => html`<button
    type="button"
    class="mini setting-${name}"
    aria-label=${text}
    disabled=${value + delta < low || value + delta > high}
    onClick=${() => put(value + delta)}
  >
    ${icon(name)}
  </button>`;
  return html`<div class="setting ${step ? "stepped" : ""} ${schema.node.enum ? "wide" : ""}">
    <${Field}
      form=${view}
      node=${{
        ...schema.node,
        title: label,
        empty: found?.origin === "unknown" ? t("unknown") : empty,
      }}
      nullable=${schema.nullable}
      path="main.${at}"
      value=${value}
    />
    ${
      step &&
      Number.isInteger(value) && [
        stepper(-1, "minus", t("Decrease: {title}", { title: label })),
        stepper(1, "plus", t("Increase: {title}", { title: label })),
      ]
    }
    ${
      found &&
      html`<${OriginNote} found=${found} value=${value} title=${label} keep=${() => put(value)} />`
    }
  </div>`;
}

/** A setting that is not one option. `choices`: [[value, text]]. */
export function Select({ title, value, choices, choose }) {
  return html`<label class="setting wide">
    <span class="field">
      <span class="field-head">${title}</span>
      <select class="select" onChange=${(event) => choose(event.target.value)}>
        ${choices.map(
          ([key, text]) =>
            html`<option key=${key} value=${key} selected=${key === value}>${text}</option>`,
        )}
      </select>
    </span>
  </label>`;
}

export function Toggle({ title, checked, toggle }) {
  return html`<label class="setting-toggle">
    ${title}
    <input type="checkbox" checked=${checked} onChange=${(event) => toggle(event.target.checked)} />
  </label>`;
}
