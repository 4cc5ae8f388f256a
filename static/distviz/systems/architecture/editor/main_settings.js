// The few settings of each kind of component that matter most.

import { html } from "../../../lib/html.js";
import { choiceTitle, complete, union, unwrap } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { kindOf } from "../picture/icons.js";
import { mainSteps, withParallelCalls } from "./edits.js";
import { Select, Setting, Toggle } from "./setting.js";

const instances = { field: "instances", step: true };
const cores = () => ({ field: "cores", step: true, title: t("Cores each") });
const rate = () => ({ field: "arrivals.rate_per_s", title: t("Request rate") });

const FIELDS = {
  clients: () => [
    rate(),
    { field: "arrivals.clients" },
    { field: "patience_ms" },
    { field: "propagates_deadline" },
  ],
  attacker: () => [rate(), { field: "people", title: t("IP addresses") }],
  balancer: () => [instances],
  gateway: () => [
    instances,
    { field: "connections" },
    { field: "header_s" },
    { field: "rate_per_s", title: t("Limit per IP") },
    { field: "cookies" },
  ],
  service: (service) => [
    instances,
    cores(),
    { field: "threads", title: t("Threads each") },
    { field: "backlog", title: t("Queue limit each") },
    ...work(service, "endpoints.0.steps", t("CPU per request")),
  ],
  cache: () => [
    instances,
    cores(),
    { field: "hit_share", empty: t("by key") },
    { field: "capacity" },
    { field: "ttl_s" },
    { field: "ttl_jitter" },
    { field: "stale_s", empty: t("off") },
  ],
  store: () => [
    instances,
    { field: "reads" },
    cores(),
    { field: "read.mean_ms", title: t("CPU per read") },
    { field: "write.mean_ms", title: t("CPU per write") },
    { field: "connections" },
  ],
  queue: () => [
    { field: "at_once", title: t("Deliveries at once") },
    { field: "tries", step: true },
  ],
  function: (lambda) => [
    { field: "limit" },
    { field: "provisioned", title: t("Provisioned (warm)") },
    ...work(lambda, "steps", t("Duration")),
    { field: "start.mean_ms", title: t("Cold start") },
    { field: "memory_gb" },
  ],
};

/**
 * The time of the only work step.
 * With several steps or endpoints, no single number describes the work.
 */
function work(component, path, title) {
  const steps = mainSteps(component);
  const isSingle =
    steps.filter((step) => step.do === "work").length === 1 &&
    (component.endpoints?.length ?? 1) === 1;
  return isSingle
    ? [{ field: `${path}.${steps.findIndex((step) => step.do === "work")}.time.mean_ms`, title }]
    : [];
}

/** `form`, `path`: from `componentForm`. `node`: the schema of the component. */
export function MainSettings({ form, node, path }) {
  const component = form.get(path);
  const kind = kindOf(component);
  const steps = mainSteps(component);
  const parallel = steps.some((step) => step.do === "together");
  const calls = steps.flatMap((step) => step.branches ?? [[step]]);
  // else the steps editor applies
  const isSimple =
    calls.every((branch) => branch.length === 1 && !branch[0].held_steps) &&
    steps.filter((step) => step.do === "together").length <= 1;
  return html`
    ${kind === "attacker" && html`<${AttackType} form=${form} path=${path} />`}
    ${
      kind === "balancer" &&
      html`<${Strategy} form=${form} node=${node.properties.strategy} path="${path}.strategy" />`
    }
    ${FIELDS[kind](component).map(
      (setting) => html`<${Setting} key=${setting.field} ...${{ form, node, path, ...setting }} />`,
    )}
    ${
      kind === "cache" &&
      component.hit_share !== null &&
      html`<${Expiry} form=${form} path=${path} />`
    }
    ${
      isSimple &&
      calls.filter(([step]) => step.do === "call").length > 1 &&
      html`<${Toggle}
        title=${t("Call in parallel (fan-out)")}
        checked=${parallel}
        toggle=${(on) => form.set(path, withParallelCalls(component, on))}
      />`
    }
  `;
}

/** A fixed hit rate hides the options of expiry, on which it does not depend. */
function Expiry({ form, path }) {
  return html`<p class="field-help">
    ${t("A fixed hit rate has no TTL, TTL jitter or stale-while-revalidate.")}
    ${" "}
    <button type="button" class="link-button" onClick=${() => form.set(`${path}.hit_share`, null)}>
      ${t("Simulate expiry")}
    </button>
  </p>`;
}

function Strategy({ form, node, path }) {
  const { choices, tag } = union(unwrap(node, form.root).node, form.root);
  return html`<${Select}
    title=${t("Strategy")}
    value=${form.get(path)[tag]}
    choices=${choices.map((choice) => [choice.name, choiceTitle(choice)])}
    choose=${(name) => form.set(path, complete(node, form.root, { [tag]: name }))}
  />`;
}

function AttackType({ form, path }) {
  const clients = form.get(path);
  const choices = [
    ["flood", t("Request flood")],
    ["stalls", t("SYN flood or Slowloris")],
    ["resets", t("HTTP/2 Rapid Reset")],
  ];
  const choose = (type) =>
    form.set(path, {
      ...clients,
      stalls: type === "stalls",
      resets: type === "resets",
      patience_ms: type === "stalls" ? null : clients.patience_ms,
    });
  return html`<${Select}
    title=${t("Attack")}
    value=${clients.stalls ? "stalls" : clients.resets ? "resets" : "flood"}
    choices=${choices}
    choose=${choose}
  />`;
}
