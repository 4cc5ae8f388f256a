"""A History of Jepsen's entries (github.com/jepsen-io/history): type, process, f, value, and key, time, client if there.

A process is a client; after an :info it is another one, for that operation may still be under way, unless the entry names
its client. Operations of jepsen.independent, whose values are all [key value], are taken apart; so are transactions of a
single micro-operation. What a process does that is no number and invokes nothing (the nemesis) is a fault.
"""

import json

from simulator.engine.words import N_
from simulator.judges.consistency.history import History, Operation
from simulator.judges.consistency.malformed import Malformed
from simulator.judges.consistency.vocabulary import ACKNOWLEDGED, ANSWERED, canonical
from simulator.judges.delivery import micro_ops

ENDS = ("ok", "fail", "info")
BEGINNINGS = ("start", "kill", "pause", "partition", "bump", "crash", "isolate")
UNDOES = {"start": "kill", "resume": "pause", "stop-partition": "start-partition", "stop-packet": "start-packet"}
"""The faults of Jepsen's combined nemesis overlap, and each of these ends only its own kind."""
MICRO = {"r": "read", "w": "write", "append": "append"}


def history(found: list[tuple[int, object]]) -> History:
    """found: (line, entry) in the order in which they happened; Malformed with the line where one has no place there."""
    rows, running, nemesis = [], {}, []
    timed = all(isinstance(entry, dict) and _time(entry) is not None for _line, entry in found)
    clients = _named_clients(found)
    for place, (line, entry) in enumerate(found):
        kind, process = _checked(line, entry)
        at = _time(entry) if timed else place
        if isinstance(process, str) and process not in clients and not process.lstrip("-").isdigit():
            nemesis.append((at, str(entry.get("f"))))
        elif kind == "invoke":
            if process in running:
                raise Malformed(N_("Line {line}: process {process} invokes an operation before its previous one has completed."), line=line, process=process)
            running[process] = {"line": line, "client": str(entry.get("client", process)), "f": entry["f"], "value": entry.get("value"),
                                "key": entry.get("key"), "group": entry.get("group"), "begins": place, "at": at, "end": None}
            rows.append(running[process])
        elif process not in running:
            raise Malformed(N_("Line {line}: process {process} completes an operation that it never invoked."), line=line, process=process)
        else:
            row = running.pop(process)
            if row["f"] != entry["f"]:
                raise Malformed(N_("Line {line}: process {process} invoked {begun} but completes {ended}."), line=line, process=process, begun=row["f"], ended=entry["f"])
            if at < row["at"]:
                raise Malformed(N_("Line {line}: process {process} completes an operation at {ended}, before its invocation at {begun}."), line=line, process=process, begun=row["at"], ended=at)
            row["end"] = (place, at, kind, entry.get("value"))
    apart = _independent(rows)
    if any(row["f"] == "txn" and not _is_single(row["value"]) for row in rows):  # one of several keeps all of them together
        return History(tuple(_whole(number, row) for number, row in enumerate(rows)), tuple(_bands(nemesis)), timed=timed)
    return History(tuple(_operation(number, row, apart) for number, row in enumerate(rows)), tuple(_bands(nemesis)), timed=timed)


def _named_clients(found: list[tuple[int, object]]) -> dict[str, bool]:
    """Clients with names instead of numbers. They invoke something; what else has a name only tells what it did."""
    return {entry["process"]: True for _line, entry in found if isinstance(entry, dict) and entry.get("type") == "invoke"
            and isinstance(entry.get("process"), str) and entry["process"] != "nemesis"}


def _time(entry: dict) -> int | None:
    """When it was, in ns; None where that is not said."""
    at = entry.get("time")
    return at if isinstance(at, int) and not isinstance(at, bool) and at >= 0 else None


def _checked(line: int, entry) -> tuple[str, object]:
    """(type, process) of an entry."""
    if not isinstance(entry, dict):
        raise Malformed(N_("Line {line}: each entry must be a map, such as {example}."), line=line, example='{"type": "invoke", "process": 0, "f": "read"}')
    missing = next((name for name in ("type", "process", "f") if entry.get(name) is None), None)
    if missing:
        raise Malformed(N_("Line {line}: {field} is missing."), line=line, field=missing)
    if entry["type"] not in ("invoke", *ENDS):
        raise Malformed(N_("Line {line}: type must be invoke, ok, fail or info, not {found}."), line=line, found=json.dumps(entry["type"])[:60])
    if not isinstance(entry["f"], str):
        raise Malformed(N_("Line {line}: {field} cannot be {value}."), line=line, field="f", value=json.dumps(entry["f"])[:60])
    if isinstance(entry["process"], dict | list | float):
        raise Malformed(N_("Line {line}: {field} cannot be {value}."), line=line, field="process", value=json.dumps(entry["process"])[:60])
    return entry["type"], entry["process"]


def check_value(line: int, f: str, value) -> None:
    """Malformed where a compare-and-set has not two values, the expected and the new one."""
    if f in ("cas", "casfail") and not (isinstance(value, list) and len(value) == 2):
        raise Malformed(N_("Line {line}: the value of {f} must be [expected, new], not {value}."), line=line, f=f, value=json.dumps(value)[:60])


def _independent(rows: list[dict]) -> bool:
    """Whether every invocation has a value [key value], reads too."""
    return bool(rows) and any(canonical(row["f"], None)[0] in ANSWERED for row in rows) and all(
        row["key"] is None and isinstance(row["value"], list) and len(row["value"]) == 2 for row in rows)


def _operation(number: int, row: dict, apart: bool) -> Operation:
    f, key, value = row["f"], row["key"], row["value"]
    place, at, kind, answer = row["end"] or (None, None, "info", None)
    if apart:
        key, value = value
        answer = answer[1] if isinstance(answer, list) and len(answer) == 2 else answer
    partial = _partial(row)
    f, key, value, answer = _single(f, key, value, answer)
    if f in ("send", "poll"):
        key, value, answer = micro_ops.flattened(f, _name(key), value, answer, row["group"])
    f, value = canonical(f, value)
    check_value(row["line"], f, value)
    result = answer if (kind == "ok" or partial) and f not in ACKNOWLEDGED else None
    return Operation(number, row["client"], f, _name(key), value, result, row["begins"], None if kind == "info" else place, kind, row["at"], at)


def _whole(number: int, row: dict) -> Operation:
    """One operation as it is, among transactions."""
    place, at, kind, answer = row["end"] or (None, None, "info", None)
    return Operation(number, row["client"], row["f"], _name(row["key"]), row["value"], answer if kind == "ok" or _partial(row) else None,
                     row["begins"], None if kind == "info" else place, kind, row["at"], at)


def _partial(row: dict) -> bool:
    """Whether an indeterminate operation on a log reports what it had got by then: offsets of its sends, or polled records."""
    _place, _at, kind, answer = row["end"] or (None, None, None, None)
    return kind == "info" and micro_ops.of_log(row["f"], row["value"]) and isinstance(answer, list) and answer != row["value"]


def _name(key) -> str | None:
    return key if key is None or isinstance(key, str) else json.dumps(key)


def _is_single(value) -> bool:
    return (isinstance(value, list) and len(value) == 1 and isinstance(value[0], list) and len(value[0]) == 3
            and isinstance(value[0][0], str) and value[0][0] in MICRO)


def _single(f: str, key, value, answer):
    """A transaction of one micro-operation, [f key value], as that operation."""
    if f != "txn" or not _is_single(value):
        return f, key, value, answer
    told = answer[0][2] if isinstance(answer, list) and answer and isinstance(answer[0], list) and len(answer[0]) == 3 else None
    micro, key, value = value[0]
    return MICRO[micro], key, value, told


def _bands(nemesis: list[tuple[int, str]]) -> list[dict]:
    """From each beginning of a fault to the next entry that is none; an operation of the nemesis has two entries."""
    bands, opened, last = [], [], None
    for at, f in nemesis:
        again, last = f == last, None if f == last else f
        if again:
            continue
        ended = [band for band in opened if band["what"] == UNDOES.get(f)]
        if ended:
            for band in ended:
                band["until_ns"] = at
            opened = [band for band in opened if band["until_ns"] is None]
        elif f in UNDOES and any(band["what"] == UNDOES[f] for band in bands):
            continue
        elif f.startswith(BEGINNINGS):
            opened.append({"from_ns": at, "until_ns": None, "what": f})
            bands.append(opened[-1])
        else:
            for band in opened:
                band["until_ns"] = at
            opened = []
    return bands
