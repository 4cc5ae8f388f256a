"""What a node receives between init and init_ok, with scripted output in place of real-time programs."""

import pytest

from simulator.engine.clock import MAX_NS, MS, S
from simulator.engine.simulation import plan
from simulator.maelstrom.config import Config
from simulator.maelstrom.outputs import Entry, Provenance, Send
from simulator.maelstrom.simulation import MaelstromRun
from simulator.maelstrom.system import SYSTEM


class Script:
    """n0 is ready at 1 ms, and greets n1. `later` is what n1 writes."""

    provenance = Provenance()

    def __init__(self, later):
        self.entries = [Entry(MS, 0, [init_ok("n0"), Send("n0", "n1", {"type": "hello"})]), *later]
        self.received = []

    def start(self, node):
        pass

    def stop(self):
        pass

    def deliver(self, node, message, event, now_ns, clock_ns):
        if node == 1:
            self.received.append((message.body["type"], now_ns // MS))
        return ()

    def next_entry(self, until_ns):
        return self.entries.pop(0) if self.entries and self.entries[0].when <= until_ns else None


def init_ok(node):
    return Send(node, "c0", {"type": "init_ok", "in_reply_to": 1})


@pytest.mark.parametrize(
    ("later", "expected"),
    [
        ([Entry(50 * MS, 1, [init_ok("n1")])], [("hello", 50)]),
        ([Entry(20 * MS, 1, [Send("n1", "lin-tso", {"type": "ts", "msg_id": 1})])], [("hello", 20), ("ts_ok", 20)]),
        ([], [("hello", 5000)]),
    ],
    ids=["after init_ok", "once the node sends a request", "after half of the timeout"],
)
def test_messages_from_peers_do_not_race_with_init(later, expected):
    script = Script(later)
    config = Config(workload="echo", nodes=("n0", "n1"), rate_per_s=0)
    MaelstromRun(SYSTEM, config, 1, plan(MAX_NS), {}, False, script, check=False).advance(6 * S)
    assert script.received == [("init", 0), *expected]
