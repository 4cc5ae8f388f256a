// Isolation results: each level, and each anomaly with its explanation and dependency cycle.

import { number } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { transactionWords } from "../spacetime/descriptions.js";
import { CycleDiagram, nameOf } from "./cycle_diagram.js";
import { SIGNS, TONES, isLevel, verdictWords } from "./verdict_table.js";

const MAX_DRAWN = 10;

/**
 * `history`: {verdicts, isolation, operations} of a transactional history; `marked`: see
 * verdict_table.js.
 */
export function Isolation({ history, marked }) {
  const levels = history.verdicts.filter(({ model }) => isLevel(model)).reverse();
  const byId = new Map(history.operations.map((operation) => [operation.id, operation]));
  return html`<section class="isolation" aria-label=${t("Transaction isolation")}>
    <ol class="isolation-levels" aria-label=${t("Isolation levels, weakest first")}>
      ${levels.map(
        ({ model, title, verdict }) => html`<li key=${model} class="tag plain ${TONES[verdict]}">
          <span aria-hidden="true">${SIGNS[verdict]}</span> ${title}
          <span class="visually-hidden">: ${verdictWords(verdict)}</span>
        </li>`,
      )}
    </ol>
    ${grouped(history.isolation).map(
      (group) =>
        html`<${Anomaly} key=${group[0].name} group=${group} byId=${byId} marked=${marked} />`,
    )}
  </section>`;
}

/** Groups anomalies by name, in order of first appearance. */
function grouped(anomalies) {
  const groups = new Map();
  for (const anomaly of anomalies)
    groups.set(anomaly.name, [...(groups.get(anomaly.name) ?? []), anomaly]);
  return [...groups.values()];
}

/** Shows the first anomaly of a group in full and the others as one sentence each. */
function Anomaly({ group, byId, marked }) {
  const [{ name, title, said, count, transactions, steps, smallest }, ...others] = group;
  const shown = marked.value?.key === name;
  const toggle = (event) => {
    marked.value = shown
      ? null
      : { key: name, title, places: new Map(transactions.map((id) => [id, nameOf(id)])) };
    if (!shown)
      (
        event.currentTarget.closest(".judged")?.querySelector(".history") ??
        event.currentTarget.closest(".history")
      ).scrollIntoView({ block: "start" });
  };
  const drawn = steps.length > 0 && transactions.length > 1 && transactions.length <= MAX_DRAWN;
  return html`<article class="anomaly panel ${drawn ? "drawn" : ""}">
    <header>
      <h3>${title} <code>${name}</code></h3>
      ${
        count > 1 &&
        html`<span class="quiet-text small">
          ${t("found {count} times", { count: number(count) })}
        </span>`
      }
      <button
        type="button"
        class="button small"
        aria-pressed=${shown ? "true" : "false"}
        aria-label=${t("Show {what}", { what: title })}
        onClick=${toggle}
      >
        ${t("Show on timeline")}
      </button>
    </header>
    <p>${said}</p>
    ${
      drawn &&
      html`<figure>
        <${CycleDiagram} transactions=${transactions} steps=${steps} />
        ${
          steps.length > 1 &&
          html`<figcaption>
            ${t("Each arrow points to a transaction that must come later.")}
          </figcaption>`
        }
      </figure>`
    }
    <div class="anomaly-words">
      ${
        steps.length > 1 &&
        html`<ol>${steps.map((step, number_) => html`<li key=${number_}>${step.said}</li>`)}</ol>`
      }
      ${!smallest && html`<p class="quiet-text small">${t("There may be a smaller cycle.")}</p>`}
      <dl>
        ${transactions.map(
          (id) =>
            html`<div key=${id}>
              <dt>${nameOf(id)}</dt>
              <dd><code>${transactionWords(byId.get(id))}</code></dd>
            </div>`,
        )}
      </dl>
    </div>
    ${
      others.length > 0 &&
      html`<details>
        <summary>${t("More examples")}</summary>
        <ul>
          ${others.map(
            (other, number_) => html`<li key=${number_}>
              ${
                other.steps.length > 1 ? other.steps.map((step) => step.said).join(" ") : other.said
              }
            </li>`,
          )}
        </ul>
      </details>`
    }
  </article>`;
}
