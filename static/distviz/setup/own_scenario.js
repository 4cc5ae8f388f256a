// Saves a form over the user's own scenario, and tracks which revision its values are based on.

import { ask, askSure, saveOver } from "../lib/rest.js";
import { same } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { withoutInherited } from "./inherited_texts.js";
import { inOrder } from "./scenario_document.js";

/** Matches no stored revision, so Save asks first. */
const UNKNOWN_REVISION = "unknown";

export function isOwn(scenario) {
  return Boolean(scenario?.mine && !scenario.builtin && !scenario.unsaved);
}

/** What tells the stored versions of a scenario apart. Only its owner gets a revision. */
export function identifyVersion(scenario) {
  return scenario.revision ?? scenario.document;
}

/**
 * Whether the key of `scenario` still stands for the version that the page has. Another tab or
 * its owner may have changed it.
 */
export async function isStillStored({ scenario, urls }) {
  if (!scenario || scenario.unsaved) return false;
  if (scenario.builtin) return true;
  const stored = await ask("GET", `${urls.scenarios}${scenario.key}/`);
  return same(identifyVersion(stored), identifyVersion(scenario));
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
export async function saveOwn({ edited, base, revision }, data, signal) {
  const { beats, summary } = edited; // the server decides about a stored scenario's story
  const document = {
    ...withoutInherited(inOrder(edited), base, data),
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
