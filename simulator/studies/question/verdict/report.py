"""The report of a question about an architecture. Its headline names the faults, guesses and unknown limits that the answer includes."""

from dataclasses import replace
from typing import TypedDict

from simulator.engine.words import N_
from simulator.importers.report.rows import warnings_of
from simulator.judges.objective import Objective
from simulator.reports import assumptions
from simulator.reports.assumptions import fault_names, headline, with_doubts
from simulator.reports.columns import cell, column
from simulator.reports.model import Cell, Report, ReportFinding, Row, Severity, Table
from simulator.reports.sentences import Statement, capitalised, joined, listed, sentence
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import faults
from simulator.studies.question.answers import Answer, Case, Change, Result, Tone
from simulator.studies.question.guesses import AS_DRAWN
from simulator.studies.question.plan import Task
from simulator.studies.question.request import FAULTS, RECOVERY, Question
from simulator.studies.question.results import Results, get_answers
from simulator.studies.question.trials import get_diagram, lasting_faults
from simulator.studies.question.verdict import answer_range, recovery
from simulator.studies.question.verdict.doubts import Doubts, doubts_of, if_confirmed, if_unsampled, range_sentence
from simulator.studies.question.verdict.limits import inferred_assumption, unrecorded_warning
from simulator.studies.question.verdict.recovery_range import RecoveryMap
from simulator.studies.question.wording import slo_text
from simulator.systems.architecture.options.unknown_limits import unknown_limits

TONES: dict[Severity, Tone] = {Severity.OK: "good", Severity.WARNING: "warning", Severity.UNDECIDED: "warning", Severity.FAILURE: "bad"}
COLUMNS = (column("p99_ms", N_("p99"), "ms", -1), column("errors", N_("Errors"), "share", -1), column("cost_per_h", N_("Cost/h"), "", -1))
THROUGHOUT, LEFT_OUT, NO_FAULTS = ABOUT_FAULTS = (
    N_("Faults throughout: {faults}."),
    N_("Temporary faults are left out."),
    N_("No faults from the scenario."),
)
"""Earlier releases stored these with an answer."""


class FinalAnswer(TypedDict):
    """An Answer once its variants have been weighed. certain: they leave the diagram's own answer standing."""

    sentence: str
    tone: Tone
    result: Result
    cases: list[Case]
    notes: list[str]
    assumptions: list[str]
    change: Change | None
    certain: bool


def question_report(document: ScenarioDocument, question: Question, found: Results) -> Report | None:
    """The report of the tasks that have finished; None until the diagram's own result is known, and undecided until its variants are."""
    if Task() not in found:
        return None
    report = RecoveryMap(document, question, found).report if question["key"] == RECOVERY else _answer_report(document, question, found)
    _results, guessed = compare_variants(document, question, found)
    warnings = (
        unrecorded_warning(document),
        guessed,
        _calibration_warning(document),
        *warnings_of(document.import_report or ()),
    )
    return report and replace(report, warnings=tuple(filter(None, warnings)))


def _calibration_warning(document: ScenarioDocument) -> Phrase | None:
    verdict, sentence = document.calibration.judged() if document.calibration else ("good", None)
    return sentence if verdict in ("rough", "poor") else None


def final_answer(document: ScenarioDocument, question: Question, found: Results) -> FinalAnswer:
    """The diagram's own answer as its variants leave it. Without lower bounds, its `result` and `change` stay, as they were released."""
    doubts, answers = _doubts_and_answers(document, question, found)
    answer, concluded = answers[AS_DRAWN], answer_range.conclusion(question, doubts, answers)
    settling = answer_range.settling_note(question, get_diagram(document), doubts, answers, concluded)
    claim = if_confirmed(headline(_assumed(document, question, answer, concluded), concluded.claim), doubts.unconfirmed)
    is_bounded = doubts.may_be_sampled or bool(doubts.unconfirmed or unknown_limits(get_diagram(document)))
    return FinalAnswer(
        sentence=joined(concluded.opening, if_unsampled(claim) if concluded.needs_all_traces else claim, concluded.closing),
        tone=TONES[concluded.severity],
        result=concluded.result if is_bounded else answer["result"],
        cases=answer_range.cases(question, doubts, answers),
        notes=[*filter(None, [settling]), *answer_range.notes(doubts, answers, concluded)],
        assumptions=method(document, answer),
        change=answer["change"] if concluded.is_certain or not is_bounded else None,
        certain=concluded.is_certain,
    )


def _doubts_and_answers(document: ScenarioDocument, question: Question, found: Results) -> tuple[Doubts, answer_range.Answers]:
    """A sizing may have run variants that do not count, because only its answer shows which value it is about."""
    answers = get_answers(found)
    doubts = doubts_of(document, question, "sizes_connections" in answers[AS_DRAWN])
    return doubts, {variant: answer for variant, answer in answers.items() if variant in (AS_DRAWN, *doubts.variants)}


def method(document: ScenarioDocument, answer: Answer) -> list[str]:
    """The sentences that say how an answer was measured."""
    names = _included(document, answer)
    about = [Phrase(THROUGHOUT, faults=listed(names))] if names else []
    about += [Phrase(LEFT_OUT)] if recovery.leaves_out(document, lasting_faults(document)) else []
    *first, last = (text for text in answer["assumptions"] if text.template not in ABOUT_FAULTS)
    inferred = inferred_assumption(get_diagram(document))
    return [*first, *(about or [Phrase(NO_FAULTS)]), *([sentence(inferred)] if inferred else []), last]


def _included(document: ScenarioDocument, answer: Answer) -> list[str]:
    """The faults of the first case. It lacks those of a component that is asked about and is already down."""
    applied, lasting = answer["cases"][0]["trial"]["actions"], lasting_faults(document)
    return fault_names(document, [fault for fault in lasting if fault.document() in applied or fault.kind in faults.IN_CONFIG])


def _no_faults(document: ScenarioDocument, adds_fault: bool) -> Phrase:
    """The assumption of an answer that includes none of the scenario's faults."""
    lasting = lasting_faults(document)
    if not lasting and recovery.leaves_out(document, lasting):
        return Phrase(N_("temporary faults left out"))
    return Phrase(assumptions.NO_OTHER_FAULTS if lasting or adds_fault else assumptions.NO_FAULTS)


def _assumed(document: ScenarioDocument, question: Question, answer: Answer, concluded: answer_range.Conclusion) -> list[str]:
    assumed = with_doubts(_included(document, answer) or [_no_faults(document, question["key"] in FAULTS)], concluded.assumed)
    if answer["result"]["kind"] == "load":
        slo = Objective.model_validate(answer["cases"][0]["trial"]["objective"])
        assumed.append(Phrase(N_("the SLO ({slo}) as the limit"), slo=slo_text(slo)))
    return assumed


def _answer_report(document: ScenarioDocument, question: Question, found: Results) -> Report:
    config, (doubts, answers) = get_diagram(document), _doubts_and_answers(document, question, found)
    answer, concluded = final_answer(document, question, found), answer_range.conclusion(question, doubts, answers)
    settling = answer_range.settling_note(question, config, doubts, answers, concluded)
    assumed = [*_assumed(document, question, answers[AS_DRAWN], concluded), *doubts.assumed, inferred_assumption(config)]
    is_priced = any(case["cost_per_h"] for case in answer["cases"])
    kinds = {True: ("settle", Severity.UNDECIDED), False: ("note", Severity.NOTE)}
    return Report(
        "question",
        concluded.severity,
        answer["sentence"],
        joined(*answer["assumptions"]),
        tuple(map(capitalised, dict.fromkeys(filter(None, assumed)))),
        tuple(ReportFinding(*kinds[note == settling], Statement("{note}", note=note)) for note in answer["notes"]),
        (Table("cases", Phrase(N_("Simulated cases")), COLUMNS, tuple(_row(case, is_priced) for case in answer["cases"])),),
        outcome=concluded.outcome,
    )


def _row(case: Case, is_priced: bool) -> Row:
    p99, errors, cost = map(cell, COLUMNS, (case["p99_ms"], case["errors"], case["cost_per_h"] if is_priced else None))
    p99 = p99 if case["stable"] else Cell(None, Phrase(N_("keeps rising")))
    severity = None if case["meets_slo"] else Severity.FAILURE
    return Row(case["title"], (replace(p99, severity=severity), replace(errors, severity=severity), cost))


def compare_variants(document: ScenarioDocument, question: Question, found: Results) -> tuple[dict[int, Result] | None, Phrase | None]:
    """(the results by variant, or None while some are missing; the sentence on the guesses and unknown limits, if there are any)."""
    if Task() not in found:
        return None, None
    if question["key"] == RECOVERY:
        recovery_map = RecoveryMap(document, question, found)
        doubts = recovery_map.doubts
        results = recovery_map.results if AS_DRAWN in recovery_map.results and not recovery_map.is_pending else None
    else:
        doubts, answers = _doubts_and_answers(document, question, found)
        results = {variant: answer["result"] for variant, answer in answers.items()} if len(answers) > len(doubts.variants) else None
    return results, range_sentence(doubts.guesses, results, doubts.limits) if doubts.guesses or doubts.limits else None
