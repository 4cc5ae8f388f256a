"""Two custom nodes whose handlers a test writes, run as strictly as `check-system` runs them."""

from collections import defaultdict, deque
from dataclasses import dataclass, replace
from enum import Enum
from typing import NamedTuple

import pytest

from simulator.engine.action import Action
from simulator.engine.actor import Node
from simulator.engine.clock import MS
from simulator.engine.custom.node_warnings import NodeError, strict
from simulator.engine.log import Log
from simulator.engine.properties import always
from simulator.engine.protocol import Protocol
from tests.tools import toys
from tests.tools.changed_system import changed_system

both_modes = pytest.mark.parametrize("keep", [True, False], ids=["simulate", "hunt"])
FAULTS = (("skew", {"ms": 0.25}), ("drift", {"ppm": 5000.0}), ("pause", {}), ("resume", {}), ("crash", {}), ("restart", {}))
METHODS = [name for name, value in vars(Node).items() if callable(value) and name[0] != "_"]
SHARED_LIST = []


class Data(NamedTuple):
    body: object


class Other(NamedTuple):
    body: object


@dataclass
class Lease:
    until: int = 0


@dataclass(slots=True, eq=False)
class SlottedLease:
    until: int = 0


@dataclass(frozen=True)
class Table:
    rows: dict


class Box:
    def __init__(self):
        self.until, self.itself = 0, self


class Phase(Enum):
    IDLE = 1
    BUSY = 2


def start(
    begin="pass", tick="pass", receive="pass", keep=True, watch=(), check=lambda world: None, bases=(Node,), rules=strict, **attributes
):
    """Two nodes of a class `Mine`, whose handlers run these statements; `tick` runs every millisecond."""
    source = (
        f"def begin(self):\n self.ticks = 0\n {begin}\n"
        "def on_start(self):\n Node.set_timer(self, 'tick', MS)\n"
        f"def on_tick_timeout(self):\n self.ticks += 1\n {tick}\n Node.set_timer(self, 'tick', MS)\n"
        f"def on_data(self, m, src):\n {receive}\n"
    )
    methods = {}
    exec(source, globals() | {"defaultdict": defaultdict, "deque": deque, "Log": Log, "replace": replace}, methods)
    role = type("Mine", bases, {"role": "peer", "on_restart": methods["on_start"]} | methods | attributes)
    facts = changed_system(
        toys.TOY,
        cast=lambda _config: {"peer-0": role, "peer-1": role},
        messages=(Data,),
        timers=("tick",),
        properties=(always("It holds.", watch=watch)(check),),
    )
    return again(facts, keep, rules)


def again(facts, keep=True, rules=strict):
    with rules():
        return Protocol(facts, toys.Config(stagger_ms=0.0), 1, toys.WHOLE, {}, keep)


def survive(run):
    """Inject each fault into peer-0, 5 ms apart, and record the run as for the stage. Return the node's ticks in the 5 ms after each
    fault.
    """
    node, ticks = run.cluster.nodes["peer-0"], {}
    run.advance(5 * MS)
    for kind, params in FAULTS:
        run.apply(Action(run.now_ns, kind, "peer-0", params))
        before = node.ticks
        run.advance(run.now_ns + 5 * MS)
        ticks[kind] = node.ticks - before
        if run.keep:
            run.keyframe(), run.tables(), run.summary()
    return ticks


def refusal(**parts) -> str:
    with pytest.raises(NodeError) as refused:
        survive(start(**parts))
    return str(refused.value)
