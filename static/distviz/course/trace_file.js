// Downloads a trace (simulator/stage/bundle.py) for sharing/embedded_feed.js.

import { t } from "../lib/text.js";

/** Resolves to the uncompressed trace at `url`. Rejects with a message for the reader. */
export async function fetchTrace(url) {
  const response = await fetch(url).catch(() => null);
  if (response?.status === 503)
    throw new Error(t("The server is still starting or busy. Try again in a minute."));
  if (response?.status === 429)
    throw new Error(
      t("Too many requests: try again in {seconds} s.", {
        seconds: response.headers.get("Retry-After") ?? 60,
      }),
    );
  if (!response?.ok) throw new Error(t("The simulation could not be loaded."));
  return new Uint8Array(
    await new Response(response.body.pipeThrough(new DecompressionStream("deflate"))).arrayBuffer(),
  );
}
