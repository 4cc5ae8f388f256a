#!/usr/bin/env node
// Broadcast that survives partitions: pass each new message to the neighbours, and retry with
// exponential backoff.

import { Node } from "./distviz_node.mjs";

const FIRST_TIMEOUT_MS = 250,
  MAX_TIMEOUT_MS = 2000;

const node = new Node();
const seen = new Set();
let neighbours = [];

node.on("topology", (request) => {
  neighbours = request.body.topology[node.id];
  node.state({ neighbours });
  node.reply(request);
});

// Clients and neighbours send the same request. A duplicate is only acknowledged.
node.on("broadcast", (request) => {
  const { message } = request.body;
  node.reply(request);
  if (seen.has(message)) return;
  seen.add(message);
  node.state({ messages: seen.size });
  for (const neighbour of neighbours) {
    if (neighbour !== request.src) deliver(neighbour, message);
  }
});

node.on("read", (request) => node.reply(request, { messages: [...seen] }));

/** Send a message until the neighbour acknowledges it. */
async function deliver(neighbour, message) {
  for (let timeoutMs = FIRST_TIMEOUT_MS; ; timeoutMs = Math.min(2 * timeoutMs, MAX_TIMEOUT_MS)) {
    try {
      return await node.rpc(neighbour, { type: "broadcast", message }, timeoutMs);
    } catch {
      node.log(`${neighbour} did not acknowledge ${message} within ${timeoutMs} ms`);
    }
  }
}

node.run();
