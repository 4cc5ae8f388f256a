// The dialogs that start a stress test again with a change.
// They are loaded when one is first opened.

import { html, useEffect, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Dialog } from "./dialog.js";
import { FaultsForm } from "./faults_form.js";
import { ScenarioForm, SettingsForm, SloForm } from "./settings_forms.js";

const EDITORS = {
  slo: { Form: SloForm, title: () => t("Edit the SLO") },
  faults: { Form: FaultsForm, title: () => t("Edit faults"), size: "wide", needsSystem: true },
  settings: { Form: SettingsForm, title: () => t("Configure"), size: "wide", needsSystem: true },
  scenario: {
    Form: ScenarioForm,
    title: () => t("Edit the scenario"),
    size: "widest",
    needsSystem: true,
  },
};

function describeStressTest() {
  return { label: t("Run the stress test"), busyLabel: t("Starting the stress test") };
}

/**
 * name: a key of EDITORS. result: the table. startAgain(change of the request, options of
 *   `transport.startAgain`).
 * labels, editors: replace those of a stress test.
 */
export function Editor({
  name: first,
  test,
  result,
  transport,
  startAgain,
  close,
  labels = describeStressTest(),
  editors = {},
}) {
  // a form may lead to another, which then also sends what was typed into the first
  const [{ name, typed }, setShown] = useState({ name: first, typed: {} });
  const { Form, title, size, needsSystem } = { ...EDITORS[name], ...editors[name] };
  const [{ system, refusal }, setLoaded] = useState({});
  const actions = {
    startAgain: (change, options) => startAgain({ ...typed, ...change }, options),
    open: (next, change) => setShown({ name: next, typed: change }),
  };
  useEffect(() => {
    if (!needsSystem) return;
    transport.getSystem(test).then(
      (found) => setLoaded({ system: found }),
      (error) => {
        if (error.field === undefined) throw error;
        setLoaded({ refusal: error.message });
      },
    );
  }, [needsSystem]);
  if (needsSystem && !system && !refusal) return null;
  return html`<${Dialog} key=${name} title=${title()} size=${size} close=${close}>
    ${
      refusal
        ? html`<div class="stress-dialog-body">
            <p class="note error" role="alert">${refusal}</p>
          </div>`
        : html`<${Form}
            ...${{ test, result, system, ...actions }}
            frame=${{ close, ...labels }}
          />`
    }
  </${Dialog}>`;
}
