// Saves a form over the user's own scenario, and tracks which revision its values are based on.

import { askSure, saveOver } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { withLanes } from "./carried_lanes.js";
import { withoutInherited } from "./inherited_texts.js";
import { inOrder } from "./scenario_document.js";

/** Matches no stored revision, so Save asks first. */
export const UNKNOWN_REVISION = "unknown";

export function isOwn(scenario) {
  return Boolean(scenario?.mine && !scenario.builtin && !scenario.unsaved);
}

/** Records which revision the form had seen when it started the run or comparison `id`. */
export function rememberRevision(id, revision) {
  if (revision) sessionStorage.setItem(`distviz-revision-${id}`, revision);
}

/** The revision on which the first values of a setup form are based. `data`: its page data. */
export function findRevision({ scenario, edited_from: source }) {
  if (!source) return scenario.revision;
  const remembered = sessionStorage.getItem(`distviz-revision-${source.id}`);
  return remembered ?? source.revision ?? UNKNOWN_REVISION;
}

/**
 * Returns the {document, revision} that is stored now, or null if the user declined to share it.
 * `base`: the stored document, as the page has it.
 */
export async function saveOwn({ edited, lanes, base, revision }, data, signal) {
  const { beats, summary } = edited; // the server decides about a stored scenario's story
  const document = {
    ...withLanes(withoutInherited(inOrder(edited), base, data), lanes),
    ...(beats && { beats }),
    ...(summary && !data.inherited.includes("summary") && { summary }),
  };
  const url = `${data.urls.scenarios}${data.scenario.key}/`;
  const save = (body) =>
    askSure("PATCH", url, body, { signal }).catch((error) => {
      if (error.field === "revision" && revision === UNKNOWN_REVISION)
        error.message = t(
          "These values may be older than the saved scenario. Your changes have not been saved.",
        );
      throw error;
    });
  const saved = await saveOver({ revision }, { document }, save);
  return saved ? { document, revision: saved.revision } : null;
}
