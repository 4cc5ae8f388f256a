// The card above the table: the verdict on the edit, and the search for a fix.

import { html } from "../../lib/html.js";
import { markOutdated } from "../../lib/outdated.js";
import { t } from "../../lib/text.js";
import { keepUnits } from "../../stress/text.js";
import { Findings, Folds, LineLinks } from "./findings.js";
import { useLatest } from "./latest.js";

const LONG_HEADLINE = 52;

/** A verdict can turn until the checks have run. The previous one stays meanwhile, dimmed. */
export function Verdict({ result, isStale, obstacle, fix, onSelect, onShowLine }) {
  const isFinal = ["lines", "done"].includes(result?.stage);
  const shown = useLatest(isFinal && result);
  const complete = useLatest(result?.stage === "done" && result);
  const isOutdated = isStale || !isFinal;
  const severity = isOutdated ? "undecided" : shown.severity;
  const dimmed = markOutdated(Boolean(shown) && isOutdated);
  return html`<section
    class=${`stress-card stress-verdict edit-verdict is-${severity} ${isOutdated ? "is-outdated" : ""}`}
    aria-label=${t("Verdict")}
  >
    <div class="edit-verdict-top">
      <div class="stress-verdict-text" ...${dimmed}>
        ${
          shown
            ? html`<${Claim} result=${shown} onShowLine=${onShowLine} />`
            : !obstacle && html`<h2>${t("Running the stress test…")}</h2>`
        }
      </div>
      <${FixButton}
        fix=${fix}
        isOffered=${shown && hasFailure(shown)}
        isReady=${!isOutdated && !obstacle}
      />
    </div>
    <${FixStatus} ...${fix} />
    <div class="edit-details" ...${dimmed}>
      ${shown && html`<${Findings} result=${shown} ...${{ onSelect, onShowLine }} />`}
    </div>
    <${Folds}
      result=${shown}
      status=${html`<span class=${`edit-status ${obstacle ? "is-stopped" : ""}`}>
        ${describeStatus(isStale ? null : result, obstacle)}
      </span>`}
      ...${{ dimmed, onSelect, onShowLine }}
    />
    <p class="visually-hidden" role="status">${complete?.headline}</p>
  </section>`;
}

/** The detail is about the first finding. */
function Claim({ result: { headline, detail, findings, deployments, application }, onShowLine }) {
  return html`
    <h2 class=${headline.length > LONG_HEADLINE ? "long" : ""}>${keepUnits(headline)}</h2>
    <p>
      ${keepUnits(detail)}${" "}
      <${LineLinks} lines=${findings[0]?.lines} onShowLine=${onShowLine} />
    </p>
    ${deployments?.length > 0 && html`<p class="edit-rollouts">${keepUnits(deployments.join(" "))}</p>`}
    ${application && html`<p>${describeFacts(application)}</p>`}
  `;
}

/** The result's own sentence names the flags of the command. */
function describeFacts({ inputs }) {
  const list = (isAssumed) =>
    new Intl.ListFormat(document.documentElement.lang).format(
      inputs.filter(({ is_assumed }) => is_assumed === isAssumed).map(({ text }) => text),
    );
  const [assumed, stated] = [list(true), list(false)];
  return keepUnits(
    [
      assumed && t("Assumed: {facts}.", { facts: assumed }),
      stated && t("Stated: {facts}.", { facts: stated }),
    ].join(" "),
  );
}

function hasFailure({ rows }) {
  return rows.some(({ cells }) => cells.some(({ state }) => state === "fail" || state === "near"));
}

/** result: null unless it is current. */
function describeStatus(result, obstacle) {
  if (result?.stage === "done") return "";
  if (obstacle === "connection") return t("Not updated: no connection to the server");
  if (obstacle === "input") return t("Not updated: the input has an error");
  if (obstacle) return t("Not updated: the test could not be run");
  if (result?.stage === "lines" && (result.findings.length > 0 || !result.application))
    return t("Finding the responsible lines…");
  return result?.stage === "checks" ? t("Checking ordinary traffic…") : t("Simulating…");
}

/** One element for both jobs, so that it keeps the keyboard focus. */
function FixButton({ fix, isOffered, isReady }) {
  if (!fix || !(isOffered || fix.isRunning)) return null;
  const start = () => isReady && fix.start();
  return html`<button
    type="button"
    class=${`button ${fix.isRunning ? "" : "primary"}`}
    aria-disabled=${!isReady && !fix.isRunning}
    onClick=${fix.isRunning ? () => fix.cancel() : start}
  >
    ${fix.isRunning ? t("Cancel") : t("Find a fix")}
  </button>`;
}

function FixStatus({ isRunning, progress, outcome }) {
  if (isRunning) {
    const share = progress?.total ? { max: progress.total, value: progress.done } : {};
    return html`<label class="edit-fix">
      ${t("Searching for a fix…")}
      <progress class="progress" ...${share}></progress>
    </label>`;
  }
  if (!outcome) return null;
  return html`<p class="edit-fix-outcome">
    <b>${keepUnits(outcome.headline)}</b>
    ${keepUnits(outcome.detail ?? "")}
  </p>`;
}
