"""Records what every handler of a run did, so that two runs can be compared step by step.

`python -m` runs this module in a fresh process. It reads the system and the runs from standard input, and writes their fingerprints.
"""

import os
import pickle
import sys
from collections.abc import Callable, Sequence
from importlib import import_module
from typing import NamedTuple
from zlib import crc32

from simulator.conformance.runner import Failed, running
from simulator.conformance.strict import Handler, intercepted
from simulator.conformance.subject import Case, Subject
from simulator.engine.actor import Node
from simulator.engine.log import Log
from simulator.engine.plain import plain
from simulator.engine.protocol import actors
from simulator.engine.system import system_named
from simulator.scenarios.document import parse

MAX_EVENTS = 1500


class Step(NamedTuple):
    """One call of a handler, or of `send` by a handler. `effect` is a checksum of the changed fields, or of the arguments."""

    at_ns: int
    node: str
    role: str
    handler: str
    effect: int


class Fingerprint(NamedTuple):
    """A run up to `until_ns`."""

    until_ns: int
    digest: str
    steps: list[Step]


def fingerprint(subject: Subject, case: Case, seed: int, until_ns: int | None = None) -> Fingerprint:
    """Run for MAX_EVENTS, or to `until_ns` in a single slice. Raises Failed."""
    steps: list[Step] = []
    handling: list[str] = []
    alive: list[Callable[[], None]] = []

    def wrap(method: Handler, _role: type[Node], name: str) -> Handler:
        is_request = name in ("send", "set_timer")

        def recorded(node: Node, *arguments: object, **keywords: object) -> object:
            if alive and steps and steps[-1].at_ns < node.cluster.now_ns:  # a single slice may take long
                alive[0]()
            before = vars(node).copy()
            handling.append(handling[-1] if is_request and handling else name)
            try:
                return method(node, *arguments, **keywords)
            finally:
                changed = [value for field, value in vars(node).items() if field[0] != "_" and before.get(field) is not value]
                steps.append(
                    Step(node.cluster.now_ns, node.id, type(node).__name__, handling.pop(), _checksum(arguments if is_request else changed))
                )

        return recorded

    with intercepted(subject.system, subject.roles, wrap, ("send", "set_timer")), running(subject, case, seed, keep=True) as run:
        alive.append(run.alive)
        if until_ns is None:
            for _ in run.slices(MAX_EVENTS):
                run.protocol.tables()
        else:
            run.advance(until_ns)
        return Fingerprint(run.protocol.now_ns, run.protocol.trace.digest(), steps)


def _checksum(values: Sequence[object]) -> int:
    shown = [(len(value), value[-1:]) if isinstance(value, Log) else value for value in values]
    return crc32(repr(plain(tuple(shown))).encode())


def _main() -> None:
    with os.fdopen(os.dup(1), "wb") as output:
        os.dup2(2, 1)  # the system may print
        key, module, definition, runs = pickle.load(sys.stdin.buffer)
        import_module("simulator.systems")
        if definition is None:
            import_module(module)
        else:
            own = pickle.loads(definition)
            actors(key=key, **own.keywords)(own.cast)
        cases = [(Case(name, parse(document)), seed) for name, document, seed in runs]
        subject = Subject(system_named(key), {case.key: case.document for case, _seed in cases})
        try:
            found = [fingerprint(subject, case, seed) for case, seed in cases]
        except Failed as failed:
            sys.exit(str(failed))
        pickle.dump([(until_ns, digest, [tuple(step) for step in steps]) for until_ns, digest, steps in found], output)


if __name__ == "__main__":
    _main()
