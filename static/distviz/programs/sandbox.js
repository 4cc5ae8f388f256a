// Starts an engine's worker for untrusted code, in a frame with an opaque origin and a policy that
// allows no request.
//
// The origin keeps it from the site's storage and caches, and the worker inherits the policy. The
// code stays in the worker, where it has no document to navigate and no WebRTC; the frame only
// passes messages on.

const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; worker-src blob:";

/** `characters` is of one message, and the others are totals. */
export const LIMITS = {
  messages: 10_000,
  characters: 1_000_000,
  allCharacters: 150_000_000,
  bytes: 16_000_000,
};
export const EXCEEDED = "sandbox limit exceeded";

/** The `spawn` of an Engine (engine/client.js). */
export function spawnSandboxed(source) {
  const frame = Object.assign(document.createElement("iframe"), { hidden: true });
  frame.setAttribute("sandbox", "allow-scripts");
  frame.srcdoc = `<meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>(${relay})()<\/script>`;
  const { port1, port2 } = new MessageChannel();
  const connect = () =>
    frame.contentWindow.postMessage({ source, limits: LIMITS, exceeded: EXCEEDED }, "*", [port2]);
  frame.addEventListener("load", connect, { once: true });
  document.body.append(frame);
  const worker = {
    postMessage: (message) => port1.postMessage(message),
    terminate() {
      port1.close();
      frame.remove(); // a worker ends with its document
    },
  };
  port1.onmessage = (event) => worker.onmessage(event);
  return worker;
}

/**
 * Runs in the frame, so it can use nothing of this module. It copies only known fields, and never a
 * request for a package, which would make the page download something.
 */
function relay() {
  addEventListener(
    "message",
    ({ source: sender, data: { source, limits, exceeded }, ports: [page] }) => {
      if (sender !== window.parent) return;
      let worker, isReady;
      const fail = (detail) => {
        page.postMessage({
          is: "failed",
          detail: typeof detail === "string" ? detail.slice(-2000) : "",
        });
        page.close();
        worker?.terminate();
      };
      try {
        worker = new Worker(URL.createObjectURL(new Blob([source], { type: "text/javascript" })));
      } catch (error) {
        return fail(String(error));
      }
      page.onmessage = ({ data }) => worker.postMessage(data);
      worker.onerror = ({ message }) => fail(message);
      worker.onmessage = ({ data }) => {
        // a program arrives only after that, so it is in no snapshot
        isReady ||= data?.is === "ready";
        if (!isReady && data?.is === "snapshot") return page.postMessage(data);
        const text = typeof data?.text === "string" ? data.text : "null";
        const bytes = data?.bytes instanceof Uint8Array ? data.bytes : null;
        const left = [
          (limits.messages -= 1),
          limits.characters - text.length,
          (limits.allCharacters -= text.length),
          (limits.bytes -= bytes?.length ?? 0),
        ];
        if (Math.min(...left) < 0) fail(exceeded);
        else if (data?.is === "failed") fail(data.detail);
        else if (data?.is === "ready" || data?.is === "message")
          page.postMessage({ is: data.is, text, bytes: bytes?.slice() });
      };
    },
  );
}
