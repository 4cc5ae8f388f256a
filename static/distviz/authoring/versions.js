// Lists the changes in each version of a scenario.

import { html, render } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ChangeList, differences } from "../setup/changes.js";
import { whole } from "../setup/scenario_document.js";

export function start(root, { system, documents }) {
  const all = documents.map((document) => whole(document, system));
  for (const place of root.querySelectorAll("[data-version]")) {
    const number = Number(place.dataset.version);
    const list = number + 1 < all.length ? differences(all[number + 1], all[number], system) : [];
    render(
      list.length
        ? html`<div class="changes"><${ChangeList} list=${list} system=${system} /></div>`
        : html`<p class="small quiet-text">
            ${number + 1 < all.length ? t("No visible changes.") : t("Initial version.")}
          </p>`,
      place,
    );
  }
}
