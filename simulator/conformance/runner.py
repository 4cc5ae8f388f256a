"""Runs a system for the checks: for a bounded number of events, under a watchdog, and with every error turned into a finding."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import cast

from simulator.conformance.explanations import explain, explain_stuck
from simulator.conformance.report import Finding
from simulator.conformance.subject import Case, Subject
from simulator.conformance.watchdog import Stuck, Watchdog
from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS, text_s
from simulator.engine.custom.checked_node import TYPE_ERRORS
from simulator.engine.custom.node_warnings import NodeError, strict
from simulator.engine.protocol import Protocol
from simulator.engine.simulation import Plan, plan
from simulator.scenarios.document import ScenarioDocument

MAX_EVENTS = 5000
"""A run stops after about this many events. Budgets count events and not seconds, so a report is the same on every machine."""
SLICE_EVENTS = 250


class Failed(Exception):
    """A run ended with an error."""

    def __init__(self, finding: Finding) -> None:
        super().__init__(str(finding))
        self.finding = finding


class Run:
    """One execution of a scenario, which advances in slices of a few hundred events."""

    def __init__(
        self, document: ScenarioDocument, seed: int, keep: bool, cut: Plan | None = None, alive: Callable[[], None] = lambda: None
    ) -> None:
        self.duration_ns = document.duration_ns
        with strict():
            self.protocol = cast("Protocol", document.facts.build(document.options, seed, cut or plan(self.duration_ns), {}, {}, keep))
        self.cluster, self.alive = self.protocol.cluster, alive
        self._actions = sorted(document.deeds(), key=lambda action: action.at_ns)
        self._slice_ns = 4 * MS
        self.fault = ""
        """A description of the fault that a check has injected."""

    def advance(self, until_ns: int) -> None:
        """Run to `until_ns`, with the scenario's actions. One that has become meaningless is skipped, as in a hunt."""
        while self._actions and self._actions[0].at_ns < until_ns:
            action = self._actions.pop(0)
            self.protocol.advance(action.at_ns)
            with suppress(ActionRefused):
                self.protocol.apply(action)
        self.protocol.advance(until_ns)
        self.alive()

    def slices(self, max_events: int = MAX_EVENTS, until_ns: int | None = None) -> Iterator[None]:
        """Run to the end, or until `max_events` more have been handled. Yields after each slice."""
        enough, end_ns = self.protocol.events + max_events, self.duration_ns if until_ns is None else until_ns
        while self.protocol.now_ns < end_ns and (before := self.protocol.events) < enough:
            self.advance(min(end_ns, self.protocol.now_ns + self._slice_ns))
            handled = self.protocol.events - before
            if handled < SLICE_EVENTS // 2:
                self._slice_ns = min(2 * self._slice_ns, max(self.duration_ns // 20, MS))
            elif handled > 2 * SLICE_EVENTS:
                self._slice_ns = max(self._slice_ns // 4, 1000)
            yield

    def finish(self, max_events: int = MAX_EVENTS, until_ns: int | None = None) -> None:
        """Run all of `slices`."""
        for _ in self.slices(max_events, until_ns):
            pass

    def inject(self, kind: str, target: str = "", params: dict[str, object] | None = None) -> None:
        """Apply an action now. Raises ActionRefused."""
        step = " ".join(filter(None, [kind, target, *map(str, (params or {}).values())]))
        self.fault = ", then ".join(filter(None, [self.fault, f"{step} at {text_s(self.protocol.now_ns)}"]))
        self.protocol.apply(Action(self.protocol.now_ns, kind, target, params or {}))

    def violations(self) -> Iterator[tuple[str, str]]:
        """The key of each violated invariant, and a sentence that says when and how."""
        for key, row in self.cluster.telling.breaches.items():
            yield key, f"At {text_s(row['at_ns'])}: {row['template'].format(**row['values'])}"


@contextmanager
def running(subject: Subject, case: Case, seed: int, keep: bool = False, cut: Plan | None = None) -> Iterator[Run]:
    """A new run. Raises Failed for any error in the block, and if the run stops making progress."""
    run: Run | None = None
    watchdog = Watchdog(subject.source.has, lambda: (run.cluster.now_ns, run.cluster.event) if run else None)
    try:
        with watchdog:
            run = Run(case.document, seed, keep, cut, watchdog.alive)
            yield run
    except Stuck as stuck:
        subject.is_stuck = True
        finding = explain_stuck(subject.source, stuck, watchdog.halfway, run.cluster if run else None)
        raise Failed(in_run(finding, case, seed, run)) from None
    except (Exception, SystemExit) as error:  # user code may raise anything
        finding = in_run(explain(subject.source, error), case, seed, run)
        is_silent_in_a_run = isinstance(error, NodeError) and error.template in TYPE_ERRORS
        raise Failed(replace(finding, command=()) if is_silent_in_a_run else finding) from error
    subject.runs += 1
    subject.reached.update(run.cluster.telling.reached)


def in_run(finding: Finding, case: Case, seed: int, run: Run | None = None, when: bool = True) -> Finding:
    """`finding` with the scenario, the seed and the faults of the run in which it occurred."""
    parts = [" ".join(["Scenario", case.key, *case.settings]), f"seed {seed}"]
    parts += ["with the nemesis"] if case.is_hunt or case.options.nemesis.rate_per_s else []
    parts += [f"after {run.fault}"] if run and run.fault else []
    parts += [f"at {text_s(run.cluster.now_ns)}"] if run and when else []
    command = () if run and run.fault else case.command(seed)
    return replace(finding, context=" ".join(filter(None, [finding.context, f"{', '.join(parts)}."])), seed=seed, command=command)


def attempt(check: Callable[..., Iterator[Finding]], *arguments: object) -> Iterator[Finding]:
    """The findings of `check(*arguments)`, which may end with a failed run."""
    try:
        yield from check(*arguments)
    except Failed as failed:
        yield failed.finding


def bounded(subject: Subject, case: Case) -> Case:
    """`case`, shortened to about MAX_EVENTS, so that the faults of a hunt fall into the part that is run. Raises Failed."""
    if case.key not in subject.horizons_ns:
        with running(subject, case, case.document.seed) as run:
            run.finish()
        subject.horizons_ns[case.key] = run.protocol.now_ns
    horizon_ns = subject.horizons_ns[case.key]
    return case if horizon_ns >= case.document.duration_ns else case.until(max(0.001, float(f"{horizon_ns / 1e9:.2g}")))
