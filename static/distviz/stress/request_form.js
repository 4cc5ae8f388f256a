// A form that starts a stress test or a search again.
// Its paths are those of the request, so that errors appear at their fields.

import { Busy, Refusal } from "../controls/progress_button.js";
import { useAttempt } from "../controls/submit.js";
import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { FormState } from "../setup/form_state.js";

/** A FormState that lasts as long as the component. describe(): its arguments. */
export function useForm(describe) {
  return useState(() => new FormState({ root: {}, ...describe() }))[0];
}

/**
 * submit(signal, name of the button): sends the form once it has no errors. extra: a further
 * button. frame: {close, label, busyLabel}.
 */
export function RequestForm({ form, submit, frame: { close, label, busyLabel }, extra, children }) {
  const { task, refusal, attempt } = useAttempt(form);
  const send = (event) => {
    event.preventDefault();
    attempt(busyLabel, async ({ signal }) => {
      await submit(signal, event.submitter?.name);
      close(); // the browser's Back button may restore this page
    });
  };
  return html`<form noValidate onSubmit=${send}>
    <div class="stress-dialog-body">${children}</div>
    <div class="stress-dialog-foot">
      <${Refusal} text=${refusal} />
      <${Busy} task=${task} />
      <div class="row">
        <button type="submit" class="button primary" aria-disabled=${Boolean(task)}>
          ${label}
        </button>
        <button type="button" class="button" onClick=${close}>${t("Cancel")}</button>
        ${extra}
      </div>
    </div>
  </form>`;
}
