"""Judges Histories: of a file that somebody brings, or of what the clients of a Run saw."""

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.system import system_named
from simulator.engine.words import N_
from simulator.judges.consistency.anomalies import anomalies
from simulator.judges.consistency.history import History, of_rows
from simulator.judges.consistency.judging import STEPS, judge
from simulator.judges.consistency.objects.judging import for_anomaly_counts
from simulator.judges.consistency.objects.kind import LOG, recognised
from simulator.judges.consistency.reading import Read
from simulator.judges.consistency.verdict import MODELS, TITLES
from simulator.judges.delivery import judging as records
from simulator.reports.history import history_report, overall
from simulator.scenarios.mistake import Mistake
from simulator.histories.uploads import UploadedHistory
from simulator.histories.isolation import LEVELS, levels
from simulator.histories.sentences import verdict_rows

if TYPE_CHECKING:
    from simulator.stage.data import RunData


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


@rare_collections()
def checked(one: UploadedHistory, models: Sequence[str] = (), share: int = 1) -> dict:
    """The history as `shown`, with its `judgement` and its Report as "report"."""
    found = judgement(one, models, share)
    return shown(one) | found | {"report": history_report(one.history, found, one.guessed, one.expected)}


def _with_overall(found: dict) -> dict:
    return found | {"verdict": overall({row["model"]: row["verdict"] for row in found["verdicts"]})}


def delivered(history: History, promises: Sequence[str]) -> dict:
    """What the judges of a log say, in the same shape."""
    rows = verdict_rows(history, records.judge(history, promises), records.TITLES)
    return _with_overall({"verdicts": rows, "anomalies": {"stale": [], **records.affected_sends(history)}, "isolation": None})


def shown(one: UploadedHistory) -> dict:
    """A history that was read, as JSON."""
    return {"name": one.name, "expected": one.expected, "object": one.kind, "initial": one.history.initial, "guessed": one.guessed, "operations": [operation.row() for operation in one.history.operations],
            "faults": list(one.history.faults), "timed": one.history.timed}


def judged(history: History, models: Sequence[str] = MODELS, steps: int = STEPS) -> dict:
    """{"verdicts": rows, strongest model first, with `title` and `sentence` as Phrases, "anomalies": {kind: ids}}."""
    rows = verdict_rows(history, judge(history, models, steps), TITLES)
    return {"verdicts": rows, "anomalies": anomalies(for_anomaly_counts(history))}


def require_history(run: "RunData") -> None:
    """Raise Mistake if `run` is unfinished or has no history."""
    facts = system_named(run.document["system"])
    if facts.reporting.unjudged:
        raise Mistake("run", facts.reporting.unjudged, status=409)
    if facts.kernel != "actors":
        raise Mistake("run", N_("This run has no client history: it records requests, not read and write operations."), status=409)
    if run.state != "done":
        raise Mistake("run", N_("The history can be checked once the run has finished."), status=409)


def verdicts_of(run: "RunData", operations: Callable[[], list[dict]]) -> dict:
    """What the checkers say about the history of a finished run. A program is held to its workload's checks, not to every model."""
    if not system_named(run.document["system"]).replays_program:
        return verdicts_on(of_rows(operations()))
    from simulator.histories.program_verdicts import program_verdicts

    return program_verdicts(run.document["config"]["workload"], run.summary, operations)


def verdicts_on(history: History) -> dict:
    """What every model that fits says about the history of a run's clients."""
    found = judgement(Read("", history, transactional=any(one.f == "txn" for one in history.operations)))
    return found | {"report": history_report(history, found)}
