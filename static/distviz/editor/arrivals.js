// Files and text that are dropped or pasted anywhere on a page.

import { listChosen, listDropped } from "../lib/folder.js";

const FIELDS = "input, textarea, select, [contenteditable=true]";

/**
 * Calls `receive([{path, file}])`; the path of pasted text is empty. `element` has the class
 * "is-over" while files are held above the page. Listens on the body, which leaves with the page.
 * Returns the function that stops it.
 */
export function watchArrivals(element, receive) {
  const stopping = new AbortController();
  const listen = (name, handle) =>
    document.body.addEventListener(name, handle, { signal: stopping.signal });
  const hasFiles = (event) => event.dataTransfer?.types.includes("Files");
  let depth = 0;
  const setDepth = (value) => element.classList.toggle("is-over", (depth = value) > 0);
  listen("dragenter", (event) => hasFiles(event) && setDepth(depth + 1));
  listen("dragleave", (event) => hasFiles(event) && setDepth(Math.max(0, depth - 1)));
  listen("dragover", (event) => hasFiles(event) && event.preventDefault());
  listen("drop", async (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    setDepth(0);
    receive(await listDropped(event.dataTransfer));
  });
  listen("paste", (event) => {
    const { target, clipboardData } = event;
    const isTyping = target.closest(FIELDS) && !target.closest("[data-takes-paste]");
    if (event.defaultPrevented || isTyping || target.closest("dialog")) return;
    const text = clipboardData.getData("text/plain");
    if (clipboardData.files.length === 0 && !text.trim()) return;
    event.preventDefault();
    receive(clipboardData.files.length > 0 ? listChosen(clipboardData.files) : listPasted(text));
  });
  return () => stopping.abort();
}

export function listPasted(text) {
  return [{ path: "", file: new Blob([text]) }];
}

/** Opens the browser's dialog for files, or for a folder, and calls `receive([{path, file}])`. */
export function chooseFiles(receive, { isFolder = false } = {}) {
  const input = document.createElement("input");
  Object.assign(input, { type: "file", multiple: true, webkitdirectory: isFolder });
  input.onchange = () => input.files.length > 0 && receive(listChosen(input.files));
  input.click();
}
