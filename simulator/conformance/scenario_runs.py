"""Runs every scenario as the stage would record it, with each handler watched."""

import json
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from simulator.conformance.report import Finding, Location, warning
from simulator.conformance.runner import MAX_EVENTS, Run, attempt, in_run, running
from simulator.conformance.source_rules import may_see_other_nodes
from simulator.conformance.strict import isolated, strictly
from simulator.conformance.subject import Case, Subject
from simulator.engine.plain import plain
from simulator.engine.totals import totals
from simulator.scenarios.mistake import counted

TOTAL_EVENTS = 3 * MAX_EVENTS
STORM_MESSAGES = 500
"""More messages in flight than this, besides ten on each link, count as a storm if they are also a quarter of all events."""


def check_runs(subject: Subject) -> Iterator[Finding]:
    """Each scenario runs as it is written, and the default one also under the nemesis."""
    cases = [*subject.cases, subject.cases[0].hunted()]
    subject.detail = counted(len(subject.cases), "scenario")
    for case in cases:
        with watched(subject):
            findings = list(attempt(_run, subject, case, min(MAX_EVENTS, TOTAL_EVENTS // len(cases))))
        yield from findings
        if any(finding.severity == "failure" for finding in findings):
            return


@contextmanager
def watched(subject: Subject) -> Iterator[None]:
    """Raise RuleBroken for what the engine's own field checks do not cover, or for all of it if they are off."""
    system = subject.system
    with ExitStack() as stack:
        if not system.actors.check_nodes:
            stack.enter_context(strictly(system, subject.roles, private=subject.is_built_in))
        stack.enter_context(isolated(system, subject.roles, subject.shared, other_nodes=not may_see_other_nodes(subject)))
        yield


def record(run: Run) -> None:
    """Build what the stage and the results show at this moment. Raises an exception if any of it is not JSON."""
    for _title, _unit, measure in run.protocol.facts.reporting.gauges.values():
        float(measure(run.cluster) or 0)
    json.dumps([run.protocol.keyframe(), plain(tuple(run.cluster.telling.breaches.values())), run.protocol.summary()], allow_nan=False)
    run.protocol.tables()


def location_of(subject: Subject, key: str) -> Location | None:
    """The function of a property."""
    return next((subject.source.function(declared.check) for declared in subject.system.actors.properties if declared.key == key), None)


def _run(subject: Subject, case: Case, max_events: int) -> Iterator[Finding]:
    seed = case.document.seed
    with running(subject, case, seed, keep=True) as run:
        record(run)
        for count, _ in enumerate(run.slices(max_events), 1):
            if count.bit_count() == 1:
                record(run)
        record(run)
        violations = list(run.violations())
    messages = totals(run.cluster)
    in_flight = 2 * messages["sent"] - sum(messages.values())
    if in_flight > max(STORM_MESSAGES + 10 * len(run.cluster.nodes) ** 2, run.protocol.events / 4):
        advice = "Check for a message storm, such as a broadcast in reply to a broadcast."
        yield in_run(
            warning(f"Too many messages are in flight: {in_flight:,}.", advice, subject.source.keyword("messages")), case, seed, run
        )
    if violations and case.faulty == "none" and case.key != subject.cases[0].key:
        subject.violating.add(case.key)
        for key, sentence in () if subject.is_built_in else violations:  # the repository lists those of its own scenarios
            finding = warning(
                f"The scenario violates the invariant {key} without a planted bug. {sentence}",
                "Ignore this if the scenario is meant to show a limit of the protocol.",
                location_of(subject, key),
            )
            yield in_run(finding, case, seed, run, when=False)
