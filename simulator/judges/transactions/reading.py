"""Normalises Jepsen and Elle transaction entries by filling in implied fields."""

from collections.abc import Sequence

from simulator.judges.transactions.transaction import KINDS

Entry = tuple[int, object]


def transactional(found: Sequence[Entry]) -> list[Entry] | None:
    """The (line, entry) pairs, each with f and process; None if they are not transactions.

    Without processes, the transactions are sequential. Without invocations, they are all concurrent.
    """
    maps = [entry for _line, entry in found if isinstance(entry, dict)]
    if not any(entry.get("f") == "txn" or ("f" not in entry and _steps(entry.get("value"))) for entry in maps):
        return None
    blank = {"f": "txn"} | ({} if any("process" in entry for entry in maps) else {"process": 0})
    complete: list[Entry] = [(line, blank | entry if isinstance(entry, dict) else entry) for line, entry in found]
    if any(entry.get("type") == "invoke" for entry in maps):
        return complete
    concurrent = [
        (line, entry | {"process": number} if isinstance(entry, dict) else entry) for number, (line, entry) in enumerate(complete)
    ]
    return [(line, entry | {"type": "invoke"} if isinstance(entry, dict) else entry) for line, entry in concurrent] + concurrent


def _steps(value: object) -> bool:
    return (
        isinstance(value, list)
        and value != []
        and all(isinstance(step, list) and len(step) == 3 and isinstance(step[0], str) and step[0] in KINDS for step in value)
    )
