"""The report of a hunt, finished or not."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Self

from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.reports import assumptions
from simulator.reports.columns import column
from simulator.reports.declared import unchecked_invariants
from simulator.reports.headline import headline
from simulator.reports.history import NAMES, labelled
from simulator.reports.model import Cell, Report, ReportFinding, Row, Severity, Table, Value
from simulator.reports.result import Result
from simulator.reports.sentences import Statement, capitalised, clauses, counted, joined, quoted
from simulator.reports.units import number, percent, time
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase, restored
from simulator.scenarios.summary import Step
from simulator.studies.hunt.results import HuntJson, Shrinking, Tally
from simulator.studies.hunt.search import interval
from simulator.studies.hunt.unchecked import has_invariants

LONG_SCHEDULE = 20
"""A minimal schedule with more actions than this is hard to read, and another seed usually has a shorter one."""
SEEDS = (N_("{count} seed"), N_("{count} seeds"))


@dataclass(frozen=True)
class Search:
    """What a hunt has found. model: empty if it checks invariants. planned: the number of seeds, if it may not have run them all."""

    document: ScenarioDocument
    model: str
    tally: Tally
    shrinking: Shrinking | None
    stop_at_first: bool = False
    planned: int = 0

    @classmethod
    def of(cls, document: ScenarioDocument, found: HuntJson, stop_at_first: bool) -> Self:
        """From the result of a finished hunt."""
        return cls(document, found["model"], found, found["shrunk"], stop_at_first)

    @property
    def checked(self) -> int:
        """The number of seeds that have a verdict. Earlier releases did not count those without invariants."""
        return self.tally["done"] - self.tally.get("unchecked", 0) if self.model or has_invariants(self.document) else 0

    @property
    def invariants(self) -> dict[str, str]:
        """What each seed is checked against, by key."""
        return {self.model: Phrase(NAMES[self.model])} if self.model else self.statements(True)

    def statements(self, always: bool) -> dict[str, str]:
        """The invariants or else the coverage checks that apply, by key."""
        checks = (check for check in self.document.facts.actors.properties if check.applies(self.document.options))
        skipped = unchecked_invariants(self.document.facts, self.document.options, {})
        return {check.key: Phrase(check.sentence) for check in checks if check.always == always and check.key not in skipped}


def hunt_report(search: Search) -> Report:
    """The verdict on a hunt."""
    tally, setup = search.tally, Result(search.document, {})
    faults, general = assumptions.faults_of(setup), assumptions.conditions(setup)
    if 0 < tally["done"] < search.planned:
        general.append(Phrase(N_("only {done} of {all} seeds searched"), done=number(tally["done"]), all=number(search.planned)))
    severity, claim = _verdict(search)
    findings = [*_violations(search)] or [ReportFinding("no_violation" if search.checked else "unchecked", severity, capitalised(claim))]
    return Report(
        "hunt",
        severity,
        headline(general, [claim]),
        _basis(search),
        tuple(assumptions.all_assumptions(general, faults)),
        (*findings, *_schedule(search), *_unreached(search)),
        tuple(table for table in _tables(search) if table.rows),
        tuple(filter(None, _warnings(search))),
        severity.value,
    )


def rate_sentence(violations: int, seeds: int, stop_at_first: bool = False) -> Phrase:
    """How often a seed fails, with its 95 % confidence interval."""
    low, high = map(percent, interval(violations, seeds))
    if not violations:
        return Phrase(N_("With 95 % confidence, fewer than {high} of all possible seeds fail."), high=high)
    if stop_at_first:
        return Phrase(N_("The search stopped at the first failing seed, so it does not estimate how often seeds fail."))
    template = N_("The violation rate is {rate} (95 % confidence interval: {low} to {high}).")
    return Phrase(template, rate=percent(violations / seeds), low=low, high=high)


def schedule_advice(shrinking: Shrinking | None, stop_at_first: bool) -> str:
    """What to do about a fault schedule that is long or may not be minimal; otherwise empty."""
    if shrinking and shrinking["state"] == "exhausted":
        problem = N_("Shrinking stopped at its limit of {count} attempts, so this schedule may not be minimal.")
    elif shrinking and shrinking["state"] == "done" and len(shrinking["actions"]) > LONG_SCHEDULE:
        problem = N_("This schedule is long, although no single action can be removed.")
    else:
        return ""
    template = N_("For a shorter one, {how}: the earliest violation among many seeds usually needs fewer actions.")
    how = N_("do not stop at the first failing seed") if stop_at_first else N_("hunt over more seeds")
    return joined(Phrase(problem, count=shrinking["tried"]), Phrase(template, how=Phrase(how)))


def unchecked_reason(model: str) -> Phrase:
    """Why a seed has no verdict."""
    return Phrase(N_("the history is empty, or undecided for {model}") if model else N_("this setup has no invariants"), model=model)


def action_words(system: System | None, action: Step) -> str:
    """Such as "Crash server-3" or "Slow down server-2 (5 ms)". system: None if it is no longer loaded."""
    spec = next((spec for spec in system.actions if spec.kind == action["kind"]), None) if system else None
    units, points = {param.name: param.unit for param in spec.params} if spec else {}, system.actors.points if system else {}
    values = ""
    for name, value in action["params"].items():
        if isinstance(value, str):
            text = Phrase(points[value]) if value in points else value.replace("|", " | ").replace(",", ", ")
        elif name == "factor" and not units.get(name):
            text = f"{number(value, 6)}×"
        else:
            text = f"{number(value, 6)} {units.get(name, '')}".rstrip()
        values = Phrase(N_("{first}, {second}"), first=values, second=text) if values else text
    words = Phrase(spec.title) if spec else action["kind"]
    words = Phrase(N_("{action} {target}"), action=words, target=action["target"]) if action["target"] else words
    return Phrase(N_("{action} ({values})"), action=words, values=values) if values else words


def timed(at_ns: int, text: str) -> Phrase:
    """A step of a schedule. Its time is to the microsecond, because the order of close steps matters."""
    return labelled(f"{at_ns / 1e9:,.6f} s", text)


def _verdict(search: Search) -> tuple[Severity, str]:
    done, violations = search.tally["done"], search.tally["violations"]
    model, seeds = search.invariants.get(search.model), counted(done, SEEDS)
    if violations:
        template = N_("{model} was violated in {count} of {seeds}") if model else N_("an invariant was violated in {count} of {seeds}")
        return Severity.VIOLATION, Phrase(template, model=model, count=number(violations), seeds=seeds)
    if not search.checked:
        template = N_("nothing was checked in {seeds}: {reason}") if done else N_("no seed has been searched")
        return Severity.UNDECIDED, Phrase(template, seeds=seeds, reason=unchecked_reason(search.model))
    template = N_("{model} was not violated in {seeds}") if model else N_("no invariant was violated in {seeds}")
    passed = Phrase(template, model=model, seeds=counted(search.checked, SEEDS))
    others = Phrase(N_("{count} more could not be checked"), count=number(done - search.checked)) if search.checked < done else ""
    return Severity.OK, clauses(passed, others)


def _basis(search: Search) -> str:
    """The rate is that of all seeds that ran, as in the JSON. Unchecked seeds would lower the bound of a pass, which then has none."""
    tally = search.tally
    if not search.checked:
        return ""
    invariants = counted(len(search.invariants), (N_("{count} invariant was checked"), N_("{count} invariants were checked")))
    amount = Phrase(
        N_("{checked} in {seeds} of {time} each. The hunt ran {events}."),
        checked=Phrase(N_("The client history was checked")) if search.model else invariants,
        seeds=counted(search.checked, SEEDS),
        time=time(search.document.duration_ns),
        events=counted(tally["events"], (N_("{count} event"), N_("{count} events"))),
    )
    has_rate = tally["violations"] or search.checked == tally["done"]
    return joined(amount, rate_sentence(tally["violations"], tally["done"], search.stop_at_first) if has_rate else "")


def _violations(search: Search) -> Iterator[ReportFinding]:
    for first in sorted(search.tally["first"].values(), key=lambda first: (first["at_ns"], first["seed"], first["property"])):
        key, count = first["property"], search.tally["properties"][first["property"]]
        invariant = search.invariants[key] if search.model else quoted(Statement(search.invariants.get(key, key)))
        template = N_("Failing seed {seed}, at {time} with all its faults: {sentence}")
        detail = Phrase(template, seed=first["seed"], time=time(first["at_ns"]), sentence=restored(dict(first)))
        title = Phrase(N_("Violated in {seeds}: {invariant}"), seeds=counted(count, SEEDS), invariant=invariant)
        evidence: dict[str, Value] = {"invariant": key, "seeds": count, "seed": first["seed"]}
        yield ReportFinding("violation", Severity.VIOLATION, title, detail, evidence, at_ns=first["at_ns"])


def _schedule(search: Search) -> Iterator[ReportFinding]:
    shrinking = search.shrinking
    if not shrinking:
        return
    actions, violation = shrinking["actions"], shrinking["breach"]
    evidence = {"seed": shrinking["seed"], "actions": len(actions), "all": len(shrinking["schedule"]), "attempts": shrinking["tried"]}
    if shrinking["state"] == "lost":
        reason = Phrase(N_("The violation does not recur when the faults are replayed without the nemesis."))
        yield ReportFinding("schedule", Severity.NOTE, Phrase(N_("Seed {seed} has no minimal fault schedule"), **evidence), reason)
    if not violation:
        return
    template, detail = N_("Reduced fault schedule of seed {seed}: {actions} of {all} actions"), ""
    if not actions:
        template = N_("Seed {seed} fails without any fault")
    elif shrinking["state"] == "done":
        template = N_("Minimal fault schedule of seed {seed}: {actions} of {all} actions")
        detail = Phrase(N_("Without any one of them, the violation does not occur."))
    steps = [timed(action["at_ns"], action_words(search.document.facts, action)) for action in actions]
    last = timed(violation["at_ns"], Phrase(N_("Violation: {sentence}"), sentence=restored(dict(violation))))
    yield ReportFinding(
        "schedule", Severity.NOTE, Phrase(template, **evidence), detail, evidence, at_ns=violation["at_ns"], steps=(*steps, last)
    )


def _unreached(search: Search) -> Iterator[ReportFinding]:
    """They limit what a pass means."""
    checks = search.statements(False)
    missed = tuple(statement for key, statement in checks.items() if not search.tally["reached"].get(key))
    if missed and search.checked and not search.tally["violations"]:
        evidence = {"count": len(missed), "all": len(checks)}
        title = Phrase(N_("No seed reached {count} of {all} coverage checks"), **evidence)
        detail = Phrase(N_("A bug in these cases would not have been found."))
        yield ReportFinding("unreached", Severity.NOTE, title, detail, evidence, steps=missed)


def _warnings(search: Search) -> Iterator[str]:
    done = search.tally["done"]
    if 0 < search.checked < done:
        template = N_("{count} of {seeds} could not be checked: {reason}.")
        yield Phrase(template, count=number(done - search.checked), seeds=counted(done, SEEDS), reason=unchecked_reason(search.model))
    yield schedule_advice(search.shrinking, search.stop_at_first)


def _tables(search: Search) -> Iterator[Table]:
    def row(statement: str, count: int, templates: tuple[str, str], severities: tuple[Severity, Severity]) -> Row:
        text = Phrase(templates[count > 0], seeds=counted(count, SEEDS), share=percent(count / search.tally["done"]))
        return Row(capitalised(statement), (Cell(count, text, severity=severities[count > 0]),))

    if not search.checked:
        return
    result = (column("seeds", N_("Result"), "text"),)
    violated = (N_("not violated"), N_("violated in {seeds} ({share})")), (Severity.OK, Severity.VIOLATION)
    rows = (row(text, search.tally["properties"].get(key, 0), *violated) for key, text in search.invariants.items())
    yield Table("invariants", Phrase(N_("Consistency model") if search.model else N_("Invariants")), result, tuple(rows))
    reached = (N_("not reached"), N_("reached in {seeds} ({share})")), (Severity.WARNING, Severity.OK)
    rows = (row(text, search.tally["reached"].get(key, 0), *reached) for key, text in search.statements(False).items())
    yield Table("coverage", Phrase(N_("Coverage checks")), result, tuple(rows))
