// The name field of a component or endpoint.
// A valid name is applied at once, so that references stay consistent.

import { html, useState } from "../../../lib/html.js";
import { Field } from "../../../controls/fields.js";
import { nameError } from "./errors.js";

/** `others`: the names in use. `take(name)` applies a name. */
export function NameField({ form, node, path, name, others, take, isComponent = false }) {
  const [draft, setDraft] = useState({ text: name, name });
  // it was changed elsewhere, by undo for example
  const text = draft.name === name ? draft.text : name;
  const view = Object.create(form);
  view.errorAt = (at) => nameError(text.trim(), others, isComponent) || form.errorAt(at);
  view.baseAt = () => undefined;
  view.set = (_at, typed) => {
    const valid = !nameError(typed.trim(), others, isComponent);
    setDraft({ text: typed, name: valid ? typed.trim() : name });
    if (valid) take(typed.trim());
  };
  // the text of a component's name stays whole, and nameError reports its length
  const uncut = isComponent ? { ...node, maxLength: undefined } : node;
  return html`<${Field} form=${view} node=${uncut} path=${path} value=${text} />`;
}
