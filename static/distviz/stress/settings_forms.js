// The forms for the SLO of a stress test, for its settings, and for its scenario.

import { Field, idOf } from "../controls/fields.js";
import { html } from "../lib/html.js";
import { choiceTitle, families, problems, same, union, unwrap } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { sloFields } from "../setup/objective.js";
import { documentProblems, inOrder, whole } from "../setup/scenario_document.js";
import { ScenarioFields } from "../setup/scenario_fields.js";
import { RequestForm, useForm } from "./request_form.js";

const PROXIES = {
  nginx: "NGINX",
  haproxy: "HAProxy",
  envoy: "Envoy",
  caddy: "Caddy",
  traefik: "Traefik",
};

export function SloForm({ result, startAgain, frame }) {
  const fields = sloFields(result.slo.objective);
  const form = useForm(() => ({
    document: { objective: result.slo.objective },
    check: ({ objective }) =>
      objective.below_ms === null
        ? []
        : problems(fields.below_ms, {}, objective.below_ms, "objective.below_ms"),
  }));
  // what was typed must not fail validation when it is not sent
  const restore = () => form.replace(form.base.value);
  const submit = (signal, button) =>
    startAgain({ objective: button === "restore" ? null : form.get("objective") }, { signal });
  const extra =
    result.request.objective &&
    html`<button type="submit" name="restore" class="button quiet" onClick=${restore}>
      ${t("Use the original SLO")}
    </button>`;
  return html`<${RequestForm} form=${form} submit=${submit} frame=${frame} extra=${extra}>
    <p>${t("A cell passes if its requests meet this service level objective (SLO).")}</p>
    ${result.subject === "pools" && html`<p>${t("An SLO that you set applies to every pool.")}</p>`}
    <div class="fields">
      ${Object.entries(fields).map(
        ([key, node]) => html`<${Field}
          key=${key}
          form=${form}
          node=${node}
          path=${`objective.${key}`}
          value=${form.get(`objective.${key}`)}
          nullable=${key === "below_ms"}
        />`,
      )}
    </div>
  </${RequestForm}>`;
}

/** The fields that a search for a fix has too. The limits are those of StressRequest. */
export function describeSharedSettings() {
  return {
    load: {
      type: "number",
      title: t("Load factor"),
      minimum: 0.001,
      maximum: 1000,
      default: 1,
      description: t("Multiplies the scenario's request rate in every test."),
    },
    seeds: {
      type: "integer",
      title: t("Seeds"),
      minimum: 2,
      maximum: 100,
      empty: t("automatic"),
      description: t(
        "The number of runs in each cell. More seeds give narrower confidence intervals and take longer.",
      ),
    },
  };
}

/** The form of these `fields`, with the load and seeds of `request` and the values of `others`. */
export function useSettings(fields, request, others) {
  return useForm(() => ({
    document: { load: request.load ?? 1, seeds: request.seeds ?? null, ...others },
    check: ({ load, seeds }) => [
      ...problems(fields.load, {}, load, "load"),
      ...(seeds === null ? [] : problems(fields.seeds, {}, seeds, "seeds")),
    ],
  }));
}

/**
 * "Configure": the `fields`, then the children, and the way to the scenario.
 * change: what the form makes of the request. open: false if there is no one scenario to edit.
 */
export function Settings({ form, fields, change, startAgain, frame, open, children }) {
  const submit = (signal) => startAgain(change, { signal });
  const editScenario = () => {
    form.tried.value = true;
    if (form.problems().length === 0) open("scenario", change);
  };
  const extra =
    open &&
    html`<button type="button" class="button quiet" onClick=${editScenario}>
    ${t("Edit the scenario…")}
  </button>`;
  return html`<${RequestForm} form=${form} submit=${submit} frame=${frame} extra=${extra}>
    <div class="fields">
      ${Object.entries(fields).map(
        ([key, node]) => html`<${Field}
          key=${key}
          form=${form}
          node=${node}
          path=${key}
          value=${form.get(key)}
          nullable=${key === "seeds"}
        />`,
      )}
    </div>
    ${children}
  </${RequestForm}>`;
}

function describeProxy(document) {
  const ownProxy = PROXIES[document.proxy?.product];
  return {
    type: "string",
    title: t("Proxy"),
    enum: ["", ...Object.keys(PROXIES)],
    labels: {
      "": ownProxy ? t("As in the scenario ({proxy})", { proxy: ownProxy }) : t("Any proxy"),
      ...PROXIES,
    },
    description: t("Only strategies that this proxy offers are recommended."),
  };
}

export function SettingsForm({
  test,
  result: { request, subject, rows },
  system,
  startAgain,
  frame,
  open,
}) {
  const fields = {
    ...describeSharedSettings(),
    ...(subject === "strategies" && { proxy: describeProxy(test.document) }),
  };
  const form = useSettings(fields, request, {
    proxy: request.proxy ?? "",
    strategies: request.strategies ?? [],
  });
  const change = { ...form.document.value, proxy: form.get("proxy") || null };
  return html`<${Settings}
    ...${{ form, fields, change, startAgain, frame }}
    open=${subject !== "pools" && open}
  >
    ${
      subject === "strategies" &&
      html`<${Strategies} form=${form} schema=${system.schema} rows=${rows} />`
    }
  </${Settings}>`;
}

/** Adds `item` to the list at `path`, or removes it. */
export function toggleItem(form, path, item) {
  const items = form.get(path);
  form.set(path, items.includes(item) ? items.filter((other) => other !== item) : [...items, item]);
}

/** A checkbox for each strategy that the table does not show by itself. */
function Strategies({ form, schema, rows }) {
  const chosen = form.get("strategies");
  const isShown = (name) =>
    !form.baseAt("strategies").includes(name) &&
    rows.some((row) => row.strategy === name && !row.is_folded);
  const { choices } = union(unwrap(schema.properties.strategy, schema).node, schema);
  const error = form.errorAt("strategies");
  return html`<fieldset class="stress-strategies" id=${idOf("strategies")} tabindex="-1">
    <legend>${t("Further strategies")}</legend>
    ${error && html`<p class="field-error" role="alert">${error}</p>`}
    <div>
      ${families(choices.filter(({ name }) => !isShown(name))).map(
        (group) => html`<div key=${group.family}>
          ${group.family && html`<h3>${group.family}</h3>`}
          ${group.choices.map(
            (choice) => html`<label class="check" key=${choice.name}>
              <input
                type="checkbox"
                checked=${chosen.includes(choice.name)}
                onChange=${() => toggleItem(form, "strategies", choice.name)}
              />
              ${choiceTitle(choice)}
            </label>`,
          )}
        </div>`,
      )}
    </div>
  </fieldset>`;
}

/** A scenario may have a title for each language. */
function readTitle(title) {
  return typeof title === "string"
    ? title
    : (title[document.documentElement.lang.toLowerCase()] ?? title.en);
}

export function ScenarioForm({ test, system, startAgain, frame }) {
  const form = useForm(() => ({
    root: system.schema,
    document: whole(test.document, system),
    check: (now) => documentProblems(now, system),
  }));
  const submit = (signal) => {
    const document = inOrder(form.document.value);
    const hasNewSlo = !same(document.objective, form.baseAt("objective"));
    return startAgain(hasNewSlo ? { objective: null } : {}, { document, signal });
  };
  return html`<${RequestForm} form=${form} submit=${submit} frame=${frame}>
    <${Field}
      form=${form}
      node=${{ type: "string", title: t("Title") }}
      path="title"
      value=${readTitle(form.get("title"))}
    />
    <div class="setup-sheet">
      <${ScenarioFields} form=${form} system=${system} scenario=${{}} />
    </div>
  </${RequestForm}>`;
}
