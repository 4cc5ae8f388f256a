// The worker that runs a Python entry module. It gets every file as bytes, and so needs no network, storage or origin.
// This is not a module: simulator/standalone/browser_runtime/interpreter.py puts Pyodide in front of it, as `self.definePyodide`.
//
// From the page: {do: "start", wasm, archives, entry, optional, env}, {do: "install", name, archives}, {do: "receive", text}
// To the page:   {is: "ready"}, {is: "message", text, bytes}, {is: "missing", name}, {is: "failed", detail}

const ADAPTER = `
import gc, importlib, sys
from pyodide.ffi import to_js

def load(name, send):
    global entry
    gc.disable()  # imports make many objects and little garbage
    entry = importlib.import_module(name)
    gc.freeze()
    gc.enable()
    entry.connect(lambda text, data=None: send(text, None if data is None else to_js(data)))

def call(name, *arguments):
    try:
        return bool((load if name == "load" else getattr(entry, name))(*arguments))
    except ModuleNotFoundError as error:
        package = (error.name or "").partition(".")[0]
        if not is_absent(package):
            raise
        return package
`;

const inbox = [];
const absent = new Set();
const delivered = new Map();
let python, callEntry;
let wake = () => {};

self.onmessage = ({ data }) => {
  if (data.do === "start") run(data).catch(fail);
  else if (data.do === "install") delivered.set(data.name, data.archives);
  else if (data.do === "receive") inbox.push(data.text);
  wake();
};

function fail(error) {
  const detail = error?.name === "PythonError" ? error.message : `${error?.name ?? "Error"}: ${error?.message ?? error}`;
  self.postMessage({ is: "failed", detail });
}

async function run({ wasm, archives, entry, optional = [], env = {} }) {
  for (const name of optional) absent.add(name);
  python = await startPython(wasm, archives, env);
  const globals = python.toPy({ is_absent: (name) => absent.has(name) });
  python.runPython(ADAPTER, { globals });
  callEntry = globals.get("call");
  await call("load", entry, (text, bytes = null) => self.postMessage({ is: "message", text, bytes }, bytes ? [bytes.buffer] : []));
  self.postMessage({ is: "ready" });
  for (;;) {
    while (inbox.length) await call("receive", inbox.shift());
    if (await call("step")) await nextTask();
    else if (!inbox.length) await nextMessage();
  }
}

/** Calls the entry module. If that needs an optional package, gets it from the page and repeats the call. */
async function call(name, ...values) {
  for (;;) {
    await installDelivered();
    const result = callEntry(name, ...values);
    if (typeof result === "boolean") return result;
    self.postMessage({ is: "missing", name: result });
    while (!delivered.has(result)) await nextMessage();
  }
}

async function installDelivered() {
  for (const [name, archives] of delivered) {
    for (const archive of await Promise.all(archives.map(unpacked))) extract(python.FS, archive);
    python.runPython("import importlib; importlib.invalidate_caches()");
    delivered.delete(name);
    absent.delete(name);
  }
}

async function startPython(wasm, archives, env) {
  self.importScripts = undefined; // Pyodide rejects a classic worker, in which it could not import its parts; here it has them
  const [module, ...contents] = await Promise.all([unpacked(wasm).then(WebAssembly.compile), ...archives.map(unpacked)]);
  // Pyodide's loader only logs a failed instantiation, and would wait for ever.
  WebAssembly.instantiateStreaming = (_response, imports) =>
    WebAssembly.instantiate(module, imports).then((instance) => ({ instance, module }), fail);
  const { loadPyodide, createPyodideModule } = self.definePyodide(async () => new Response(""));
  return loadPyodide({
    indexURL: "file:///",
    lockFileContents: { info: { abi_version: "2026_0" }, packages: {} },
    env: { PYTHONPATH: "/lib/python3.14", ...env },
    createPyodideModule: (settings) => {
      settings.preRun.push(({ FS }) => contents.forEach((archive) => extract(FS, archive)));
      return createPyodideModule({ ...settings, onAbort: fail });
    },
  });
}

/** A host may have decompressed the file already. */
async function unpacked(bytes) {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  return new Uint8Array(await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer());
}

/** Puts an archive's files (browser_runtime/archives.py) into Python's file system, without copying them. */
function extract(FS, archive) {
  let offset = archive.indexOf(10) + 1;
  const folders = new Set();
  for (const [path, size] of JSON.parse(new TextDecoder().decode(archive.subarray(0, offset)))) {
    const folder = path.slice(0, path.lastIndexOf("/"));
    if (!folders.has(folder)) FS.mkdirTree(folder);
    folders.add(folder);
    FS.writeFile(path, archive.subarray(offset, offset + size), { canOwn: true });
    offset += size;
  }
}

function nextMessage() {
  return new Promise((resolve) => (wake = resolve));
}

const channel = new MessageChannel();

/** Lets messages in. Browsers delay a nested setTimeout by 4 ms. */
function nextTask() {
  return new Promise((resolve) => {
    channel.port1.onmessage = resolve;
    channel.port2.postMessage(null);
  });
}
