// What the inspector says about the origin of imported values, and how an edit settles one.

import { number } from "../../../lib/format.js";
import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { BOUNDS, SYMBOLS, optionName, originsOf } from "../origins.js";

/**
 * A component or link whose `option` the user has set: it is no longer guessed,
 * inferred or unknown.
 */
export function settled(item, option) {
  const kept = Object.entries(item).filter(
    ([key, value]) =>
      key !== BOUNDS[option] && !(key === "assumed" && [option, ""].includes(value)),
  );
  return Object.fromEntries(
    kept.map(([key, value]) => [
      key,
      key === "guessed" || key === "inferred" ? value.filter((other) => other !== option) : value,
    ]),
  );
}

/** The origin of `option` in a component or link, if it is a limit that is inferred or unknown. */
export function limitOrigin(item, option) {
  return Object.hasOwn(BOUNDS, option)
    ? originsOf(item).find((found) => found.option === option)
    : undefined;
}

/** Below the field of a limit. `value`: that of the field; `keep()` makes it the user's own. */
export function OriginNote({ found: { origin, value: least }, value, title, keep }) {
  const label = value
    ? t("{title}: confirm {count}", { title, count: number(value) })
    : t("{title}: confirm that there is no limit", { title });
  const assumption = value
    ? t("The run assumes {count}.", { count: number(value) })
    : t("The run assumes no limit.");
  return html`<p class="origin">
    <i aria-hidden="true">${SYMBOLS[origin]}</i>
    <span>
      ${
        origin === "unknown"
          ? html`
              <strong>${t("Unknown, at least {count}", { count: number(least) })}</strong>${" "}
              ${assumption}
            `
          : t("Inferred from queueing.")
      }
      ${" "}
      <button type="button" class="link-button" aria-label=${label} onClick=${keep}>
        ${t("Confirm")}
      </button>
    </span>
  </p>`;
}

/** What the import made up about a component, if anything. `confirm()` makes it the user's own. */
export function Assumed({ component: { assumed, kind }, confirm }) {
  if (!assumed) return null;
  const notes = {
    instances: t("The number of instances is unknown, so no test crashes one and no fix adds any."),
    calls: t("The import guessed calls or routes to it, so results are conditional."),
    component: t("Assumed by the import, so stress tests and fixes leave it out."),
  };
  const note =
    kind === "clients"
      ? t("Assumed by the import. They may be browsers, so fixes leave them alone.")
      : notes[assumed];
  return html`<p class="origin">
    <i aria-hidden="true">${SYMBOLS.unknown}</i>
    <span>
      ${note}${" "}
      <button type="button" class="link-button" onClick=${confirm}>${t("Confirm")}</button>
    </span>
  </p>`;
}

/** What the traces measured of a component, if anything. */
export function Measured({ component, imported }) {
  const options = originsOf(component, imported)
    .filter(({ origin }) => origin === "measured")
    .map(({ option }) => optionName(option));
  return (
    options.length > 0 &&
    html`<p class="origin">
      <i aria-hidden="true">${SYMBOLS.measured}</i>
      <span>${t("Measured in the traces: {options}", { options: options.join(t(", ")) })}</span>
    </p>`
  );
}
