// The head of a stress test and of its search for a fix: the title, the SLO, the tabs between the
// two, and the tools.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { AllPoolsLink } from "./pools.js";
import { addView } from "./view.js";

/**
 * result: a StressResult or FixResult. open(name): shows a dialog. preload(): loads the dialogs.
 * tabs: see `Tabs`; false for none. from: see view.js. document: the scenario.
 */
export function Head({ result, open, preload, requests, tabs, from, document, hasFaults = true }) {
  const button = (name, label) =>
    html`<button type="button" class="button" aria-haspopup="dialog" onClick=${() => open(name)}>
      ${label}
    </button>`;
  const refusal = requests.refusalAt("tabs");
  const pool = result.subject !== "pools" && document?.proxy?.names?.pool;
  return html`<header class="stress-head" onPointerEnter=${preload}>
    <${AllPoolsLink} from=${from} />
    <h1>${result.title}</h1>
    ${pool && html`<span class="stress-of-pool">${t("Pool")} <b translate="no">${pool}</b></span>`}
    ${
      result.slo &&
      html`<button
        type="button"
        class="stress-slo"
        aria-haspopup="dialog"
        title=${t("Edit the SLO")}
        onClick=${() => open("slo")}
      >
        ${result.slo.text}
        ${icon("pencil")}
      </button>`
    }
    ${
      tabs &&
      html`<${Tabs}
        ...${tabs}
        subject=${result.subject}
        from=${from}
        isBusy=${requests.busy === "tabs"}
      />`
    }
    <span class="row stress-tools">
      ${hasFaults && button("faults", t("Edit faults"))}
      ${button("settings", t("Configure"))}
      ${button("share", t("Share"))}
    </span>
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
  </header>`;
}

/**
 * current: "stress" or "fix". other: the address of the other tab, if it exists.
 * openOther(): starts it.
 */
function Tabs({ subject, current, other, openOther, from, isBusy }) {
  const isDiagram = subject === "components" || subject === "diagram";
  const rows = isDiagram ? t("Components") : t("Strategies");
  const titles = { stress: subject === "pools" ? t("Pools") : rows, fix: t("Fixes") };
  return html`<nav class="stress-tabs" aria-label=${t("Stress test")}>
    ${Object.entries(titles).map(([key, title]) => {
      if (key === current) return html`<span aria-current="page">${title}</span>`;
      return other
        ? html`<a href=${addView(other, { from })}>${title}</a>`
        : html`<button type="button" aria-disabled=${isBusy} onClick=${openOther}>
            ${title}
          </button>`;
    })}
  </nav>`;
}
