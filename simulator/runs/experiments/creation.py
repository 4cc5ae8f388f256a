"""Makes grids and sizings: their checks and budgets, what their form begins with, and Runs of their Cells."""

from dataclasses import asdict
from functools import partial

from simulator.engine.words import N_
from simulator.judges.lateness import default_limit_ms
from simulator.judges.objective import Objective
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who
from simulator.runs.experiments import speed
from simulator.runs.privacy.proxy_names import copy_document
from simulator.studies.experiment.kinds import kind_of
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment, ExperimentCell, Run, Scenario
from simulator.custom_systems.folder import engine_of, check_loadable
from simulator.runs.owners.owned import Visibility
from simulator.runs.recordings.storage import inputs_for
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.recompute import came_from
from simulator.runs.scheduling.admission import check_duration
from simulator.runs.studies.admission import Fields, admit, allow_events, load_fitting_inputs
from simulator.scenarios.document import ScenarioDocument, parse, without_pools
from simulator.studies.experiment import plan as experiments
from simulator.studies.experiment.axes import CELLS_AT_MOST, options
from simulator.studies.experiment.design import LATENCY, design_of
from simulator.studies.experiment.preparation import prepare_plan
from simulator.studies.experiment.plan import changed
from simulator.studies.experiment.proposal import fewest_servers
from simulator.studies.experiment.server_groups import default_sized
from simulator.scenarios.late_limit import late_limit_ms
from simulator.scenarios.program_replay import refuse_program
from simulator.studies.study import Request

WHOLE = ("config", "duration_s", "objective")
"""What an Experiment may change of the Scenario before the axes are laid over it."""

LEAST_HIGH = 16
"""A sizing is offered up to so many servers, however few there are."""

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
    own = {name: value for name, value in wanted.items() if name not in WHOLE}
    return admit(Experiment, who, attempt, lambda: {**plan_experiment(changed(document, wanted), own, who), "scenario": scenario,
                                                    "visibility": visibility})


def plan_experiment(whole: ScenarioDocument, wanted: Request, who: Who) -> Fields:
    """The fields of the Experiment of a Scenario as it is. Mistake where it is wrong, or more than `who` may ask for."""
    whole = whole.first_pool()
    refuse_program(whole)
    check_loadable(whole.document())
    plan, requests = web_jobs.call(_planned, whole, dict(wanted), who)  # it checks and estimates every Cell
    return {"document": whole.document(), "plan": plan, "budget_events": allow_events(requests)}


def _planned(whole: ScenarioDocument, wanted: dict, who: Who) -> tuple[dict, float]:
    plan = experiments.planned(whole, wanted)
    requests = _check_size(whole, plan, who)
    prepare_plan(whole, plan, partial(inputs_for, who=who))
    return plan, requests


def proposed_experiment(document: dict, who: Who) -> dict:
    """What a form begins with; texts are Phrases: {"kind", "axes", "sizing_axes": fewer, for a sizing takes longer, "seeds",
    "first_seed", "duration_s", "warm_up_s", "sizing", "paths": the options that can be axes, "budget", "pace": how fast
    it may go, or None}."""
    whole = parse(without_pools(document))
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
    document = experiments.cell_document(parse(copy_document(experiment, who)), experiment.plan, tuple(cell.at), cell.servers)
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
    check_duration(document, who)
    probes = experiments.probes_at_most(plan["sizing"]) if plan["kind"] == "sizing" else 1
    count = len(list(experiments.cells(plan["axes"]))) * probes * experiments.replications_a_cell(plan)
    if count > budget.experiment_replications:
        sentence = N_("The experiment needs {count:,} replications, but your limit is {most:,}. Use fewer seeds or values.")
        raise Mistake("seeds", Phrase(sentence, count=count, most=budget.experiment_replications), status=413)
    requests = experiments.expected_requests(document, plan, partial(load_fitting_inputs, who))
    if requests > budget.experiment_requests:
        raise Mistake("seeds", Phrase(TOO_MUCH[document.facts.kernel], count=round(requests), most=budget.experiment_requests), status=413)
    return requests
