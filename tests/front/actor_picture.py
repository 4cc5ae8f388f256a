"""Draws the picture of an actor system's run without a stage, through actor_probe.js."""

from tests.front.fake_cluster import FakeCluster
from tests.front.module_calls import evaluate_json
from tests.front.status_line import Recorded, load_with_theme

CALL = "async ([name, ...given]) => (await import('/tests/front/actor_probe.js'))[name](...given)"
DESK = (1074, 620)
SIZES = [DESK, (660, 330), (780, 270), (364, 400)]
"""The picture on a desktop, in the course, in an embed and on a phone."""
MOMENTS = {
    "paxos-duel": (5.07, {"proposer-0": "duelling", "proposer-1": "duelling", "acceptor-0": "nothing accepted"}),
    "paxos-lost-disk": (2.6, {"acceptor-1": "lost its disk", "proposer-0": "learned A", "proposer-1": "learned B"}),
    "multi-paxos-gap": (3.2, {"server-2": "crashed", "server-0": "entry 3 is missing|gap at 3"}),
    "multi-paxos-isolated-leader": (8, {"server-2": "old leader"}),
    "raft-log-repair": (2.02, {"server-0": "old leader", "server-2": "leader", "server-4": "crashed"}),
    "raft-stale-read": (2.23, {"server-0": "old leader", "client-1": "stale read"}),
    "commit-crash-all-voted-yes": (4.5, {"coordinator-0": "crashed", "participant-0": "blocked.* voted yes on a7"}),
    "commit-three-phase-cut-in-two": (4.6, {"participant-0": "committed a1", "participant-1": "aborted a1"}),
    "commit-deadlocks": (0.77, {"participant-0": "deadlock.* a12 waits for"}),
    "store-cut-available": (40, {"replica-3": r"x ?= ?[DE]259", "replica-0": r"x ?= ?[A-C]270", "client-4": "stale read"}),
    "store-split-brain": (3.1, {"replica-0": "split brain", "replica-1": "split brain"}),
}
"""Scenario -> (a second of its story, {node: a pattern of what its card must say then})."""
LONGEST_LEGEND = 10


class Probe:
    """A scenario's run, loaded into the page."""

    def __init__(self, page, site, key):
        self.page, cluster = page, FakeCluster(key)
        [self.run] = cluster.runs.values()
        load_with_theme(page, site, Recorded(self.run, cluster.payloads[self.run["id"]]))
        self.call("attach")

    def call(self, *given):
        """Calls a function of actor_probe.js."""
        return evaluate_json(self.page, CALL, list(given))

    def look(self, size, at_s):
        """What a picture of this size shows at this second."""
        return self.call("look", *size, round(at_s * 1e9))
