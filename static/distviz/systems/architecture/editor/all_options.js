// All options of a component, a link or the whole system, generated from their schema.

import { percent } from "../../../lib/format.js";
import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { complete, unwrap } from "../../../lib/schema.js";
import { icon } from "../../../lib/icons.js";
import { ObjectiveFields } from "../../../setup/objective.js";
import { PartPreset } from "../../../setup/preset_choice.js";
import { Options } from "../../../setup/schema_form.js";
import { BOUNDS } from "../origins.js";
import { CallFields } from "./call_fields.js";
import { removeEndpoint, renameEndpoint } from "./edits.js";
import { hasError } from "./errors.js";
import { NameField } from "./name_field.js";
import { limitOrigin } from "./origin_notes.js";
import { Toggle } from "./setting.js";
import { AddButton, Calls, Steps } from "./steps.js";
import { Threats } from "./threats.js";

/**
 * Options that have fields of their own, are edited on the canvas, or only record what
 * an import knew.
 */
const DEDICATED_FIELDS = [
  "name",
  "source",
  "target",
  "routes",
  "endpoint",
  "asks",
  "endpoints",
  "steps",
  "instances",
  "parts",
  "links",
  "threats",
  "pool_size",
  "pool_timeout_ms",
  "guessed",
  "assumed",
  "inferred",
  "min_total_cores",
  "min_speed",
  "max_speed",
  "traced_processes",
  ...Object.values(BOUNDS),
];

/** `form`, `path`: from `componentForm`. `node`: the schema of the component. */
export function ComponentOptions({ editor, form, node, path }) {
  const { parts } = editor.diagram.value;
  const component = form.get(path);
  const { name, kind } = component;
  const { properties } = node;
  const shared = { parts, caller: name, Options };
  return html`<div class="diagram-options">
    <p class="field-help">${node.description}</p>
    <${NameField}
      form=${form}
      node=${properties.name}
      path="${path}.name"
      name=${name}
      isComponent
      others=${parts.filter((other) => other !== component).map((other) => other.name)}
      take=${(now) => editor.rename(name, now, `${path}.name`)}
    />
    ${
      kind === "queue" &&
      component.target &&
      html`<div class="step-fields">
        <${CallFields} form=${form} node=${node} path=${path} parts=${parts} caller=${name} />
      </div>`
    }
    ${
      kind === "clients" &&
      html`<div class="diagram-list">
        <h3>${properties.asks.title}</h3>
        <${Calls}
          form=${form}
          node=${properties.asks}
          path="${path}.asks"
          label=${t("Add a request")}
          shared=${shared}
        />
      </div>`
    }
    ${
      kind === "function" &&
      html`<div class="diagram-list">
        <h3>${properties.steps.title}</h3>
        <${Steps}
          form=${form}
          node=${properties.steps}
          path="${path}.steps"
          label=${properties.steps.title}
          shared=${shared}
        />
      </div>`
    }
    <${Switches} form=${form} node=${node} path=${path} />
    ${
      kind === "service" &&
      html`<${Endpoints}
        editor=${editor}
        form=${form}
        node=${properties.endpoints}
        path="${path}.endpoints"
        shared=${shared}
      />`
    }
    <${PartPreset} form=${form} node=${node} at=${path} />
    <${Remaining} form=${form} node=${node} path=${path} />
  </div>`;
}

/** The props are the result of `linkForm`. */
export function LinkOptions({ form, node, path }) {
  return html`<div class="diagram-options">
    <${Switches} form=${form} node=${node} path=${path} />
    <${Remaining} form=${form} node=${node} path=${path} />
  </div>`;
}

/** The SLO, and the options of an architecture outside its diagram. */
export function SystemOptions({ form }) {
  return html`<div class="diagram-options">
    <${ObjectiveFields} form=${form} />
    <${Threats}
      form=${form}
      node=${unwrap(form.root.properties.threats, form.root).node}
      path="config.threats"
      Options=${Options}
    />
    <${Switches} form=${form} node=${form.root} path="config" />
    <${Remaining} form=${form} node=${form.root} path="config" />
  </div>`;
}

/** The options without a dedicated field. `isSwitch`: a group that is off by default. */
function entriesOf(form, node) {
  return Object.entries(node.properties)
    .filter(([key]) => !DEDICATED_FIELDS.includes(key))
    .map(([key, raw]) => {
      const option = unwrap(raw, form.root);
      return { key, group: option.node, isSwitch: isSwitchable(option) };
    });
}

function isSwitchable({ nullable, node }) {
  return Boolean(nullable && node.properties);
}

/** The groups that can be turned on, each with its options and its own such groups. */
function Switches({ form, node, path }) {
  const empty = {
    max_surge: percent(0.25),
    max_unavailable: percent(0.25),
    cpu_request: t("all cores"),
    stabilisation_s: t("default"),
    tolerance: t("default"),
  };
  const plain = (group) =>
    Object.keys(group.properties).filter(
      (key) => !isSwitchable(unwrap(group.properties[key], form.root)),
    );
  const explained = (group) => ({
    ...group,
    properties: Object.fromEntries(
      Object.entries(group.properties).map(([key, raw]) => [key, { ...raw, empty: empty[key] }]),
    ),
  });
  return entriesOf(form, node)
    .filter(({ isSwitch }) => isSwitch)
    .map(
      ({ key, group }) => html`<div class="group" key=${key} data-switch=${key}>
        <${Toggle}
          title=${group.title}
          checked=${Boolean(form.get(`${path}.${key}`))}
          toggle=${(on) => form.set(`${path}.${key}`, on ? {} : null)}
        />
        ${
          form.get(`${path}.${key}`) &&
          html`
            <${Options}
              form=${form}
              node=${explained(group)}
              path="${path}.${key}"
              only=${plain(group)}
            />
            <${Switches} form=${form} node=${group} path="${path}.${key}" />
          `
        }
      </div>`,
    );
}

/**
 * A limit that an import has marked appears only among the main settings, which show its origin.
 */
function Remaining({ form, node, path }) {
  const only = entriesOf(form, node)
    .filter(({ key, isSwitch }) => !isSwitch && !limitOrigin(form.get(path), key))
    .map(({ key }) => key);
  return html`<${Options} form=${form} node=${node} path=${path} only=${only} />`;
}

function Endpoints({ editor, form, node, path, shared }) {
  const endpoints = form.get(path);
  const item = unwrap(node.items, form.root).node;
  const { caller } = shared;
  const fresh = () => {
    const names = endpoints.map(({ name }) => name);
    const free = [...names, ""]
      .map((_, index) => `endpoint${index + 1}`)
      .find((name) => !names.includes(name));
    return complete(node.items, form.root, { name: free, steps: [{ do: "work" }] });
  };
  const steps = item.properties.steps;
  return html`<div class="diagram-list">
    <h3>${node.title}</h3>
    ${endpoints.map(
      (endpoint, index) => html`<details
        class="endpoint"
        key=${index}
        open=${index === 0 || hasError(form, `${path}.${index}`) || undefined}
        data-path="${path}.${index}"
      >
        <summary>${endpoint.name}</summary>
        <div class="step-fields">
          <${NameField}
            form=${form}
            node=${item.properties.name}
            path="${path}.${index}.name"
            name=${endpoint.name}
            others=${endpoints.filter((other) => other !== endpoint).map(({ name }) => name)}
            take=${(now) =>
              editor.apply(
                renameEndpoint(editor.current, caller, index, now),
                undefined,
                `${path}.${index}.name`,
              )}
          />
          <${Steps}
            form=${form}
            node=${steps}
            path="${path}.${index}.steps"
            label="${endpoint.name}: ${steps.title}"
            shared=${shared}
          />
          <${Options}
            form=${form}
            node=${item}
            path="${path}.${index}"
            only=${["errors", "deed", "undoes"]}
          />
          ${
            endpoints.length > 1 &&
            html`<button
              type="button"
              class="button quiet small danger"
              aria-label=${t("Remove {title} {number}", { title: item.title, number: index + 1 })}
              onClick=${() => editor.apply(removeEndpoint(editor.current, caller, index))}
            >
              ${icon("close")}
              ${t("Remove")}
            </button>`
          }
        </div>
      </details>`,
    )}
    <${AddButton}
      path=${path}
      label=${t("Add an endpoint")}
      full=${endpoints.length >= node.maxItems}
      add=${() => form.set(path, [...endpoints, fresh()])}
    />
  </div>`;
}
