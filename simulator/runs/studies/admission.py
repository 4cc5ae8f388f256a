"""What holds for every new study: who may start one, how many at a time, and that one run fits. It also cancels them."""

from collections.abc import Callable, Mapping
from dataclasses import asdict
from typing import cast

from django.db import IntegrityError, transaction

from simulator.custom_systems.folder import check_loadable, engine_of
from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who, needs_change, needs_create
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.disk.space import needs_space
from simulator.runs.models import UNFINISHED, Hunt, State, StudyRow
from simulator.runs.recordings.storage import inputs_for
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.admission import check_duration, needs_to_fit
from simulator.runs.scheduling.leased_work import finish_study, lease
from simulator.runs.studies import stages
from simulator.runs.studies.stores.opening import StoredInputs, open_store
from simulator.runs.studies.stores.store import RowT
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.study import Inputs

EVENTS_A_REQUEST = 20
"""An experiment is stopped once each expected request has become this many events, retries included."""

Fields = Mapping[str, object]


def admit(model: type[RowT], who: Who, attempt: Attempt | None, plan: Callable[[], Fields]) -> RowT:
    """A new row, queued, or the one that an earlier request with the same idempotency key created.

    plan: checks the request, and returns the fields of the row that depend on it.
    """
    needs_create(who)
    if attempt and (earlier := attempt.earlier(model.objects)):
        return cast(RowT, earlier)
    row = model(**plan(), **who.marks(), **(asdict(attempt) if attempt else {}))
    row.engine_version, row.lease_until = engine_of(row.document), lease()
    store = open_store(row)
    store.study.inputs = StoredInputs(row)
    try:
        with transaction.atomic():
            _check_room(model, who)
            row.save(force_insert=True)
            stages.begin(store)
            row.save()
            transaction.on_commit(lambda: task_queue.queue_steps(row, row.generation, task_queue.count_chains(row)))
    except IntegrityError:  # the same request came twice at once
        if attempt and (earlier := attempt.earlier(model.objects)):
            return cast(RowT, earlier)
        raise
    return row


def cancel_study(row: StudyRow, who: Who) -> None:
    """Stop computing, and keep the results so far. It has no effect on a finished study."""
    needs_change(who, row)
    finish_study(row, State.CANCELLED)
    row.refresh_from_db()  # it may have ended meanwhile


def allow_events(requests: float) -> int:
    """The `budget_events` of an experiment that expects so many requests."""
    return round(EVENTS_A_REQUEST * max(requests, 1e6))


def check_runnable(document: ScenarioDocument, who: Who) -> Inputs:
    """The recordings of `document`. Raises Mistake unless `who` may run it, and one run fits this installation."""
    check_loadable(document.document())
    check_duration(document, who)
    return load_fitting_inputs(who, document)


def load_fitting_inputs(who: Who, document: ScenarioDocument) -> Inputs:
    """The recordings of `document`. Raises Mistake if `who` may not use them, or one run does not fit."""
    inputs = inputs_for(document, who)
    needs_to_fit(document, inputs, varied=True)
    return inputs


def _check_room(model: type[StudyRow], who: Who) -> None:
    """Raises Mistake if the disk is full (507), or `who` has too many unfinished studies of this model (429)."""
    needs_space()
    if model is Hunt:
        most = who.budget.concurrent_hunts
        sentence = N_("You have reached the limit on concurrent hunts ({most}). Wait for one to finish, or cancel one.")
    else:
        most = who.budget.concurrent_experiments
        sentence = N_("You have reached your limit of concurrent experiments ({most}). Wait for one to finish, or cancel one.")
    marks = {"owner": who.user} if who.signed_in else who.marks()
    if model.objects.filter(state__in=UNFINISHED, **marks).count() >= most:
        raise Mistake(model._meta.model_name, Phrase(sentence, most=most), status=429)
