// The bar above the stage in the page of `distviz maelstrom --open`: the state of the test, and
// what can be done with it.

import { moment, span } from "../lib/format.js";
import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { endedText } from "./feed.js";

const LATE_NS = 2e9;

export function Strip({ desk }) {
  const { local } = desk;
  return html`<div class="live-strip" role="group" aria-label=${t("Test")}>
    <${local.isLive ? Running : Over} desk=${desk} local=${local} test=${local.test.value} />
  </div>`;
}

function Running({ desk, local, test }) {
  if (!local.following.value) {
    const text =
      local.barred() || t("The test is still running. A fault is injected now, not at the cursor.");
    return html`
      <span class="tag stopped">${t("Not live")}</span>
      <p role="status">${text}</p>
      <button type="button" class="button small primary" onClick=${() => local.goLive()}>
        ${t("Back to live")}
      </button>
    `;
  }
  const [{ store }] = desk.lanes.value;
  const late_ns =
    (local.feed.tests.value.at(-1).now_ns ?? 0) - desk.readout.value - store.window_ns;
  const phases = {
    setup: t("Starting the nodes."),
    load: t(
      "Clients are sending requests. Double-click a node to crash it, or right-click for more faults.",
    ),
    draining: t("Faults are healed. Waiting for the last replies."),
    recovery: t("Faults are healed. Waiting for the nodes to recover."),
    "final reads": t("Final reads."),
  };
  return html`
    <span class=${`tag live-tag ${late_ns > LATE_NS ? "unknown" : "ok"}`}>
      ${late_ns > LATE_NS ? t("Live, {time} behind", { time: span(late_ns) }) : t("Live")}
    </span>
    <p role="status">${phases[test.phase] ?? t("Checking the history…")}</p>
  `;
}

function Over({ desk, local, test }) {
  const [tone, title] = verdictOf(test);
  const busy = local.busy.value;
  const differs = Number.isInteger(test.differs_ns);
  const text = local.feed.ended
    ? endedText()
    : test.error || (differs ? differenceText(test, desk) : offerText(test));
  return html`
    ${
      test.phase === "finished" &&
      html`<button
        type="button"
        class=${`tag ${tone}`}
        title=${t("View results")}
        onClick=${() => (desk.tab.value = "results")}
      >
        ${title}
      </button>`
    }
    <p
      role="status"
      class=${differs || test.error || local.feed.ended ? "live-warning" : "live-hint"}
      title=${text}
    >
      ${text}
    </p>
    ${
      !local.feed.ended &&
      html`<div class="live-buttons">
        <${Choice} local=${local} test=${test} />
        ${
          test.parent &&
          !test.folder &&
          html`<button
            type="button"
            class="button small live-keep"
            disabled=${busy}
            onClick=${() => local.keep()}
          >
            ${t("Keep this branch")}
          </button>`
        }
        <button
          type="button"
          class="button small"
          disabled=${busy}
          onClick=${() => local.runAgain()}
        >
          ${t("Run again with the same faults")}
        </button>
        ${
          test.view === "finished" &&
          html`<a
            class="button quiet icon small"
            href=${`${test.number}/finished/run.html`}
            download=${`test-${test.number}.html`}
            aria-label=${t("Save as a single HTML file")}
            title=${t("Save as a single HTML file")}
          >
            ${icon("save")}
          </a>`
        }
      </div>`
    }
  `;
}

function verdictOf({ valid }) {
  return (
    { true: ["ok", t("Valid")], false: ["failed", t("Invalid")] }[valid] ?? [
      "unknown",
      t("No verdict"),
    ]
  );
}

function differenceText({ differs_ns }, { duration_ns }) {
  return t(
    "This is not a true branch: it differs from its parent from {time} on, before the action. Was the program rebuilt?",
    { time: moment(differs_ns, duration_ns) },
  );
}

function offerText({ deterministic, repeatable, parent, folder }) {
  if (!deterministic)
    return t("The test ran in real time, so another run has the same faults but different timing.");
  if (!repeatable) return t("Two runs of this test differed, so it has no branches.");
  if (parent)
    return folder
      ? t("This branch is saved in {folder}.", { folder })
      : t("The program ran again, and matched the parent run up to the action.");
  return t("An action at the cursor runs the program again as a branch.");
}

/** Switches between the tests and branches of this command. */
function Choice({ local, test }) {
  const tests = local.feed.tests.value.filter(({ view }) => view);
  const nameOf = ({ number, parent }) =>
    parent
      ? t("Test {number}, branch of {parent}", { number, parent })
      : t("Test {number}", { number });
  const titleOf = (other) =>
    t("{name}: {verdict}", {
      name: nameOf(other),
      verdict: other.phase === "finished" ? verdictOf(other)[1] : t("Live"),
    });
  return (
    tests.length > 1 &&
    html`<select
      class="select"
      aria-label=${t("Test")}
      value=${test.number}
      onChange=${({ target }) =>
        local.show(Number(target.value), () => local.isLive && local.goLive())}
    >
      ${tests.map(
        (other) =>
          html`<option key=${other.number} value=${other.number}>${titleOf(other)}</option>`,
      )}
    </select>`
  );
}
