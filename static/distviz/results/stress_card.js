// Offers the stress test below the findings of a run or comparison.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { stressCommand } from "../stage/stress_command.js";

export function StressCard({ desk }) {
  const command = stressCommand(desk);
  if (!command) return null;
  const isDiagram = desk.system.key === "architecture";
  const heading = isDiagram ? command.title : t("Which strategy should I use?");
  const text = isDiagram ? t("Take each component down, slow it and make it return errors, to find the single points of failure.")
    : t("Test this setup and the other strategies against crashes, hangs, slow servers, errors, a deploy and a load spike.");
  return html`<section class="report-card" aria-label=${heading}>
    <div class="repeats-head">
      <div><h3>${heading}</h3><p>${text}</p></div>
      <button type="button" class="button" onClick=${command.run}>${t("Run the stress test")}</button>
    </div>
  </section>`;
}
