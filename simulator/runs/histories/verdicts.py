"""Judges Histories: of a file that somebody brings, or of what the clients of a Run saw."""

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING
from uuid import UUID

from simulator.engine.system import system_named
from simulator.engine.words import N_
from simulator.judges.consistency.anomalies import anomalies
from simulator.judges.consistency.history import History, of_rows
from simulator.judges.consistency.judging import STEPS, judge
from simulator.judges.consistency.objects.judging import for_anomaly_counts
from simulator.judges.consistency.objects.kind import LOG, recognised
from simulator.judges.consistency.reading import Read
from simulator.judges.consistency.verdict import MODELS, TITLES, Verdict
from simulator.judges.delivery import judging as records
from simulator.runs import Mistake, Phrase
from simulator.runs.histories.uploads import NO_HINTS, UploadedHistory, Hints, histories
from simulator.runs.histories.files import Text, texts
from simulator.runs.histories.isolation import LEVELS, levels
from simulator.runs.histories.overall import overall
from simulator.runs.histories.sentences import sentence
from simulator.runs.deduplication.single_flight import SingleFlight

if TYPE_CHECKING:  # jobs and models are imported where they are used, so that a file can be checked without setting up Django
    from simulator.runs.models import Run

HISTORIES_AT_MOST = 100
OPERATIONS_AT_MOST = 20_000
"""Of all histories of one file that is judged while somebody waits."""
KEPT = 16
"""Verdicts of Runs that a process keeps."""

_kept = SingleFlight(KEPT)


def judge_text(text: str, models: Sequence[str] = (), said: Hints = NO_HINTS) -> list[dict]:
    """Each history of a text as JSON: `operations`, `faults`, and what `judgement` says. Mistake where it is none, or too much."""
    from simulator.runs.jobs import web_jobs

    return web_jobs.call(_judge_text, text, models, said)


def judge_file(content: bytes, models: Sequence[str] = (), said: Hints = NO_HINTS) -> list[dict]:
    """The same of a file as somebody brings it, packed or not."""
    from simulator.runs.jobs import web_jobs

    return web_jobs.call(_judge_file, content, models, said)


def _judge_text(text: str, models: Sequence[str], said: Hints) -> list[dict]:
    return _judge(histories_in(text, said), models)


def _judge_file(content: bytes, models: Sequence[str], said: Hints) -> list[dict]:
    return _judge(histories(texts(content), said), models)


def _judge(found: list[UploadedHistory], models: Sequence[str]) -> list[dict]:
    if len(found) > HISTORIES_AT_MOST:
        raise Mistake("history", Phrase(N_("Too many histories to check at once: {count:,} (the limit is {most:,})."), count=len(found), most=HISTORIES_AT_MOST), status=413)
    count = sum(len(one.history.operations) for one in found)
    if count > OPERATIONS_AT_MOST:
        template = N_("Too many operations to check here: {count:,} (the limit is {most:,}). Use manage.py judge for larger histories.")
        raise Mistake("history", Phrase(template, count=count, most=OPERATIONS_AT_MOST), status=413)
    return [shown(one) | judgement(one, models, len(found)) for one in found]


def judgement(one: Read, models: Sequence[str] = (), share: int = 1) -> dict:
    """What the models say that are asked for, or all that fit: isolation levels fit transactions, promises of delivery a log, the others single operations.

    As `judged`, with "isolation" beside it: what went wrong between transactions, None where there are none. share: among
    how many histories the time for judging is divided.
    """
    if (one.history.kind or recognised(one.history.operations)) == LOG:
        return delivered(one.history, [promise for promise in records.GUARANTEES if not models or promise in models])
    single = not one.transactional or all(operation.f != "txn" for operation in one.history.operations)
    asked = [model for model in MODELS if (model in models if models else single)]
    isolated = [model for model in LEVELS if (model in models if models else one.transactional)]
    found = judged(one.history, asked, STEPS // share) | {"isolation": None}
    if isolated:
        of_levels = levels(one.history, isolated, share)
        found |= {"verdicts": found["verdicts"] + of_levels["verdicts"], "isolation": of_levels["isolation"]}
    return _with_overall(found)


def _with_overall(found: dict) -> dict:
    return found | {"verdict": overall({row["model"]: row["verdict"] for row in found["verdicts"]})}


def delivered(history: History, promises: Sequence[str]) -> dict:
    """What the judges of a log say, in the same shape."""
    rows = [_row(verdict, records.TITLES) for verdict in records.judge(history, promises)]
    return _with_overall({"verdicts": rows, "anomalies": {"stale": [], **records.affected_sends(history)}, "isolation": None})


def histories_in(text: str, said: Hints = NO_HINTS) -> list[UploadedHistory]:
    """The histories of a text; Mistake with one sentence and the line where it holds none."""
    return histories([Text("", text)], said)


def shown(one: UploadedHistory) -> dict:
    """A history that was read, as JSON."""
    return {"name": one.name, "expected": one.expected, "object": one.kind, "initial": one.history.initial, "guessed": one.guessed, "operations": [operation.row() for operation in one.history.operations],
            "faults": list(one.history.faults), "timed": one.history.timed}


def judged(history: History, models: Sequence[str] = MODELS, steps: int = STEPS) -> dict:
    """{"verdicts": rows, strongest model first, with `title` and `sentence` as Phrases, "anomalies": {kind: ids}}."""
    rows = [_row(verdict, TITLES) for verdict in judge(history, models, steps)]
    return {"verdicts": rows, "anomalies": anomalies(for_anomaly_counts(history))}


def _row(verdict: Verdict, titles: dict[str, str]) -> dict:
    row = verdict.row()
    text = sentence(row.pop("template"), row.pop("values"))
    return {"model": row["model"], "title": Phrase(titles[row["model"]]), "verdict": row["verdict"], "sentence": text} | row


def verdicts(run: "Run") -> dict:
    """What every model says to what the clients of a Run saw; Mistake where it is not done, or has no clients' history."""
    from simulator.runs.jobs import web_jobs
    from simulator.runs.models import State

    facts = system_named(run.document["system"])
    if facts.unjudged:
        raise Mistake("run", facts.unjudged, status=409)
    if facts.kernel != "actors":
        raise Mistake("run", N_("This run has no client history: it records requests, not read and write operations."), status=409)
    if run.state != State.DONE:
        raise Mistake("run", N_("The history can be checked once the run has finished."), status=409)
    return web_jobs.shared(_kept, run.pk, _verdicts, run.pk)


def prepare(run: "Run") -> History:
    """What the clients of a Run saw, as its stored Segments tell, whatever engine computed them."""
    from simulator.runs.runs.presentation import operations

    return of_rows(operations(run))


def _verdicts(run_id: UUID) -> dict:
    from simulator.runs.models import Run
    from simulator.runs.runs.presentation import operations

    run = Run.objects.get(pk=run_id)
    return verdicts_of(run, lambda: operations(run))


def verdicts_of(run: "Run", operations: Callable[[], list[dict]]) -> dict:
    """`verdicts` for a finished run, which need not be stored. A program is held to its workload's checks, not to every model."""
    if not system_named(run.document["system"]).replays_program:
        return verdicts_on(of_rows(operations()))
    from simulator.runs.program_runs.verdicts import program_verdicts

    return program_verdicts(run.document["config"]["workload"], run.summary, operations)


def verdicts_on(history: History) -> dict:
    """`verdicts` for the history of a run's clients."""
    return judgement(Read("", history, transactional=any(one.f == "txn" for one in history.operations)))
