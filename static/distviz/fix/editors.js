// The dialogs that start the search again with a change: those of a stress test, with locks and
// permissions under "Configure".

import { idOf } from "../controls/fields.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Editor as StressEditor } from "../stress/editors.js";
import {
  describeSharedSettings,
  Settings,
  toggleItem,
  useSettings,
} from "../stress/settings_forms.js";

export function Editor(given) {
  const labels = { label: t("Search again"), busyLabel: t("Starting the search") };
  return html`<${StressEditor}
    ...${given}
    labels=${labels}
    editors=${{ settings: { Form: SettingsForm, needsSystem: false } }}
  />`;
}

function SettingsForm({
  result: { subject, request, locks, permissions },
  startAgain,
  frame,
  open,
}) {
  const fields = describeSharedSettings();
  const form = useSettings(fields, request, {
    locks: request.locks ?? [],
    allow: request.allow ?? [],
  });
  const change = form.document.value;
  return html`<${Settings}
    ...${{ form, fields, change, startAgain, frame }}
    open=${subject !== "pools" && open}
  >
    <${Choices}
      form=${form}
      path="locks"
      choices=${locks}
      title=${t("Locks")}
      help=${t("A fix leaves these settings as they are.")}
    />
    <${Choices}
      form=${form}
      path="allow"
      choices=${permissions}
      title=${t("Permissions")}
      help=${t("These changes can break an application, so a fix uses them only if you allow it.")}
    />
  </${Settings}>`;
}

function Choices({ form, path, choices, title, help }) {
  const error = form.errorAt(path);
  return (
    choices.length > 0 &&
    html`<fieldset class="stress-strategies fix-choices" id=${idOf(path)} tabindex="-1">
      <legend>${title}</legend>
      <p class="field-help">${help}</p>
      ${error && html`<p class="field-error" role="alert">${error}</p>`}
      <div>
        ${choices.map(
          (choice) => html`<label class="check" key=${choice.key}>
            <input
              type="checkbox"
              checked=${form.get(path).includes(choice.key)}
              onChange=${() => toggleItem(form, path, choice.key)}
            />
            ${choice.title}
          </label>`,
        )}
      </div>
    </fieldset>`
  );
}
