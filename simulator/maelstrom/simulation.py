"""A test as a run of the actor kernel."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import cast

from simulator.engine.action import Action
from simulator.engine.actor import snake
from simulator.engine.clock import NEVER
from simulator.engine.cluster import Cluster
from simulator.engine.plain import plain
from simulator.engine.properties import Breach
from simulator.engine.protocol import Protocol
from simulator.engine.simulation import Plan
from simulator.engine.system import System
from simulator.engine.tracing.recorded_words import RestatedTemplate
from simulator.judges.consistency.verdict import NO, UNKNOWN, Verdict
from simulator.maelstrom.config import Config
from simulator.maelstrom.endpoints import SETUP_CLIENT
from simulator.maelstrom.outputs import Programs
from simulator.maelstrom.phases import Phases
from simulator.maelstrom.post import Post
from simulator.maelstrom.results import Check, Facts, Results, results_of
from simulator.maelstrom.workloads.counterexamples import Restated

VERDICT = "verdict"
"""What the invariants watch. Each finds its violation in `world.ghost`, under its group of checks."""
RESULTS = "results"
"""The key of the finished test's Results in `world.ghost`."""


class _NoNemesis:
    """The test's own nemesis (nemesis.py) takes the place of the engine's."""

    def __init__(self) -> None:
        self.next_ns = NEVER


class MaelstromRun(Protocol):
    """One test of `programs`. Without `check`, it only drives them, so that a host can record their output."""

    cluster: Cluster[Config]

    def __init__(
        self,
        facts: System,
        config: Config,
        seed: int,
        cut: Plan,
        header: Mapping[str, object],
        keep: bool,
        programs: Programs,
        check: bool = True,
    ) -> None:
        own = replace(facts, actors=facts.actors._replace(messages=cast(tuple[type, ...], [])))  # Post adds the kinds as they appear
        super().__init__(own, config, seed, cut, dict(header), keep)
        self._programs, self._check = programs, check
        self.post = Post(self.cluster, keep)
        self.phases = Phases(self.post, programs, self._finished)

    @property
    def next_ns(self) -> int:
        """The time of the next event that does not depend on a program's output."""
        return int(self.cluster.heap[0][0]) if self.cluster.heap else NEVER

    def advance(self, until_ns: int) -> None:
        """Run to `until_ns`. A program's output comes after the engine's events of the same time."""
        try:
            while entry := self._programs.next_entry(until_ns):
                super().advance(entry.when)
                self.phases.servers[entry.node].emit_later(entry.outputs)
            super().advance(until_ns)
        except BaseException:
            self._programs.stop()
            raise
        if until_ns >= self.cut.duration_ns:
            self._programs.stop()

    def apply(self, action: Action) -> None:
        """See Phases.apply."""
        assert action.at_ns == self.now_ns, "an action happens now"
        self.phases.apply(action)
        self.recording.gauges.read()

    def tables(self, wanted: bool = True) -> dict[str, dict[str, object]]:
        """The usual tables. `meta.kinds` describes the message kinds so far, and `meta.test` has the times of the phases, once known."""
        tables: dict[str, dict[str, object]] = super().tables(wanted)
        if tables:
            tables["meta"]["kinds"] = [
                {"kind": snake(kind.__name__), "title": kind.__name__, "fields": [*kind._fields]} for kind in self.post.kinds
            ]
            tables["meta"]["test"] = {"start_ns": self.phases.start_ns, "end_ns": self.phases.end_ns}
        return tables

    def checks(self) -> dict[str, object]:
        """The summary for a hunt. `undecided`: the test has no verdict, so it says nothing about the program."""
        results = self.cluster.ghost.get(RESULTS)
        return dict(self.summary()) | {"undecided": results is None or results.valid == UNKNOWN}

    def close(self) -> None:
        """Stop the programs."""
        self._programs.stop()

    def _nemesis(self, _seed: int) -> _NoNemesis:
        return _NoNemesis()

    def _finished(self) -> None:
        if not self._check:
            return
        phases, post = self.phases, self.post
        results: Results = results_of(
            Facts(
                self.config,
                phases.workload,
                phases.log,
                post.client_messages,
                post.server_messages,
                phases.problem,
                self._programs.provenance,
                post.peer_messages,
                post.received,
                self.cluster.now_ns,
            )
        )
        self.cluster.ghost[RESULTS] = results
        for check in results.checks:
            if check.verdict.verdict == NO and check.group not in self.cluster.ghost:
                self._violate(check)

    def _violate(self, check: Check) -> None:
        """Report the violation for the node and event that ended the decisive operation, so that Why? starts there.

        The digest gets the checker's own sentence and the last operation, so a better explanation does not change it.
        """
        cluster, verdict = self.cluster, check.verdict
        original = (verdict.original if isinstance(verdict, Restated) else None) or verdict
        node, event = self._end_of(original, original.conflict or ())
        template = RestatedTemplate(verdict.template)
        template.recorded = {"template": original.template, "values": plain(_with_tuples(original.values)), "node": node, "event": event}
        if "decisive" in verdict.more:
            node, event = self._end_of(verdict, [verdict.more["decisive"]])
        cause, cluster.event = cluster.event, event
        breach = cluster.ghost[check.group] = Breach(template)
        breach.values = {name: _with_tuples(value) for name, value in verdict.values.items()}
        cluster.telling.ask(cluster, cluster.nodes[node], (VERDICT,))
        cluster.event = cause

    def _end_of(self, verdict: Verdict, operations: Sequence[int]) -> tuple[str, int]:
        """The node and the event of the last of `operations` to end. Without one, the verdict's node and the present event."""
        log = self.phases.log
        if ended := [number for number in operations if number in log.events]:
            last = max(ended, key=lambda number: log.history[number].completed_ns or 0)
            return log.history[last].node, log.events[last]
        node = str(verdict.values.get("node"))
        return node if node in self.cluster.nodes else SETUP_CLIENT, self.cluster.event


def _with_tuples(value: object) -> object:
    if isinstance(value, dict):
        return {key: _with_tuples(item) for key, item in value.items()}
    return tuple(map(_with_tuples, value)) if isinstance(value, (list, tuple)) else value
