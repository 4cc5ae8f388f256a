"""Applies every action to every role, and runs a nemesis with each kind of fault: no handler may raise an exception."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from simulator.conformance.report import Finding, warning
from simulator.conformance.runner import Run, attempt, bounded, in_run, running
from simulator.conformance.scenario_runs import location_of, record
from simulator.conformance.subject import Subject
from simulator.engine.action import ActionRefused, ActionSpec
from simulator.engine.clock import MS, S
from simulator.engine.faults import FAULTS, in_flight
from simulator.engine.nemesis import PALETTE
from simulator.engine.simulation import plan
from simulator.scenarios.document import with_config
from simulator.scenarios.mistake import counted

WHEN_NS = 100 * MS
UNTIL_NS = 500 * MS
LEAST_NS = 150 * MS
"""Longer than any default delay of a fault."""
CUT = plan(5 * S)
EVENTS = 300
BACKWARD_MS = -5000.0
NEMESIS_EVENTS = 1500
FIRST = {"restart": "crash", "restart_wiped": "crash", "resume": "pause", "mend": "cut", "heal": "isolate"}
"""The action that must precede another for it to make sense."""


def check_faults(subject: Subject) -> Iterator[Finding]:
    """All checks of this module."""
    system = subject.system
    specs = [spec for spec in system.actions if spec.kind not in system.actors.refuses]
    kinds = [spec.kind for spec in specs]
    faults = [name for name, fault in PALETTE.items() if fault.does in kinds and fault.undo in kinds]
    subject.detail = f"{counted(len(specs), 'action')}, {counted(len(faults), 'kind')} of random fault"
    steps = [attempt(single_action, subject, spec) for spec in specs]
    for step in steps + [attempt(random_faults, subject, chosen) for chosen in (*([name] for name in faults), faults) if chosen]:
        yield from step
        if subject.is_stuck:
            return


def single_action(subject: Subject, spec: ActionSpec) -> Iterator[Finding]:
    """The action works on one node of each role, and the run goes on. Raises Failed."""
    case, index, count = subject.cases[0], 0, 1
    while index < count:
        violations: list[Finding] = []
        with running(subject, case, 1, keep=True, cut=CUT) as run, suppress(ActionRefused):  # its own actions may have preconditions
            found = targets(run, spec)
            index, count, was_correct = index + 1, len(found), not run.cluster.telling.breaches
            for target in found[index - 1 : index]:
                prepare(run, spec, target)
                inject(run, spec, target)
                run_on(run)
                record(run)
                violations = [in_run(_violation(subject, spec, *pair), case, 1, run, when=False) for pair in run.violations()]
                violations = violations if was_correct and spec in FAULTS else []
                if spec.kind == "skew":  # its default sets the clock forward
                    run.inject("skew", target, {"ms": BACKWARD_MS})
                    run.finish(EVENTS, run.protocol.now_ns + UNTIL_NS)
        yield from violations


def random_faults(subject: Subject, faults: list[str]) -> Iterator[Finding]:
    """A nemesis with these faults, which spares no node, causes no exception. Violations do not count. Raises Failed."""
    case = bounded(subject, subject.cases[0])
    names = ",".join(f'"{name}"' for name in faults)
    document = with_config(case.document, {"nemesis": {"faults": faults, "spare": "nobody"}})
    hunted = replace(case, document=document, settings=(*case.settings, f"nemesis.faults=[{names}]", "nemesis.spare=nobody")).hunted()
    for seed in (1,) if len(faults) == 1 else (1, 2, 3):
        with running(subject, hunted, seed) as run:
            run.finish(NEMESIS_EVENTS if len(faults) == 1 else 2 * NEMESIS_EVENTS)
            run.protocol.summary()
    yield from ()


def targets(run: Run, spec: ActionSpec) -> list[str]:
    """Advance a new run to the time of the action, and return one target of each kind that the action applies to."""
    if spec.role == "message":
        return _message_in_flight(run)
    run.finish(until_ns=WHEN_NS)
    nodes = list(run.cluster.nodes)
    if spec.role == "":
        return [""]
    if spec.role == "link":
        return [f"{nodes[0]}->{nodes[-1]}"] if len(nodes) > 1 else []
    return list({node.role: node.id for node in reversed(run.cluster.ordered) if spec.suits(node.role)}.values())


def prepare(run: Run, spec: ActionSpec, target: str) -> None:
    """Apply the action that must precede this one, if there is one. Raises ActionRefused."""
    if first := FIRST.get(spec.kind):
        run.inject(first, next(iter(run.cluster.nodes)) if first == "isolate" else target)


def inject(run: Run, spec: ActionSpec, target: str) -> None:
    """Apply the action with its default parameters. A partition splits the nodes in half. Raises ActionRefused."""
    nodes = list(run.cluster.nodes)
    half = len(nodes) // 2
    run.inject(spec.kind, target, {"groups": f"{','.join(nodes[:half])}|{','.join(nodes[half:])}"} if spec.kind == "partition" else {})


def run_on(run: Run) -> None:
    """Run until UNTIL_NS. A busy system stops after EVENTS, but not before LEAST_NS."""
    enough = run.protocol.events + EVENTS
    run.finish(until_ns=run.protocol.now_ns + LEAST_NS)
    run.finish(enough - run.protocol.events, UNTIL_NS)


def _violation(subject: Subject, spec: ActionSpec, key: str, sentence: str) -> Finding:
    advice = f"If the protocol is not meant to tolerate that, add {spec.kind} to refuses=, with the reason."
    return warning(f"A single fault violates the invariant {key}. {sentence}", advice, location_of(subject, key))


def _message_in_flight(run: Run) -> list[str]:
    """Advance until there is one."""
    for _ in range(4000):
        if found := [str(event) for event in range(run.cluster.base, run.cluster.next_event) if in_flight(run.cluster, event)]:
            return found[:1]
        run.advance(run.protocol.now_ns + MS // 10)
    return []
