"""The stages of an Experiment in the database: which slots one has, and what comes after it.

A grid has two: the pilots, where there are any, and all replications. A sizing has as many as bisection needs steps. A question
has one, or two if it is a recovery map. Repeats have one.
"""

from django.utils import timezone

from simulator.runs.experiments.task_kinds import task_kind
from simulator.studies.experiment.tasks import apply_pilots, planned_warm_up_ns, probes
from simulator.runs.models import Experiment, ExperimentCell, State
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.experiment.plan import cells, needs_pilot, slot as replication
from simulator.studies.experiment.sizing import PILOT, wanted

PILOTS, REPLICATIONS = range(2)
"""The stages of a grid."""


def begin(experiment: Experiment) -> None:
    """Make the first stage of a new Experiment, whose row is stored."""
    if task_kind(experiment):
        _next_tasks(experiment)
        return
    if experiment.plan["kind"] == "sizing":
        _next_probes(experiment)
        return
    pilots = needs_pilot(experiment.plan)
    warm_ns = planned_warm_up_ns(experiment.plan)
    rows = [ExperimentCell(experiment=experiment, number=number, at=list(at), warm_ns=warm_ns)
            for number, at in enumerate(cells(experiment.plan["axes"]))]
    ExperimentCell.objects.bulk_create(rows)
    experiment.total = len(rows) * (experiment.plan["seeds"] + pilots)
    _open(experiment, PILOTS if pilots else REPLICATIONS, len(rows) * (1 if pilots else experiment.plan["seeds"]))


def begin_anew(experiment: Experiment) -> None:
    """Forget all that was computed, and make the first stage again. The row is changed, not stored."""
    experiment.chunks.all().delete()
    experiment.cells.all().delete()
    experiment.stage = experiment.total = experiment.done = experiment.events = experiment.requests = 0
    experiment.slots = experiment.slot_s = None
    experiment.stamp += 1
    begin(experiment)


def slot(experiment: Experiment, number: int) -> tuple[int, int]:
    """(Cell's number, number of the seed or PILOT) of a slot of this stage."""
    if experiment.slots is not None:
        return tuple(experiment.slots[number])
    if experiment.stage == PILOTS:
        return number, PILOT
    return replication(experiment.plan, experiment.stage_slots // experiment.plan["seeds"], number)


def phase(experiment: Experiment) -> str | None:
    """What an unfinished Experiment is at: "warm_up", "replications" or "probes"; None where it is over."""
    if not experiment.unfinished:
        return None
    if experiment.slots is not None:
        return "probes"
    return "warm_up" if experiment.stage == PILOTS else "replications"


def advance(experiment: Experiment) -> bool:
    """A stage is complete: open the next one, or end it; whether there is a next one. The row is changed, not stored."""
    document = parse(experiment.document)
    if task_kind(experiment):
        if _next_tasks(experiment):
            return True
    elif experiment.plan["kind"] == "sizing":
        _settle(experiment, document)
        if _next_probes(experiment):
            return True
    elif experiment.stage == PILOTS:
        _settle(experiment, document)
        _open(experiment, REPLICATIONS, experiment.total - experiment.stage_slots)
        return True
    experiment.state, experiment.finished = State.DONE, timezone.now()
    return False


def store(rows: list[ExperimentCell], fields: list[str]) -> None:
    """Write these fields of Cells that are in the database: all in one statement, which is quicker than one by one, or than bulk_update."""
    ExperimentCell.objects.bulk_create(rows, update_conflicts=True, unique_fields=["id"], update_fields=fields)


def _settle(experiment: Experiment, document: ScenarioDocument) -> None:
    """Pilots say what the replications leave out."""
    rows = apply_pilots(document, experiment.plan, list(experiment.cells.filter(warm_ns=None)))
    for row in rows:
        row.stamp = experiment.stamp
    store(rows, ["warm_ns", "stamp"])


def _next_probes(experiment: Experiment) -> bool:
    """Open the stage of what a sizing must know next; whether there is anything."""
    known, pilots = probes(experiment), needs_pilot(experiment.plan)
    wants = wanted(experiment.plan, pilots, known)
    if not wants:
        return False
    warm_ns, count = planned_warm_up_ns(experiment.plan), experiment.cells.count()
    new = [(at, servers) for at, servers, _seeds in wants if servers not in known.get(at, {})]
    ExperimentCell.objects.bulk_create([
        ExperimentCell(experiment=experiment, number=count + place, at=list(at), servers=servers, warm_ns=warm_ns, stamp=experiment.stamp)
        for place, (at, servers) in enumerate(new)])
    numbers = {(tuple(row.at), row.servers): row.number for row in experiment.cells.only("at", "servers", "number")}
    experiment.slots = [[numbers[at, servers], seed] for at, servers, seeds in wants for seed in seeds]
    experiment.total += len(experiment.slots)
    _open(experiment, experiment.stage + 1, len(experiment.slots))
    return True


def _next_tasks(experiment: Experiment) -> bool:
    """Open the next stage of a question or of repeats, if there is one."""
    count = experiment.cells.count()
    tasks = task_kind(experiment).next_tasks(experiment, count)
    numbers = range(count, count + len(tasks))
    ExperimentCell.objects.bulk_create([
        ExperimentCell(experiment=experiment, number=number, at=list(task), stamp=experiment.stamp) for number, task in enumerate(tasks, count)])
    if numbers:
        experiment.slots = [[number, 0] for number in numbers]
        experiment.total += len(numbers)
        _open(experiment, experiment.stage + 1, len(numbers))
    return bool(numbers)


def _open(experiment: Experiment, stage: int, slots: int) -> None:
    experiment.stage, experiment.stage_slots, experiment.stage_done, experiment.claimed = stage, slots, 0, 0
