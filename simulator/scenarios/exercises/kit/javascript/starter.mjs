#!/usr/bin/env node
// Your node. It passes the echo workload:
//   distviz maelstrom test -w echo --bin ./starter.mjs --time-limit 5 --deterministic

import { Node } from "./distviz_node.mjs";

const node = new Node();

// The adapter has replied already. From here on node.id, node.peers and node.random() are ready.
node.on("init", () => node.log("started as", node.id, "with peers", node.peers.join(" ")));

node.on("echo", (request) => {
  node.state({ last_echo: request.body.echo });
  node.reply(request, { echo: request.body.echo });
});

// Next, -w unique-ids: handle "generate", and reply with an "id" that no node has returned before.
// Then -w broadcast: handle "topology", "broadcast" and "read". You will need some of these:
//
//   node.send(peer, { type: "gossip", message: 7 })       no reply is expected
//   const body = await node.rpc(peer, { ... }, 500)       throws an RpcError
//   node.every(200, callback), node.after(200, callback)  timers, in milliseconds
//   throw new RpcError(11, "no leader")                   reply with an error

node.run();
