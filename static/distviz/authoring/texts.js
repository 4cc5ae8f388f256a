// Texts in both languages, side by side.

import { html } from "../lib/html.js";
import { idOf } from "../controls/fields.js";

const LANGUAGES = [["en", "English"], ["zh-hans", "中文"]];

/** A text of a document as the form holds it: {en, "zh-hans"}, "" where one is missing. */
export function both(text) {
  return typeof text === "string" || !text ? { en: text ?? "", "zh-hans": "" } : text;
}

/** The same as a document keeps it: one text where there is only one. */
export function single(text) {
  return text.en && text["zh-hans"] ? text : text.en || text["zh-hans"];
}

export function isEmpty(text) {
  return !`${text.en}${text["zh-hans"]}`.trim();
}

/** The text at `path`, an input for each language. `rows`: of a longer one. */
export function BothTexts({ form, path, title, rows, most }) {
  const error = form.errorAt(path);
  const text = form.get(path);
  return html`<div class="both-texts" data-path=${path} role="group" aria-label=${title}>
    ${LANGUAGES.map(([code, language]) => {
      const shared = {
        id: idOf(`${path}.${code}`), lang: code, maxlength: most, value: text[code], "aria-invalid": error ? "true" : undefined,
        onInput: (event) => form.set(path, { ...form.get(path), [code]: event.target.value }), onBlur: () => form.touch(path),
      };
      return html`<div class="field" key=${code}>
        <label for=${shared.id}>${title} <span class="quiet-text" lang=${code}>${language}</span></label>
        ${rows ? html`<textarea class="textarea" rows=${rows} ...${shared}></textarea>` : html`<input class="input" ...${shared} />`}
      </div>`;
    })}
    ${error && html`<p class="field-error" role="alert">${error}</p>`}
  </div>`;
}
