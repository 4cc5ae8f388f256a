// My work: imports an exported run, such as the run.json of a program's test, and opens its stage;
// or all the work from a site.

import { askWithFile } from "../lib/rest.js";

/** `input` is a file input, or null for a visitor who may not import. `say` shows an error. */
export function offerImport(input, say) {
  const report = history.state?.imported;
  if (report) {
    history.replaceState(null, "");
    import("./work_file.js").then(({ showReport }) => showReport(...report));
  }
  input?.addEventListener("change", async () => {
    const [file] = input.files;
    if (!file) return;
    const status = document.querySelector("[data-importing]");
    const { textContent } = status;
    input.disabled = true;
    status.hidden = false;
    try {
      const imported = await (
        await import("./work_import.js")
      ).importWork(file, (text) => (status.textContent = text));
      if (!imported)
        return window.location.assign((await askWithFile("/api/runs/import/", file)).url);
      history.replaceState({ imported }, "", location.pathname);
      location.reload();
    } catch (error) {
      if (error.field === undefined) throw error;
      say(error.message);
    } finally {
      input.disabled = false;
      input.value = "";
      Object.assign(status, { hidden: true, textContent });
    }
  });
}
