// The worker that runs a Python entry module.
// It gets every file as bytes, and so needs no network, storage or origin.
// This is not a module: simulator/browser_engine/runtime/interpreter.py puts `self.definePyodide`
// and `self.adapterSource` before it.
//
// From the page: {do: "start", wasm, archives, entry, optional, env, snapshot, wantsSnapshot},
//                {do: "install", name, archives}, {do: "import", module}, {do: "receive", text}
// To the page:   {is: "snapshot", blob}, {is: "ready"}, {is: "message", text, bytes},
//                {is: "missing", name}, {is: "failed", detail}

const STANDARD_LIBRARY = "/lib/python3.14";
// as a literal argument of pyimport, collectstatic would take it for a JavaScript module
const ADAPTER = "worker_adapter";
const SNAPSHOT_HEADER = 4096;

const inbox = [];
const absent = new Set();
const delivered = new Map();
let python, adapter;
let wake = () => {};

self.onmessage = ({ data }) => {
  if (data.do === "start") run(data).catch(fail);
  else if (data.do === "install") delivered.set(data.name, data.archives);
  else inbox.push(data);
  wake();
};

self.onunhandledrejection = ({ reason }) => fail(reason);

function fail(error) {
  const detail =
    error?.name === "PythonError"
      ? error.message
      : `${error?.name ?? "Error"}: ${error?.message ?? error}`;
  self.postMessage({ is: "failed", detail });
}

async function run({
  wasm,
  archives,
  entry,
  optional = [],
  env = {},
  snapshot = null,
  wantsSnapshot = false,
}) {
  for (const name of optional) absent.add(name);
  const layout = await startPython(wasm, archives, env, snapshot && (await readSnapshot(snapshot)));
  snapshot = wasm = archives = null; // this function never returns
  adapter = python.pyimport(ADAPTER);
  adapter.set_absent(...absent);
  if (wantsSnapshot && adapter.load(entry) === true) postSnapshot(layout);
  await withPackages(() => adapter.load(entry));
  adapter.connect(entry, (text, bytes = null) =>
    self.postMessage({ is: "message", text, bytes }, bytes ? [bytes.buffer] : []),
  );
  self.postMessage({ is: "ready" });
  const { call } = adapter;
  for (;;) {
    while (inbox.length) {
      const { module, text } = inbox.shift();
      await withPackages(() => (module ? adapter.load(module) : call(entry, "receive", text)));
    }
    if (await withPackages(() => call(entry, "step"))) await nextTask();
    else if (!inbox.length) await nextMessage();
  }
}

/**
 * Calls the adapter. If that needs an optional package, gets it from the page and repeats the call.
 */
async function withPackages(call) {
  for (;;) {
    await installDelivered();
    const result = call();
    if (typeof result === "boolean") return result;
    self.postMessage({ is: "missing", name: result });
    while (!delivered.has(result)) await nextMessage();
  }
}

async function installDelivered() {
  for (const [name, archives] of delivered) {
    for (const archive of await Promise.all(archives.map(unpacked))) extract(python.FS, archive);
    delivered.delete(name);
    absent.delete(name);
    adapter.set_absent(...absent);
  }
}

/** Sets `python`, and resolves to the layout that linking gave. */
async function startPython(wasm, archives, env, snapshot) {
  // Pyodide rejects a classic worker, in which it could not import its parts; here it has them
  self.importScripts = undefined;
  const [module, ...contents] = await Promise.all([
    unpacked(wasm).then(WebAssembly.compile),
    ...archives.map(unpacked),
  ]);
  // Pyodide's loader only logs a failed instantiation, and would wait for ever.
  WebAssembly.instantiateStreaming = (_response, imports) =>
    WebAssembly.instantiate(module, imports).then((instance) => ({ instance, module }), fail);
  const { loadPyodide, createPyodideModule } = self.definePyodide(async () => new Response(""));
  let layout;
  const prepare = (emscripten) => {
    const paths = contents.flatMap((archive) => extract(emscripten.FS, archive));
    emscripten.FS.writeFile(`${STANDARD_LIBRARY}/${ADAPTER}.py`, self.adapterSource);
    layout = link(
      emscripten,
      paths.filter((path) => path.endsWith(".so")),
    );
    if (snapshot) prepareRestore(emscripten, layout, snapshot);
  };
  python = await loadPyodide({
    indexURL: "file:///",
    lockFileContents: { info: { abi_version: "2026_0" }, packages: {} },
    env: { PYTHONPATH: STANDARD_LIBRARY, LANG: "C.UTF-8", ...env },
    _loadSnapshot: snapshot?.memory,
    createPyodideModule: (settings) =>
      createPyodideModule(
        Object.assign(settings, { onAbort: fail, onRuntimeInitialized: () => prepare(settings) }),
      ),
  });
  if (snapshot && snapshot.functions !== countFunctions())
    throw new Error("The snapshot has other functions");
  snapshot = python._api.config._loadSnapshot = null; // frees its memory
  return layout;
}

// A snapshot is Python's memory after the entry module was imported, and before any message.
// It spares later pages those imports.
// Pyodide restores only the memory, so the extension modules must be linked at the same addresses
// as when it was taken.

/**
 * Links the extension modules before Python allocates anything, which makes their
 * addresses repeatable.
 * Returns the next free address and function index, as a fingerprint of the layout.
 */
function link(emscripten, libraries) {
  for (const path of libraries)
    emscripten.loadDynamicLibrary(path, { global: false, nodelete: true }, {});
  return `${emscripten._malloc(1 << 16)} ${emscripten.wasmTable.length}`;
}

/** Importing ctypes adds a function and frees it again, which leaves an empty slot at the end. */
function countFunctions() {
  const { wasmTable } = python._module;
  let count = wasmTable.length;
  while (!wasmTable.get(count - 1)) count -= 1;
  return count;
}

function postSnapshot(addresses) {
  const { LDSO, HEAP8 } = python._module;
  const handles = Object.entries(LDSO.loadedLibsByHandle).map(([handle, { name }]) => [
    handle,
    name,
  ]);
  try {
    // as an option of loadPyodide, it would also wrap every global in a Proxy
    python._api.config._makeSnapshot = true;
    // Pyodide would copy the memory, and the copy would stay until a garbage collection
    python._module.HEAP8 = new Int8Array();
    const parts = [python.makeMemorySnapshot(), HEAP8];
    const header = JSON.stringify({
      addresses,
      functions: countFunctions(),
      handles,
      sum: parts.reduce(checksum, 0),
    });
    self.postMessage({
      is: "snapshot",
      blob: new Blob([header.padEnd(SNAPSHOT_HEADER), ...parts]),
    });
  } catch (error) {
    console.warn(`No snapshot was taken: ${error}`);
  } finally {
    python._module.HEAP8 = HEAP8;
  }
}

async function readSnapshot(blob) {
  const header = JSON.parse(await blob.slice(0, SNAPSHOT_HEADER).text());
  const memory = new Uint8Array(await blob.slice(SNAPSHOT_HEADER).arrayBuffer());
  // it could give wrong results without an error
  if (checksum(0, memory) !== header.sum) throw new Error("The snapshot is damaged");
  return { ...header, memory };
}

/** FNV-1a over 32-bit words. A snapshot is too large to wait for its SHA-256 on every page. */
function checksum(hash, bytes) {
  const words = new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length >> 2);
  for (let at = 0; at < words.length; at += 1) hash = Math.imul(hash ^ words[at], 0x01000193);
  return hash;
}

function prepareRestore(emscripten, layout, { addresses, handles, memory }) {
  if (addresses !== layout) throw new Error("The snapshot has other addresses");
  for (const [handle, name] of handles)
    emscripten.LDSO.loadedLibsByHandle[handle] = emscripten.LDSO.loadedLibsByName[name];
  emscripten.growMemory(memory.length);
}

/** A host may have decompressed the file already. */
async function unpacked(bytes) {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  return new Uint8Array(
    await new Response(
      new Response(bytes).body.pipeThrough(new DecompressionStream("gzip")),
    ).arrayBuffer(),
  );
}

/**
 * Puts an archive's files (browser_engine/runtime/archives.py) into Python's file system, without
 * copying them, and returns their paths.
 */
function extract(FS, archive) {
  let offset = archive.indexOf(10) + 1;
  const folders = new Set();
  const index = JSON.parse(new TextDecoder().decode(archive.subarray(0, offset)));
  for (const [path, size] of index) {
    const folder = path.slice(0, path.lastIndexOf("/"));
    if (!folders.has(folder)) FS.mkdirTree(folder);
    folders.add(folder);
    FS.writeFile(path, archive.subarray(offset, offset + size), { canOwn: true });
    offset += size;
  }
  return index.map(([path]) => path);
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
