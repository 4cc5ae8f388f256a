"""The history verdicts of a recorded program: the checks of its workload, in the form of histories/verdicts.py."""

from collections.abc import Callable, Mapping, Sequence
from typing import cast

from simulator.histories.isolation import anomaly_row
from simulator.judges.consistency.flags import OPERATIONS_AT_MOST, flags
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import NO
from simulator.judges.transactions.judging import STEPS
from simulator.judges.transactions.model_checks import judge_models, violations
from simulator.maelstrom.results import PROTOCOL, WORKLOAD
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.consistency_models import TITLES
from simulator.maelstrom.workloads.histories import history_of
from simulator.maelstrom.workloads.transactions import STEPS_PER_TRANSACTION
from simulator.reports.program import Check, checks_of, verdict_of
from simulator.scenarios.mistake import Phrase, restored

Row = dict[str, object]
Operations = Callable[[], Sequence[Row]]
"""Loads the history, which only some violations need."""

FLAGGED_WORKLOADS = ("lin-kv", "kafka")
"""The others allow stale reads, or have no registers."""
RECORD_FIELDS = ("id", "client", "f", "key", "value", "invoked_ns", "completed_ns", "outcome", "result")


def program_verdicts(workload: str, summary: Mapping[str, object], operations: Operations) -> Row:
    """{"verdict", "verdicts", "anomalies", "isolation", "workload"}. Titles and sentences are Phrases."""
    checks = checks_of(summary)
    levels = [check for check in checks if workload.startswith("txn-") and check["model"] in TITLES]
    return {
        "verdict": verdict_of(summary),
        "verdicts": [*map(_row, checks)],
        "anomalies": {"stale": [], "lost": [], "duplicated": []},
        "isolation": _isolation(levels, operations) if levels else None,
        "workload": workload,
    }


def program_flags(workload: str, summary: Mapping[str, object], operations: Operations) -> list[Row]:
    """The timeline's flags. A run whose workload check passed has none."""
    is_violated = any(check["group"] == WORKLOAD and check["verdict"] == NO for check in checks_of(summary))
    if workload not in FLAGGED_WORKLOADS or not is_violated:
        return []
    rows = operations()
    return flags(history_of_rows(rows)) if len(rows) <= OPERATIONS_AT_MOST else []


def history_of_rows(rows: Sequence[Mapping[str, object]]) -> History:
    """The operations of a run as the checkers take them."""
    record = cast(Callable[..., Record], Record)
    return history_of([record(node="", **{name: row[name] for name in RECORD_FIELDS}) for row in rows])


def _row(check: Check) -> Row:
    rest = {name: value for name, value in check.items() if name not in ("template", "values")}
    model = PROTOCOL if check["group"] == PROTOCOL else check["model"]  # the API's list of models does not name each kind of error
    return rest | {"model": model, "title": Phrase(check["title"]), "sentence": restored(dict(check))}


def _isolation(levels: Sequence[Check], operations: Operations) -> list[Row]:
    """The anomalies that violate a requested level, found as the test found them."""
    if all(check["verdict"] != NO for check in levels):
        return []
    history, named = history_of_rows(operations()), [check.get("anomaly") for check in levels]
    result = judge_models(history, [check["model"] for check in levels], STEPS + STEPS_PER_TRANSACTION * len(history.operations))
    violating = violations(result)
    return [
        anomaly_row(anomaly, result.counts.get(anomaly.name, 1))
        for anomaly in result.anomalies
        if anomaly.name in named or anomaly in violating
    ]
