// "Edit faults": which tests a stress test has, their parameters, and custom tests made of actions.

import { Field, idOf } from "../controls/fields.js";
import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { number } from "../lib/format.js";
import { problems } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { ActionRow, fresh, problemsOfOne } from "../setup/actions_editor.js";
import { formOf } from "../setup/adapters.js";
import { whole } from "../setup/scenario_document.js";
import { RequestForm, useForm } from "./request_form.js";

const SECOND = 1e9;
const FIRST_ACTION_S = 10;

/** A value of a parameter as its field shows it: a share in per cent. */
function toShown({ unit }, value) {
  if (unit === "yes") return Boolean(value);
  return unit === "share" ? Number((value * 100).toPrecision(12)) : value;
}

function fromShown({ unit }, shown) {
  return unit === "share" ? shown / 100 : Number(shown);
}

function describeParam(param) {
  const { title, least, most, unit, is_integer } = param;
  if (unit === "yes") return { type: "boolean", title };
  const limits = { minimum: toShown(param, least), maximum: toShown(param, most) };
  return {
    type: is_integer ? "integer" : "number",
    title,
    unit: unit === "share" ? "%" : unit,
    ...limits,
  };
}

function describeDuration({ fault_s }) {
  return {
    type: "number",
    title: t("Fault duration"),
    unit: "s",
    minimum: 0.1,
    maximum: 86_400,
    empty: fault_s ? t("automatic: {seconds}", { seconds: number(fault_s, 1) }) : t("automatic"),
    description: t(
      "By default a fault lasts long enough for the setup's timeouts and health checks to act.",
    ),
  };
}

/**
 * The form's entry for a column. `given`: its parameters in the request.
 * Others are sent only if edited, so that they keep scaling.
 */
function draftTest(column, request, isOn) {
  const chosen = request[isOn ? "tests" : "disabled_tests"]?.find(({ key }) => key === column.key);
  const given = chosen?.params ?? {};
  const params = Object.fromEntries(
    column.params.map((param) => [param.key, toShown(param, given[param.key] ?? param.value)]),
  );
  return {
    key: column.key,
    isOn,
    column,
    params,
    given,
    title: column.title,
    actions: column.is_custom ? chosen.actions : null,
  };
}

/** The columns, the rest of the suite, and the custom tests that are off. */
function draftTests({ tests, unused_tests, request }) {
  const custom = (request.disabled_tests ?? []).filter(({ actions }) => actions?.length);
  return [
    ...tests.map((column) => draftTest(column, request, true)),
    ...unused_tests.map((column) => draftTest(column, request, false)),
    ...custom.map(({ key, title, actions }) => ({
      key,
      isOn: false,
      title: title || key,
      actions,
    })),
  ];
}

/** A test that is off is still sent if the user has put something into it. */
function isSent(test) {
  return test.isOn || Boolean(test.actions) || Object.keys(toChosenTest(test).params).length > 0;
}

function toChosenTest({ key, column, params, given, title, actions }) {
  if (actions) return { key, title, actions: [...actions].sort((a, b) => a.at_ns - b.at_ns) };
  const edited = column.params.filter(
    (param) => param.key in given || params[param.key] !== toShown(param, param.value),
  );
  return {
    key,
    params: Object.fromEntries(
      edited.map((param) => [param.key, fromShown(param, params[param.key])]),
    ),
  };
}

function findTestProblems({ column, params, title, actions }, path, specs) {
  if (!actions)
    return column.params.flatMap((param) =>
      problems(describeParam(param), {}, params[param.key], `${path}.params.${param.key}`),
    );
  const found = actions.flatMap((action, index) =>
    problemsOfOne({ duration_s: Infinity }, action, specs, `${path}.actions.${index}`),
  );
  if (!title.trim()) found.push({ path: `${path}.title`, sentence: t("This must not be empty.") });
  if (actions.length === 0)
    found.push({ path: `${path}.actions`, sentence: t("Add at least one action.") });
  return found;
}

function findProblems({ tests, fault_s }, duration, specs) {
  const found = tests.flatMap((test, index) =>
    isSent(test) ? findTestProblems(test, `tests.${index}`, specs) : [],
  );
  if (!tests.some(({ isOn }) => isOn))
    found.push({ path: "tests", sentence: t("Select at least one test.") });
  return fault_s === null ? found : [...found, ...problems(duration, {}, fault_s, "fault_s")];
}

/** The server counts only the tests that are on. */
function renumber(error, tests) {
  const sent = tests.flatMap(({ isOn }, index) => (isOn ? [index] : []));
  const inForm = (text) => text.replace(/\btests\.(\d+)/g, (_, index) => `tests.${sent[index]}`);
  return error.field
    ? Object.assign(error, { field: inForm(error.field), message: inForm(error.message) })
    : error;
}

export function FaultsForm({ test: { document }, result, system, startAgain, frame }) {
  const { specs, targets } = formOf(system).schedule(system, whole(document, system).config);
  const duration = describeDuration(result);
  const form = useForm(() => ({
    document: {
      fault_s: result.request.fault_s ?? null,
      tests: draftTests(result),
    },
    check: (now) => findProblems(now, duration, specs),
  }));
  const { tests, fault_s } = form.document.value;
  const submit = (signal) =>
    startAgain(
      {
        fault_s,
        tests: tests.filter(({ isOn }) => isOn).map(toChosenTest),
        disabled_tests: tests.filter((test) => !test.isOn && isSent(test)).map(toChosenTest),
      },
      { signal },
    ).catch((error) => {
      throw renumber(error, tests);
    });
  const add = () => {
    let count = 1;
    while (tests.some(({ key }) => key === `custom-${count}`)) count += 1;
    const actions = [fresh(specs[0], targets, FIRST_ACTION_S * SECOND)];
    form.set("tests", [
      ...tests,
      {
        key: `custom-${count}`,
        isOn: true,
        title: t("Custom {number}", { number: count }),
        actions,
      },
    ]);
  };
  return html`<${RequestForm} form=${form} submit=${submit} frame=${frame}>
    <ul class="stress-tests" data-path="tests">
      ${tests.map(
        (test, index) => html`<li key=${test.key}>
          <${test.actions ? CustomTest : SuiteTest}
            ...${{ form, test, specs, targets }}
            path=${`tests.${index}`}
          />
          <${ErrorAt} form=${form} path=${`tests.${index}`} />
        </li>`,
      )}
    </ul>
    <${ErrorAt} form=${form} path="tests" />
    <div class="stress-tests-end">
      <button type="button" class="button" onClick=${add}>
        ${icon("plus")}
        ${t("Add a custom test")}
      </button>
      <${Field} form=${form} node=${duration} path="fault_s" value=${fault_s} nullable />
    </div>
  </${RequestForm}>`;
}

function ErrorAt({ form, path }) {
  return form.errorAt(path) && html`<p class="field-error" role="alert">${form.errorAt(path)}</p>`;
}

/** A test that is off shows its fields only if one has an error. They stay while it is corrected. */
function isExpanded(form, test, path) {
  const hasError = form.problems().some((problem) => problem.path.startsWith(`${path}.`));
  if (!test.isOn && hasError) form.revealed.add(test.key);
  return test.isOn || form.revealed.has(test.key);
}

function Switch({ form, test, path }) {
  return html`<label class="check">
    <input
      type="checkbox"
      id=${idOf(path)}
      checked=${test.isOn}
      onChange=${() => form.set(`${path}.isOn`, !test.isOn)}
    />
    <b>${test.title}</b>
  </label>`;
}

function SuiteTest({ form, test, path }) {
  return html`
    <div>
      <${Switch} form=${form} test=${test} path=${path} />
      <p class="field-help">${test.column.reason}</p>
    </div>
    ${
      isExpanded(form, test, path) &&
      test.column.params.length > 0 &&
      html`<div class="stress-params" role="group" aria-label=${test.title}>
        ${test.column.params.map(
          (param) => html`<${Field}
            key=${param.key}
            form=${form}
            node=${describeParam(param)}
            path=${`${path}.params.${param.key}`}
            value=${test.params[param.key]}
          />`,
        )}
      </div>`
    }
  `;
}

function CustomTest({ form, test, path, specs, targets }) {
  const { actions, title } = test;
  const setActions = (next) => form.set(`${path}.actions`, next);
  const remove = () =>
    form.set(
      "tests",
      form.get("tests").filter(({ key }) => key !== test.key),
    );
  const add = () =>
    setActions([
      ...actions,
      fresh(
        specs[0],
        targets,
        Math.max(0, ...actions.map(({ at_ns }) => Number(at_ns) || 0)) + FIRST_ACTION_S * SECOND,
      ),
    ]);
  return html`
    <div>
      <${Switch} form=${form} test=${test} path=${path} />
      <p class="field-help">${t("Times count from the start of the run.")}</p>
      <button type="button" class="link-button small" onClick=${remove}>
        ${t("Delete this test")}
      </button>
    </div>
    ${
      isExpanded(form, test, path) &&
      html`
        <div class="stress-params">
          <${Field}
            form=${form}
            node=${{ type: "string", title: t("Title"), maxLength: 40 }}
            path=${`${path}.title`}
            value=${title}
          />
        </div>
        <div class="stress-actions" role="group" aria-label=${title}>
          <ol class="action-rows">
            ${actions.map(
              (action, index) => html`<${ActionRow}
                key=${index}
                ...${{ form, specs, targets, action, index }}
                path=${`${path}.actions.${index}`}
                remove=${() => setActions(actions.filter((other) => other !== action))}
              />`,
            )}
          </ol>
          <${ErrorAt} form=${form} path=${`${path}.actions`} />
          <button type="button" class="button small" id=${idOf(`${path}.actions`)} onClick=${add}>
            ${icon("plus")}
            ${t("Add an action")}
          </button>
        </div>
      `
    }
  `;
}
