// A program and its settings in a URL's fragment: `#code=<JSON, zlib-compressed, in base64url>`.
// A link is untrusted input.
// A PROGRAM is {source, test: the index of one of the exercise's tests, seed: null for a random
// one, flags: more of them}.

import { t } from "../lib/text.js";

export const MAX_SOURCE = 100_000;
export const MAX_FLAGS = 200;
const MAX_LINK = 50_000;
const MAX_JSON_BYTES = 4 * MAX_SOURCE;
const CHUNK_BYTES = 256; // inflates to 264 kB at most
const FORMAT = "distviz-code/1";

/** The PROGRAM in `value`, or null if it is none. */
export function asProgram(value) {
  const { source, test, seed, flags } = value ?? {};
  const isCount = (number) => Number.isSafeInteger(number) && number >= 0;
  const isText = (text, most) => typeof text === "string" && text.length <= most;
  const isValid =
    isText(source, MAX_SOURCE) &&
    isText(flags, MAX_FLAGS) &&
    isCount(test) &&
    (seed === null || isCount(seed));
  return isValid ? { source, test, seed, flags } : null;
}

/** The URL of `page` with the program. Rejects with a sentence if it is too long. */
export async function linkTo(page, program) {
  const json = new Blob([JSON.stringify({ format: FORMAT, ...asProgram(program) })]);
  const bytes = new Uint8Array(
    await new Response(json.stream().pipeThrough(new CompressionStream("deflate"))).arrayBuffer(),
  );
  const text = base64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  if (text.length > MAX_LINK || json.size > MAX_JSON_BYTES)
    throw new Error(t("This program is too long for a link. Download it instead."));
  return new URL(`${page}#code=${text}`, location.href).href;
}

/**
 * Calls `show({program})` or `show({error})` for the link in the fragment, and for each later one.
 */
export function followLinks(show) {
  const read = async () => {
    const [fragment, text] = location.hash.match(/^#code=([\w-]*)/) ?? [];
    if (!fragment) return;
    for (const translation of document.querySelectorAll("a[hreflang]")) translation.hash = fragment;
    const program = text.length <= MAX_LINK && (await decoded(text).catch(() => null));
    show(
      program
        ? { program }
        : {
            error: t(
              "The code in this link is damaged or too long. Check that all of the link was copied.",
            ),
          },
    );
  };
  addEventListener("hashchange", read);
  return read();
}

export function base64(bytes) {
  let text = "";
  for (let start = 0; start < bytes.length; start += 8192)
    text += String.fromCharCode(...bytes.subarray(start, start + 8192));
  return btoa(text);
}

async function decoded(text) {
  const bytes = Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (character) =>
    character.charCodeAt(0),
  );
  let [offset, size] = [0, 0];
  const pull = (input) =>
    offset < bytes.length
      ? input.enqueue(bytes.slice(offset, (offset += CHUNK_BYTES)))
      : input.close();
  const transform = (chunk, output) =>
    (size += chunk.length) > MAX_JSON_BYTES
      ? output.error(new RangeError())
      : output.enqueue(chunk);
  const inflated = new ReadableStream({ pull })
    .pipeThrough(new DecompressionStream("deflate"))
    .pipeThrough(new TransformStream({ transform }));
  const value = await new Response(inflated).json();
  return value.format === FORMAT ? asProgram(value) : null;
}
