"""Short hunts: the correct version keeps its invariants, each planted bug violates one, and each coverage check is reached."""

import ast
from collections.abc import Iterator
from itertools import cycle

from simulator.conformance.report import Finding, Location, failure, warning
from simulator.conformance.runner import MAX_EVENTS, Run, bounded, in_run, running
from simulator.conformance.scenario_runs import location_of
from simulator.conformance.subject import Case, Subject
from simulator.conformance.syntax import argument, last_name
from simulator.scenarios.mistake import Mistake, counted

MAX_SEEDS, EVENTS = 100, 60_000
"""A hunt in the correct version ends at whichever comes first."""
BUG_FACTOR = 3
"""A hunt for a planted bug may take this many times longer, because it ends at the first violation."""


def check_invariants(subject: Subject) -> Iterator[Finding]:
    """The correct version violates no invariant under the faults that its configs select. Raises Failed."""
    cases = subject.cases[:1] if subject.is_built_in else [case for case in subject.cases if case.key not in subject.violating]
    for case, seed, run, violations in _hunt(subject, _variants(subject, cases, "none"), 1):
        for key, sentence in violations:
            advice = (
                "Fix the protocol or the invariant. If it is not meant to tolerate a kind of fault, add that to refuses=."
                + " The command prints a minimal fault schedule." * case.repeatable
            )
            finding = failure(f"The invariant {key} is violated without a planted bug. {sentence}", advice, location_of(subject, key))
            yield in_run(finding, case, seed, run, when=False)
        if violations:
            return


def check_planted_bugs(subject: Subject) -> Iterator[Finding]:
    """A hunt finds each planted bug, and the code asks `lacks` about it. Raises Failed."""
    found = 0
    for bug in subject.system.actors.twins:
        cases = sorted((case for case in subject.cases if case.key not in subject.violating), key=lambda case: case.faulty != bug)
        if any(violations for _case, _seed, _run, violations in _hunt(subject, _variants(subject, cases, bug), BUG_FACTOR)):
            found += 1
        else:
            yield warning(
                f"No hunt found the planted bug {bug} in {subject.detail}.",
                "Check that an invariant covers it and that nemesis.faults can trigger it, add a scenario that exposes it, or "
                "try more seeds.",
                _lacks_call(subject, bug) or subject.source.keyword("planted_bugs"),
            )
        if _lacks_call(subject, bug) is None:
            yield warning(
                f"The planted bug {bug} does not use lacks(), so Why? cannot trace a violation back to it.",
                f'Write self.lacks("{bug}") where the rule would prevent a step.',
                _comparison(subject, bug),
            )
    subject.detail = f"{found} of {len(subject.system.actors.twins)} found"


def check_coverage(subject: Subject) -> Iterator[Finding]:
    """Some run of the earlier checks has reached each coverage check, and each property applies to some scenario."""
    wanted = [declared for declared in subject.system.actors.properties if not declared.always]
    subject.detail = f"{sum(declared.key in subject.reached for declared in wanted)} of {len(wanted)} reached"
    for declared in subject.system.actors.properties:
        location = subject.source.function(declared.check)
        if not any(declared.applies(case.options) for case in subject.cases):
            yield warning(
                f"{declared.key} applies to no scenario, so it was never checked.", "Add a scenario that meets its when=.", location
            )
        elif not declared.always and declared.key not in subject.reached:
            yield warning(
                f"The coverage check {declared.key} was not reached in {counted(subject.runs, 'run')}.",
                "Check its condition and its watch=, or add a scenario that gets there.",
                location,
            )


def _variants(subject: Subject, cases: list[Case], bug: str) -> list[Case]:
    """The hunts of those cases that allow the bug, without duplicates."""
    variants: dict[str, Case] = {}
    for case in cases:
        try:
            variant = bounded(subject, case).with_bug(bug).hunted()
        except Mistake:  # the config does not allow this bug
            continue
        document = variant.document
        variants.setdefault(repr((document.config, document.duration_s, document.actions)), variant)
    return list(variants.values())


def _hunt(subject: Subject, cases: list[Case], factor: int) -> Iterator[tuple[Case, int, Run, list[tuple[str, str]]]]:
    """Run the cases in turn, with seeds from 1, within the budget."""
    events, seeds = 0, subject.seeds or factor * MAX_SEEDS
    subject.detail = "0 seeds"
    for index, case in zip(range(max(seeds, len(cases))), cycle(cases), strict=False):
        if subject.seeds is None and index >= len(cases) and events > factor * EVENTS:
            return
        seed = 1 + index // len(cases)
        with running(subject, case, seed) as run:
            for _ in run.slices(2 * MAX_EVENTS):
                if run.cluster.telling.breaches:
                    break
            violations = list(run.violations())
        events += run.protocol.events
        subject.detail = counted(index + 1, "seed")
        yield case, seed, run, violations


def _lacks_call(subject: Subject, bug: str) -> Location | None:
    """A call of `lacks` with this bug, or else with a computed argument, which may be this bug."""
    calls = [
        (file, node, file.value_of(argument(node, 0, "rule")))
        for file, node in subject.source.nodes()
        if isinstance(node, ast.Call) and last_name(node.func) == "lacks"
    ]
    return next((file.at(node) for wanted in (bug, None) for file, node, rule in calls if rule == wanted), None)


def _comparison(subject: Subject, bug: str) -> Location | None:
    """Where the code compares something with the bug's name."""
    found = (
        file.at(node)
        for file, node in subject.source.nodes()
        if isinstance(node, ast.Compare) and any(isinstance(part, ast.Constant) and part.value == bug for part in ast.walk(node))
    )
    return next(found, None) or subject.source.keyword("planted_bugs")
