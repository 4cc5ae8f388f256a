// The buttons that change the lanes of a comparison.
// Their menus are in lane_menu.js, which loads on the first press.

import { html } from "../../lib/html.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";

const MAX_LANES = 4;

/** "Add a strategy", in the head of the stage. */
export function AddLane({ desk }) {
  if (!isEditable(desk) || desk.lanes.value.length >= MAX_LANES) return null;
  return html`<button
    type="button"
    class="button small add-strategy"
    aria-haspopup="menu"
    title=${t("Add a strategy")}
    onClick=${(event) => openMenu(desk, event.currentTarget, null)}
  >
    ${icon("plus")}
    <span>${t("Add a strategy")}</span>
  </button>`;
}

/** The title of a lane, as a dropdown if its strategy can be switched. */
export function LaneTitle({ desk, index }) {
  const { title } = desk.lanes.value[index];
  if (!isEditable(desk)) return title;
  return html`<button
    type="button"
    class="lane-strategy"
    aria-haspopup="menu"
    title=${t("Switch the strategy")}
    onClick=${(event) => openMenu(desk, event.currentTarget, index)}
  >
    <span>${title}</span>
    ${icon("down")}
  </button>`;
}

function isEditable({ readOnly, comparison, lanes }) {
  return !readOnly && Boolean(comparison?.value) && lanes.value.every(({ run }) => run.can_act);
}

async function openMenu(desk, button, index) {
  button.focus(); // Safari does not focus a clicked button, and the menu returns the focus to it
  try {
    (await import("./lane_menu.js")).openLaneMenu(desk, button.getBoundingClientRect(), index);
  } catch (error) {
    desk.toast(error.message, { bad: true });
  }
}
