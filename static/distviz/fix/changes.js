// "What to change": the changes of a fix with their reasons, its lines and warnings, and what can
// be done with it.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { keepUnits } from "../stress/text.js";
import { chooseWatched } from "./rows.js";
import { server } from "./transport.js";

const LOCK = html`
  <rect x="4.5" y="9" width="11" height="8" rx="1.5" />
  <path d="M7 9V6.5a3 3 0 0 1 6 0V9" />
`;
const LINE_TAGS = { add: "ins", remove: "del" };

export function ChangesCard({ search, fix, view, changeView, actions }) {
  const { report, locks, product, alternative } = search.fix;
  const refusal = actions.refusalAt("changes");
  return html`<section class="stress-card fix-changes" aria-labelledby="fix-changes">
    <div class="row">
      <h2 id="fix-changes">${t("{fix}: what to change", { fix: fix.title })}</h2>
      ${!report && html`<span class="tag unknown">${t("not confirmed")}</span>`}
      ${fix.key === alternative?.key && html`<span class="tag failed">${t("does harm")}</span>`}
      <${FixSwitch} result=${search.fix} ...${{ fix, changeView }} />
    </div>
    <ul class="fix-list">
      ${fix.changes.map(
        (change) => html`<${Change}
          key=${change.key}
          change=${change}
          lock=${locks.find(({ key }) => key === change.kind)}
          actions=${actions}
        />`,
      )}
    </ul>
    ${fix.remaining && html`<p>${keepUnits(fix.remaining)}</p>`}
    ${fix.lines.length > 0 && html`<${Diff} lines=${fix.lines} />`}
    <small>
      ${
        product
          ? t("This is an outline. The patch keeps the addresses and host names of your file.")
          : t("Options are named as in the scenario's file.")
      }
    </small>
    ${fix.warnings.length > 0 && html`<${Warnings} texts=${fix.warnings} />`}
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
    ${!isRunning(search) && html`<${Buttons} ...${{ search, fix, view, actions }} />`}
  </section>`;
}

export function endSentence(text) {
  return t("{sentence}.", { sentence: text });
}

export function Warnings({ texts }) {
  return html`<ul class="note warning fix-warnings" aria-label=${t("Warnings")}>
    ${texts.map((text) => html`<li>${keepUnits(text)}</li>`)}
  </ul>`;
}

/** With several pools, the rows of the other fix may be far down the table. */
function FixSwitch({ result: { subject, fixes }, fix, changeView }) {
  if (subject !== "pools" || fixes.length < 2) return null;
  return html`<div class="switch" role="group" aria-label=${t("Fixes")}>
    ${fixes.map(
      ({ key, title }) => html`<button
        type="button"
        aria-pressed=${key === fix.key}
        onClick=${() => changeView({ row: key, test: "" })}
      >
        ${title}
      </button>`,
    )}
  </div>`;
}

/** lock: the Choice that rules the change out. */
function Change({ change, lock, actions }) {
  const hint = lock && t("Lock “{setting}” and search again", { setting: lock.title });
  return html`<li>
    <div>
      <span><b>${keepUnits(endSentence(change.title))}</b> ${keepUnits(change.reason)}</span>
      ${
        lock &&
        actions.mayCreate &&
        html`<button
          type="button"
          class="fix-lock"
          title=${hint}
          aria-label=${hint}
          aria-disabled=${actions.busy === "changes"}
          onClick=${() => actions.lock(lock.key)}
        >
          ${icon("lock", LOCK)}
          ${t("Lock")}
        </button>`
      }
    </div>
  </li>`;
}

function Diff({ lines }) {
  return html`<pre
    class="fix-diff"
    tabindex="0"
    role="group"
    aria-label=${t("Changed lines")}
    translate="no"
  >
    ${lines.map(
      ({ kind, text }) => html`<${LINE_TAGS[kind] ?? "span"} class=${`is-${kind}`}>
        ${text || (kind === "gap" ? "…" : " ")}
      <//>`,
    )}
  </pre>`;
}

/** Only a confirmed fix has a patch. Without a proxy file, the scenario is what changes. */
function Buttons({ search, fix, view, actions }) {
  const { product, report } = search.fix;
  const { row, test, pool } = chooseWatched(search.fix, fix, view);
  const { mayCreate } = actions;
  const isBusy = actions.busy === "changes";
  return html`<div class="row fix-buttons">
    ${
      mayCreate &&
      html`<button
        type="button"
        class="button primary"
        aria-disabled=${isBusy}
        onClick=${() => actions.watch("changes", row, test)}
      >
        ${icon("play")}
        <span>
          ${pool ? t("Watch {pool} before and after", { pool }) : t("Watch before and after")}
        </span>
      </button>`
    }
    ${
      product && report && mayCreate
        ? html`<button
            type="button"
            class="button"
            aria-haspopup="dialog"
            onClick=${() => actions.open("patch")}
          >
            ${t("Download patch")}
          </button>`
        : html`<a class="button" href=${server.locateScenario(search, fix.key)} download>
            ${t("Download scenario")}
          </a>`
    }
    ${
      mayCreate &&
      html`<button
        type="button"
        class="button"
        aria-disabled=${isBusy}
        title=${
          search.fix.subject === "diagram"
            ? t("Save the diagram with this fix, and open it")
            : t("Save the scenario with this fix, and run its stress test")
        }
        onClick=${actions.adopt}
      >
        ${t("Use as my setup")}
      </button>`
    }
  </div>`;
}
