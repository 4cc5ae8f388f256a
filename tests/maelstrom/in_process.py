"""Hosts programs on the Python adapter in this process, so that a test can afford hundreds of seeds. They cannot use files."""

import json
import sys
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import patch

import orjson

from simulator.engine.clock import MS
from simulator.maelstrom.entries import MIN_TIMER_NS
from simulator.maelstrom.outputs import Provenance, Send, Timer
from simulator.maelstrom.problems import problem
from simulator.programs.search import seeds
from simulator.scenarios.exercises.kit.python import distviz_node as adapter

KIT = Path(adapter.__file__).parent


class Node(adapter.Node):
    running = None

    def run(self):
        Node.running = self

    def send(self, dest, body):
        if dest != adapter.HOST:
            wire = orjson.dumps(body, option=orjson.OPT_NON_STR_KEYS, default=lambda value: json.loads(json.dumps(value)))
            self._output.append(Send(self.id, dest, orjson.loads(wire)))
        else:
            self._output.append(Timer(body["timer"], max(MIN_TIMER_NS, round(body["after_ms"] * MS)) if "after_ms" in body else None))

    def log(self, *words, **fields):
        pass

    state = log


class InProcessHost:
    provenance = Provenance()

    def __init__(self, trial):
        self.argv = [word for word in trial.command.argv if word != sys.executable]
        self.nodes, self.times = {}, []

    def start(self, node):
        with patch.multiple(sys, argv=self.argv, path=[str(Path(self.argv[0]).parent), *sys.path]):
            exec(compiled(self.argv[0]), {"__name__": "__main__"})
        self.nodes[node] = Node.running

    def deliver(self, index, message, event, now_ns, clock_ns):
        self.times.append(now_ns)
        node, body = self.nodes[index], adapter.Body(**orjson.loads(orjson.dumps(message.body)))
        node._virtual_ns, node._output = clock_ns, []
        try:
            (node._dispatch if node.id else node._init)(adapter.Message(message.src, message.dest, body))
        except Exception as error:
            return [problem("exited", node=node.id, status=1, stderr=repr(error))]
        return node._output

    def close(self, *arguments):
        pass

    set_state = next_entry = stop = close


@cache
def compiled(path):
    return compile(Path(path).read_text(encoding="utf-8"), path, "exec")


@contextmanager
def in_process():
    """Hunts in this block start no processes."""
    sys.modules["distviz_node"] = SimpleNamespace(**vars(adapter) | {"Node": Node})
    try:
        with patch.object(seeds, "_host", InProcessHost):
            yield
    finally:
        del sys.modules["distviz_node"]
