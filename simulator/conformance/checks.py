"""The list of checks, and the functions that run them in order."""

import os
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import redirect_stdout
from importlib import import_module
from io import StringIO
from typing import NamedTuple

from simulator.conformance import declarations, determinism, documentation, fault_matrix, hunting, scenario_runs, source_rules
from simulator.conformance.explanations import explain
from simulator.conformance.report import CheckResult, Finding, Report
from simulator.conformance.runner import attempt
from simulator.conformance.subject import Subject
from simulator.engine.system import find_system, system_keys
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.files import builtin_files
from simulator.scenarios.library import builtin_scenario
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.spelling import did_you_mean

Progress = Callable[[int, int], None]
MAX_SEEDS = 1_000_000


class Check(NamedTuple):
    """`needs`: the checks whose failure would make this one's result meaningless."""

    name: str
    title: str
    run: Callable[[Subject], Iterator[Finding]]
    needs: tuple[str, ...] = ()


_STATIC = ("purity", "isolation", "declarations")
_RUNS = (*_STATIC, "runs", "repeatability")
CHECKS = (
    Check("purity", "No real clock, global RNG or set order", source_rules.check_purity),
    Check("isolation", "Nodes do not reach into each other", source_rules.check_isolation),
    Check("declarations", "Messages, timers and fields match their declarations", declarations.check_declarations),
    Check("runs", "Scenarios run, and nodes only replace their own fields", scenario_runs.check_runs, _STATIC),
    Check("repeatability", "The same seed gives the same run", determinism.check_repeatability, (*_STATIC, "runs")),
    Check("hash-order", "Other processes compute the same run", determinism.check_hash_order, _RUNS),
    Check("faults", "Handlers survive every kind of fault", fault_matrix.check_faults, _RUNS),
    Check("invariants", "The correct version violates no invariant", hunting.check_invariants, _RUNS),
    Check("planted-bugs", "Hunts find the planted bugs", hunting.check_planted_bugs, (*_RUNS, "invariants")),
    Check("coverage", "Coverage checks are reached", hunting.check_coverage, (*_RUNS, "invariants")),
    Check("documentation", "The system, its messages and options are described", documentation.check_documentation),
)
FOR_EVERY_KERNEL = ("purity", "documentation")
NEED_SETUPS = ("planted-bugs", "coverage")
"""For a built-in system these take setups and seeds that only the repository's tests have."""


def check_system(
    key: str,
    scenarios: Mapping[str, ScenarioDocument] | None = None,
    *,
    seeds: int | None = None,
    only: Collection[str] | None = None,
    progress: Progress | None = None,
) -> Report:
    """Run the conformance checks on a registered system. Needs no database, and takes a few seconds.

    `scenarios` are run besides the default one; None means those that are installed with the system. `seeds` fixes the number of seeds
    of each hunt, and `only` selects checks by name. Raises Mistake for an unknown key or an invalid argument.
    """
    import_module("simulator.systems")
    system = find_system(key) or find_system(key.replace("-", "_"))
    if system is None:
        hint = did_you_mean(key, system_keys()) or _listed("systems", system_keys())
        raise Mistake("system", Phrase(N_("There is no system {name}. {hint}"), name=key, hint=hint))
    check_arguments(seeds, only)
    subject = Subject(system, _installed_scenarios(system.key) if scenarios is None else scenarios, seeds)
    selected = [check for check in CHECKS if only is None or check.name in only]
    results: list[CheckResult] = []
    reported: set[object] = set()
    for check in selected:
        if progress:
            progress(len(results), len(selected))
        reason = _reason_to_skip(subject, check, results)
        subject.detail = reason
        with open(os.devnull, "w", encoding="utf-8") as nowhere, redirect_stdout(nowhere):  # handlers may print, in thousands of events
            findings = () if reason else distinct(_findings(subject, check), reported)
        results.append(CheckResult(check.name, check.title, findings, subject.detail, skipped=bool(reason)))
    if progress:
        progress(len(selected), len(selected))
    return Report(system.key, "system", tuple(results))


def check_strategy(name: str, *, progress: Progress | None = None) -> Report:
    """Run the conformance checks on a registered load-balancing strategy. Raises Mistake for an unknown name."""
    from simulator.conformance.strategies import strategy_results  # it imports NumPy and the load balancer
    from simulator.parts.balancing.strategies import strategies

    import_module("simulator.systems")
    known = strategies()
    if (strategy := known.get(name.replace("-", "_"))) is None:
        hint = did_you_mean(name, known) or _listed("strategies", known)
        raise Mistake("strategy", Phrase(N_("There is no strategy {name}. {hint}"), name=name, hint=hint))
    with redirect_stdout(StringIO()):
        return Report(strategy.name, "strategy", tuple(strategy_results(strategy, progress)))


def check_arguments(seeds: int | None, only: Collection[str] | None = None) -> None:
    """Raise Mistake if one of these arguments of `check_system` is invalid."""
    if seeds is not None and (isinstance(seeds, bool) or not isinstance(seeds, int) or not 1 <= seeds <= MAX_SEEDS):
        raise Mistake("seeds", Phrase(N_("seeds must be an integer from 1 to {most:,}."), most=MAX_SEEDS))
    names = [check.name for check in CHECKS]
    for name in (name for name in only or () if name not in names):
        raise Mistake("only", Phrase(N_("There is no check {name}. {hint}"), name=name, hint=_listed("checks", names)))


def distinct(findings: Iterable[Finding], reported: set[object]) -> tuple[Finding, ...]:
    """The findings that are not in `reported`, which gets them. Many runs fail at the same line, with other values in the message."""
    new = []
    for finding in findings:
        problem = finding.message if finding.seed is None else finding.message.partition(":")[0].partition(" At ")[0]
        if (key := (finding.location, problem)) not in reported:
            reported.add(key)
            new.append(finding)
    return tuple(new)


def _findings(subject: Subject, check: Check) -> Iterator[Finding]:
    try:
        if subject.is_protocol:
            subject.shared  # noqa: B018  the snapshot must precede the first run
        yield from attempt(check.run, subject)
    except Exception as error:  # the system's own functions, such as its cast, also run outside a simulation
        if not isinstance(error, Mistake) and subject.source.raised_at(error) is None:
            raise
        yield explain(subject.source, error)


def _reason_to_skip(subject: Subject, check: Check, results: list[CheckResult]) -> str:
    failed = [result.name for result in results if result.status == "failed"]
    if not subject.is_protocol and check.name not in FOR_EVERY_KERNEL:
        return "only for systems of Node classes"
    if subject.is_built_in and check.name in NEED_SETUPS:
        return "a built-in system needs the setups in distviz's tests"
    if blocking := [name for name in failed if name in check.needs or (subject.is_stuck and check.needs)]:
        return f"fix {blocking[0]} first"
    if check.name == "planted-bugs" and not subject.system.actors.twins:
        return "there are none"
    return ""


def _installed_scenarios(key: str) -> dict[str, ScenarioDocument]:
    found = {name: builtin_scenario(name) for name, file in builtin_files().items() if key in (file.parent.name, file.parent.parent.name)}
    return {name: document for name, document in found.items() if document is not None and document.system == key}


def _listed(what: str, names: Iterable[str]) -> str:
    return f"The {what} are: {', '.join(names)}."
