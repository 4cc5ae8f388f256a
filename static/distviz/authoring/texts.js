// Side-by-side inputs for a text in both languages.

import { html } from "../lib/html.js";
import { idOf } from "../controls/fields.js";

const LANGUAGES = [
  ["en", "English"],
  ["zh-hans", "中文"],
];

/** The form representation of a text: {en, "zh-hans"}, with "" for a missing language. */
export function toBilingual(text) {
  return typeof text === "string" || !text ? { en: text ?? "", "zh-hans": "" } : text;
}

/** The document representation of a text: a plain string if only one language is filled in. */
export function toStoredText(text) {
  return text.en && text["zh-hans"] ? text : text.en || text["zh-hans"];
}

export function isEmpty(text) {
  return !`${text.en}${text["zh-hans"]}`.trim();
}

/** One input per language for the text at `path`. With `rows`, the inputs are textareas. */
export function BilingualField({ form, path, title, rows, most }) {
  const error = form.errorAt(path);
  const text = form.get(path);
  return html`<div class="both-texts" data-path=${path} role="group" aria-label=${title}>
    ${LANGUAGES.map(([code, language]) => {
      const shared = {
        id: idOf(`${path}.${code}`),
        lang: code,
        maxlength: most,
        value: text[code],
        "aria-invalid": error ? "true" : undefined,
        onInput: (event) => form.set(path, { ...form.get(path), [code]: event.target.value }),
        onBlur: () => form.touch(path),
      };
      return html`<div class="field" key=${code}>
        <label for=${shared.id}>
          ${title} <span class="quiet-text" lang=${code}>${language}</span>
        </label>
        ${
          rows
            ? html`<textarea class="textarea" rows=${rows} ...${shared}></textarea>`
            : html`<input class="input" ...${shared} />`
        }
      </div>`;
    })}
    ${error && html`<p class="field-error" role="alert">${error}</p>`}
  </div>`;
}
