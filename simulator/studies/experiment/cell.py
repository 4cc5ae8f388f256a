"""One Cell of an Experiment: what its seeds measured so far, and the numbers with their intervals that come of it.

FACTS, JSON values: {"done", "unstable": seeds, "stable": true | false | None (no seed yet), "stability": the judge's sentence as
{"template", "values"} | None, "latency_ms": an ESTIMATE for each of LATENCIES | None, one ESTIMATE for each of RATES,
"outcomes": {how requests failed: share}, "extras": {name: ESTIMATE}, "requests", "events", "worst": {"seed", "at_ns", "in_system"},
"answered", "unanswered": requests of all seeds, where there is an objective "within": ESTIMATE of the share that was in time, "asked";
where there are queues "messages": judges.messages.Queues of all seeds; with a closed loop "users": judges.service.Users of all seeds;
where an invariant was violated "broken": in how many seeds, "breaches": the same by invariant; where the records have it
"failed_or_late": ESTIMATE}
ESTIMATE: {"mean", "half" (95 %, None for fewer than two seeds; prediction_interval.py says of what), "count"}. Records are in the order of their seeds, so the same
seeds make the same bytes, in whatever order they came.

A Cell is unstable where two of its seeds are, or a fifth of them, whichever is more; then it has no latency at all. The
judge of a single run errs towards "served" (one false alarm in 5,000), so that so many of them cannot be chance; and of
few short runs at 110 % load it sees half. Fewer unstable seeds are left out of the latencies, and counted. Where the laws
alone say that the work cannot be done, one seed is enough.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from simulator.engine.metrics.percentiles import PERCENTILES
from simulator.judges import capacity, messages
from simulator.judges.statistics import mean_intervals
from simulator.judges.tail import Tail
from simulator.scenarios.replication import latencies
from simulator.studies.experiment.verdict.prediction_interval import widened, widening

UNSTABLE_AT_LEAST = 2
UNSTABLE_SHARE = 0.2
RATES = ("throughput_per_s", "goodput_per_s", "offered_per_s", "failure_share", "utilisation", "server_hours")
LATENCIES = {name: f"{name}_ms" for name in ("mean", *PERCENTILES)}


def added(records: Sequence[dict], more: Iterable[dict]) -> list[dict]:
    """Records of different seeds together, by seed."""
    return sorted([*records, *more], key=lambda record: record["seed"])


def facts(records: Sequence[dict], tail: Tail) -> dict:
    """The FACTS of some records, and of the latencies of all stable ones together."""
    unstable = [record for record in records if not record["stable"]]
    stable = None if not records else is_stable(len(unstable), len(records)) and not any(map(certain, unstable))
    sent, over = sum(record["sent"] for record in records), sum(record["ok"] + record["failed"] for record in records)
    outcomes = sorted({name for record in records for name in record["outcomes"]})
    violated = [record["breaches"] for record in records if "breaches" in record]
    rates = estimates({name: [measure(record, name) for record in records] for name in (*RATES, "within", "failed_or_late")})
    return widened({
        "done": len(records), "unstable": len(unstable), "stable": stable,
        "stability": {name: unstable[0][name] for name in ("template", "values")} if unstable and not stable else None,
        "latency_ms": _latencies(records, tail) if stable else None,
        **{name: rates[name] for name in RATES},
        "outcomes": {name: sum(record["outcomes"].get(name, 0) for record in records) / over if over else 0.0 for name in outcomes},
        "extras": _extras(records), "requests": sent, "events": sum(record["events"] for record in records), "worst": worst(records),
        "answered": sum(record["ok"] for record in records), "unanswered": sum(_unanswered(record) for record in records),
        "within": rates["within"],
        **({"failed_or_late": rates["failed_or_late"]} if rates["failed_or_late"] else {}),
        "asked": sum(record.get("asked", 0) for record in records),
        **({"messages": queued} if (queued := messages.total(record.get("messages", {}) for record in records)) else {}),
        **({"users": [*map(sum, zip(*users))]} if (users := [record["users"] for record in records if "users" in record]) else {}),
        **({"broken": len(violated), "breaches": dict(Counter(key for keys in violated for key in keys))} if violated else {}),
    }, widening(records))


def is_stable(unstable: int, seeds: int) -> bool:
    """Whether a Cell is called stable that has so many unstable seeds."""
    return unstable < max(UNSTABLE_AT_LEAST, UNSTABLE_SHARE * seeds)


def certain(record: dict) -> bool:
    """Whether it is unstable by the laws alone, with any seed."""
    return record["template"] in capacity.SENTENCES


def measure(record: dict, name: str) -> float | None:
    """A number of a record; None where it has none."""
    if name == "failure_share":
        over = record["ok"] + record["failed"]
        return record["failed"] / over if over else None
    return record.get(name)


def unanswered_share(record: dict) -> float:
    """The share of the requests that stayed without an answer, or of the messages that failed or the users who hang if that is more."""
    missed = _unanswered(record)
    queued = messages.missed_share(record.get("messages", {}))
    hanging, users = record.get("users", (0, 1))
    return max(queued, hanging / users, missed / (record["ok"] + missed) if missed else 0.0)


def _unanswered(record: dict) -> int:
    return record.get("unanswered", record["failed"])  # older versions did not look for requests that hang


def estimate(values: Sequence[float | None]) -> dict | None:
    """The ESTIMATE of the mean of some seeds' numbers; None where none of them has one."""
    return estimates({"": values})[""]


def estimates(rows: Mapping[str, Sequence[float | None]]) -> dict[str, dict | None]:
    """The estimate() of each row, those of as many numbers in one go."""
    known = {name: [value for value in values if value is not None] for name, values in rows.items()}
    found: dict[str, dict | None] = {
        name: {"mean": values[0], "half": None, "count": 1} if values else None for name, values in known.items() if len(values) < 2}
    for count in {len(values) for values in known.values() if len(values) > 1}:
        alike = {name: values for name, values in known.items() if len(values) == count}
        found |= {name: {"mean": one.mean, "half": one.half, "count": count} for name, one in zip(alike, mean_intervals([*alike.values()]), strict=True)}
    return found


def worst(records: Sequence[dict]) -> dict | None:
    """Of the worst seed, when it was worst: an unstable one before all, then that with the highest 99th percentile."""
    if not records:
        return None
    found = max(records, key=lambda record: (not record["stable"], record.get("p99_ms") or 0.0, record["worst_in_system"], -record["seed"]))
    return {"seed": found["seed"], "at_ns": found["worst_ns"], "in_system": found["worst_in_system"]}


def _latencies(records: Sequence[dict], tail: Tail) -> dict | None:
    """The mean over the seeds; percentiles of all requests together, their intervals from the seeds' own (sectioning)."""
    if not tail.count:
        return None
    pooled = latencies(tail)
    seeds = estimates({key: [record.get(name) for record in records] for key, name in LATENCIES.items()})
    return {key: seeds[key] if key == "mean" else seeds[key] | {"mean": pooled[LATENCIES[key]]} for key in LATENCIES if seeds[key]}


def _extras(records: Sequence[dict]) -> dict:
    names = sorted({name for record in records for name in record["extras"]})
    found = estimates({name: [record["extras"].get(name) for record in records] for name in names})
    return {name: found[name] for name in names}
