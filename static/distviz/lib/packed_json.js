// JSON for a URL's fragment: zlib-compressed, in base64url.

const CHUNK_BYTES = 256; // inflates to 264 kB at most

/** Resolves to the text, or to null if the JSON has more than `maxBytes`. */
export async function packJson(value, maxBytes) {
  const json = new Blob([JSON.stringify(value)]);
  if (json.size > maxBytes) return null;
  const deflated = new Response(json.stream().pipeThrough(new CompressionStream("deflate")));
  const bytes = new Uint8Array(await deflated.arrayBuffer());
  return base64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Rejects if the text is damaged, or inflates to more than `maxBytes`. */
export async function unpackJson(text, maxBytes) {
  const bytes = Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (character) =>
    character.charCodeAt(0),
  );
  let [offset, size] = [0, 0];
  const pull = (input) =>
    offset < bytes.length
      ? input.enqueue(bytes.slice(offset, (offset += CHUNK_BYTES)))
      : input.close();
  const transform = (chunk, output) =>
    (size += chunk.length) > maxBytes ? output.error(new RangeError()) : output.enqueue(chunk);
  const inflated = new ReadableStream({ pull })
    .pipeThrough(new DecompressionStream("deflate"))
    .pipeThrough(new TransformStream({ transform }));
  return await new Response(inflated).json();
}

export function base64(bytes) {
  let text = "";
  for (let start = 0; start < bytes.length; start += 8192)
    text += String.fromCharCode(...bytes.subarray(start, start + 8192));
  return btoa(text);
}
