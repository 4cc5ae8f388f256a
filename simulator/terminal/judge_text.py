"""The output of `judge` for pipes: lines, or JSON."""

import json

from simulator.judges.consistency.objects.kind import KINDS
from simulator.judges.consistency.vocabulary import ANSWERED
from simulator.scenarios.mistake import counted

ANOMALIES = {"stale": "stale reads", "lost": "lost writes", "duplicated": "duplicated writes", "unseen": "acknowledged records never read"}
ENDINGS = {"ok": "completed", "fail": "failed"}


def as_json(answers: list[dict]) -> str:
    """The results, with the number of operations in place of their list."""
    return json.dumps([{name: value for name, value in answer.items() if name != "operations"} | {"operations": len(answer["operations"])}
                       for answer in answers], indent=1, ensure_ascii=False)


def lines(answer: dict):
    """What was found, for a person."""
    by_id = {row["id"]: row for row in answer["operations"]}
    name = answer["name"] and f"{answer['name']}: "
    transactional = any(row["f"] == "txn" for row in by_id.values())
    clients = len({row["client"] for row in by_id.values()})
    yield f"{name}{counted(len(by_id), 'transaction' if transactional else 'operation')} from {counted(clients, 'client')}"
    if answer["object"] != KINDS[0]:
        yield f"data type: {answer['object']} (override with --object)"
    if answer["guessed"]:
        yield f"initial value: {json.dumps(answer['initial'])}, the only one consistent with the history (override with --initial)"
    if not answer["verdicts"]:
        yield "none of the requested models applies to this history"
    for row in answer["verdicts"]:
        yield f"{row['model']}: {row['verdict']}. {row['sentence']}"
        if row["conflict"] is not None and not (answer["isolation"] and "anomaly" in row):
            yield from (f"    {operation_line(by_id[number])}" for number in row["conflict"])
            if not row["smallest"]:
                yield "    (this set may not be minimal)"
    for one in answer["isolation"] or ():
        yield f"{one['name']} ({one['title']}): {one['sentence']}"
        yield from (f"    {step['sentence']}" for step in one["steps"])
    for kind, ids in answer["anomalies"].items():
        if ids:
            count = next((row[kind] for row in answer["verdicts"] if kind in row), len(ids))  # one operation may send several unseen records
            listed = ", ".join(map(str, ids[:10])) + (", ..." if len(ids) > 10 else "")
            yield f"{ANOMALIES[kind]}: {count:,} (see {'operation' if len(ids) == 1 else 'operations'} {listed})"


def operation_line(row: dict) -> str:
    """One operation in a line."""
    values = [f"key {row['key']}"] if row["key"] is not None else []
    values += [f"value {json.dumps(row['value'])}"] if row["value"] is not None else []
    values += [f"returned {json.dumps(row['result'])}"] if row["f"] in (*ANSWERED, "poll", "send") and row["outcome"] == "ok" else []
    known = row["completed_ns"] is not None and row["outcome"] in ENDINGS
    ended = f"{ENDINGS[row['outcome']]} at {row['completed_ns']}" if known else "outcome unknown"
    client = f"client {row['client']}" if row["client"].isdecimal() else row["client"]
    return f"operation {row['id']} by {client}: {', '.join([row['f'], *values])} (invoked at {row['invoked_ns']}, {ended})"
