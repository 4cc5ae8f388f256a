"""The stress test of a diagram, "What breaks it?": the functions of subjects.Subject."""

from collections.abc import Mapping
from dataclasses import replace

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.reports.headline import AMPLE_LIMITS, GUESSED, GUESSED_CALLS
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.question.answers import Result
from simulator.studies.question.guesses import unbounded
from simulator.studies.question.trials import Lab, get_diagram, trial_document
from simulator.studies.question.verdict.doubts import SETTLE_LOAD, ask_to_confirm, range_sentence
from simulator.studies.question.verdict.limits import inferred_assumption, unrecorded_warning
from simulator.studies.stress.diagram import runs
from simulator.studies.stress.diagram.plan import plan_components
from simulator.studies.stress.diagram.records import ComponentsPlan, Setup, get_setup
from simulator.studies.stress.diagram.trials import build_cell_trial, list_guesses
from simulator.studies.stress.request import read_request
from simulator.studies.stress.tasks import Results, Task
from simulator.studies.stress.verdict.diagram.summary import Doubts
from simulator.studies.stress.verdict.diagram.table import describe_components, judge_cells
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Beat, Inputs, Performed
from simulator.systems.architecture.options.unconfirmed import list_unconfirmed
from simulator.systems.architecture.options.unknown_limits import unknown_limits

plan = plan_components


def list_tasks(document: ScenarioDocument, plan: ComponentsPlan, results: Results) -> list[Task]:
    """See subjects.Subject."""
    return runs.list_tasks(plan["details"], get_setup(results))


def perform(document: ScenarioDocument, plan: ComponentsPlan, task: Task, setup: Setup | None, inputs: Inputs, beat: Beat) -> Performed:
    """See subjects.Subject."""
    lab = Lab(document, inputs, beat)
    runner = runs.Runner(lab, read_request(plan["request"]), plan["details"])
    result = runner.set_up() if setup is None else runner.run_cell(setup, task)
    return Performed(result, lab.events, lab.requests)


def describe(document: ScenarioDocument, plan: ComponentsPlan, results: Results) -> StressResult:
    """See subjects.Subject."""
    config = get_diagram(document)
    left_out = Phrase(N_("the nemesis left out")) if config.nemesis.rate_per_s else None
    assumed = [text for text in (inferred_assumption(config), left_out) if text]
    return describe_components(document, plan, results, collect_doubts(document), assumed)


def watch(document: ScenarioDocument, plan: ComponentsPlan, results: Results, row: str, test: str) -> Watched:
    """See subjects.Subject."""
    details = plan["details"]
    cells = judge_cells(details, results).items()
    found = next(((task, cell) for task, cell in cells if (cell.row["name"], cell.test["key"]) == (row, test)), None)
    if found is None:
        raise Mistake("test", N_("This cell has no run to watch."))
    task, cell = found
    trial = build_cell_trial(document, read_request(plan["request"]), details, get_setup(results), task)
    skipped = cell.record["runs"][cell.watched]["skipped"]
    actions = [action for index, action in enumerate(trial.actions) if index not in skipped]
    overrides = replace(trial, actions=actions, seed=details["seeds"][cell.watched]).overrides()
    return Watched(trial_document(document.document(), overrides), [], round(cell.test["timing"]["from_s"] * S))


def collect_doubts(document: ScenarioDocument) -> Doubts:
    """What a verdict on a diagram has to admit about its guessed values and unknown limits."""
    config, unrecorded = get_diagram(document), unrecorded_warning(document)
    guesses, limits = list_guesses(config), unknown_limits(config)
    unconfirmed = list_unconfirmed(config.parts)
    reasons = {GUESSED_CALLS: unconfirmed, GUESSED: unbounded(guesses, limits), AMPLE_LIMITS: limits or unrecorded}
    marks = [Phrase(mark) for mark, holds in reasons.items() if holds]
    is_traced = bool(limits or (document.calibration and document.calibration.limits_examined))
    may_be_sampled = is_traced and any(option == "arrivals" for _name, option in guesses)
    sampled = Phrase(N_("The traces may be only a sample of the load. {advice}"), advice=Phrase(SETTLE_LOAD)) if may_be_sampled else ""

    def describe_range(claims: Mapping[int, str], differ: bool) -> str:
        results = {variant: Result(text=claim, kind=str(variant) if differ else "", value=0) for variant, claim in claims.items()}
        return range_sentence(guesses, results, limits) if guesses or limits else ""

    return Doubts(marks, describe_range, unrecorded or sampled or (ask_to_confirm(unconfirmed) if unconfirmed else ""))
