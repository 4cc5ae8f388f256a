// Offers the stress test and the search for a fix below the findings of a run or comparison.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { fixCommand, isFailing, stressCommand } from "../stage/stress_command.js";

export function StressCard({ desk }) {
  const command = stressCommand(desk);
  if (!command) return null;
  const isDiagram = desk.system.key === "architecture";
  const heading = isDiagram ? command.title : t("Which strategy should I use?");
  const text = isDiagram
    ? t(
        "Take each component down, slow it and make it return errors, to find the single points of failure.",
      )
    : t(
        "Test this setup and the other strategies against crashes, hangs, slow servers, errors, a deploy and a load spike.",
      );
  return html`<section class="report-card" aria-label=${heading}>
    <div class="repeats-head">
      <div><h3>${heading}</h3><p>${text}</p></div>
      <button type="button" class="button" onClick=${command.run}>
        ${t("Run the stress test")}
      </button>
    </div>
  </section>`;
}

/** Of a comparison, the first lane is the user's setup. */
export function FixCard({ desk }) {
  const [own] = desk.lanes.value;
  if (!stressCommand(desk) || !isFailing(desk.report([own]).report)) return null;
  const command = fixCommand(desk);
  const heading =
    desk.lanes.value.length > 1
      ? t("What would fix “{lane}”?", { lane: own.title })
      : t("What would fix it?");
  const text = command
    ? t(
        "Search for the smallest changes that meet the SLO, and check that they make no other fault worse.",
      )
    : html`${t("To search for a fix, install distviz and run:")} <code>distviz fix SCENARIO</code>`;
  return html`<section class="report-card" aria-label=${heading}>
    <div class="repeats-head">
      <div><h3>${heading}</h3><p>${text}</p></div>
      ${
        command &&
        html`<button type="button" class="button primary" onClick=${command.run}>
          ${command.title}
        </button>`
      }
    </div>
  </section>`;
}
