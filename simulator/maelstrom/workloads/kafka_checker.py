"""Checks the kafka workload's history for the anomalies that Maelstrom rejects."""

from collections.abc import Sequence
from dataclasses import replace
from typing import cast

from simulator.engine.words import N_
from simulator.judges.consistency.evidence import Evidence
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.judges.delivery import judging
from simulator.judges.delivery.delivery import unread
from simulator.judges.delivery.partition import partitions
from simulator.maelstrom.values import excerpt
from simulator.maelstrom.workloads.base import Checked, Record
from simulator.maelstrom.workloads.histories import history_of
from simulator.maelstrom.workloads.kafka_explanation import explained

TITLES = {guarantee: judging.TITLES[guarantee] for guarantee in ("one_log", "at_least_once", "in_order")} | {
    "at_most_once": N_("No duplicates")
}
SATISFIED = {
    "at_most_once": N_("No record appears at two offsets."),
    "in_order": N_("No consumer moved backwards or skipped a record, and each producer's records appear in the order it sent them."),
}


def check_log(records: Sequence[Record]) -> Checked:
    """A verdict for each guarantee in TITLES. An acknowledged record that even the final polls do not return counts as lost."""
    history = history_of(records)
    evidence = Evidence.of(history.operations)
    found = {verdict.model: evidence.applied(verdict) for verdict in judging.judge(history, tuple(TITLES), _is_tolerated)}
    unseen = found["at_least_once"].more["unseen"]
    if unseen and found["at_least_once"].verdict != NO:
        found["at_least_once"] = _unseen(history, records, unseen)
    for guarantee, template in SATISFIED.items():
        if found[guarantee].verdict == YES:
            found[guarantee] = replace(found[guarantee], template=template)
    verdicts = [explained(found[guarantee], records) for guarantee in TITLES]
    acknowledged = sum(record.f == "send" and record.outcome == "ok" for record in records)
    return Checked(
        verdicts,
        TITLES,
        {
            "acknowledged": acknowledged,
            "unseen": unseen,
            "anomalies": [verdict.more["anomaly"] for verdict in verdicts if verdict.verdict == NO],
        },
    )


def _is_tolerated(violation: judging.Violation) -> bool:
    """Consumers read a key again after `assign`, and the sends of different producers need not be in real-time order."""
    if violation.name == "nonmonotonic-send":
        return violation.conflict[0].client != violation.conflict[1].client
    return violation.name == "read-twice"


def _unseen(history: History, records: Sequence[Record], count: int) -> Verdict:
    """The verdict on acknowledged records that were never read, although no later offset was either."""
    sends = [records[missing.sending.operation.id] for missing in unread(partitions(history))]
    final_polls = {record.node: record for record in records if record.final and record.outcome == "ok"}
    send = next((candidate for candidate in sends if candidate.node in final_polls), None)
    if send is None:
        template = N_(
            "Undecided: some acknowledged records were never read, but the final polls on their nodes did not succeed. Unread "
            "records: {count:,}."
        )
        return Verdict("at_least_once", UNKNOWN, template, {"count": count}, more={"unseen": count})
    template = N_(
        "{key}: {node} acknowledged record {record} at offset {offset}, but no poll returned it, not even the final ones. Unread "
        "records: {count:,}."
    )
    if cast(int, send.result) < 0:
        template = N_(
            "{key}: {node} acknowledged record {record} at offset {offset}, where no poll finds it, because consumers start at "
            "offset 0. Unread records: {count:,}."
        )
    values = {"key": send.key, "node": send.node, "record": excerpt(send.value), "offset": excerpt(send.result), "count": count}
    return Verdict(
        "at_least_once",
        NO,
        template,
        values,
        key=send.key,
        conflict=(send.id, final_polls[send.node].id),
        more={"anomaly": "unseen", "unseen": count},
    )
