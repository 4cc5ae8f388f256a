"""Heartbeats that bring no news, worked out instead of sent.

A data node that has nothing new to say, over links on which nothing happens, to name nodes that are up, rests: it sets
no timer and sends nothing. When it was last heard of follows from when it last sent. Whatever could make a difference
wakes it: an Action (all nodes, before it is done), a command that waits for it, something that changes at the node. It
then goes on as if it had sent all along: what would be on its way is on its way.

This file is what stands between name node and data nodes in place of those messages, and so it alone looks at both.
"""

from simulator.engine.heartbeat_elision import is_plain, is_punctual, is_responsive, put_in_flight


def may_rest(node) -> bool:
    """Whether nobody could tell the difference if this data node did not send its next heartbeats."""
    if node.options.design.heartbeats == "single" or not is_punctual(node):
        return False
    if node.options.design.stale_ns <= node.period_ns:
        return False  # it turns stale between two heartbeats, so each of them is news
    names = node.roster["name_node"]
    return all(_calm(node.cluster.link(node, id), node.cluster.nodes[id]) for id in names)


def _calm(link, name_node) -> bool:
    return is_plain(link) and is_responsive(name_node) and name_node.heard(link.sender)


def last_heard_ns(cluster, id: str, known_ns: int) -> int:
    """When data node `id` was last heard of, which is `known_ns` unless it rests."""
    node = cluster.nodes[id]
    if not node.rests:
        return known_ns
    arrived_ns = node.sent_ns + node.links[node.roster["name_node"][0]].delay(None)
    if arrived_ns > cluster.now_ns:
        return known_ns
    last_ns = cluster.now_ns - (cluster.now_ns - arrived_ns) % node.period_ns
    return last_ns if last_ns > known_ns else known_ns


def wake(node) -> None:
    """The data node sends again, as if it had never stopped."""
    if not node.rests:
        return
    cluster, period = node.cluster, node.period_ns
    for id in node.roster["name_node"]:
        cluster.nodes[id].was_heard(node, last_heard_ns(cluster, node.id, 0))
    node.rests = False
    beats = (cluster.now_ns - node.sent_ns) // period
    sent_ns, node.sent_ns = node.sent_ns, node.sent_ns + beats * period
    for id in node.roster["name_node"]:
        link = node.links[id]
        arrives = node.sent_ns + link.delay(None)
        if arrives > cluster.now_ns and node.sent_ns > sent_ns:
            put_in_flight(link, node.beat(), arrives)
    node.set_timer("heartbeat", node.sent_ns + period - cluster.now_ns)


def wake_all(cluster) -> None:
    """Something is about to be done to the system."""
    for node in cluster.ordered:
        if node.role == "data_node":
            wake(node)
