// The form of the threats: each is folded away unless it is in use, and components are
// chosen from a list.

import { html } from "../../../lib/html.js";
import { unwrap } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { idOf } from "../../../controls/fields.js";
import { Choice } from "./call_fields.js";
import { hasError } from "./errors.js";

/** The fields that name a component, with the kind that it must have. */
const KINDS = { source: null, target: null, store: "store", thieves: "clients" };

/** The props are those of a custom control in setup/schema_form.js. */
export function Threats({ form, node, path, Options }) {
  const parts =
    form.get(`${path.slice(0, path.lastIndexOf("."))}.parts`) ?? form.get("config.parts");
  const names = (field) =>
    parts.filter(({ kind }) => kind === (KINDS[field] ?? kind)).map(({ name }) => name);
  return html`<div
    role="group"
    class="group"
    data-path=${path}
    aria-labelledby="${idOf(path)}-title"
  >
    <div class="group-head"><h2 id="${idOf(path)}-title">${node.title}</h2></div>
    ${Object.entries(node.properties).map(([key, raw]) => {
      const [threat, at] = [unwrap(raw, form.root).node, `${path}.${key}`];
      const fields = Object.keys(threat.properties);
      const naming = fields.filter((field) => field in KINDS);
      return html`<details
        class="endpoint"
        key=${key}
        open=${
          naming.some((field) => form.baseAt(`${at}.${field}`)) || hasError(form, at) || undefined
        }
      >
        <summary>${threat.title}</summary>
        <div class="step-fields">
          ${naming.map(
            (field) =>
              html`<${Choice}
                key=${field}
                form=${form}
                node=${threat.properties[field]}
                path="${at}.${field}"
                value=${form.get(`${at}.${field}`) ?? ""}
                choices=${names(field)}
                none=${t("none")}
              />`,
          )}
          <${Options}
            form=${form}
            node=${threat}
            path=${at}
            only=${fields.filter((field) => !naming.includes(field))}
          />
        </div>
      </details>`;
    })}
  </div>`;
}
