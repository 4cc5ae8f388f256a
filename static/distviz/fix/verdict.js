// The card above the table of fixes: the verdict, or what the search has found so far.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { keepUnits } from "../stress/text.js";
import { trimCaveat } from "../stress/traffic.js";
import { Headline, Progress, Step, VerdictCard } from "../stress/verdict.js";

export function Verdict({ search, actions }) {
  const { report } = search.fix;
  const describe = report ? describeVerdict : isRunning(search) ? describeProgress : describeEnd;
  const [text, step] = describe(search, actions);
  return html`<${VerdictCard} test=${search} ...${{ report, text, step, actions }} />`;
}

/**
 * If the search was restricted and something still fails, the next step is to lift a restriction.
 */
function describeVerdict({ fix }, actions) {
  const { report, log_lines, is_solved, locks, permissions } = fix;
  const text = html`<${Headline} report=${report} caveat=${trimCaveat(fix)} logLines=${log_lines}>
    ${keepUnits(report.headline)}
  </${Headline}>`;
  const isRestricted =
    locks.some((lock) => lock.is_chosen) || permissions.some((permission) => !permission.is_chosen);
  const hasStep = is_solved === false && isRestricted && actions.mayCreate;
  return [
    text,
    hasStep &&
      html`<${Step} actions=${actions} kind="" run=${() => actions.open("settings")}>
        ${t("Allow more changes…")}
      </${Step}>`,
  ];
}

function describeProgress(search, actions) {
  const { headline, caveat, progress } = search.fix;
  const text = html`
    <h2 class="long">${keepUnits(headline)}</h2>
    <${Progress} test=${search} share=${progress ? { max: 1, value: progress } : {}} />
    ${caveat && html`<p aria-live="off">${keepUnits(caveat)}</p>`}
  `;
  return [
    text,
    search.mine &&
      html`<${Step} actions=${actions} kind="" run=${actions.stop}>
        ${icon("stop")}
        ${t("Stop")}
      </${Step}>`,
  ];
}

function describeEnd({ state, error, fix: { fixes } }, actions) {
  const kept =
    fixes.length > 0
      ? t(
          "The best fix so far is shown below. It is not confirmed, and may make other faults worse.",
        )
      : t("It had not found a fix yet.");
  const text = html`
    <h2>${state === "cancelled" ? t("The search was stopped") : t("The search did not finish")}</h2>
    ${error && html`<p>${error}</p>`}
    <p>${kept}</p>
  `;
  return [
    text,
    actions.mayCreate &&
      html`<${Step} actions=${actions} run=${actions.repeat}>${t("Search again")}</${Step}>`,
  ];
}
