//! Broadcast that survives partitions: pass each new message to the neighbours, and retry with exponential backoff.
//!
//! Build it with: rustc -O broadcast.rs

#[macro_use]
mod distviz_node;

use distviz_node::{Error, Json, Message, Node};
use std::collections::BTreeSet;
use std::time::Duration;

const FIRST_TIMEOUT: Duration = Duration::from_millis(250);
const MAX_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Default)]
struct Data {
    neighbours: Vec<String>,
    seen: BTreeSet<i64>,
}

fn main() {
    let mut node = Node::new(Data::default());
    node.on("topology", topology);
    node.on("broadcast", broadcast);
    node.on("read", read);
    node.run();
}

fn topology(node: &mut Node<Data>, request: &Message) -> Result<(), Error> {
    node.data.neighbours = request.body["topology"][node.id.as_str()].strings()?;
    node.state(object! {"neighbours" => node.data.neighbours.clone()});
    node.reply(request, object! {});
    Ok(())
}

/// Clients and neighbours send the same request. A duplicate is only acknowledged.
fn broadcast(node: &mut Node<Data>, request: &Message) -> Result<(), Error> {
    let message = request.body["message"].int()?;
    node.reply(request, object! {});
    if node.data.seen.insert(message) {
        node.state(object! {"messages" => node.data.seen.len()});
        for neighbour in node.data.neighbours.clone() {
            if neighbour != request.src {
                deliver(node, neighbour, message, FIRST_TIMEOUT);
            }
        }
    }
    Ok(())
}

fn read(node: &mut Node<Data>, request: &Message) -> Result<(), Error> {
    let messages: Json = node.data.seen.iter().cloned().collect();
    node.reply(request, object! {"messages" => messages});
    Ok(())
}

/// Sends a message until the neighbour acknowledges it.
fn deliver(node: &mut Node<Data>, neighbour: String, message: i64, timeout: Duration) {
    node.rpc(&neighbour.clone(), object! {"type" => "broadcast", "message" => message}, timeout, move |node, outcome| {
        if outcome.is_err() {
            node.log(format!("{} did not acknowledge {} within {} ms", neighbour, message, timeout.as_millis()));
            deliver(node, neighbour, message, MAX_TIMEOUT.min(2 * timeout));
        }
    });
}
