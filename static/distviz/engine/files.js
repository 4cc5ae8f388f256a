// Downloads the engine's files from the site, verifies them and keeps them in Cache Storage where
// the browser allows it.

import { t } from "../lib/text.js";

const STALLED_MS = 60_000;

/**
 * The files in the folder at `url`: manifest(), and read(name, onProgress), which reports the
 * number of bytes read so far.
 * Both reject with a sentence for the reader. snapshot(entry) gives {blob, save(blob)} for the
 * worker's memory, or null without storage.
 */
export function siteFiles(url) {
  const folder = new URL(String(url).replace(/\/?$/, "/"), globalThis.location?.href);
  const address = (name) => new URL(name, folder).href;
  // Other sites may share the origin. Storage is absent on plain HTTP, and may be blocked or full.
  const withCache = (use) =>
    Promise.resolve()
      .then(() => caches.open(`distviz-engine:${folder.pathname}`))
      .then(use)
      .catch(() => null);
  let known = null;

  async function manifest() {
    known ??= parseManifest(await download(address("manifest.json"), "no-cache"));
    const { files, version } = known;
    const isCurrent = (name) =>
      Object.hasOwn(files, name) || name.startsWith(`snapshot.${version}.`);
    withCache(async (cache) =>
      Promise.all(
        (await cache.keys()).map((key) => isCurrent(fileName(key.url)) || cache.delete(key)),
      ),
    );
    return known;
  }

  async function snapshot(entry) {
    const key = address(`snapshot.${(known ?? (await manifest())).version}.${entry}`);
    // Pyodide adapts to the browser's features when it starts
    const browser = encodeURI(navigator.userAgent);
    const save = (blob) =>
      withCache((cache) => cache.put(key, new Response(blob, { headers: { browser } })));
    return withCache(async (cache) => {
      const kept = await cache.match(key);
      return { blob: kept?.headers.get("browser") === browser ? await kept.blob() : null, save };
    });
  }

  async function read(name, onProgress = () => {}) {
    const expected = (known ?? (await manifest())).files[name];
    if (!expected) return download(address(name), "default", onProgress);
    const kept = await withCache(
      async (cache) => new Uint8Array(await (await cache.match(address(name))).arrayBuffer()),
    );
    if (kept && (await isIntact(kept, expected))) return kept;
    try {
      const bytes = await downloadIntact(address(name), expected, onProgress);
      // the start does not wait for the disk
      withCache((cache) => cache.put(address(name), new Response(bytes)));
      return bytes;
    } catch (error) {
      known = null; // the site may have been published again
      throw error;
    }
  }

  return { manifest, read, snapshot };
}

/** The content of an engine file. A host may have decompressed it already. */
export async function unpacked(bytes) {
  if (!isCompressed(bytes)) return bytes;
  return new Uint8Array(
    await new Response(
      new Response(bytes).body.pipeThrough(new DecompressionStream("gzip")),
    ).arrayBuffer(),
  );
}

function isCompressed(bytes) {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

function parseManifest(bytes) {
  try {
    const manifest = JSON.parse(new TextDecoder().decode(bytes));
    if (manifest.files[manifest.worker]) return manifest;
  } catch {
    // Some hosts answer every unknown path with their home page.
  }
  throw damaged("manifest.json");
}

async function downloadIntact(url, expected, onProgress) {
  const first = await download(url, "default", onProgress).catch(() => null);
  if (first && (await isIntact(first, expected))) return first;
  // the HTTP cache may hold the bad response
  const second = await download(url, "reload", onProgress);
  if (await isIntact(second, expected)) return second;
  throw damaged(fileName(url));
}

async function isIntact(bytes, expected) {
  const [size, sha256] = isCompressed(bytes)
    ? [expected.size, expected.sha256]
    : [expected.unpacked_size, expected.unpacked_sha256];
  if (bytes.length !== size) return false;
  if (!globalThis.crypto?.subtle) return true; // on plain HTTP, gzip's checksum has to do
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("") === sha256;
}

async function download(url, cache, onProgress = () => {}) {
  const stalled = new AbortController();
  let timer,
    response,
    loaded = 0;
  const watch = () => {
    clearTimeout(timer);
    timer = setTimeout(() => stalled.abort(), STALLED_MS);
  };
  const transform = (chunk, output) => {
    watch();
    onProgress((loaded += chunk.length));
    output.enqueue(chunk);
  };
  try {
    response = await fetch(url, { cache, signal: stalled.signal });
    watch(); // only now: a request may wait long behind the others
    if (response.ok)
      return new Uint8Array(
        await new Response(
          response.body.pipeThrough(new TransformStream({ transform })),
        ).arrayBuffer(),
      );
  } catch {
    throw new Error(
      t("The download of {file} failed. Check your connection.", { file: fileName(url) }),
    );
  } finally {
    clearTimeout(timer);
  }
  throw new Error(
    t("The site returned HTTP {status} for {file}.", {
      status: response.status,
      file: fileName(url),
    }),
  );
}

function damaged(file) {
  return new Error(t("The file {file} is incomplete or damaged.", { file }));
}

function fileName(url) {
  return url.slice(url.lastIndexOf("/") + 1);
}
