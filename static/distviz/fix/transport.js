// Everything that the page of a search for a fix asks of the server. See also stress/transport.js.

import { saveBlob } from "../controls/file_transfer.js";
import { ask, csrf, Refusal } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { startStressTest } from "../stress/start.js";
import { connect, FIXES, STRESS_TESTS } from "../stress/transport.js";

export const PATCH_FILE = "fix.patch";

export const server = {
  ...connect(FIXES, "fix", STRESS_TESTS),

  /** The address from which the scenario with the fix of this key is downloaded. */
  locateScenario: (search, key) => `${FIXES}${search.id}/scenario/?${new URLSearchParams({ key })}`,

  /** Saves that scenario, and opens its canvas if it is a diagram, or else its stress test. */
  async adopt(search, key) {
    const saved = await ask("POST", `${FIXES}${search.id}/scenario/`, { key });
    try {
      if (search.fix.subject !== "diagram") return await startStressTest({ scenario: saved.key });
      location.assign((await ask("POST", "/api/runs/", { scenario: saved.key })).url);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      location.assign(saved.url); // another click would save a second copy
    }
  },

  /**
   * The patch is saved as bytes, because it has the encoding of the user's file. Returns the number
   * of pools that it leaves out.
   */
  async downloadPatch(search, key, file) {
    const form = new FormData();
    form.set("key", key);
    form.set("file", file);
    const options = { method: "POST", headers: { "X-CSRFToken": csrf() }, body: form };
    const response = await fetch(`${FIXES}${search.id}/patch/`, options).catch(() => null);
    if (!response) throw new Refusal(t("The server could not be reached."));
    if (response.ok) {
      const patch = await response.blob();
      saveBlob(PATCH_FILE, patch);
      return {
        omittedPools: Number(response.headers.get("Distviz-Omitted-Pools")),
        isDiff: /^--- /m.test(await patch.text()), // rendered manifests get a list of fields
      };
    }
    // a proxy may respond with HTML
    const { error, field } = await response.json().catch(() => ({}));
    throw new Refusal(
      error ?? t("The server returned error {status}.", { status: response.status }),
      field,
      response.status,
    );
  },
};
