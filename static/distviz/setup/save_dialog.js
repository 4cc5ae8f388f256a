// "Save as scenario": a title, a text, and who may see it.

import { html, useEffect, useRef, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ask } from "../lib/rest.js";
import { withLabels } from "../controls/field_names.js";
import { Busy, useTask } from "../controls/progress_button.js";

/** A text of a document in the page's language. */
function inLanguage(text = "") {
  return typeof text === "string" ? text : text[globalThis.document.documentElement.lang.toLowerCase()] || text.en;
}

/** What was typed when the dialog had to close over an error in the form behind it. */
let interrupted = null;

/** Saves `document` under a title of its own; `isCopy`: it has another scenario's. `saved` is called before the new scenario opens.
 *  `fail` gets a refusal of anything but the title and text. */
export function SaveDialog({ url, document, isCopy, saved, close, fail }) {
  const dialog = useRef(null);
  const [title, setTitle] = useState(interrupted?.title ?? (isCopy ? t("{title} (my copy)", { title: inLanguage(document.title) }) : inLanguage(document.title)));
  const [text, setText] = useState(interrupted?.text ?? inLanguage(document.text));
  const [visibility, setVisibility] = useState(interrupted?.visibility ?? "private");
  const [wrong, setWrong] = useState(null);
  const [task, start] = useTask();
  useEffect(() => {
    interrupted = null;
    dialog.current.showModal();
  }, []);
  const save = (event) => {
    event.preventDefault();
    if (!title.trim()) return setWrong({ field: "title", message: t("This must not be empty.") });
    return start(t("Saving"), async ({ signal }) => {
      const post = (query) => ask("POST", url + query, { document: { ...document, title, text }, visibility }, { signal });
      try {
        const made = await post("").catch((error) => {
          if (error.field !== "confirm") throw error;
          return window.confirm(error.message) && post("?confirm=true");
        });
        if (!made) return;
        saved?.();
        window.location.assign(made.url ?? `/scenarios/${made.key}/`);
      } catch (error) {
        if (error.field === undefined) throw error;
        if (/^(document\.)?(title|text|visibility)$/.test(error.field) || !error.field) return setWrong(error);
        interrupted = { title, text, visibility };
        close();
        fail(error);
      }
    });
  };
  const sentence = (field) => wrong?.field.endsWith(field) && html`<p class="field-error" id="save-${field}-error" role="alert">${withLabels(wrong, "save-")}</p>`;
  return html`<dialog class="dialog" ref=${dialog} onClose=${close} aria-labelledby="save-heading">
    <form class="stack" noValidate onSubmit=${save}>
      <h2 id="save-heading">${t("Save as scenario")}</h2>
      ${wrong && !wrong.field && html`<p class="note error" role="alert">${wrong.message}</p>`}
      <div class="field"><label for="save-title">${t("Title")}</label>
        <input class="input" id="save-title" maxlength="200" value=${title} aria-invalid=${wrong?.field.endsWith("title") ? "true" : undefined} onInput=${(event) => setTitle(event.target.value)} />${sentence("title")}</div>
      <div class="field"><label for="save-text">${t("Description")}</label>
        <textarea class="textarea" id="save-text" rows="4" value=${text} onInput=${(event) => setText(event.target.value)}></textarea>${sentence("text")}</div>
      <div class="field"><label for="save-visibility">${t("Visibility")}</label>
        <select class="select" id="save-visibility" value=${visibility} onChange=${(event) => setVisibility(event.target.value)}>
          <option value="private">${t("only me")}</option><option value="unlisted">${t("anyone with the link")}</option><option value="public">${t("everyone")}</option>
        </select></div>
      <${Busy} task=${task} />
      <div class="row"><button type="submit" class="button primary" disabled=${Boolean(task)}>${t("Save")}</button>
        <button type="button" class="button" onClick=${() => dialog.current.close()}>${t("Cancel")}</button></div>
    </form>
  </dialog>`;
}
