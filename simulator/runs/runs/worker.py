"""Computes a Run in a worker: from the first Segment that is missing to the end, or to a limit.

A Run is deterministic, so doing part of it twice stores the same bytes: a conflict is success. All that
protects a Run from a worker that dies is in the database; all that is lost is time. Who follows the Run
(sharing.py) is told whatever is stored of it.
"""

import time
from collections.abc import Callable, Mapping
from datetime import datetime
from functools import partial
from uuid import UUID

from django.conf import settings
from django.db import IntegrityError, transaction
from django.db.models import Q, QuerySet
from django.db.models.functions import Greatest
from django.utils import timezone

from simulator.engine.action import Action
from simulator.engine.system import system_named
from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.scenarios.proxy_names import drop_names
from simulator.stage import codec
from simulator.runs.announce import announce
from simulator.runs.jobs import notes
from simulator.runs.scheduling.leased_work import LeaseHeartbeat, Limit, WorkCancelled, ending_on_error, lease
from simulator.runs.scheduling.task_queue import OTHER_SEGMENTS, RESULTS
from simulator.runs.models import Run, Segment, State
from simulator.custom_systems.folder import engine_of, check_loadable
from simulator.runs.program_runs import storage as program_storage
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.runs import long_runs
from simulator.runs.runs.identity import reuse_key, trace_key
from simulator.runs.runs.lineage import joined, part
from simulator.runs.runs.preemption import Turn
from simulator.runs.runs.recompute import renew
from simulator.runs.runs.requeue import preempt
from simulator.runs.runs.sharing import advance, borrow, end, followers, release, summary_for, share
from simulator.scenarios.mistake import kept
from simulator.runs.privacy.private_sources import recording_keys
from simulator.advice.simulation_advice import advice_for
from simulator.inputs.simulation_inputs import LOAD_BALANCER, Inputs
from simulator.stage.run_json import CHANGE
from simulator.stage.run_reports import TIMELINE
from simulator.stage.summary import stage_summary
from simulator.scenarios import play
from simulator.scenarios.action_effect import measure_effect
from simulator.scenarios.stored_documents import parse_stored


ATTEMPTS_AT_MOST = 10
"""Starts without a new Segment, after which a Run is believed to kill its workers."""

MEASURED_AT_MOST = {"traffic": 20_000_000, "actors": 1_000_000}
"""Events of a Branch that is played twice more, to see what its Action changed."""

BATCH_S = 0.05
BATCH_GROWTH = 8
"""The time between batches doubles up to this factor: the viewer is ahead by then, and each batch costs every web server a query."""

EARLY_BATCHES = 20
"""These many of a Run that is no Branch are stored without that growth. After an edit, the status line needs all up to the cursor."""

BATCH_BYTES = 8 * 1024 * 1024


def execute(run_id: UUID, runner: str, alone: bool = True) -> None:
    """Compute what is missing of a Run and say how it ended. `runner` is the name of this task.

    alone: False where Runs that ask for the same share what is computed.
    """
    run = None if long_runs.must_wait(run_id) else take(run_id, runner, alone)
    if run is not None:
        with ending_on_error(run, partial(_stop, run), _time_is_up()):
            _compute(run)


def take(run_id: UUID, runner: str, alone: bool = True) -> Run | None:
    """Make the Run this task's; None where it is finished, gone, or somebody is at work on it, or on the same (unless `alone`)."""
    now = timezone.now()
    free = Q(state=State.QUEUED) | Q(state=State.RUNNING) & (Q(lease_until__lt=now) | Q(runner=runner))
    with transaction.atomic():
        run = Run.objects.select_for_update().filter(free, pk=run_id).first()
        if run is None:
            return None
        if run.engine_version != engine_of(run.document):
            release(run)
            renew(run)
        shown = not _begun(run, runner, alone)
    if shown:
        announce(run.pk, run.segment_count, run.state)
        return None
    if run.attempts > ATTEMPTS_AT_MOST:
        sentence = N_("The worker crashed {count} times without making progress, so the run was aborted.")
        _finish(run, State.FAILED, error=kept(Phrase(sentence, count=run.attempts - 1)))
        return None
    return run


def _begun(run: Run, runner: str, alone: bool) -> bool:
    """Whether `run` is computed by this task from now on; otherwise it shows what another Run has of the same."""
    if not alone and _shared(run):
        return False
    run.trace_key, run.follows = None if alone else reuse_key(run, trace_key(run)), None
    run.lineage = joined(part(run.lineage, 0, run.segment_count), [[run.segment_count, str(run.pk)]])
    run.state, run.runner, run.lease_until, run.attempts = State.RUNNING, runner, lease(), run.attempts + 1
    run.started = run.started or timezone.now()
    try:
        with transaction.atomic():
            run.save()
    except IntegrityError:  # somebody is at work on the same, perhaps since this very moment
        if _shared(run):
            return False
        run.trace_key = None
        run.save()
    followers(run).update(state=State.RUNNING, lease_until=run.lease_until)
    return True


def _shared(run: Run) -> bool:
    if not share(run):
        return False
    run.save()
    borrow(run)
    release(run)  # nobody would update the followers of a follower
    return True


def _compute(run: Run) -> None:
    store = Store(run)
    with store.keep_lease.supervised():
        finish = _computed(run, store)
    finish()


def _computed(run: Run, store: "Store") -> Callable[[], None]:
    """Compute and store the Segments; what is returned records how the Run ended."""
    until = time.monotonic() + settings.DISTVIZ_TASK_S
    turn = Turn(run)
    playing = prepare(run)
    playing.batched = True
    store.keep_lease()
    try:
        for segment in playing.segments(store.count, store.lived):
            store.add(segment)
            if segment.until_ns < playing.now_ns:
                continue  # a Run stops only where its Segments have caught up with its summary
            _check_limits(run, store, playing, until)
            if playing.now_ns < run.duration_ns and turn.ends_after(store.batches, store.count):
                store.flush()
                return partial(preempt, run, OTHER_SEGMENTS)
        store.flush()
    except Limit as limit:
        store.flush()
        advice = advice_for(_inputs(run), playing).stored() | {TIMELINE: playing.timeline()}
        return partial(_finish, run, limit.state, summary=summary_for(run, playing.summary() | advice), error=kept(limit.sentence))
    if _has_effect(run, playing) and turn.ends_before_effect(store.batches):
        return partial(preempt, run, RESULTS)
    summary = summary_for(run, stage_summary(_inputs(run), playing, playing.summary()))
    done = partial(_finish, run, State.DONE, digest=playing.digest(), older=_judged(run.older, playing))
    notes.on_limit(partial(_without_change, partial(done, summary=summary)), _time_is_up())
    return partial(done, summary=summary | _predicted(run, playing) | acted(run, playing, store, until))


def _without_change(done: Callable[[], None], _limit: Phrase) -> None:
    """A limit that is reached during a prediction, or while a Branch's change is measured, costs only that."""
    done()


def _stop(run: Run, state: State, sentence: Phrase) -> None:
    _finish(run, state, error=kept(sentence))


def _judged(older: dict | None, playing: play.Playing) -> dict | None:
    """Run.older, with whether the Trace is the one that it tells of."""
    if older is None or older["digest"] is None:
        return older
    return older | {"same": playing.digest_of(older["engine_version"], older["config"]) == older["digest"]}


def prepare(run: Run) -> play.Playing:
    """An execution of `run` from its beginning, set up."""
    check_loadable(run.document)
    document = parse_stored(drop_names(run.document))
    inputs = program_storage.stored(run) if document.facts.replays_program else inputs_of(document, run)
    playing = play.prepare(document, run.seed, [Action(**action) for action in run.journal], inputs)
    if run.engine_version != engine_of(run.document) or (run.older and run.older["digest"]):
        playing.spell_as_before()
    return playing


def _inputs(run: Run, recordings: Mapping | None = None) -> Inputs:
    """Without `recordings`, the advice has no prediction, and needs no further simulation."""
    return Inputs(parse_stored(drop_names(run.document)), recordings or {}, [Action(**action) for action in run.journal], run.seed)


def _predicted(run: Run, playing: play.Playing) -> dict:
    """The advice with a prediction, which replays a fitted log several times. Empty where there is none, as after further actions."""
    if run.document["system"] != LOAD_BALANCER or run.journal or not recording_keys(run):
        return {}
    return advice_for(_inputs(run, inputs_of(parse_stored(run.document), run)), playing).stored()


def _has_effect(run: Run, playing: play.Playing) -> bool:
    """Whether `run` is a Branch that is small enough to measure what its Action changed."""
    return run.branch_at_ns is not None and bool(run.journal) and playing.events <= MEASURED_AT_MOST[system_named(run.document["system"]).kernel]


def acted(run: Run, playing: play.Playing, store: "Store", until: float) -> dict:
    """{"change": what the Action of a Branch changed, see scenarios/action_effect.py}; nothing where that would take too long."""
    if not _has_effect(run, playing):
        return {}

    def lived() -> None:
        store.keep_lease()
        if time.monotonic() > until:
            raise Limit(State.DONE, _time_is_up())

    document = parse_stored(drop_names(run.document))
    try:
        found = measure_effect(document, run.seed, [Action(**action) for action in run.journal], inputs_of(document, run), lived)
    except Limit:
        return {}
    return {CHANGE: found} if found else {}


def _check_limits(run: Run, store: "Store", playing, until: float) -> None:
    if playing.now_ns >= run.duration_ns:
        return  # at the end a limit stops nothing
    if playing.events > run.budget_events:
        raise Limit(State.BUDGET, Phrase(N_("Limit reached: {most:,} events."), most=run.budget_events))
    if store.bytes > run.budget_bytes:
        raise Limit(State.BUDGET, Phrase(N_("Trace size limit reached: {most:,} bytes."), most=run.budget_bytes))
    if time.monotonic() > until:
        raise Limit(State.BUDGET, _time_is_up())


def _time_is_up() -> Phrase:
    sentence = N_("Time limit reached after {most} s. Use a smaller or shorter scenario, or raise DISTVIZ_TASK_S.")
    return Phrase(sentence, most=settings.DISTVIZ_TASK_S)


class Store:
    """Stores Segments in order: the first ones at once, later ones in batches, each batch whole or not at all."""

    def __init__(self, run: Run):
        self.run = run
        self.count = run.segment_count
        self.bytes = run.trace_bytes
        self.batches = 0
        self._bare = Run(pk=run.pk, runner=run.runner)  # pickled with each Segment, so without the document
        self._batch: list[Segment] = []
        self._batch_bytes = 0
        self._flushed = float("-inf")
        self.keep_lease = LeaseHeartbeat(partial(_extend, run), partial(long_runs.defer, run))

    def add(self, segment) -> None:
        """Take a Segment of the engine; store it now or with the next."""
        payload = codec.pack(segment)
        self._batch.append(Segment(run_id=self.run.pk, number=segment.number, from_ns=segment.from_ns,
                                   until_ns=segment.until_ns, payload=payload))
        self._batch_bytes += len(payload)
        early = EARLY_BATCHES if self.run.branch_at_ns is None else 1
        if time.monotonic() - self._flushed > BATCH_S * min(2 ** max(self.batches - early, 0), BATCH_GROWTH) or self._batch_bytes > BATCH_BYTES:
            self.flush()
        else:
            notes.unsaved(partial(_store, self._bare, self._batch[-1:], self.bytes + self._batch_bytes))

    def lived(self) -> None:
        """Called after each sample: viewers need not wait for the end of a long Segment to get the ones before it."""
        self.keep_lease()
        if self._batch and time.monotonic() - self._flushed > 10 * BATCH_S:
            self.flush()

    def flush(self) -> None:
        """Store what is waiting, extend the lease and announce. Unwanted where the Run is no longer ours."""
        if not self._batch:
            return
        _store(self.run, self._batch, self.bytes + self._batch_bytes)
        notes.unsaved(None)
        self.batches += 1
        self.count, self.bytes = self._batch[-1].number + 1, self.bytes + self._batch_bytes
        self._batch, self._batch_bytes, self._flushed = [], 0, time.monotonic()


def _store(run: Run, batch: list[Segment], trace_bytes: int) -> None:
    last = batch[-1]
    with transaction.atomic():
        # Greatest: a task that was delivered twice may be behind its twin.
        if not _ours(run).update(
                segment_count=Greatest("segment_count", last.number + 1), progress_ns=Greatest("progress_ns", last.until_ns),
                lease_until=lease(), attempts=0, trace_bytes=Greatest("trace_bytes", trace_bytes)):
            raise WorkCancelled
        Segment.objects.bulk_create(batch, ignore_conflicts=True)
        others = advance(run, segment_count=Greatest("segment_count", last.number + 1), lease_until=lease(), attempts=0,
                         progress_ns=Greatest("progress_ns", last.until_ns), trace_bytes=trace_bytes)
    for key in (run.pk, *others):
        announce(key, last.number + 1, State.RUNNING)


def _extend(run: Run, until: datetime) -> bool:
    followers(run).update(lease_until=until)
    return bool(_ours(run).update(lease_until=until))


def _ours(run: Run) -> QuerySet:
    """The row of `run`, as long as this task computes it."""
    return Run.objects.filter(pk=run.pk, state=State.RUNNING, runner=run.runner)


def _finish(run: Run, state: State, **facts) -> None:
    """Say how `run` ended, and with it those that follow it."""
    with transaction.atomic():
        if not _ours(run).update(state=state, finished=timezone.now(), **facts):
            return
        others = end(run, state, {name: value for name, value in facts.items() if name != "older"})
    count = Run.objects.values_list("segment_count", flat=True).get(pk=run.pk)
    for key in (run.pk, *others):
        announce(key, count, state)
