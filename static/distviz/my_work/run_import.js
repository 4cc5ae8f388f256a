// My work: imports an exported run, such as the run.json of a program's test, and opens its stage.

import { askWithFile } from "../lib/rest.js";

/** `input` is a file input, or null for a visitor who may not import. `say` shows an error. */
export function offerImport(input, say) {
  input?.addEventListener("change", async () => {
    const [file] = input.files;
    if (!file) return;
    const status = document.querySelector("[data-importing]");
    input.disabled = true;
    status.hidden = false;
    try {
      window.location.assign((await askWithFile("/api/runs/import/", file)).url);
    } catch (error) {
      if (error.field === undefined) throw error;
      say(error.message);
    } finally {
      input.disabled = false;
      input.value = "";
      status.hidden = true;
    }
  });
}
