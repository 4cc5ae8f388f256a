"""The report of a question about an architecture. Its headline names the faults and guesses that the answer includes."""

from collections.abc import Mapping
from dataclasses import replace
from functools import reduce
from typing import cast

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.reports import recovery
from simulator.reports.assumptions import fault_names, headline
from simulator.reports.columns import cell, column
from simulator.reports.model import Cell, Report, ReportFinding, Row, Severity, Table
from simulator.reports.sentences import Statement, capitalised, clause_of, joined, listed
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions import faults, plan
from simulator.scenarios.questions.answers import Answer, Case, Result
from simulator.scenarios.questions.guesses import AS_DRAWN, KINDS, Guess
from simulator.scenarios.questions.plan import Question, Task
from simulator.scenarios.questions.recovery_setup import Setup
from simulator.scenarios.questions.trials import lasting_faults
from simulator.scenarios.questions.wording import slo_text

Results = Mapping[Task, object]
SEVERITIES = {"good": Severity.OK, "warning": Severity.WARNING, "bad": Severity.FAILURE}
COLUMNS = (column("p99_ms", N_("p99"), "ms", -1), column("errors", N_("Errors"), "share", -1), column("cost_per_h", N_("Cost/h"), "", -1))
THROUGHOUT, LEFT_OUT, NO_FAULTS = ABOUT_FAULTS = (
    N_("Faults throughout: {faults}."),
    N_("Temporary faults are left out."),
    N_("No faults from the scenario."),
)
"""Earlier releases stored these with an answer."""
GUESSES = {
    "cores": (N_("the cores of {names}"), N_("half the cores"), N_("4× the cores")),
    "instances": (N_("the instances of {names}"), N_("half the instances"), N_("4× the instances")),
    "pool": (N_("the pool size of {names}"), N_("half the pool size"), N_("4× the pool size")),
    "work": (N_("the service time of {names}"), N_("twice the service time"), N_("half the service time")),
    "load": (N_("the load from {names}"), N_("twice the load"), N_("half the load")),
}
"""By kind: its name, and its change in the WORSE and the BETTER variant."""
MAX_NAMED, AGREEMENT = 3, 0.1
"""AGREEMENT: two results that differ by less than this share are the same answer. Counts must be equal."""


def question_report(document: ScenarioDocument, question: Question, found: Results) -> Report | None:
    """The report of the tasks that have finished; None until they decide the verdict."""
    if Task() not in found:
        return None
    warning = guess_range(document, question, found)
    guessed = [Phrase(N_("guessed values"))] if warning else []
    if question["key"] == plan.RECOVERY:
        setup = cast(Setup, found[Task()])
        report = recovery.recovery_report(document, setup, rows(setup, found, False), rows(setup, found, True), guessed)
    else:
        report = _answer_report(document, cast(Answer, found[Task()]), guessed, question["key"] in plan.FAULTS)
    return replace(report, warnings=(warning,)) if report and warning else report


def rows(setup: Setup, found: Results, is_mitigated: bool) -> recovery.Rows:
    """One of the two maps."""
    return cast(recovery.Rows, [found.get(Task(row=row, is_mitigated=is_mitigated)) for row in range(len(setup["loads"]))])


def method(document: ScenarioDocument, answer: Answer) -> list[str]:
    """The sentences that say how an answer was measured."""
    names = _included(document, answer)
    about = [Phrase(THROUGHOUT, faults=listed(names))] if names else []
    about += [Phrase(LEFT_OUT)] if recovery.leaves_out(document, lasting_faults(document)) else []
    *first, last = (text for text in answer["assumptions"] if cast(Phrase, text).template not in ABOUT_FAULTS)
    return [*first, *(about or [Phrase(NO_FAULTS)]), last]


def _included(document: ScenarioDocument, answer: Answer) -> list[str]:
    """The faults of the first case. It lacks those of a component that is asked about and is already down."""
    applied, lasting = cast(list[object], answer["cases"][0]["trial"]["actions"]), lasting_faults(document)
    return fault_names(document, [fault for fault in lasting if fault.document() in applied or fault.kind in faults.IN_CONFIG])


def _no_faults(document: ScenarioDocument, adds_fault: bool) -> Phrase:
    """The assumption of an answer that includes none of the scenario's faults."""
    lasting = lasting_faults(document)
    if not lasting and recovery.leaves_out(document, lasting):
        return Phrase(N_("temporary faults left out"))
    return Phrase(N_("no other faults") if lasting or adds_fault else N_("no faults"))


def _answer_report(document: ScenarioDocument, answer: Answer, guessed: list[Phrase], adds_fault: bool) -> Report:
    assumed = [*(_included(document, answer) or [_no_faults(document, adds_fault)]), *guessed]
    is_priced = any(case["cost_per_h"] for case in answer["cases"])
    if answer["result"]["kind"] == "load":
        slo = Objective.model_validate(answer["cases"][0]["trial"]["objective"])
        assumed.append(Phrase(N_("the SLO ({slo}) as the limit"), slo=slo_text(slo)))
    return Report(
        "question",
        SEVERITIES[answer["tone"]],
        headline(assumed, clause_of(cast(Phrase, answer["sentence"]))),
        joined(*method(document, answer)),
        tuple(map(capitalised, assumed)),
        tuple(ReportFinding("note", Severity.NOTE, Statement("{note}", note=note)) for note in answer["notes"]),
        (Table("cases", Phrase(N_("Measured cases")), COLUMNS, tuple(_row(case, is_priced) for case in answer["cases"])),),
        outcome=answer["result"]["kind"],
    )


def _row(case: Case, is_priced: bool) -> Row:
    p99, errors, cost = map(cell, COLUMNS, (case["p99_ms"], case["errors"], case["cost_per_h"] if is_priced else None))
    p99 = p99 if case["stable"] else Cell(None, Phrase(N_("keeps rising")))
    severity = None if case["meets_slo"] else Severity.FAILURE
    return Row(case["title"], (replace(p99, severity=severity), replace(errors, severity=severity), cost))


def guess_range(document: ScenarioDocument, question: Question, found: Results) -> Phrase | None:
    """Names the guesses, if there are any. Once all variants are known, it gives their results or says that they agree."""
    if Task() not in found or not (guessed := plan.guesses_of(document, question)):
        return None
    results = _variants(question, found)
    return range_sentence(guessed, results if len(results) > len(plan.variants(document, question)) else None)


def range_sentence(guesses: list[Guess], results: Mapping[int, Result] | None) -> Phrase:
    """The same from the result of each variant. `results` is None while some are missing."""
    by_kind = {KINDS[option]: [name for name, other in guesses if KINDS[other] == KINDS[option]] for _, option in guesses}
    groups = [Phrase(GUESSES[kind][0], names=_some(names)) for kind, names in by_kind.items()]
    named = reduce(lambda first, second: Phrase(N_("{first}; {second}"), first=first, second=second), groups)
    if results is None or len(results) == 1:
        return Phrase(N_("The answer may depend on guessed values: {guesses}."), guesses=named)
    if all(_agree(results[AS_DRAWN], result) for result in results.values()):
        return Phrase(N_("The answer does not depend on the guessed values ({guesses})."), guesses=named)
    ends = [
        Phrase(
            N_("With {change}: {result}."),
            change=listed(Phrase(GUESSES[kind][variant]) for kind in by_kind),
            result=results[variant]["text"],
        )
        for variant in sorted(results.keys() - {AS_DRAWN})
    ]
    return Phrase(N_("The answer depends on guessed values: {guesses}. {variants}"), guesses=named, variants=joined(*ends))


def _some(names: list[str]) -> str:
    more = Phrase(N_("{count} more"), count=len(names) - MAX_NAMED)
    return listed([*names[:MAX_NAMED], more] if names[MAX_NAMED:] else names)


def _variants(question: Question, found: Results) -> dict[int, Result]:
    if question["key"] != plan.RECOVERY:
        return {task.variant: cast(Answer, answer)["result"] for task, answer in found.items()}
    setup = cast(Setup, found[Task()])
    own = setup["loads"].index(setup["load"])
    return {
        task.variant: recovery.row_result(setup, cast(recovery.Cells, cells))
        for task, cells in found.items()
        if task.row == own and not task.is_mitigated
    }


def _agree(first: Result, second: Result) -> bool:
    tolerance = 0.0 if first["kind"] == "count" else AGREEMENT * max(first["value"], second["value"])
    return first["kind"] == second["kind"] and abs(first["value"] - second["value"]) <= tolerance
