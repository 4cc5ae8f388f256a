"""The output of `judge` for pipes."""

import json

from simulator.judges.consistency.objects.kind import KINDS
from simulator.reports.history import ANOMALIES, anomaly_counts, operation_step
from simulator.scenarios.mistake import counted
from simulator.histories.uploads import UploadedHistory


def hints(answer: dict):
    """What was inferred, and how to override it."""
    if answer["object"] != KINDS[0]:
        yield f"data type: {answer['object']} (override with --object)"
    if answer["guessed"]:
        yield f"initial value: {json.dumps(answer['initial'])}, the only one consistent with the history (override with --initial)"


def lines(answer: dict, parsed: UploadedHistory):
    """What was found, for a person."""
    by_id = parsed.history.by_id
    name = answer["name"] and f"{answer['name']}: "
    transactional = any(one.f == "txn" for one in by_id.values())
    clients = len({one.client for one in by_id.values()})
    yield f"{name}{counted(len(by_id), 'transaction' if transactional else 'operation')} from {counted(clients, 'client')}"
    yield from hints(answer)
    if not answer["verdicts"]:
        yield "none of the requested models applies to this history"
    for row in answer["verdicts"]:
        yield f"{row['model']}: {row['verdict']}. {row['sentence']}"
        if row["conflict"] is not None and not (answer["isolation"] and "anomaly" in row):
            yield from (f"    {operation_step(by_id[number])}" for number in row["conflict"])
            if not row["smallest"]:
                yield "    (this set may not be minimal)"
    for one in answer["isolation"] or ():
        yield f"{one['name']} ({one['title']}): {one['sentence']}"
        yield from (f"    {step['sentence']}" for step in one["steps"])
    yield from (f"{ANOMALIES[kind]}: {count:,} ({where})" for kind, count, where in anomaly_counts(answer))
    yield from (f"warning: {warning}" for warning in answer["report"].warnings)
    yield f"verdict: {answer['report'].headline}"
