"""Searches for a Hunt in a worker, step by step: chunks of seeds first, then the worst seed's schedule made smaller.

Each step takes about half a second, stores what it found and queues the next, so that Runs of other people
come in between. All that protects a Hunt from a worker that dies is in the database: a chunk is added to the
tally in the very transaction that stores it, and once only, whoever computes it how often.
"""

import time
import uuid
from datetime import datetime
from functools import partial

from django.conf import settings
from django.db import transaction
from django.db.models import F
from django.utils import timezone

from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.runs.scheduling import leased_work, long_steps, task_queue
from simulator.runs.access import Who
from simulator.runs.announce import announce
from simulator.runs.scheduling.leased_work import ATTEMPTS_AT_MOST, LeaseHeartbeat, Limit, chunk_size, finish_search, lease, take_step, still_active
from simulator.runs.models import UNFINISHED, Hunt, HuntChunk, State
from simulator.runs.runs.creation import create_again
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.hunt import minimization, search as hunting


def pursue(hunt_id: uuid.UUID, generation: int) -> None:
    """One step of a Hunt, and the next one queued where there is more to do."""
    sentence = N_("Time limit reached: one seed takes more than {most} s. Shorten duration_s, or raise DISTVIZ_TASK_S.")
    take_step(Hunt, hunt_id, generation, _step, task_queue.queue_hunt, Phrase(sentence, most=settings.DISTVIZ_TASK_S), begin)


def begin(hunt: Hunt) -> None:
    """Make a Hunt as it was before its first step. The row is changed, not stored."""
    hunt.chunks.all().delete()
    hunt.tally, hunt.shrinking, hunt.seed_s, hunt.claimed, hunt.attempts = hunting.nothing(), None, None, 0, 0


def _step(hunt: Hunt) -> bool:
    """Do something for `hunt`; whether this task is to be followed by another."""
    if long_steps.must_wait(hunt):
        return False
    document = parse(hunt.document)
    chunk = claim(hunt)
    if chunk is not None:
        began = time.monotonic()
        with chunk_beat(hunt, chunk).supervised() as beat:
            tally = hunting.search(document, chunk.seeds, beat, hunt.budget_events, hunt.model)
        return add(hunt, chunk, tally, time.monotonic() - began)
    if hunt.tally["done"] < hunt.seeds:
        return False  # others are at work on the last chunks
    if not hunt.tally["earliest"]:
        finish_search(hunt, State.DONE)
        return False
    return _shrink(hunt, document)


# Chunks


def claim(hunt: Hunt) -> HuntChunk | None:
    """Some seeds for this task: those of a chunk whose task is gone, else new ones; None where all are taken."""
    chunk = leased_work.claim(
        hunt, lambda: hunt.chunks.filter(tally__isnull=True), lambda: _new_chunk(hunt), lambda: hunt.seeds - hunt.claimed, _given_up)
    if chunk is not None:
        chunk.hunt = hunt
    return chunk


def _given_up(chunk: HuntChunk) -> Phrase:
    sentence = N_("The worker crashed {count} times on seeds {first} to {last}, so the hunt was aborted.")
    return Phrase(sentence, count=ATTEMPTS_AT_MOST, first=chunk.seeds[0], last=chunk.seeds[-1])


def _new_chunk(hunt: Hunt) -> HuntChunk | None:
    """The next seeds, as many as make one step; None where somebody else has just taken them."""
    count = chunk_size(hunt.seed_s, hunt.claimed, hunt.seeds - hunt.claimed)
    with transaction.atomic():
        if not Hunt.objects.filter(pk=hunt.pk, claimed=hunt.claimed).update(claimed=hunt.claimed + count):
            return None
        return HuntChunk.objects.create(hunt=hunt, number=hunt.claimed, count=count, lease_until=lease())


def add(hunt: Hunt, chunk: HuntChunk, tally: dict, seconds: float = 0.0) -> bool:
    """Store what a chunk found, in so many seconds, and add it to the Hunt's tally, unless somebody has; whether to go on.

    Of two tasks that searched the same chunk the slower one ends here.
    """
    with transaction.atomic():
        # The write comes first: it makes SQLite, too, let one task after the other through.
        if not HuntChunk.objects.filter(pk=chunk.pk, tally__isnull=True).update(tally=tally):
            return False
        found = Hunt.objects.select_for_update().filter(pk=hunt.pk, state__in=UNFINISHED).first()
        if found is None:
            return False
        whole = hunting.merged(found.tally, tally)
        Hunt.objects.filter(pk=hunt.pk).update(
            tally=whole, state=State.RUNNING, started=found.started or timezone.now(), lease_until=lease(),
            seed_s=seconds / tally["done"])
    announce(hunt.pk, whole["done"], State.RUNNING)
    if whole["events"] > hunt.budget_events and whole["done"] < hunt.seeds:
        raise Limit(State.BUDGET, Phrase(N_("Limit reached: {most:,} events."), most=hunt.budget_events))
    return True


def chunk_beat(hunt: Hunt, chunk: HuntChunk) -> LeaseHeartbeat:
    """Keeps `chunk` this task's while it is searched."""
    return LeaseHeartbeat(partial(_extend_chunk, hunt, chunk), partial(long_steps.defer_chunk, hunt, chunk))


def _extend_chunk(hunt: Hunt, chunk: HuntChunk, until: datetime) -> bool:
    still = still_active(hunt).update(lease_until=until)
    HuntChunk.objects.filter(pk=chunk.pk).update(lease_until=until)
    return bool(still)


# The worst seed


def _shrink(hunt: Hunt, document: ScenarioDocument) -> bool:
    """Try for about half a second to make the schedule smaller; whether there is more to try."""
    if not _take_turn(hunt):
        return False  # somebody else is at it
    until = time.monotonic() + leased_work.STEP_S
    worst = hunt.tally["earliest"][0]
    with turn_beat(hunt).supervised() as beat:
        shrinking = hunt.shrinking or minimization.begin(document, worst["seed"], worst["property"])
        while shrinking["state"] not in minimization.OVER:
            shrinking = minimization.step(document, shrinking, beat)
            if time.monotonic() >= until:
                break
    if shrinking["state"] in minimization.OVER:
        _keep_runs(hunt, document, shrinking)
        return False
    stored = still_active(hunt).update(
        shrinking=shrinking, lease_until=lease(), turn_until=timezone.now(), attempts=0)
    announce(hunt.pk, hunt.tally["done"], State.RUNNING)
    return bool(stored)


def turn_beat(hunt: Hunt) -> LeaseHeartbeat:
    """Keeps the turn at the worst seed this task's while a schedule is tried."""
    return LeaseHeartbeat(partial(_extend_turn, hunt), partial(long_steps.defer_turn, hunt))


def _extend_turn(hunt: Hunt, until: datetime) -> bool:
    return bool(still_active(hunt).update(lease_until=until, turn_until=until))


def _take_turn(hunt: Hunt) -> bool:
    """Make this step this task's, unless it is another's; Limit where it has killed its workers before."""
    now = timezone.now()
    turn = still_active(hunt).filter(turn_until__lte=now)
    if not turn.update(turn_until=lease(), lease_until=lease(), attempts=F("attempts") + 1):
        return False
    hunt.refresh_from_db()
    if hunt.attempts > ATTEMPTS_AT_MOST:
        sentence = N_("The search is complete, but the worker crashed {count} times while shrinking the fault schedule.")
        raise Limit(State.DONE, Phrase(sentence, count=ATTEMPTS_AT_MOST))
    return True


def _keep_runs(hunt: Hunt, document: ScenarioDocument, shrinking: dict) -> None:
    """The Hunt is done: with a Run of the worst seed as it was, and one of the minimal schedule."""
    who = Who(hunt.owner, hunt.session_key, bool(hunt.session_key))
    with transaction.atomic():
        if not still_active(hunt).update(shrinking=shrinking, state=State.DONE, finished=timezone.now()):
            return
        facts = {"visibility": hunt.visibility, "scenario": hunt.scenario}
        worst = create_again(document, who, shrinking["seed"], id=_name(hunt, "worst"), **facts)
        runs = {"worst_run": worst}
        if shrinking["breach"]:
            small = minimization.scheduled(document, shrinking)
            runs["shrunk_run"] = create_again(small, who, shrinking["seed"], id=_name(hunt, "shrunk"), **facts)
        Hunt.objects.filter(pk=hunt.pk).update(**runs)
    announce(hunt.pk, hunt.tally["done"], State.DONE)


def _name(hunt: Hunt, what: str) -> uuid.UUID:
    return uuid.uuid5(hunt.pk, what)
