// A number input for a form that the browser validates.
// It is a text input, because browsers drop the comma from "0,5" in one of type "number".

import { html, useLayoutEffect, useRef, useState } from "./html.js";
import { numberProblem, readField } from "./typed_numbers.js";

/**
 * `node`: the JSON Schema of the number. `value` replaces the text, except during typing.
 * `change(value)` gets a number, or the text if it is none. Other props are the input's attributes.
 */
export function NumberBox({ node, value, change, ...attributes }) {
  const input = useRef(null);
  const [text, setText] = useState(String(value ?? ""));
  const read = (typed) => readField(typed, node.type === "integer");
  useLayoutEffect(() => input.current.setCustomValidity(text && numberProblem(node, read(text))));
  useLayoutEffect(() => {
    if (document.activeElement !== input.current) setText(String(value ?? ""));
  }, [value]);
  const type = ({ target }) => {
    setText(target.value);
    change?.(read(target.value));
  };
  return html`<input
    class="input"
    inputmode=${node.type === "integer" ? "numeric" : "decimal"}
    autocomplete="off"
    ref=${input}
    value=${text}
    onInput=${type}
    ...${attributes}
  />`;
}
