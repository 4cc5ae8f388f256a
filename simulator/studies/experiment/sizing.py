"""How many servers are enough, or how much load can be carried: bisection, for every Cell of the axes at once. Pure; the Cells' seeds
are played elsewhere. What is said here of numbers of servers holds of loads as well, the other way round.

A *probe* is one number of servers. It holds where at least the share `percentile` of all requests that ended was answered
within `below_ms`, and at most the share `failure_share` was not answered at all; one that failed was not in time either. It is looked at after 5 seeds, 10, 15, ... until the interval of that share lies
on one side, at the latest after all seeds. Since it is looked at several times, each interval has the confidence
1 - 5 % / looks (Bonferroni), so that all of them together are right with 95 %. What is undecided at last does not hold.
"""

from collections.abc import Mapping, Sequence

from simulator.studies.experiment.axes import cells as cells_of
from simulator.studies.experiment.cell import is_stable, unanswered_share
from simulator.studies.experiment.verdict.prediction_interval import interval


LOOK = 5
PILOT = -1
"""Stands for the pilot among the numbers of seeds."""


def looks(seeds: int) -> list[int]:
    """After how many seeds a probe is looked at."""
    return [*range(LOOK, seeds, LOOK), seeds]


def verdict(plan: dict, records: Sequence[dict]) -> tuple[bool | None, bool]:
    """(whether a probe holds, None for not known yet; whether that is for want of a decision)."""
    moments = looks(plan["seeds"])
    for count in moments:
        if len(records) < count:
            return None, False
        seen = records[:count]
        if not is_stable(sum(not record["stable"] for record in seen), count):
            return False, False
        held = _holds(plan["sizing"], seen, 1.0 - 0.05 / len(moments))
        if held is not None:
            return held, False
    return False, True


def _holds(sizing: dict, seen: Sequence[dict], confidence: float) -> bool | None:
    """Whether both promises are kept; None where an interval lies on both sides of one, and none is broken.

    Each is wrongly called broken with half of what the confidence leaves, for its interval has two sides: together with all of it.
    """
    timely = interval([record["within"] for record in seen], seen, confidence)
    kept, broken = timely.low >= sizing["percentile"], timely.high < sizing["percentile"]
    most = sizing.get("failure_share")
    if most is not None:  # older versions did not ask
        failed = interval([unanswered_share(record) for record in seen], seen, confidence)
        kept, broken = kept and failed.high <= most, broken or failed.low > most
    return False if broken else True if kept else None


def step(plan: dict, verdicts: Mapping[int, bool]) -> tuple[int | None, int | None]:
    """(the number of servers to look at next, None where it is over; the smallest that holds, None where none does or it is not over).

    Bisection over low .. high + 1: where one number holds, all larger ones are taken to hold.
    """
    low, high = _between(plan, verdicts)
    if low < high:
        return _middle(plan, low, high), None
    return None, low if plan["sizing"]["low"] <= low <= plan["sizing"]["high"] else None


def _between(plan: dict, verdicts: Mapping[int, bool]) -> tuple[int, int]:
    """The answer lies from the first to the second number; the second is beyond all where none may be enough."""
    low, high, largest = plan["sizing"]["low"], plan["sizing"]["high"], plan["sizing"].get("largest", False)
    low, high = (low - 1, high) if largest else (low, high + 1)
    while low < high and (middle := _middle(plan, low, high)) in verdicts:
        if largest:
            low, high = (middle, high) if verdicts[middle] else (low, middle - 1)
        else:
            low, high = (low, middle) if verdicts[middle] else (middle + 1, high)
    return low, high


def _middle(plan: dict, low: int, high: int) -> int:
    """What is looked at next: a load rounded up, so that it is above the one that is known to be carried."""
    return (low + high + plan["sizing"].get("largest", False)) // 2


def remaining(plan: dict, pilots: bool, probes: Mapping[tuple, Mapping[int, dict]]) -> int:
    """How many replications are to be expected from now on, most numbers of servers being decided at the first look."""
    places = [_between(plan, _verdicts(plan, probes.get(at, {}))) for at in cells_of(plan["axes"])]
    return sum((high - low).bit_length() for low, high in places) * (looks(plan["seeds"])[0] + pilots)


def wanted(plan: dict, pilots: bool, probes: Mapping[tuple, Mapping[int, dict]]) -> list[tuple[tuple, int, list[int]]]:
    """What to play next, all of it at once: [(at, servers, numbers of seeds, PILOT for the pilot)]; empty where all is over.

    probes: what is known, by Cell and number of servers: {"records", "warm_ns": None before the pilot}.
    """
    found = []
    for at in cells_of(plan["axes"]):
        known = probes.get(at, {})
        servers, _answer = step(plan, _verdicts(plan, known))
        if servers is None:
            continue
        probe = known.get(servers, {"records": [], "warm_ns": None})
        if pilots and probe["warm_ns"] is None:
            found.append((at, servers, [PILOT]))
        else:
            done = len(probe["records"])
            found.append((at, servers, list(range(done, next(count for count in looks(plan["seeds"]) if count > done)))))
    return found


def sizes(plan: dict, probes: Mapping[tuple, Mapping[int, dict]]) -> list[dict]:
    """[{"at", "servers": the smallest that holds | None, "over", "probes": [{"servers", "holds", "undecided"}]}] so far."""
    found = []
    for at in cells_of(plan["axes"]):
        known = probes.get(at, {})
        said = {servers: verdict(plan, known[servers]["records"]) for servers in sorted(known)}
        after, servers = step(plan, _verdicts(plan, known))
        rows = [{"servers": number, "holds": holds, "undecided": undecided} for number, (holds, undecided) in said.items()]
        cost = _cost(known[servers]["records"]) if after is None and servers in known else {}
        found.append({"at": list(at), "servers": servers, "over": after is None, "probes": rows, **cost})
    return found


def _cost(records: Sequence[dict]) -> dict[str, float]:
    """{"cost_per_h"} where whoever drew it said what things cost."""
    costs = [record["extras"]["cost_per_h"] for record in records if "cost_per_h" in record["extras"]]
    return {"cost_per_h": sum(costs) / len(costs)} if costs else {}


def _verdicts(plan: dict, known: Mapping[int, dict]) -> dict[int, bool]:
    said = {servers: verdict(plan, probe["records"])[0] for servers, probe in known.items()}
    return {servers: holds for servers, holds in said.items() if holds is not None}
