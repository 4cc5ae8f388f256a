// The draft of a form that the server rendered: the fields that it would post.

import { effect, signal } from "../lib/html.js";
import { Draft } from "../setup/drafts.js";

/**
 * Returns the Draft of the fields that `formElement` has now, and of the signals in `more`.
 * A field fires "change" when it is restored.
 */
export function keepFields(formElement, more) {
  const fields = [...formElement.elements].filter(isDrafted);
  const parts = Object.fromEntries(fields.map((field) => [field.name, bindField(field)]));
  const version = fields.map((field) => field.value);
  return new Draft(`admin${location.pathname}`, { ...parts, ...more }, version);
}

/** The hidden revision is part of a draft. The checkbox that overrides it holds for one save. */
function isDrafted({ name, type }) {
  return name && name !== "csrfmiddlewaretoken" && !["submit", "checkbox"].includes(type);
}

function bindField(field) {
  const part = signal(field.value);
  field.addEventListener("input", () => (part.value = field.value));
  effect(() => {
    if (field.value === part.value) return;
    field.value = part.value;
    field.dispatchEvent(new Event("change"));
  });
  return part;
}
