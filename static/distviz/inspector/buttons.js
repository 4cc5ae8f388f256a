// What the inspector offers beside a thing: to act on it, and to ask why. Where nothing would come of it there is no button.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { openMenu } from "../stage/commands.js";

/** Opens the menu of `target` (without one: of what is selected); `row`: in a line of its own. */
export function Act({ desk, target, words = t("Actions…"), row = false }) {
  if (desk.readOnly) return null;
  const button = html`<button type="button" class="button small" onClick=${() => openMenu(desk, target)}>${words}</button>`;
  return row ? html`<div class="row">${button}</div>` : button;
}

/** `of`: {event, at_ns, node, lane}, as Desk.explain takes it. */
export function AskWhy({ desk, of, look = "link-button" }) {
  return desk.explains(of) ? html`<button type="button" class=${look} onClick=${() => desk.explain(of)}>${t("Why?")}</button>` : null;
}
