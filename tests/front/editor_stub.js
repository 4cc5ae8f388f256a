// Mounts the page "Test a config" on a connection that the test answers: `asked` lists the requests.

import { mountEditor } from "../../static/distviz/editor/page.js";
import { signal } from "../../static/distviz/lib/html.js";

globalThis.asked = [];
globalThis.isLost = signal(false);

function ask(kind, body, reply) {
  const request = { kind, body, reply, isOpen: true };
  const finished = new Promise((resolve, reject) => {
    request.finish = (error) => {
      request.isOpen = false;
      if (error) reject(error);
      else resolve();
    };
  });
  globalThis.asked.push(request);
  return { finished, cancel: () => request.finish() };
}

const connection = { ask, isLost: globalThis.isLost, close() {} };
mountEditor(document.querySelector("#config-editor"), { connection });
