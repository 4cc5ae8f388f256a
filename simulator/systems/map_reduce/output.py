"""The job's output for people: records in order of importance, checked against a sequential run."""

from collections.abc import Iterable, Mapping
from heapq import nsmallest
from typing import TypedDict

from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.jobs import Pair
from simulator.systems.map_reduce.plan import Plan

MAX_RECORDS = 200
"""The summary lists at most this many output records."""
MAX_KEY_LENGTH = 120
MAX_LINE_NUMBERS = 12
"""A longer list of line numbers is truncated after one more, which tells the reader that it goes on."""


class OutputRecord(TypedDict):
    """A record of an output file. error: "", "duplicate", "wrong" (see `expected`), "unexpected" or "missing" (from the file)."""

    key: str
    value: object
    file: int
    error: str
    expected: object


def weight(config: Config, value: object) -> float:
    """The number of occurrences that a value represents; 0 in jobs whose output is read in key order."""
    if config.job == "inverted_index" and isinstance(value, tuple):
        return len(value)
    return value if config.job == "word_count" and isinstance(value, int) else 0


def short_key(key: str) -> str:
    """The key, truncated to a length that can be shown."""
    return key if len(key) <= MAX_KEY_LENGTH else f"{key[: MAX_KEY_LENGTH - 1]}…"


def short_value(value: object) -> object:
    """The value as JSON of a bounded size."""
    return list(value[: MAX_LINE_NUMBERS + 1]) if isinstance(value, tuple) else value


def checked(job_plan: Plan, part: int, pairs: Iterable[Pair]) -> list[OutputRecord]:
    """The records of an output file, and those that it lacks."""
    expected, seen = dict(job_plan.result[part]), set[str]()
    records: list[OutputRecord] = []
    for key, value in pairs:
        error = "duplicate" if key in seen else "unexpected" if key not in expected else "wrong" if value != expected[key] else ""
        seen.add(key)
        records.append({"key": key, "value": value, "file": part, "error": error, "expected": expected[key] if error == "wrong" else None})
    return records + [
        OutputRecord(key=key, value=None, file=part, error="missing", expected=value) for key, value in expected.items() if key not in seen
    ]


def leading(config: Config, records: list[OutputRecord], count: int) -> list[OutputRecord]:
    """The first `count` records, shortened in place: keys with errors first, then the most frequent keys, then in key order."""
    faulty = {record["key"] for record in records if record["error"]}

    def order(record: OutputRecord) -> tuple[bool, float, str]:
        return record["key"] not in faulty, -weight(config, record["expected"] or record["value"]), record["key"]

    first = nsmallest(count, records, key=order)
    for record in first:
        record["key"], record["value"] = short_key(record["key"]), short_value(record["value"])
        if record["error"]:
            record["expected"] = short_value(record["expected"])
    return first


def describe(job_plan: Plan, files: Mapping[int, tuple[Pair, ...]], count: int) -> dict[str, object]:
    """Output files as JSON: the number of records and errors, and the first `count` records."""
    records = [record for part in sorted(files) for record in checked(job_plan, part, files[part])]
    return {
        "records": sum(map(len, files.values())),
        "errors": len([record for record in records if record["error"]]),
        "rows": leading(job_plan.config, records, count),
    }
