// The side panel for the selected component, generated from its schema.

import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { choiceTitle, chosen, complete, union, unwrap } from "../../../lib/schema.js";
import { icon } from "../../../lib/icons.js";
import { CallFields } from "./call_fields.js";
import { calleesOf, usesDefaultTarget } from "./calls.js";
import { removeEndpoint, rename, renameEndpoint } from "./edits.js";
import { componentForm } from "./form_views.js";
import { NameField } from "./name_field.js";
import { PartPreset } from "../../../setup/preset_choice.js";
import { AddButton, Calls, Steps } from "./steps.js";
import { hasError } from "./errors.js";

const FIRST = ["instances", "cores"];
const DEDICATED_FIELDS = ["name", "target", "endpoint", "asks", "endpoints", "steps"]; // options with dedicated fields

/** `diagram`: see edits.js. `commands`: {apply(diagram, selection, field), put(parts, field), connectFrom(name), choose(selection),
 *  remove(selection)}. */
export function ComponentPanel({ form, node, path, name, diagram, commands, Options }) {
  const { parts: components } = diagram;
  const index = components.findIndex((component) => component.name === name);
  const [component, at] = [components[index], `${path}.${index}`];
  const choice = chosen(union(unwrap(node.items, form.root).node, form.root), component);
  const { properties } = choice.node;
  const componentView = componentForm(form, path, index, commands.put);
  const shared = { parts: components, caller: name, Options };
  const options = (wanted) => html`<${Options} form=${componentView} node=${choice.node} path=${at} only=${Object.keys(properties).filter((key) => !DEDICATED_FIELDS.includes(key) && FIRST.includes(key) === wanted)} />`;
  const take = (now) => commands.apply(rename(diagram, name, now), { part: now }, `${at}.name`);
  return html`<div class="diagram-panel" key=${index} role="group" aria-label="${choiceTitle(choice)}: ${name}">
    <div class="group-head"><h3>${choiceTitle(choice)}</h3>
      <button type="button" class="button quiet small danger push" onClick=${() => commands.remove({ part: name })}>${icon("close")}${t("Remove")}</button></div>
    <p class="field-help">${choice.node.description}</p>
    <${NameField} form=${componentView} node=${properties.name} path="${at}.name" name=${name} others=${components.filter((other) => other !== component).map((other) => other.name)} take=${take} />
    <${Connections} component=${component} components=${components} commands=${commands} />
    ${"target" in component && html`<div class="step-fields"><${CallFields} form=${componentView} node=${choice.node} path=${at} parts=${components} caller=${name} /></div>`}
    ${options(true)}
    ${component.kind === "clients" && html`<div class="diagram-list"><h4>${properties.asks.title}</h4>
      <${Calls} form=${componentView} node=${properties.asks} path="${at}.asks" label=${t("Add a request")} shared=${shared} /></div>`}
    ${component.kind === "function" && html`<div class="diagram-list"><h4>${properties.steps.title}</h4>
      <${Steps} form=${componentView} node=${properties.steps} path="${at}.steps" label=${properties.steps.title} shared=${shared} /></div>`}
    ${component.kind === "service" && html`<${Endpoints} form=${componentView} node=${properties.endpoints} path="${at}.endpoints" diagram=${diagram} shared=${shared} commands=${commands} />`}
    <${PartPreset} form=${componentView} node=${choice.node} at=${at} />
    ${options(false)}
  </div>`;
}

/** A button for each connection of the component, and one that adds a connection. */
function Connections({ component, components, commands }) {
  if (component.kind === "store") return null;
  const names = calleesOf(component, components);
  return html`<div class="diagram-connections" role="group" aria-label=${t("Connections")}>
    ${names.map((name) => html`<button type="button" class="button small" key=${name} aria-label=${t("{from} calls {to}", { from: component.name, to: name })} onClick=${() => commands.choose({ link: [component.name, name] })}>→ ${name}</button>`)}
    <button type="button" class="button small primary" onClick=${() => commands.connectFrom(component.name)}>${t("Connect to…")}</button>
    ${usesDefaultTarget(component) && names.length > 0 && html`<p class="field-help">${t("Clients call the first component until you connect them to another.")}</p>`}
  </div>`;
}

function Endpoints({ form, node, path, diagram, shared, commands }) {
  const endpoints = form.get(path);
  const item = unwrap(node.items, form.root).node;
  const { caller, Options } = shared;
  const fresh = () => {
    const names = endpoints.map(({ name }) => name);
    const free = [...names, ""].map((_, index) => `endpoint${index + 1}`).find((name) => !names.includes(name));
    return complete(node.items, form.root, { name: free, steps: [{ do: "work" }] });
  };
  const steps = item.properties.steps;
  return html`<div class="diagram-list"><h4>${node.title}</h4>
    ${endpoints.map((endpoint, index) => html`<details class="endpoint" key=${index} open=${index === 0 || hasError(form, `${path}.${index}`) || undefined} data-path="${path}.${index}">
      <summary>${endpoint.name}</summary>
      <div class="step-fields"><${NameField} form=${form} node=${item.properties.name} path="${path}.${index}.name" name=${endpoint.name}
        others=${endpoints.filter((other) => other !== endpoint).map(({ name }) => name)}
        take=${(now) => commands.apply(renameEndpoint(diagram, caller, index, now), { part: caller }, `${path}.${index}.name`)} />
      <${Steps} form=${form} node=${steps} path="${path}.${index}.steps" label="${endpoint.name}: ${steps.title}" shared=${shared} />
      <${Options} form=${form} node=${item} path="${path}.${index}" only=${["errors", "deed", "undoes"]} />
      ${endpoints.length > 1 && html`<button type="button" class="button quiet small danger" aria-label=${t("Remove {title} {number}", { title: item.title, number: index + 1 })}
        onClick=${() => commands.apply(removeEndpoint(diagram, caller, index), { part: caller })}>${icon("close")}${t("Remove")}</button>`}</div>
    </details>`)}
    <${AddButton} path=${path} label=${t("Add an endpoint")} full=${endpoints.length >= node.maxItems} add=${() => form.set(path, [...endpoints, fresh()])} />
  </div>`;
}
