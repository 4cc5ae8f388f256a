// The main settings of an arrow: which calls take it, its connection pool, and its
// timeout and retries.

import { html, useState } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { endpointsOf, isLookAside, pathsOf } from "./calls.js";
import { rerouted } from "./connections.js";
import { mainSteps, withMainSteps } from "./edits.js";
import { componentForm } from "./form_views.js";
import { Select, Setting, Toggle } from "./setting.js";

/** The callers that can have a connection pool, as in options/links.py. */
const POOLING_KINDS = ["service", "gateway", "balancer", "cache"];

/** `link`: from `linkForm`. */
export function ArrowSettings({ editor, source, target, link }) {
  const caller = { ...componentForm(editor, source), node: editor.node.items };
  const component = editor.component(source);
  const Calls =
    component.kind === "clients"
      ? Requests
      : component.routes?.length
        ? Routes
        : "target" in component
          ? null
          : Call;
  const breaker = `${link.path}.circuit_breaker`;
  // one that is an error can be removed
  const hasPool =
    POOLING_KINDS.includes(component.kind) || Boolean(link.form.get(`${link.path}.pool_size`));
  return html`
    ${Calls && html`<${Calls} ...${{ editor, caller, component, target }} />`}
    ${
      hasPool &&
      html`
        <${Setting} ...${link} field="pool_size" empty=${t("no pool")} />
        <${Setting} ...${link} field="pool_timeout_ms" />
      `
    }
    <${Setting} ...${link} field="timeout_ms" />
    ${component.kind !== "queue" && html`<${Setting} ...${link} field="tries" step />`}
    ${
      Boolean(link.form.get(`${link.path}.total_timeout_ms`)) &&
      html`<${Setting} ...${link} field="total_timeout_ms" />`
    }
    ${
      link.form.get(`${link.path}.tries`) > 1 &&
      html`<${Setting} ...${link} field="budget" title=${t("Retry budget")} />`
    }
    <${Toggle}
      title=${t("Circuit breaker")}
      checked=${Boolean(link.form.get(breaker))}
      toggle=${(on) => link.form.set(breaker, on ? {} : null)}
    />
    ${
      editor.component(target)?.warm_up &&
      html`<${Setting} ...${link} field="slow_start_s" empty=${t("off")} />`
    }
  `;
}

function Requests({ caller, component: { asks }, target }) {
  return (
    asks.length > 1 &&
    asks.map(
      ({ part, endpoint }, index) =>
        part === target &&
        html`<${Setting}
          key=${index}
          ...${caller}
          field="asks.${index}.share"
          title=${endpoint ? t("Weight of {name}", { name: endpoint }) : t("Weight")}
        />`,
    )
  );
}

function Routes({ editor, caller, component, target }) {
  const { name, routes, kind } = component;
  return routes.map((route, index) => {
    if (route.target !== target) return null;
    const isShared = routes.some((other) => other !== route && other.path === route.path);
    const setPath = (path) => {
      const next = routes.map((other) => (other === route ? { ...route, path } : other));
      const moves = !isShared && !pathsOf(component).includes(path);
      editor.apply(
        rerouted(editor.current, name, next, moves ? [route.path, path] : []),
        undefined,
        `${caller.path}.routes.${index}.path`,
      );
    };
    return html`<div key=${index}>
      ${kind !== "queue" && html`<${Path} path=${route.path} setPath=${setPath} />`}
      ${isShared && html`<${Setting} ...${caller} field="routes.${index}.weight" />`}
    </div>`;
  });
}

/** A path applies when the field is left: half of one may be the path of another route. */
function Path({ path, setPath }) {
  const [text, setText] = useState(null);
  const commit = (event) => {
    setText(null);
    if (event.target.value.trim() !== path) setPath(event.target.value.trim());
  };
  return html`<label class="setting wide">
    <span class="field">
      <span class="field-head">${t("Path")}</span>
      <input
        class="input"
        maxlength="80"
        spellcheck=${false}
        placeholder=${t("any path")}
        value=${text ?? path}
        onInput=${(event) => setText(event.target.value)}
        onChange=${commit}
      />
    </span>
  </label>`;
}

/**
 * The settings of a call that is made once among the main steps.
 * Any other is edited in the steps of its caller.
 */
function Call({ editor, caller, component, target }) {
  const { parts } = editor.diagram.value;
  const steps = mainSteps(component);
  const [call, another] = steps.filter((step) => step.do === "call" && step.part === target);
  if (!call || another) return null;
  const change = (changes) =>
    caller.form.set(
      caller.path,
      withMainSteps(
        component,
        steps.map((step) => (step === call ? { ...call, ...changes } : step)),
      ),
    );
  const endpoints = endpointsOf(target, parts);
  const caches = parts
    .filter((other) => isLookAside(other) && other.name !== target)
    .map(({ name }) => [name, name]);
  const field = `${component.kind === "service" ? "endpoints.0." : ""}steps.${steps.indexOf(call)}`;
  return html`
    ${
      endpoints.length > 1 &&
      html`<${Select}
        title=${t("Endpoint")}
        value=${call.endpoint || endpoints[0]}
        choices=${endpoints.map((name) => [name, name])}
        choose=${(endpoint) => change({ endpoint })}
      />`
    }
    ${
      caches.length > 0 &&
      !isLookAside(editor.component(target)) &&
      html`<${Select}
        title=${t("Cache-aside")}
        value=${call.cache ?? ""}
        choices=${[["", t("none")], ...caches]}
        choose=${(cache) => change({ cache })}
      />`
    }
    <${Setting} ...${caller} field="${field}.share" />
    <${Setting} ...${caller} field="${field}.times" step />
    <${Setting} ...${caller} field="${field}.needed" />
  `;
}
