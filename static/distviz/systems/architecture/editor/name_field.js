// The name field of a component or endpoint. A valid name is applied at once, so that references stay consistent.

import { html, useState } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { Field } from "../../../controls/fields.js";

/** `others`: the names in use. `take(name)` applies a name. */
export function NameField({ form, node, path, name, others, take }) {
  const [draft, setDraft] = useState(null);
  const typed = draft ?? name;
  const sentence = draft === null ? "" : nameError(node, draft, others);
  const view = Object.create(form);
  view.errorAt = (at) => sentence || form.errorAt(at);
  view.set = (_at, text) => {
    const next = node.pattern ? text.toLowerCase().replace(/[\s-]+/g, "_") : text;
    const valid = !nameError(node, next, others);
    setDraft(valid ? null : next);
    if (valid) take(next);
  };
  return html`<${Field} form=${view} node=${node} path=${path} value=${typed} />`;
}

function nameError(node, name, others) {
  if (!name) return t("This must not be empty.");
  if (node.pattern && !new RegExp(node.pattern).test(name)) return t("A name must start with a letter (a to z), contain only lowercase letters, digits and _, and be at most 31 characters long.");
  return others.includes(name) ? t("The name “{name}” is already in use.", { name }) : "";
}
