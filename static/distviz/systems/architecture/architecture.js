// The stage of an architecture: a card for each component, with its live figures.
// workbench.js adds editing.

import { moment, urlSeconds } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { backend } from "../../lib/rest.js";
import { t } from "../../lib/text.js";
import { refinements } from "../../trace/cluster.js";
import { withLevels } from "./levels.js";
import { workload } from "./clients.js";
import { keyMeasureOf } from "./key_measure.js";
import { offersOf } from "./offers.js";
import { signNotes, signs } from "./picture/legend.js";
import { withLimits } from "./screen_reader_text.js";
import { findings, standingOf } from "./status.js";
import { Waterfall } from "./waterfall.js";

export { Picture } from "./picture/picture.js";

// Requests are sampled and fields are recorded only at the start of a window, so the levels of the
// last sample substitute for both.
refinements.set("architecture", ({ t_ns, nodes }, trace) => {
  const sampled = withLevels(nodes, trace, t_ns);
  const time = () => moment(trace.shownAt(t_ns) * trace.window_ns, trace.duration_ns);
  return {
    nodes: () => sampled,
    in_progress: () =>
      sampled.reduce(
        (sum, { fields }) => sum + (fields.kind === "clients" ? fields.waiting : 0),
        0,
      ),
    fields_note: () =>
      t(
        "The figures for cores, threads, execution environments and queues come from the latest sample. All other fields show the state at {time}.",
        { time: time() },
      ),
  };
});

/**
 * Nothing is shown above the picture, whose goodput panel and badges say it; see stage/adapters.js.
 */
export const headline = () => [];

/** See stage/adapters.js. */
export function adapt(kernel) {
  return {
    findings,
    standing: standingOf(kernel),
    keyMeasure: keyMeasureOf(kernel),
    workload,
    OperationDetails: Waterfall,
    selectionOf,
    Told: withLimits(kernel.Told),
    signs,
    hands: () => ({ ...kernel.hands(), signs: signNotes() }),
    slowedMessages: false,
    Tool: EditLink,
    offers: (desk, target) => offersOf(desk, target, kernel.offers(desk, target)),
  };
}

/**
 * A recording on an interactive site loads no editor.
 * `edit` makes the address differ from a branch's, so that the browser loads it.
 */
function EditLink({ desk }) {
  const [{ run }, other] = desk.lanes.value;
  if (!backend.installation || desk.workbench || desk.challenge || other) return null;
  // a phone needs the room for the title
  const text = innerWidth > 700 ? t("Edit the diagram") : t("Edit");
  return html`<a
    class="button small edit-diagram"
    href=${run.url.replace("#", `?t=${urlSeconds(desk.readout.value)}&edit#`)}
  >
    ${text}
  </a>`;
}

/** A card or an arrow stands for the first instances of its components. */
function selectionOf(hit) {
  if (hit?.arrow) return { link: hit.arrow.map((name) => `${name}-0`).join("->") };
  return hit?.component ? { node: `${hit.component}-0` } : hit;
}

export const fieldLabels = () => ({
  asks: t("downstream"),
  busy: t("busy cores"),
  calls: t("calls in flight"),
  cores: t("cores"),
  dead_letters: t("dead letters"),
  environments: t("environments"),
  error_share: t("injected errors"),
  hits: t("cache hits"),
  kept: t("cached keys"),
  leads: t("primary"),
  limit: t("concurrency limit"),
  misses: t("cache misses"),
  slower: t("slowdown"),
  taken: t("in use"),
  threads: t("threads"),
});
