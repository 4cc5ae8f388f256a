// What stands below the verdict. The worst harm and unsimulated lines are shown; the rest is folded.

import { html, useState } from "../../lib/html.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";
import { Basis } from "../../stress/table.js";
import { keepUnits } from "../../stress/text.js";

const MAX_LINKS = 6;
/** One bad timeout makes every test worse. The table shows that, and the rest is folded. */
const MAX_WORSE = 1;

/** The verdict's detail has the first finding, and may have the first unsimulated part. */
export function Findings({ result, onSelect, onShowLine }) {
  const worse = result.findings.slice(1).filter(({ change }) => change === "worse");
  const shown = worse.slice(0, MAX_WORSE);
  return html`
    ${shown.length > 0 && html`<${FindingList} findings=${shown} ...${{ onSelect, onShowLine }} />`}
    ${result.unsimulated.map(({ text, lines }) => {
      const isSaid = result.detail.includes(text);
      if (isSaid && lines.length === 0) return null;
      return html`<p class="edit-unsimulated">
        ${isSaid ? t("Not simulated:") : keepUnits(text)}${" "}
        <${LineLinks} ...${{ lines, onShowLine }} />
      </p>`;
    })}
  `;
}

/**
 * result: null before the first verdict. status: an element that says what is being computed.
 * dimmed: the attributes that mark the result as outdated, if it is.
 */
export function Folds({ result, status, dimmed, onSelect, onShowLine }) {
  const [openKey, setOpenKey] = useState("");
  const folds = result ? listFolds(result, { onSelect, onShowLine }) : [];
  const open = folds.find(({ key }) => key === openKey);
  return html`
    <div class="edit-folds">
      ${folds.map(
        ({ key, title }) => html`<button
          type="button"
          key=${key}
          class="stress-more"
          data-fold=${key}
          aria-expanded=${key === openKey}
          onClick=${() => setOpenKey(key === openKey ? "" : key)}
        >
          ${icon("down")}${title}
        </button>`,
      )}
      ${status}
    </div>
    ${open && html`<div class="edit-fold stress-results" ...${dimmed}>${open.content}</div>`}
  `;
}

/** lines: Places. Each is shown as its number and its text. */
export function LineLinks({ lines = [], onShowLine }) {
  const links = lines.slice(0, MAX_LINKS).map(
    ({ file, line, text, is_removed }) => html`<button
      type="button"
      class="edit-line"
      title=${t("{file}, line {line}", { file, line })}
      onClick=${() => onShowLine(file, line)}
    >
      <b>${line}</b> ${is_removed ? html`<del>${text}</del>` : text}
    </button>${" "}`,
  );
  return html`${links}${lines.length > MAX_LINKS && `+${lines.length - MAX_LINKS}`}`;
}

function listFolds(result, handlers) {
  const { findings, warnings, assumptions } = result;
  const better = findings.filter(({ change }) => change === "better");
  const worse = findings.filter(({ change }) => change === "worse").slice(1 + MAX_WORSE);
  return [
    worse.length > 0 && {
      key: "worse",
      title: t("More regressions: {count}", { count: worse.length }),
      content: html`<${FindingList} findings=${worse} ...${handlers} />`,
    },
    better.length > 0 && {
      key: "better",
      title: t("Improvements"),
      content: html`<${FindingList} findings=${better} ...${handlers} />`,
    },
    warnings.length > 0 && {
      key: "warnings",
      title: t("Warnings: {count}", { count: warnings.length }),
      content: renderTexts(warnings),
    },
    {
      key: "assumptions",
      title: t("Assumptions"),
      content: html`${renderTexts(assumptions)}<${Basis} result=${result} />`,
    },
  ].filter(Boolean);
}

function renderTexts(texts) {
  return html`<ul class="edit-texts">
    ${texts.map((text) => html`<li>${keepUnits(text)}</li>`)}
  </ul>`;
}

function FindingList({ findings, ...handlers }) {
  return html`<ul class="edit-findings">
    ${findings.map((finding) => html`<${Finding} finding=${finding} ...${handlers} />`)}
  </ul>`;
}

/** A check has no cell that could show its cause. */
function Finding({ finding, onSelect, onShowLine }) {
  const { pool, test, is_check, change, title, text, cause, lines, evidence } = finding;
  const select = () => onSelect([pool, test]);
  return html`<li class=${`is-${change}`}>
    ${
      is_check
        ? html`<b>${title}</b>`
        : html`<button type="button" class="link-button" onClick=${select}>${title}</button>`
    }
    ${" "}${keepUnits([text, is_check && cause, evidence].filter(Boolean).join(" "))}${" "}
    <${LineLinks} ...${{ lines, onShowLine }} />
  </li>`;
}
