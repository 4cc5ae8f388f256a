"""Makes Experiments: checks, budgets, rows, and the tasks that compute them; and Runs of their Cells."""

from dataclasses import asdict
from functools import partial

from django.db import IntegrityError, transaction
from django.utils import timezone

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.lateness import default_limit_ms
from simulator.judges.objective import Objective
from simulator.runs import Mistake, Phrase
from simulator.runs.scheduling import task_queue
from simulator.runs.access import Who, needs_change, needs_create
from simulator.runs.scheduling.admission import needs_to_fit
from simulator.runs.announce import announce
from simulator.runs.disk.space import needs_space
from simulator.runs.experiments import questions, repeats, speed, stages
from simulator.studies.experiment.kinds import kind_of
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.jobs import web_jobs
from simulator.runs.scheduling.leased_work import lease
from simulator.runs.models import UNFINISHED, Comparison, Experiment, ExperimentCell, Run, Scenario, State
from simulator.custom_systems.folder import engine_of, check_loadable
from simulator.runs.owners.owned import Visibility
from simulator.runs.recordings.storage import inputs_for
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.recompute import came_from
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.experiment import plan as experiments
from simulator.studies.experiment.axes import CELLS_AT_MOST, options
from simulator.studies.experiment.design import LATENCY, design_of
from simulator.studies.experiment.preparation import prepare_plan
from simulator.studies.experiment.plan import changed
from simulator.studies.experiment.proposal import fewest_servers
from simulator.studies.experiment.server_groups import default_sized
from simulator.scenarios.late_limit import late_limit_ms
from simulator.scenarios.program_replay import refuse_program
from simulator.studies.question import request as question_plan

WHOLE = ("config", "duration_s", "objective")
"""What an Experiment may change of the Scenario before the axes are laid over it."""

LEAST_HIGH = 16
"""A sizing is offered up to so many servers, however few there are."""

EVENTS_A_REQUEST = 20
"""A request that is expected may become so many events, retries and all, before the Experiment is stopped."""

QUESTION_REQUESTS = 25_000_000
"""A question chooses its own runs, so its size is not known in advance. It is stopped like an experiment of this many requests."""

TOO_MUCH = {
    "traffic": N_("The experiment needs about {count:,} requests, but your limit is {most:,}. Use fewer seeds or values, or lower "
                  "duration_s."),
    "actors": N_("The experiment needs about {count:,} events, but your limit is {most:,}. Use fewer seeds or values, or lower "
                 "duration_s."),
}
"""By kernel: what the one counts as requests, the other one counts as events."""


def create_experiment(document: dict, who: Who, wanted: dict, scenario: Scenario | None = None,
                      visibility: str = Visibility.PRIVATE, attempt: Attempt | None = None) -> Experiment:
    """A new Experiment, queued. wanted: {"kind", "axes", "seeds", "first_seed", "warm_up_s", "sizing", "config", "duration_s",
    "objective"}, as studies/experiment/plan.py says; the last three change the Scenario before. attempt: where an earlier
    one of the same made it already, that Experiment."""
    needs_create(who)
    if attempt and (made := attempt.earlier(Experiment.objects)):
        return made
    whole = changed(document, wanted)
    refuse_program(whole)
    check_loadable(whole.document())
    plan, requests = web_jobs.call(_planned, whole, wanted, who)  # it checks and estimates every Cell
    try:
        return store_experiment(whole, plan, requests, who, scenario=scenario, visibility=visibility, **(asdict(attempt) if attempt else {}))
    except IntegrityError:  # the same was asked at the same time, and that was first
        if attempt and (made := attempt.earlier(Experiment.objects)):
            return made
        raise


def create_question(document: dict, who: Who, key: str, component: str = "", mitigation: str = "",
                    scenario: Scenario | None = None) -> Experiment:
    """A new experiment that answers a question about an architecture (studies/question/plan.py), queued."""
    needs_create(who)
    whole = parse(document)
    question = question_plan.checked(whole, key, component, mitigation)
    check_loadable(whole.document())
    _check_duration(whole, who)
    _inputs_that_fit(who, whole)
    requests = min(QUESTION_REQUESTS, who.budget.experiment_requests)
    return store_experiment(whole, questions.experiment_plan(question, whole.seed), requests, who, scenario=scenario)


def create_repeats(original: Run | Comparison, who: Who) -> Experiment:
    """A new experiment that repeats a run or comparison with other seeds, queued."""
    needs_create(who)
    runs = list(original.runs.order_by("lane")) if isinstance(original, Comparison) else [original]
    lanes = [repeats.copied(run, who) for run in runs]
    documents, events = [parse(lane["document"]) for lane in lanes], repeats.SEEDS * sum(run.summary["events"] for run in runs)
    if events > who.budget.experiment_requests:
        sentence = N_("The repeats need about {count:,} events, but your limit is {most:,}. Reduce the load or duration_s.")
        raise Mistake("run", Phrase(sentence, count=events, most=who.budget.experiment_requests), status=413)
    web_jobs.call(_check_lanes, documents, who)
    return store_experiment(documents[0], repeats.experiment_plan(str(original.pk), lanes, runs[0].seed), events, who, scenario=original.scenario)


def _check_lanes(documents: list[ScenarioDocument], who: Who) -> None:
    for document in documents:
        check_runnable(document, who)


def check_runnable(document: ScenarioDocument, who: Who) -> dict:
    """The recordings of `document` by key. Raises Mistake unless `who` may run it, and one run fits this installation."""
    check_loadable(document.document())
    _check_duration(document, who)
    return _inputs_that_fit(who, document)


def _planned(whole: ScenarioDocument, wanted: dict, who: Who) -> tuple[dict, float]:
    plan = experiments.planned(whole, {name: value for name, value in wanted.items() if name not in WHOLE})
    requests = _check_size(whole, plan, who)
    prepare_plan(whole, plan, partial(inputs_for, who=who))
    return plan, requests


def store_experiment(whole: ScenarioDocument, plan: dict, requests: float, who: Who, **more) -> Experiment:
    """Store and queue an experiment whose plan has been checked. requests: how many it expects. more: other fields of its row."""
    with transaction.atomic():
        _check_room(who)
        made = Experiment.objects.create(
            document=whole.document(), plan=plan, engine_version=engine_of(whole.document()), budget_events=round(EVENTS_A_REQUEST * max(requests, 1e6)),
            lease_until=lease(), **who.marks(), **more)
        stages.begin(made)
        made.save()
        transaction.on_commit(partial(task_queue.queue_experiment, made.pk, made.generation))
    return made


def cancel_experiment(experiment: Experiment, who: Who) -> None:
    """Stop computing; what was measured stays. Nothing happens where it is finished already."""
    needs_change(who, experiment)
    unfinished = Experiment.objects.filter(pk=experiment.pk, state__in=UNFINISHED)
    stopped = unfinished.update(state=State.CANCELLED, finished=timezone.now())
    experiment.refresh_from_db()
    if stopped:
        announce(experiment.pk, experiment.done, State.CANCELLED)


def proposed_experiment(document: dict, who: Who) -> dict:
    """What a form begins with; texts are Phrases: {"kind", "axes", "sizing_axes": fewer, for a sizing takes longer, "seeds",
    "first_seed", "duration_s", "warm_up_s", "sizing", "paths": the options that can be axes, "budget", "pace": how fast
    it may go, or None}."""
    whole = parse(document)
    refuse_program(whole)
    if not whole.facts.has_experiments:
        experiments.planned(whole, {})  # says why not
    found, kind = options(whole), kind_of(whole)
    axes, few = kind.default_axes(whole, found)
    pace = speed.expected() if design_of(whole) == LATENCY else None  # workers measure their speed only for requests under load
    return {
        "kind": "grid", "axes": axes, "sizing_axes": few, "seeds": experiments.SEEDS["grid"], "first_seed": 1,
        "duration_s": whole.duration_s, "warm_up_s": None, "sizing": _usual_sizing(whole, found, who), "paths": found,
        "pace": pace and asdict(pace),
        "budget": {"cells": CELLS_AT_MOST, "replications": who.budget.experiment_replications, "requests": who.budget.experiment_requests},
    }


def run_cell(cell: ExperimentCell, who: Who, seed: int | None = None) -> tuple[Run, int | None]:
    """(a Run of a Cell's Config and `seed`, its worst one by default, when that one was worst; None where that is not known)."""
    experiment = cell.experiment
    document = experiments.cell_document(parse(experiment.document), experiment.plan, tuple(cell.at), cell.servers)
    worst = cell.facts["worst"] if cell.facts else None
    if seed is None:
        seed = worst["seed"] if worst else experiment.plan["first_seed"]
    at_ns = next((record["worst_ns"] for record in cell.records if record["seed"] == seed), None)
    older = came_from(experiment.engine_version, today=engine_of(document.document()))
    return create_run(document.document(), who, seed, experiment.scenario, older=older), at_ns


def _usual_sizing(document: ScenarioDocument, found: list[dict], who: Who) -> dict | None:
    """Looks among up to four times the servers there are, or a few more, so that few requests are late."""
    if document.facts.experiments.lose_servers is None:
        return None
    counts = [option for option in found if document.facts.experiments.lose_servers(document.options, option["path"], 0) is not None]
    servers = next((option for option in counts if option["path"] == default_sized(document)), next(iter(counts), None))
    if servers is None:
        return None
    promised = document.objective or Objective()
    return {"servers": servers["path"], "low": fewest_servers(document, servers), "high": min(1000, max(LEAST_HIGH, 4 * servers["value"])),
            "lost": 0, **promised.model_dump(), "below_ms": promised.below_ms or _default_limit_ms(document, who)}


def _default_limit_ms(document: ScenarioDocument, who: Who) -> float:
    """Well above the p99 of the idle system. Close to that, no number of servers is clearly enough."""
    try:
        return late_limit_ms(document, inputs_for(document, who)) or default_limit_ms(0)
    except Mistake:  # the form can still choose another recording
        return default_limit_ms(0)


def _check_size(document: ScenarioDocument, plan: dict, who: Who) -> float:
    """How many requests are to be expected; Mistake (413) where that or something else is more than `who` may ask for."""
    budget = who.budget
    _check_duration(document, who)
    probes = experiments.probes_at_most(plan["sizing"]) if plan["kind"] == "sizing" else 1
    count = len(list(experiments.cells(plan["axes"]))) * probes * experiments.replications_a_cell(plan)
    if count > budget.experiment_replications:
        sentence = N_("The experiment needs {count:,} replications, but your limit is {most:,}. Use fewer seeds or values.")
        raise Mistake("seeds", Phrase(sentence, count=count, most=budget.experiment_replications), status=413)
    requests = experiments.expected_requests(document, plan, partial(_inputs_that_fit, who))
    if requests > budget.experiment_requests:
        raise Mistake("seeds", Phrase(TOO_MUCH[document.facts.kernel], count=round(requests), most=budget.experiment_requests), status=413)
    return requests


def _check_duration(document: ScenarioDocument, who: Who) -> None:
    most = who.budget.simulated_s
    if document.duration_ns > most * S:
        raise Mistake("duration_s", Phrase(N_("duration_s exceeds your limit of {most:,}."), most=most), status=413)


def _inputs_that_fit(who: Who, cell: ScenarioDocument) -> dict:
    inputs = inputs_for(cell, who)
    needs_to_fit(cell, inputs, varied=True)
    return inputs


def _check_room(who: Who) -> None:
    """Mistake (429) where one more Experiment would be more than `who` may have unfinished at a time, or (507) the disk has no room."""
    needs_space()
    most = who.budget.concurrent_experiments
    marks = {name: value or None for name, value in who.marks().items() if name == "owner"} or who.marks()
    if Experiment.objects.filter(state__in=UNFINISHED, **marks).count() + 1 > most:
        sentence = N_("You have reached your limit of concurrent experiments ({most}). Wait for one to finish, or cancel one.")
        raise Mistake("experiment", Phrase(sentence, most=most), status=429)
