"""Isolation level verdicts for a transaction history, as JSON with Phrases."""

from collections.abc import Sequence

from simulator.histories.sentences import sentence, verdict_rows
from simulator.judges.consistency.history import History
from simulator.judges.transactions.anomaly import LEVELS, MODELS, TITLES, Anomaly, Link
from simulator.judges.transactions.judging import STEPS, judge
from simulator.judges.transactions.models import FURTHER_MODELS
from simulator.scenarios.mistake import Phrase

PROGRAM_MODELS = tuple(FURTHER_MODELS)
"""The models that only a program's test can request."""


def levels(history: History, models: Sequence[str] = MODELS, share: int = 1) -> dict[str, object]:
    """{"verdicts": rows, strongest level first; "isolation": anomalies, weakest violated level first}.

    `share` is the number of histories that share the search budget.
    """
    result = judge(history, models, STEPS // share)
    rows = verdict_rows(history, result.verdicts, LEVELS)
    return {"verdicts": rows, "isolation": [anomaly_row(anomaly, result.counts.get(anomaly.name, 1)) for anomaly in result.anomalies]}


def anomaly_row(anomaly: Anomaly, count: int) -> dict[str, object]:
    """An anomaly that was found `count` times, with the steps of its cycle."""
    return {
        "name": anomaly.name,
        "title": Phrase(anomaly.title or TITLES[anomaly.name]),
        "sentence": sentence(anomaly.template, anomaly.values),
        "count": max(1, count),
        "transactions": list(dict.fromkeys(anomaly.concerned)),
        "steps": [_step(link) for link in anomaly.links],
        "smallest": anomaly.smallest,
    }


def _step(link: Link) -> dict[str, object]:
    return {
        "source": link.source,
        "target": link.target,
        "kind": link.kind,
        "key": link.key,
        "inferred": link.inferred,
        "sentence": sentence(link.template, link.values),
    }
