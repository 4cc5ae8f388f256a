// What the inspector of a load balancer shows for what is selected.

import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { Guard } from "../../../controls/error_boundary.js";
import { LazyModule } from "../../../controls/lazy.js";
import { roleOf } from "../../../stage/actions.js";
import { Balancer } from "./balancer.js";
import { Server } from "./server.js";
import { Overview } from "./overview_traffic.js";

const Request = new LazyModule(() => import("./request.js")).component("Request");

/** `t_ns`, `version`: a panel shows something new whenever one of them changes. */
export function Body({ desk, selection, t_ns, version }) {
  if (selection?.request !== undefined) {
    const given = { desk, k: selection.request, chosen_ns: selection.t_ns, t_ns };
    return html`<${Guard} key=${given.k} View=${Request} given=${given} title=${t("Request {number}", { number: given.k })} />`;
  }
  if (selection && roleOf(selection.node) === "balancer") return html`<${Balancer} desk=${desk} id=${selection.node} t_ns=${t_ns} version=${version} />`;
  if (selection && roleOf(selection.node)) return html`<${Server} desk=${desk} id=${selection.node} t_ns=${t_ns} version=${version} />`;
  return html`<${Overview} desk=${desk} node=${selection?.node ?? null} t_ns=${t_ns} version=${version} />`;
}
