// All fields of a scenario: the main options, duration and seed, SLO, further options and
// scheduled actions.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { complete, same } from "../lib/schema.js";
import { ProxyNote } from "./directive_report.js";
import { ImportReport } from "../recordings/import_report.js";
import { ReadingNote } from "../recordings/reading_note.js";
import { Field } from "../controls/fields.js";
import { ActionsEditor } from "./actions_editor.js";
import { FRAME } from "./scenario_document.js";
import { Options } from "./schema_form.js";
import { formOf } from "./adapters.js";
import { ObjectiveFields } from "./objective.js";
import { PresetChoice } from "./preset_choice.js";

/**
 * `form`: see form_state.js. `scenario`: the CARD (see pages.py) that the form started from.
 * `omitted`: options not to show.
 */
export function ScenarioFields({ form, system, scenario, omitted = [], actionsFirst = false }) {
  const [first, ...rest] = formOf(system).sections(system.schema, form.baseAt("config"));
  const section = (props) => {
    const keys = props.keys.filter((key) => !omitted.includes(key));
    return (
      keys.length > 0 &&
      html`<${Section} key=${keys[0]} form=${form} system=${system} ...${props} keys=${keys} />`
    );
  };
  const actions = html`<${ActionsEditor}
    form=${form}
    ...${formOf(system).schedule(system, form.get("config"), scenario.nodes)}
  />`;
  return html`
    ${actionsFirst && actions}
    <${ReadingNote} reading=${scenario.recording} />
    <${ProxyNote} report=${scenario.proxy} />
    <${ImportReport} rows=${scenario.import_report} />
    ${section(first)}
    <section class="group wide" aria-label=${t("Time and randomness")}>
      <div class="fields">
        ${Object.entries(FRAME).map(
          ([key, node]) =>
            html`<${Field}
              key=${key}
              form=${form}
              node=${node}
              path=${key}
              value=${form.get(key)}
            />`,
        )}
      </div>
      ${system.objective && html`<${ObjectiveFields} form=${form} />`}
    </section>
    ${rest.filter(({ title }) => !title).map(section)}
    ${
      setupPresets(system).length > 0 &&
      html`<${PresetChoice} form=${form} system=${system} presets=${setupPresets(system)} />`
    }
    ${rest.filter(({ title }) => title).map(section)}
    ${!actionsFirst && actions}
  `;
}

/** Presets for the whole setup, as opposed to those for one component. */
function setupPresets({ presets = [] }) {
  return presets.filter(({ option }) => !option);
}

/**
 * A group of options. A group with a title is collapsed unless it holds an error or a change.
 * `used`: it is also open if the scenario itself has one of them away from its default.
 */
function Section({ form, system, title, keys, about = "", used = false }) {
  const options = html`<${Options}
    form=${form}
    node=${system.schema}
    path="config"
    only=${keys}
  />`;
  if (!title) return options;
  const expanded =
    hasChange(form, keys) || hasError(form, keys) || (used && isUsed(form, system.schema, keys));
  return html`<details class="setup-section" open=${expanded || undefined}>
    <summary>${title}${about && html` <span class="quiet-text small">${about}</span>`}</summary>
    <div class="setup-sheet-part">${options}</div>
  </details>`;
}

function hasChange(form, keys) {
  return keys.some((key) => !same(form.baseAt(`config.${key}`), form.get(`config.${key}`)));
}

/** Whether the form or the server has found an error in one of the options. */
function hasError(form, keys) {
  const paths = [...form.problems().map(({ path }) => path), ...form.refused.value.keys()];
  return keys.some((key) => paths.some((path) => path.startsWith(`config.${key}`)));
}

function isUsed(form, schema, keys) {
  return keys.some((key) => !same(defaultOf(schema, key), form.baseAt(`config.${key}`)));
}

/** The default value of an option. */
function defaultOf(schema, key) {
  // A document omits an `only_set` option that is at its default.
  return schema.properties[key].only_set
    ? undefined
    : complete(schema.properties[key], schema, undefined);
}
