//! Your node. It passes the echo workload:
//!
//!     rustc -O starter.rs
//!     distviz maelstrom test -w echo --bin ./starter --time-limit 5 --deterministic

#[macro_use]
mod distviz_node;

use distviz_node::Node;

/// Your state, which handlers reach as `node.data`.
#[derive(Default)]
struct Data {
    echoes: usize,
}

fn main() {
    let mut node = Node::new(Data::default());

    // The adapter has replied already. From here on node.id, node.peers() and node.random() are ready.
    node.on("init", |node, _request| {
        node.log(format!("started as {} with peers {:?}", node.id, node.peers()));
        Ok(())
    });

    node.on("echo", |node, request| {
        node.data.echoes += 1;
        node.state(object! {"echoes" => node.data.echoes});
        node.reply(request, object! {"echo" => &request.body["echo"]});
        Ok(())
    });

    // Next, -w unique-ids: handle "generate", and reply with an "id" that no node has returned before.
    // Then -w broadcast: handle "topology", "broadcast" and "read". You will need some of these:
    //
    //   node.send(&peer, object! {"type" => "gossip", "message" => 7})     no reply is expected
    //   node.rpc(&peer, body, timeout, |node, outcome| { ... })            calls back exactly once
    //   node.every(period, |node| { ... }), node.after(delay, ...)         timers
    //   return Err(Error::new(11, "no leader"))                            reply with an error

    node.run();
}
