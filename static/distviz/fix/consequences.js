// Beside a fix: what it costs, what it assumes, and the changes that were withheld.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { keepUnits } from "../stress/text.js";
import { endSentence, Warnings } from "./changes.js";
import { Cells, splitColumns } from "./table.js";

const MAX_COLUMNS = 4; // the checks include every test of the suite that is not selected

/** fix: the one that is shown, if any. */
export function ConsequencesCard({ result, fix, view, changeView, actions }) {
  const { rejected, withheld, report, checks, check_rows, measure } = result;
  const costs = fix?.costs ?? [];
  const assumptions = [
    ...(fix?.assumptions ?? []),
    ...(report?.assumptions ?? []).map(endSentence),
  ];
  // the table lists the pools that are not tested
  const warnings = (report?.warnings ?? []).filter((text) => !result.untested?.includes(text));
  const hasChecks = Boolean(fix && report) && checks.length > 0;
  const lists = [costs, assumptions, warnings, withheld, rejected];
  if (!hasChecks && lists.every((list) => !list.length)) return null;
  const refusal = actions.refusalAt("rejected");
  return html`<section
    class="stress-card fix-consequences"
    aria-label=${t("Costs and assumptions")}
  >
    ${
      (costs.length > 0 || hasChecks) &&
      html`<${List} title=${t("What it costs")} items=${costs.map(keepUnits)} />`
    }
    ${
      hasChecks &&
      html`<details class="stress-results fix-checks">
        <summary id="fix-checks">${t("Checks that a fix must not make worse")}</summary>
        ${splitColumns(checks, check_rows, MAX_COLUMNS).map(
          (part) =>
            html`<${Cells}
              ...${part}
              ...${{ measure, view, changeView, actions }}
              labelledBy="fix-checks"
            />`,
        )}
      </details>`
    }
    ${
      (assumptions.length > 0 || warnings.length > 0) &&
      html`<${List} title=${t("What it assumes")} items=${assumptions.map(keepUnits)} />`
    }
    ${warnings.length > 0 && html`<${Warnings} texts=${warnings} />`}
    ${
      withheld.length > 0 &&
      html`<${List} title=${t("Withheld")} items=${withheld.map(keepUnits)} />`
    }
    ${
      rejected.length > 0 &&
      html`<${List}
        title=${t("Tried and rejected")}
        items=${rejected.map((one) => renderRejected(one, actions))}
      />`
    }
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
  </section>`;
}

function List({ title, items }) {
  return html`
    <h2>${title}</h2>
    ${
      items.length > 0 &&
      html`<ul class="fix-list">${items.map((item) => html`<li>${item}</li>`)}</ul>`
    }
  `;
}

function renderRejected({ key, test, text }, actions) {
  return html`
    ${keepUnits(text)}${" "}
    ${
      actions.mayCreate &&
      html`<button
        type="button"
        class="fix-show"
        aria-disabled=${actions.busy === "rejected"}
        onClick=${() => actions.watch("rejected", key, test)}
      >
        ${t("Show me")}
        <span aria-hidden="true"> ▸</span>
      </button>`
    }
  `;
}
