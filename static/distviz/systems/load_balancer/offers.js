// The actions that the stage offers for a node of a load balancer.
// See `offers` in stage/adapters.js.
//
// Errors and unreachability are flags beside a server's state, so an action's `states` cannot say
// when they apply. Each gets an offer that starts it with one click and one that ends it.

import { t } from "../../lib/text.js";
import { nodesOf, roleOf } from "../../stage/actions.js";
import { nodeName } from "../../lib/node_names.js";
import { condition } from "./marks/server.js";

const FOR_PODS = ["deploy", "scale"];
const NOT_FOR_PODS = ["drain", "undrain", "remove", "resize", "add_server"];

/** The actions that apply to runs with all of these `configs`. */
export function listActions({ actions }, configs) {
  const fits = ({ kind }, { deployment }) => !(deployment ? NOT_FOR_PODS : FOR_PODS).includes(kind);
  return actions.filter((spec) => configs.every((config) => fits(spec, config)));
}

export function offers(desk, { node = null }) {
  const role = roleOf(node);
  const nodes = role ? nodesOf(desk, node) : [];
  const target = role ? node : "";
  const name = nodeName(desk.system, target);
  const isPod = nodes.some((one) => one?.pod);
  const specs = desk.system.actions.filter((spec) => spec.role.split("|").includes(role));
  return specs.flatMap((spec) => {
    const offer = { spec, target, name, states: nodes.map((one) => one?.state) };
    if (spec.kind === "deploy") return { ...offer, params: {} };
    const reason = isPod && explainRefusalByPod(spec, name, nodes);
    if (reason) return { ...offer, reason };
    if (spec.kind === "errors") return role ? errorsOfOne(offer, nodes) : errorsOfAll(desk, spec);
    if (spec.kind === "unreachable") return unreachable(offer, nodes);
    return spec.kind === "reachable" ? reachable(offer, nodes) : offer;
  });
}

/** "" if the action may apply. An action hits all lanes, whose pods can be in different phases. */
function explainRefusalByPod({ kind, states }, node, pods) {
  if (kind === "restart") return t("Kubernetes restarts a crashed container by itself.");
  if (pods.includes(null)) return t("{node} does not exist in every lane.", { node });
  if (pods.some(({ pod, state }) => pod !== "gone" && states.includes(state))) return "";
  return t("This does not apply to {node} now: {state}.", { node, state: condition(pods[0]) });
}

function errorsOfOne(offer, servers) {
  const { spec, name } = offer;
  const isFailing = servers.some((server) => server?.errors);
  const start = t("Return errors");
  const stop = t("Stop errors");
  return [
    {
      ...offer,
      title: start,
      button: start,
      params: {},
      reason: isFailing ? t("{node} already returns errors.", { node: name }) : "",
    },
    {
      ...offer,
      title: stop,
      button: stop,
      params: { share: 0 },
      reason: isFailing ? "" : t("{node} returns no errors.", { node: name }),
    },
    { ...offer, title: t("Set the error rate"), spec: { ...spec, shortcut: "" } },
  ];
}

/**
 * The key opens the form, so that a stray key press without a selection does not fail everything.
 */
function errorsOfAll(desk, spec) {
  const t_ns = desk.cursor.peek();
  const isFailing = desk.lanes.peek().some(({ store }) => {
    const segment = store.segment(store.shownAt(t_ns));
    const servers = segment ? desk.kernel.serversAt(segment, t_ns) : [];
    return servers.some(({ errors, state }) => errors && state !== "removed");
  });
  const offer = { spec: { ...spec, states: [] }, target: "", states: [] };
  const keyless = { ...offer, spec: { ...offer.spec, shortcut: "" } };
  const start = t("Return errors on all servers");
  const stop = t("Stop errors on all servers");
  return [
    { ...keyless, title: start, button: isFailing ? "" : start, params: {} },
    {
      ...offer,
      title: stop,
      button: stop,
      params: { share: 0 },
      reason: isFailing ? "" : t("No server returns errors."),
    },
    { ...(isFailing ? keyless : offer), title: t("Set the error rate of all servers") },
  ];
}

function unreachable(offer, servers) {
  const applies = servers.some((server) => !server?.unreachable);
  const reason = applies ? "" : t("{node} is already unreachable.", { node: offer.name });
  return { ...offer, button: offer.spec.title, reason };
}

function reachable(offer, servers) {
  const applies = servers.some((server) => server?.unreachable);
  const reason = applies ? "" : t("{node} is reachable.", { node: offer.name });
  return { ...offer, button: offer.spec.title, reason };
}
