"""How many servers are enough, or how much load can be carried: bisection, for every Cell of the axes at once. Pure; the Cells' seeds
are played elsewhere. What is said here of numbers of servers holds of loads as well, the other way round.

A *probe* is one number of servers. It holds where at least the share `percentile` of all requests that ended was answered
within `below_ms`, and at most the share `failure_share` was not answered at all; one that failed was not in time either. It is looked at after 5 seeds, 10, 15, ... until the interval of that share lies
on one side, at the latest after all seeds. Since it is looked at several times, each interval has the confidence
1 - 5 % / looks (Bonferroni), so that all of them together are right with 95 %. What is undecided at last does not hold.
"""

from collections.abc import Mapping, Sequence

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.axes import amount, called, cells as cells_of, name_of
from simulator.scenarios.experiments.cell import is_stable, unanswered_share
from simulator.scenarios.experiments.headlines import AND, OR_MORE, joined, listed
from simulator.scenarios.experiments.prediction_interval import interval
from simulator.scenarios.experiments.server_groups import PoolSize, pool_size, total_note
from simulator.scenarios.mistake import Phrase

LOOK = 5
PILOT = -1
"""Stands for the pilot among the numbers of seeds."""

ONE_LOST = N_("One of them is down for the whole run.")
LOST = N_("{lost} of them are down for the whole run.")
NONE_PROVEN = N_("No tested value was shown to meet the SLO; the result for {value} is inconclusive.")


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


# In words


def said(plan: dict, size: dict, pool: PoolSize | None = None) -> Phrase:
    """What has been found out about one Cell; with `pool`, also the total of all server groups."""
    result = _result(plan["sizing"], size)
    return joined([result, total_note(pool)]) if pool else result


def _inconclusive(sizing: dict, size: dict) -> int | None:
    """The value just beyond the answer, or the end of the range if there is no answer, if its test was inconclusive."""
    if size["servers"] is None:
        value = sizing["low" if sizing.get("largest") else "high"]
    else:
        value = size["servers"] + (1 if sizing.get("largest") else -1)
    return value if any(probe["servers"] == value and probe["undecided"] for probe in size.get("probes", ())) else None


def _result(sizing: dict, size: dict) -> Phrase:
    if not size["over"]:
        return Phrase(N_("Still searching."))
    inconclusive = _inconclusive(sizing, size)
    if inconclusive is not None and size["servers"] is None:
        return Phrase(NONE_PROVEN, value=inconclusive)
    if inconclusive is not None and not sizing.get("largest"):
        sentence = N_("{servers} is enough; the result for {fewer} is inconclusive.")
        return _priced(Phrase(sentence, servers=size["servers"], fewer=inconclusive), size)
    if sizing.get("largest"):
        return _carried(sizing, size["servers"])
    if size["servers"] is None:
        return Phrase(N_("Even the maximum of {high} is not enough."), high=sizing["high"])
    if size["servers"] == sizing["low"]:
        return _priced(Phrase(N_("{servers} is enough (the bottom of the search range)."), servers=size["servers"]), size)
    return _priced(Phrase(N_("{servers} is enough; {fewer} is not."), servers=size["servers"], fewer=size["servers"] - 1), size)


def _carried(sizing: dict, load: int | None) -> Phrase:
    if load is None:
        return Phrase(N_("Even the minimum load of {low} is too high."), low=sizing["low"])
    if load == sizing["high"]:
        return Phrase(N_("A load of {load} meets the target (the top of the search range)."), load=load)
    return Phrase(N_("A load of {load} meets the target; {more} may not."), load=load, more=load + 1)


def _priced(said: Phrase, size: dict) -> Phrase:
    """`said` with what the whole costs, where that is known."""
    return joined([said, Phrase(N_("The total cost is {cost} per hour."), cost=f"{size['cost_per_h']:,.4g}")]) if "cost_per_h" in size else said


def sentence(document: ScenarioDocument, plan: dict, found: Sequence[dict]) -> Phrase:
    """One sentence that sums all Cells up, and what it takes for granted where servers are lost."""
    answer, lost = _answer(document, plan, found), plan["sizing"]["lost"]
    fewest = min((size for size in found if size["servers"] is not None), key=lambda size: size["servers"], default=None)
    if fewest and all(size["over"] for size in found) and (pool := pool_size(document, plan, fewest["at"], fewest["servers"])):
        answer = joined([answer, total_note(pool)])
    return joined([answer, Phrase(ONE_LOST) if lost == 1 else Phrase(LOST, lost=lost)]) if lost and all(size["over"] for size in found) else answer


def _answer(document: ScenarioDocument, plan: dict, found: Sequence[dict]) -> Phrase:
    sizing = plan["sizing"]
    name = called(document, sizing["servers"])
    promise = {"share": f"{100 * sizing['percentile']:.6g}", "below": f"{sizing['below_ms']:,.6g}",
               "what": Phrase(N_("instances of {part}"), part=name) if name else Phrase(N_("servers"))}
    enough = [size for size in found if size["servers"] is not None]
    inconclusive = [value for size in found if (value := _inconclusive(sizing, size)) is not None]
    if inconclusive and not enough and all(size["over"] for size in found):
        return Phrase(NONE_PROVEN, value=inconclusive[0])
    if sizing.get("largest"):
        return _largest(document, plan, found, promise)
    if not all(size["over"] for size in found):
        return Phrase(N_("Searching for the minimum number of {what} needed to serve {share} % of requests within {below} ms."), **promise)
    if not enough:
        sentence = N_("Even with the maximum number of {what} ({high}), the system cannot serve {share} % of requests within {below} ms.")
        return Phrase(sentence, high=sizing["high"], **promise)
    fewest = min(size["servers"] for size in enough)
    if not plan["axes"]:
        sentence = N_("The minimum number of {what} needed to serve {share} % of requests within {below} ms is {servers}.")
        return _priced(Phrase(sentence, servers=fewest, **promise), enough[0])
    names = [_named(document, plan, size["at"]) for size in enough if size["servers"] == fewest]
    sentence = N_("The minimum number of {what} needed to serve {share} % of requests within {below} ms is {servers}, with {name}.")
    told = Phrase(sentence, name=listed(names), servers=fewest, **promise)
    return _priced(told, enough[0]) if len(found) == 1 else told


def _largest(document: ScenarioDocument, plan: dict, found: Sequence[dict], promise: dict) -> Phrase:
    """The same of a load."""
    path, carried = plan["sizing"]["servers"], [size for size in found if size["servers"] is not None]
    if not all(size["over"] for size in found):
        return Phrase(N_("Searching for the maximum load at which {share} % of requests are served within {below} ms."), **promise)
    if not carried:
        sentence = N_("Even at {load}, the system cannot serve {share} % of requests within {below} ms.")
        return Phrase(sentence, load=amount(document, path, plan["sizing"]["low"]), **promise)
    most = max(carried, key=lambda size: size["servers"])
    load = amount(document, path, most["servers"])
    if most["servers"] == plan["sizing"]["high"]:
        load = Phrase(OR_MORE, load=load)
    if not plan["axes"]:
        sentence = N_("The maximum load at which {share} % of requests are served within {below} ms is {load}.")
        return Phrase(sentence, load=load, **promise)
    names = [_named(document, plan, size["at"]) for size in carried if size["servers"] == most["servers"]]
    sentence = N_("The maximum load at which {share} % of requests are served within {below} ms is {load}, with {name}.")
    return Phrase(sentence, load=load, name=listed(names), **promise)


def _named(document: ScenarioDocument, plan: dict, at: Sequence[int]) -> Phrase:
    return joined([name_of(document, axis["path"], axis["values"][place]) for axis, place in zip(plan["axes"], at, strict=True)], AND)
