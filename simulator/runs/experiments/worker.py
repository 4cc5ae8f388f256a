"""Conducts an Experiment in a worker, step by step: some slots (replications and pilots), what they measured stored, the next step queued.

Each step is about half a second of computing, so that Runs of other people come in between. What a step measured is added to its
Cells in the very transaction that marks its chunk as done, and only by the task that claimed the chunk last: a worker
that dies costs time, a message that is delivered twice adds nothing twice. Records are kept by seed and latencies
add up exactly, so the answer is the same bytes whoever computes what in which order.
"""

import time
import uuid
from datetime import datetime
from functools import partial

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from simulator.engine.runtime.compiled import expect_runs
from simulator.engine.words import N_
from simulator.judges.tail import NOTHING, Tail
from simulator.runs import Phrase
from simulator.runs.scheduling import leased_work, long_steps, task_queue
from simulator.runs.announce import announce
from simulator.runs.experiments import stages
from simulator.runs.experiments.task_kinds import task_kind
from simulator.studies.experiment.tasks import SlotResults
from simulator.runs.scheduling.leased_work import ATTEMPTS_AT_MOST, LeaseHeartbeat, Limit, chunk_size, lease, take_step, still_active
from simulator.runs.models import UNFINISHED, Experiment, ExperimentCell, ExperimentChunk, State
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.scheduling.task_queue import CHAINS
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.experiment.plan import cell_document

OVERRUN = 2
"""A step that needs so many times the work that it should leaves the rest of its chunk to others."""

LONGEST_S = 2.0
"""The same of one that takes so long by the clock, as others use the processor too."""

LEAST_SHARE = 8
"""The last slots of a stage are shared, but no chunk is smaller than a step by more than that: each costs as much as some replications."""


def conduct(experiment_id: uuid.UUID, generation: int) -> None:
    """One step of an Experiment, and the next one queued where there is more to do."""
    sentence = N_("Time limit reached: one replication takes more than {most} s. Shorten duration_s, or raise DISTVIZ_TASK_S.")
    take_step(Experiment, experiment_id, generation, _step, task_queue.queue_experiment, Phrase(sentence, most=settings.DISTVIZ_TASK_S),
              stages.begin_anew)


def _step(experiment: Experiment) -> int:
    """Do something for `experiment`; how many tasks are to follow this one."""
    chunk = None if long_steps.must_wait(experiment) else claim(experiment)
    if chunk is None:
        return 0  # others are at work on the last chunks of this stage; whoever ends it queues new chains
    began = time.thread_time()
    with chunk_beat(experiment, chunk).supervised() as beat, expect_runs((experiment.total - experiment.done) / CHAINS):
        played = play(experiment, chunk, beat)
    return add(experiment, chunk, played, time.thread_time() - began)


# Chunks


def claim(experiment: Experiment) -> ExperimentChunk | None:
    """Some slots for this task: those of a chunk whose task is gone, else new ones; None where all are taken."""
    return leased_work.claim(
        experiment, lambda: experiment.chunks.filter(stage=experiment.stage, done=False), lambda: _new_chunk(experiment),
        lambda: experiment.stage_slots - experiment.claimed, lambda chunk: _given_up(experiment, chunk))


def _given_up(experiment: Experiment, chunk: ExperimentChunk) -> Phrase:
    sentence = N_("The experiment was aborted because the worker crashed on configuration {cell} (crashes: {count}).")
    return Phrase(sentence, count=ATTEMPTS_AT_MOST, cell=stages.slot(experiment, chunk.number)[0])


def _new_chunk(experiment: Experiment) -> ExperimentChunk | None:
    """The next slots, as many as make one step; None where somebody else has just taken them."""
    left = experiment.stage_slots - experiment.claimed
    fair = -(-left // CHAINS)  # the last ones are shared, so that nobody waits for one task
    fitting = chunk_size(experiment.slot_s, experiment.done, left)
    count = min(fitting, max(fair, fitting // LEAST_SHARE))
    with transaction.atomic():
        ours = Experiment.objects.filter(pk=experiment.pk, stage=experiment.stage, claimed=experiment.claimed, state__in=UNFINISHED)
        if not ours.update(claimed=experiment.claimed + count):
            return None
        return ExperimentChunk.objects.create(
            experiment=experiment, stage=experiment.stage, number=experiment.claimed, count=count, lease_until=lease())


class Played(SlotResults):
    """What the slots of a chunk measured, by Cell; `count` of them, from the first on."""

    def __init__(self):
        super().__init__()
        self.count = 0
        self.documents: dict[int, ScenarioDocument] = {}


def play(experiment: Experiment, chunk: ExperimentChunk, beat) -> Played:
    """Play the slots of `chunk`, or as many of them as fit into OVERRUN steps."""
    work_until, until = time.thread_time() + OVERRUN * leased_work.STEP_S, time.monotonic() + LONGEST_S
    slots = [stages.slot(experiment, chunk.number + place) for place in range(chunk.count)]
    rows = {row.number: row for row in experiment.cells.filter(number__in={number for number, _seed in slots}).defer("records", "tail", "facts")}
    played, tasks = Played(), task_kind(experiment)
    made = played.documents = {} if tasks else _documents_of(experiment, rows)
    for number, seed in slots:
        if tasks:
            played.take(number, tasks.perform(experiment, rows[number], beat), Tail(NOTHING))
        else:
            played.run(experiment.plan, rows[number], made[number], seed, inputs_of(made[number], experiment), beat)
        played.count += 1
        if time.thread_time() > work_until or time.monotonic() > until:
            break
    return played


_latest: dict[uuid.UUID, dict[tuple[tuple[int, ...], int | None], ScenarioDocument]] = {}
"""The Scenarios of the Cells that this process has come across, of the latest Experiment alone: each Cell comes up three times."""


def _documents_of(experiment: Experiment, rows: dict[int, ExperimentCell]) -> dict[int, ScenarioDocument]:
    """The Scenario of each of these Cells, by their numbers."""
    if experiment.pk not in _latest:
        _latest.clear()
    known = _latest.setdefault(experiment.pk, {})
    places = {number: (tuple(row.at), row.servers) for number, row in rows.items()}
    new = {place for place in places.values() if place not in known}
    if new:
        document = parse(experiment.document)
        known.update({place: cell_document(document, experiment.plan, *place) for place in new})
    return {number: known[place] for number, place in places.items()}


def add(experiment: Experiment, chunk: ExperimentChunk, played: Played, seconds: float = 0.0) -> int:
    """Store what a chunk measured, in so many seconds of computing, unless it is somebody else's by now; how many tasks are to follow this one."""
    with transaction.atomic():
        # The write comes first: it makes SQLite, too, let one task after the other through.
        ours = ExperimentChunk.objects.filter(pk=chunk.pk, done=False, attempts=chunk.attempts)
        if not ours.update(done=True, count=played.count):
            return 0
        # What is asked for is long, and stays as it is: it is neither read nor written here.
        row = Experiment.objects.select_for_update().defer("document", "plan").filter(pk=experiment.pk, state__in=UNFINISHED).first()
        if row is None:
            return 0
        _leave_rest(chunk, played.count)
        row.stamp, row.done, row.stage_done = row.stamp + 1, row.done + played.count, row.stage_done + played.count
        for record in (record for records in played.records.values() for record in records):
            row.events, row.requests = row.events + record["events"], row.requests + record.get("sent", 0)
        _add_to_cells(row, played, experiment.plan["seeds"])
        row.state, row.started, row.lease_until = State.RUNNING, row.started or timezone.now(), lease()
        row.slot_s = seconds / played.count
        opened = row.stage_done == row.stage_slots and stages.advance(row)
        row.save()
    announce(row.pk, row.done, row.state)
    if row.events > row.budget_events and row.unfinished:
        raise Limit(State.BUDGET, Phrase(N_("Limit reached: {most:,} events."), most=row.budget_events))
    return CHAINS if opened else int(row.unfinished)


def _leave_rest(chunk: ExperimentChunk, count: int) -> None:
    """The slots of `chunk` after its first `count` are a chunk of their own, free to be taken."""
    if count < chunk.count:
        ExperimentChunk.objects.create(experiment_id=chunk.experiment_id, stage=chunk.stage, number=chunk.number + count,
                                       count=chunk.count - count, attempts=0, lease_until=timezone.now())


def _add_to_cells(experiment: Experiment, played: Played, seeds: int) -> None:
    """seeds: how many a Cell will have. Its latencies are compressed once all of them are there."""
    rows = list(experiment.cells.filter(number__in={*played.pilots, *played.records}))
    for row in rows:
        row.stamp = experiment.stamp
        played.add_to(row, played.documents.get(row.number), seeds)  # the tasks of a question have no document
    stages.store(rows, ["stamp", "pilot_ns", *(["records", "tail", "facts"] if played.records else [])])


def chunk_beat(experiment: Experiment, chunk: ExperimentChunk) -> LeaseHeartbeat:
    """Keeps `chunk` this task's while it is computed; a chunk that somebody else has claimed is let go."""
    return LeaseHeartbeat(partial(_extend, experiment, chunk), partial(long_steps.defer_chunk, experiment, chunk))


def _extend(experiment: Experiment, chunk: ExperimentChunk, until: datetime) -> bool:
    ours = ExperimentChunk.objects.filter(pk=chunk.pk, done=False, attempts=chunk.attempts)
    return bool(still_active(experiment).update(lease_until=until) and ours.update(lease_until=until))
