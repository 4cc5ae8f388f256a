// The home page: the autoplaying comparison, the way into the editor, the stress test's form and
// the search. The server renders everything else.

import { number } from "../lib/format.js";
import { fetchBytes } from "../lib/rest.js";
import { retryUntilReached } from "../lib/retry.js";
import { runInPlace } from "../lib/run_form.js";
import { t } from "../lib/text.js";
import { expect } from "../lib/visit.js";
import { read } from "../player/playback.js";
import { show } from "../player/player.js";
import { showPoolForm } from "../stress/pool_form.js";
import { keepFiltering } from "./catalogue.js";
import { acceptConfigs } from "./own_config.js";

const START_NS = 8e9; // the lanes differ clearly by then

export function start(root) {
  runInPlace(root.querySelector("#run"));
  runInPlace(root.querySelector("#demonstration"), resumePlayback);
  // Preload the stage on hover or focus, so that the click does not wait for modules.
  for (const eventName of ["pointerover", "focusin"]) {
    root.addEventListener(eventName, ({ target }) => {
      const kernel = target.closest("button[form=run]")?.closest("[data-kernel]").dataset.kernel;
      if (kernel) expect("stage", { system: { kernel } });
    });
  }
  startHome(root, (id, at_ns) => {
    const form = root.querySelector("#demonstration");
    form.elements.server.value = id;
    form.elements.at_ns.value = Math.round(at_ns);
    form.requestSubmit();
  });
}

/** The part that needs no server. `onServer(id, at_ns)` is called for a click in the picture. */
export function startHome(root, onServer) {
  acceptConfigs(root.querySelector("#test-config"));
  showPoolForm(root.querySelector("#stress-test > div"));
  labelControls(root.querySelector("#find"));
  keepFiltering(root.querySelector("#find"));
  demonstrate(root.querySelector("[data-playback]"), onServer);
}

/**
 * Gives the controls of each system and scenario their accessible names.
 * In the HTML these would repeat every title twice.
 */
function labelControls(catalogue) {
  for (const summary of catalogue.querySelectorAll("summary")) {
    summary.setAttribute(
      "aria-label",
      `${summary.textContent}: ${summary.closest("section").querySelector("h3").firstChild.textContent.trim()}`,
    );
  }
  for (const link of catalogue.querySelectorAll("li > p + a")) {
    const control = link.parentElement.firstElementChild;
    if (!control.matches("button, .play")) continue;
    control.setAttribute("aria-label", `${t("Run")}: ${control.textContent}`);
    link.setAttribute("aria-label", `${link.textContent}: ${control.textContent}`);
  }
}

async function demonstrate(place, onServer) {
  const bytes = await retryUntilReached(() => fetchBytes(place.dataset.playback));
  const playback = await read(new Response(bytes));
  show(place, playback, {
    from_ns: START_NS,
    about: t("Both sides get the same {count} requests. Click a server to crash it.", {
      count: number(playback.lanes[0].summary.sent),
    }),
    onServer,
  });
  place.addEventListener("pointerenter", () => expect("stage", { system: { kernel: "traffic" } }), {
    once: true,
  });
}

/**
 * Starts playback: a link to a moment opens paused, but after a crash the user wants to see
 * the consequences.
 */
function resumePlayback() {
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  document.querySelector(`.transport button[aria-label="${CSS.escape(t("Play"))}"]`)?.click();
}
