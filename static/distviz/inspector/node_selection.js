// Several selected nodes: what they are, and how to part them from the others.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { condition } from "../marks/node.js";
import { ActionsButton } from "./buttons.js";

export function Nodes({ desk, ids }) {
  const frame = desk.frame();
  return html`<${ActionsButton} desk=${desk} label=${t("Group actions…")} row />
    <ul class="plain pick">${ids.map((id) => html`<li key=${id}><button type="button" onClick=${() => desk.select({ node: id })}>
      <span>${id}</span><b>${stateOf(desk, frame, id)}</b></button></li>`)}</ul>
    <p class="quiet-text small">${t("Shift-click to add or remove a node. Press P to partition the selected nodes from the rest.")}</p>`;
}

function stateOf(desk, frame, id) {
  const node = frame?.nodes[frame.index.get(id)];
  const taken = node ? desk.kernel.nodeNotes?.(frame)(id) : "";
  return node ? [condition(node, node.state === "up" ? [] : [node.state]), taken].filter(Boolean).join(t(", ")) : "";
}
