// The side panel for the selected connection, with the options of its link.

import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { unwrap } from "../../../lib/schema.js";
import { icon } from "../../../lib/icons.js";
import { usesDefaultTarget } from "./calls.js";
import { linkForm } from "./form_views.js";

/** `node`: the schema of the link list at `path`; `ends`: [from, to]; `put(links, field)` replaces the list. */
export function LinkPanel({ form, node, path, ends, parts, put, commands, Options }) {
  const [source, target] = ends;
  const item = unwrap(node.items, form.root).node;
  const lens = linkForm(form, path, node, { source, target }, put);
  const implied = usesDefaultTarget(parts.find(({ name }) => name === source));
  return html`<div class="diagram-panel" key=${ends.join()} role="group" aria-label=${t("{from} calls {to}", { from: source, to: target })}>
    <div class="group-head"><h3>${source} → ${target}</h3>
      ${!implied && html`<button type="button" class="button quiet small danger push" onClick=${() => commands.remove({ link: ends })}>${icon("close")}${t("Remove")}</button>`}</div>
    <p class="field-help">${implied ? t("Clients call the first component until you connect them to another.") : item.description}</p>
    <${Options} form=${lens.form} node=${item} path=${lens.path} only=${Object.keys(item.properties).filter((key) => !["source", "target"].includes(key))} />
    <button type="button" class="button small" onClick=${() => commands.choose({ part: source })}>${t("Edit calls from “{name}”", { name: source })}</button>
  </div>`;
}
