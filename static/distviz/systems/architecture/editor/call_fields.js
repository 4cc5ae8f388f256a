// Fields that select a call's target and endpoint among the diagram's components.

import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { Field, idOf } from "../../../controls/fields.js";
import { endpointsOf, isLookAside } from "./calls.js";
import { connectionError } from "./connections.js";

/**
 * The fields of the call at `path`.
 * `node`: its schema; `caller`: the name of the component that makes it.
 */
export function CallFields({ form, node, path, parts, caller }) {
  const call = form.get(path);
  const targetKey = "target" in node.properties ? "target" : "part";
  const endpoints = endpointsOf(call[targetKey], parts);
  const ofKind = (kind) =>
    parts.filter((component) => component.kind === kind).map(({ name }) => name);
  const targets =
    "queue" in node.properties
      ? ofKind("store")
      : parts
          .map(({ name }) => name)
          .filter((name) => name === call[targetKey] || !connectionError({ parts }, caller, name));
  const setTarget = (name) =>
    form.set(path, {
      ...call,
      [targetKey]: name,
      ...("endpoint" in call && { endpoint: "" }),
      ...("undo" in call && { undo: "" }),
    });
  const field = (key, choices, none, take) =>
    key in node.properties &&
    html`<${Choice}
      key=${key}
      form=${form}
      node=${node.properties[key]}
      path="${path}.${key}"
      value=${call[key]}
      choices=${choices}
      none=${none}
      take=${take}
    />`;
  return html`
    ${field(targetKey, targets, t("Choose one"), setTarget)}
    ${
      "endpoint" in node.properties &&
      (endpoints.length > 1 || call.endpoint) &&
      field("endpoint", endpoints, t("first endpoint"))
    }
    ${
      (call.cache || parts.some(isLookAside)) &&
      field(
        "cache",
        parts.filter(isLookAside).map(({ name }) => name),
        t("none"),
      )
    }
    ${field("queue", ofKind("queue"), t("Choose one"))}
    ${field("undo", endpoints, t("nothing"))}
  `;
}

/** A select of names. A value that no longer exists is still listed. */
export function Choice({
  form,
  node,
  path,
  value,
  choices,
  none,
  take = (name) => form.set(path, name),
}) {
  const names = value && !choices.includes(value) ? [value, ...choices] : choices;
  return html`<${Field} form=${form} node=${node} path=${path} value=${value}>
    <select
      class="select"
      id=${idOf(path)}
      value=${value}
      onChange=${(event) => take(event.target.value)}
    >
      <option value="" selected=${!value}>${none}</option>
      ${names.map(
        (name) =>
          html`<option key=${name} value=${name} selected=${name === value}>${name}</option>`,
      )}
    </select>
  </${Field}>`;
}
