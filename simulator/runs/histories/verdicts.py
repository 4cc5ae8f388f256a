"""Checks an uploaded history or that of a stored run, in a job and within the server's limits."""

from collections.abc import Sequence
from uuid import UUID

from simulator.engine.words import N_
from simulator.histories.files import texts
from simulator.histories.uploads import NO_HINTS, Hints, Text, histories
from simulator.histories.verdicts import checked, require_history, verdicts_of
from simulator.runs import Mistake, Phrase
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run
from simulator.runs.runs.presentation import operations
from simulator.studies.single_flight import SingleFlight

JsonObject = dict[str, object]

HISTORIES_AT_MOST = 100
OPERATIONS_AT_MOST = 20_000
"""For all histories of one upload together."""
KEPT = 16
"""The number of runs whose verdicts a process caches."""

_kept: SingleFlight[UUID, JsonObject] = SingleFlight(KEPT)


def judge_text(text: str, models: Sequence[str] = (), said: Hints = NO_HINTS) -> list[JsonObject]:
    """Each history in `text` as JSON, with its verdicts. Raises Mistake if there is none, or if they are too large."""
    return web_jobs.call(_judge, [Text("", text)], models, said)


def judge_file(content: bytes, models: Sequence[str] = (), said: Hints = NO_HINTS) -> list[JsonObject]:
    """The same for a file, which may be an archive."""
    return web_jobs.call(_judge_file, content, models, said)


def _judge_file(content: bytes, models: Sequence[str], said: Hints) -> list[JsonObject]:
    return _judge(texts(content), models, said)


def _judge(uploaded: list[Text], models: Sequence[str], said: Hints) -> list[JsonObject]:
    found = histories(uploaded, said)
    if len(found) > HISTORIES_AT_MOST:
        template = N_("Too many histories to check at once: {count:,} (the limit is {most:,}).")
        raise Mistake("history", Phrase(template, count=len(found), most=HISTORIES_AT_MOST), status=413)
    count = sum(len(parsed.history.operations) for parsed in found)
    if count > OPERATIONS_AT_MOST:
        template = N_("Too many operations to check here: {count:,} (the limit is {most:,}). Use distviz judge for larger histories.")
        raise Mistake("history", Phrase(template, count=count, most=OPERATIONS_AT_MOST), status=413)
    return [checked(parsed, models, len(found)) for parsed in found]


def verdicts(run: Run) -> JsonObject:
    """What the checkers say about the history of `run`. Raises Mistake if it is unfinished or has no history."""
    require_history(run)
    return web_jobs.shared(_kept, run.pk, _verdicts, run.pk)


def has_cached_verdicts(run_id: UUID) -> bool:
    """Whether this process has the verdicts of that run, or is computing them."""
    return run_id in _kept


def _verdicts(run_id: UUID) -> JsonObject:
    run = Run.objects.get(pk=run_id)
    return verdicts_of(run, lambda: operations(run))
