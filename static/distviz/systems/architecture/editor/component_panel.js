// The side panel for the selected component, generated from its schema.

import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { choiceTitle, chosen, complete, union, unwrap } from "../../../lib/schema.js";
import { icon } from "../../../lib/icons.js";
import { CallFields } from "./call_fields.js";
import { asked, asksTheFirst } from "./calls.js";
import { removeEndpoint, rename, renameEndpoint } from "./edits.js";
import { partForm } from "./form_views.js";
import { NameField } from "./name_field.js";
import { PartPreset } from "../../../setup/preset_choice.js";
import { AddOne, Calls, Steps } from "./steps.js";
import { isWrong } from "./errors.js";

const FIRST = ["instances", "cores"];
const OWN = ["name", "target", "endpoint", "asks", "endpoints", "steps"]; // options with dedicated fields

/** `diagram`: see edits.js. `commands`: {apply(diagram, selection, field), put(parts, field), connectFrom(name), choose(selection),
 *  remove(selection)}. */
export function PartPanel({ form, node, path, name, drawing, does, Options }) {
  const { parts } = drawing;
  const place = parts.findIndex((part) => part.name === name);
  const [part, at] = [parts[place], `${path}.${place}`];
  const choice = chosen(union(unwrap(node.items, form.root).node, form.root), part);
  const { properties } = choice.node;
  const own = partForm(form, path, place, does.put);
  const shared = { parts, asker: name, Options };
  const options = (wanted) => html`<${Options} form=${own} node=${choice.node} path=${at} only=${Object.keys(properties).filter((key) => !OWN.includes(key) && FIRST.includes(key) === wanted)} />`;
  const take = (now) => does.take(rename(drawing, name, now), { part: now }, `${at}.name`);
  return html`<div class="drawing-panel" key=${place} role="group" aria-label="${choiceTitle(choice)}: ${name}">
    <div class="group-head"><h3>${choiceTitle(choice)}</h3>
      <button type="button" class="button quiet small danger push" onClick=${() => does.remove({ part: name })}>${icon("close")}${t("Remove")}</button></div>
    <p class="field-help">${choice.node.description}</p>
    <${NameField} form=${own} node=${properties.name} path="${at}.name" name=${name} others=${parts.filter((other) => other !== part).map((other) => other.name)} take=${take} />
    <${Asked} part=${part} parts=${parts} does=${does} />
    ${"target" in part && html`<div class="step-fields"><${CallFields} form=${own} node=${choice.node} path=${at} parts=${parts} asker=${name} /></div>`}
    ${options(true)}
    ${part.kind === "clients" && html`<div class="drawing-list"><h4>${properties.asks.title}</h4>
      <${Calls} form=${own} node=${properties.asks} path="${at}.asks" label=${t("Add a request")} shared=${shared} /></div>`}
    ${part.kind === "function" && html`<div class="drawing-list"><h4>${properties.steps.title}</h4>
      <${Steps} form=${own} node=${properties.steps} path="${at}.steps" label=${properties.steps.title} shared=${shared} /></div>`}
    ${part.kind === "service" && html`<${Endpoints} form=${own} node=${properties.endpoints} path="${at}.endpoints" drawing=${drawing} shared=${shared} does=${does} />`}
    <${PartPreset} form=${own} node=${choice.node} at=${at} />
    ${options(false)}
  </div>`;
}

/** A button for each connection of the component, and one that adds a connection. */
function Asked({ part, parts, does }) {
  if (part.kind === "store") return null;
  const names = asked(part, parts);
  return html`<div class="drawing-asked" role="group" aria-label=${t("Connections")}>
    ${names.map((name) => html`<button type="button" class="button small" key=${name} aria-label=${t("{from} calls {to}", { from: part.name, to: name })} onClick=${() => does.choose({ link: [part.name, name] })}>→ ${name}</button>`)}
    <button type="button" class="button small primary" onClick=${() => does.ask(part.name)}>${t("Connect to…")}</button>
    ${asksTheFirst(part) && names.length > 0 && html`<p class="field-help">${t("Clients call the first component until you connect them to another.")}</p>`}
  </div>`;
}

function Endpoints({ form, node, path, drawing, shared, does }) {
  const endpoints = form.get(path);
  const item = unwrap(node.items, form.root).node;
  const { asker, Options } = shared;
  const fresh = () => {
    const names = endpoints.map(({ name }) => name);
    const free = [...names, ""].map((_, place) => `endpoint${place + 1}`).find((name) => !names.includes(name));
    return complete(node.items, form.root, { name: free, steps: [{ do: "work" }] });
  };
  const steps = item.properties.steps;
  return html`<div class="drawing-list"><h4>${node.title}</h4>
    ${endpoints.map((endpoint, index) => html`<details class="endpoint" key=${index} open=${index === 0 || isWrong(form, `${path}.${index}`) || undefined} data-path="${path}.${index}">
      <summary>${endpoint.name}</summary>
      <div class="step-fields"><${NameField} form=${form} node=${item.properties.name} path="${path}.${index}.name" name=${endpoint.name}
        others=${endpoints.filter((other) => other !== endpoint).map(({ name }) => name)}
        take=${(now) => does.take(renameEndpoint(drawing, asker, index, now), { part: asker }, `${path}.${index}.name`)} />
      <${Steps} form=${form} node=${steps} path="${path}.${index}.steps" label="${endpoint.name}: ${steps.title}" shared=${shared} />
      <${Options} form=${form} node=${item} path="${path}.${index}" only=${["errors", "deed", "undoes"]} />
      ${endpoints.length > 1 && html`<button type="button" class="button quiet small danger" aria-label=${t("Remove {title} {number}", { title: item.title, number: index + 1 })}
        onClick=${() => does.take(removeEndpoint(drawing, asker, index), { part: asker })}>${icon("close")}${t("Remove")}</button>`}</div>
    </details>`)}
    <${AddOne} path=${path} label=${t("Add an endpoint")} full=${endpoints.length >= node.maxItems} add=${() => form.set(path, [...endpoints, fresh()])} />
  </div>`;
}
