// Runs the engine's worker script under Node, which poses as a web worker so that the same code
// runs as in a browser.
// Messages are lines of JSON on stdin and stdout, with bytes as {"base64": "..."}.
// The first one holds the script.

import { Buffer } from "node:buffer";
import process from "node:process";
import { createInterface } from "node:readline";
import { setImmediate } from "node:timers";
import { runInThisContext } from "node:vm";

const decode = (_key, value) =>
  typeof value?.base64 === "string" ? new Uint8Array(Buffer.from(value.base64, "base64")) : value;
const encode = (_key, value) =>
  value instanceof Uint8Array ? { base64: Buffer.from(value).toString("base64") } : value;
const postMessage = (message) => process.stdout.write(`${JSON.stringify(message, encode)}\n`);

// how Pyodide and Emscripten recognise that they are not in Node
Object.assign(process, { browser: true, type: "renderer" });
Object.assign(globalThis, {
  self: globalThis,
  WorkerGlobalScope: Object,
  location: new URL("file:///"),
  postMessage,
});
console.log = (...parts) => postMessage({ is: "printed", text: parts.join(" ") });

// Node's MessageChannel delivers up to a thousand messages before it reads stdin again.
globalThis.MessageChannel = class {
  port1 = { start() {}, addEventListener: (_type, listener) => (this.port1.onmessage = listener) };
  port2 = { postMessage: (data) => setImmediate(() => this.port1.onmessage({ data })) };
};

for await (const line of createInterface({ input: process.stdin })) {
  const data = JSON.parse(line, decode);
  if (data.script) runInThisContext(data.script, { filename: "worker.js" });
  else globalThis.onmessage({ data });
}
process.exit();
