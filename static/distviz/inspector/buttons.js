// The inspector's action and "Why?" buttons. They are omitted where they would have no effect.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { openMenu } from "../stage/commands.js";

/**
 * Opens the action menu of `target`, by default of the selection.
 * `row`: put the button on its own line.
 */
export function ActionsButton({ desk, target, label = t("Actions…"), row = false }) {
  if (desk.readOnly) return null;
  const button = html`<button
    type="button"
    class="button small"
    onClick=${() => openMenu(desk, target)}
  >
    ${label}
  </button>`;
  return row ? html`<div class="row">${button}</div>` : button;
}

/** `of`: {event, at_ns, node, lane}, the argument of Desk.explain. */
export function WhyButton({ desk, of, className = "link-button" }) {
  return desk.explains(of)
    ? html`<button type="button" class=${className} onClick=${() => desk.explain(of)}>
        ${t("Why?")}
      </button>`
    : null;
}
