// The chips for the traffic, the SLO, and the facts that no manifest has.
// Each opens a small form below itself.

import { number } from "../lib/format.js";
import { html, useLayoutEffect, useRef, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { NumberBox } from "../lib/number_box.js";
import { markOutdated } from "../lib/outdated.js";
import { sloText } from "../lib/slo.js";
import { t } from "../lib/text.js";
import { describeApplication } from "../stress/application.js";
import { describeTraffic } from "../stress/traffic.js";
import { chooseFiles } from "./arrivals.js";
import { isSameBaseline } from "./inputs.js";

/** row: the selected one of the result, if there is one yet. */
export function Conditions({ workspace, row }) {
  const { draft, analysis } = workspace.current.value;
  const { conditions } = draft.state.value;
  // Without a result, the chips are still the way to correct what was entered.
  if (!row && !(analysis.error.value && (conditions.traffic || conditions.objective))) return null;
  const set = (key, value) => {
    const { [key]: _previous, ...others } = conditions;
    draft.update({ conditions: value ? { ...others, [key]: value } : others });
  };
  // Both kinds of facts are in `traffic`, and each chip replaces only its own.
  const state = (own) => (values) => {
    const others = Object.entries(conditions.traffic ?? {}).filter(([key]) => !(key in own));
    const traffic = { ...Object.fromEntries(others), ...values };
    set("traffic", Object.keys(traffic).length > 0 && traffic);
  };
  const isStated = (own) => Object.keys(conditions.traffic ?? {}).some((key) => key in own);
  const application = analysis.result.value?.application;
  const hasLog = Boolean(draft.log.value) && !analysis.logError.value;
  const addLog = () => chooseFiles((chosen) => workspace.add(chosen));
  // Two labels come from the result, but an edit of the text cannot change them.
  const isOutdated = row && !isSameBaseline(analysis.result.value.input, draft.state.value);
  return html`<${Chip}
      label=${row?.traffic ?? t("Traffic")}
      isOutdated=${isOutdated}
      fields=${listTrafficFields(analysis.result.value?.inputs ?? [], conditions.traffic, hasLog)}
      submit=${state(describeTraffic())}
      canReset=${isStated(describeTraffic())}
    >
      ${
        hasLog
          ? t("The log shows the rate and the service times. Enter the workers if you know them.")
          : html`${t("Replace a guess if you know the real number.")}${" "}
              <button type="button" class="config-link" onClick=${addLog}>
                ${t("Add an access log")}
              </button>`
      }
    </${Chip}>
    ${
      (application || isStated(describeApplication())) &&
      html`<${Chip}
        label=${t("Startup and shutdown")}
        fields=${listApplicationFields(application?.inputs ?? [], conditions.traffic)}
        submit=${state(describeApplication())}
        canReset=${isStated(describeApplication())}
      >
        ${t("No manifest has these. Replace an assumption if you know better.")}
      </${Chip}>`
    }
    <${Chip}
      label=${row?.slo.text ?? t("SLO")}
      isOutdated=${isOutdated}
      fields=${listSloFields(conditions.objective ?? row?.slo.objective ?? {})}
      submit=${(values) => set("objective", values && toObjective(values))}
      canReset=${Boolean(conditions.objective)}
    >
      ${t("A cell passes if its requests meet this service level objective (SLO).")}
    </${Chip}>`;
}

/** Whether the chips can show and reset all of these conditions, whatever their values are. */
export function canShowConditions({ objective = {}, traffic = {}, ...others }) {
  const isFlat = (part) =>
    part?.constructor === Object && Object.values(part).every((value) => Object(value) !== value);
  return (
    Object.keys(others).length === 0 &&
    [objective, traffic].every(isFlat) &&
    Object.keys(traffic).every((key) => Object.hasOwn(describeFacts(), key))
  );
}

/** [label, value] for each condition that the user has stated. */
export function listStated({ objective, traffic = {} }) {
  const facts = Object.entries(traffic).map(([key, value]) => {
    const { label, choices } = describeFacts()[key];
    return [label, choices?.[value] ?? value];
  });
  return objective ? [[t("SLO"), sloText(objective)], ...facts] : facts;
}

function describeFacts() {
  return { ...describeTraffic(), ...describeApplication() };
}

/** A guess is only the placeholder, so that it stays one until the user types a number. */
function listTrafficFields(inputs, stated, hasLog) {
  return Object.entries(describeTraffic())
    .filter(([key]) => !hasLog || key === "workers")
    .map(([key, { label, ...node }]) => {
      const input = inputs.find((one) => one.key === key);
      const placeholder = input ? number(input.value, 2) : t("automatic");
      return { key, label, node, value: stated?.[key], placeholder };
    });
}

function listApplicationFields(inputs, stated) {
  return Object.entries(describeApplication()).map(([key, { label, choices, ...node }]) => {
    const placeholder = inputs.find((one) => one.key === key && one.is_assumed)?.value;
    return { key, label, node, choices, value: stated?.[key], placeholder };
  });
}

function listSloFields({ percentile = 0.99, below_ms }) {
  return [
    {
      key: "percent",
      label: t("Requests that must succeed (%)"),
      node: { minimum: 1, maximum: 99.999 },
      value: Number((100 * percentile).toPrecision(8)),
      isRequired: true,
    },
    {
      key: "below_ms",
      label: t("Within (ms)"),
      node: { exclusiveMinimum: 0, maximum: 864e5 },
      value: below_ms,
      isRequired: true,
    },
  ];
}

/** The form has one share, so errors may use all of the budget, as in the default SLO. */
function toObjective({ percent, below_ms }) {
  const round = (share) => Number(share.toFixed(8));
  return { percentile: round(percent / 100), below_ms, failure_share: round(1 - percent / 100) };
}

/** submit(values by key, or null for the defaults). */
function Chip({ label, isOutdated, fields, submit, canReset, children }) {
  const [isOpen, setOpen] = useState(false);
  const chip = useRef(null);
  useLayoutEffect(() => {
    if (!isOpen) return;
    const closeOutside = ({ target }) => chip.current.contains(target) || setOpen(false);
    const names = ["pointerdown", "focusin"];
    chip.current.querySelector("input").select();
    chip.current.querySelector("input").focus();
    for (const name of names) document.addEventListener(name, closeOutside);
    return () => names.forEach((name) => document.removeEventListener(name, closeOutside));
  }, [isOpen]);
  const close = () => {
    setOpen(false);
    chip.current.firstElementChild.focus();
  };
  const finish = (values) => {
    submit(values);
    close();
  };
  return html`<div class="config-chip" ref=${chip} onKeyDown=${({ key }) => key === "Escape" && close()}>
    <button type="button" class="stress-slo" aria-expanded=${isOpen} onClick=${() => setOpen(!isOpen)}>
      <span ...${markOutdated(isOutdated)}>${label}</span>${icon("pencil")}
    </button>
    ${isOpen && html`<${ChipForm} ...${{ label, fields, finish, canReset, children }} />`}
  </div>`;
}

function ChipForm({ label, fields, finish, canReset, children }) {
  const [values, setValues] = useState(() =>
    Object.fromEntries(fields.map(({ key, value }) => [key, value])),
  );
  const submit = (event) => {
    event.preventDefault();
    const entered = Object.entries(values).filter(([, value]) => value || value === 0);
    finish(entered.length > 0 ? Object.fromEntries(entered) : null);
  };
  return html`<form aria-label=${label} onSubmit=${submit}>
    <p>${children}</p>
    ${fields.map(
      (field) => html`<${Field}
        key=${field.key}
        field=${field}
        value=${values[field.key]}
        change=${(value) => setValues((before) => ({ ...before, [field.key]: value }))}
      />`,
    )}
    <div class="row">
      <button class="button primary small">${t("Update")}</button>
      ${
        canReset &&
        html`<button type="button" class="button quiet small" onClick=${() => finish(null)}>
          ${t("Use the default")}
        </button>`
      }
    </div>
  </form>`;
}

function Field({ field: { key, label, node, choices, placeholder, isRequired }, value, change }) {
  if (!choices) {
    return html`<label>
      ${label}
      <${NumberBox} name=${key} required=${isRequired} ...${{ node, value, placeholder, change }} />
    </label>`;
  }
  return html`<label class="config-choice">
    ${label}
    <select class="select" name=${key} value=${value ?? ""} onChange=${({ target }) => change(target.value)}>
      <option value="">${t("Not known")}</option>
      ${Object.entries(choices).map(([choice, title]) => html`<option value=${choice}>${title}</option>`)}
    </select>
  </label>`;
}
