// The actions that the stage offers for a node of a load balancer.
// See `offers` in stage/adapters.js.
//
// Errors and unreachability are flags beside a server's state, so an action's `states` cannot say
// when they apply. Each gets an offer that starts it with one click and one that ends it.

import { t } from "../../lib/text.js";
import { nodesOf, roleOf } from "../../stage/actions.js";

export function offers(desk, { node = null }) {
  const role = roleOf(node);
  const nodes = role ? nodesOf(desk, node) : [];
  const target = role ? node : "";
  const specs = desk.system.actions.filter((spec) => spec.role.split("|").includes(role));
  return specs.flatMap((spec) => {
    const offer = { spec, target, states: nodes.map((one) => one?.state) };
    if (spec.kind === "errors") return role ? errorsOfOne(offer, nodes) : errorsOfAll(desk, spec);
    if (spec.kind === "unreachable") return unreachable(offer, nodes);
    return spec.kind === "reachable" ? reachable(offer, nodes) : offer;
  });
}

function errorsOfOne(offer, servers) {
  const { spec, target } = offer;
  const isFailing = servers.some((server) => server?.errors);
  const start = t("Return errors");
  const stop = t("Stop errors");
  return [
    {
      ...offer,
      title: start,
      button: start,
      params: {},
      reason: isFailing ? t("{node} already returns errors.", { node: target }) : "",
    },
    {
      ...offer,
      title: stop,
      button: stop,
      params: { share: 0 },
      reason: isFailing ? "" : t("{node} returns no errors.", { node: target }),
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
  const reason = applies ? "" : t("{node} is already unreachable.", { node: offer.target });
  return { ...offer, button: offer.spec.title, reason };
}

function reachable(offer, servers) {
  const applies = servers.some((server) => server?.unreachable);
  const reason = applies ? "" : t("{node} is reachable.", { node: offer.target });
  return { ...offer, button: offer.spec.title, reason };
}
