"""The :workload map of results.edn. Keys whose values distviz does not compute are left out."""

from collections import Counter
from collections.abc import Callable, Sequence

from simulator.engine.clock import MS
from simulator.histories.program_verdicts import history_of_rows
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES
from simulator.judges.telling.jepsen import edn
from simulator.maelstrom.results import WORKLOAD
from simulator.maelstrom.workloads.consistency_models import TITLES
from simulator.maelstrom.workloads.set_full import Timeline, analyse, quantiles
from simulator.programs.jepsen_files.layout import Map, Raw, keyword
from simulator.programs.replay import Replayed
from simulator.reports.program import Check, checks_of

VALID: dict[str, object] = {YES: True, NO: False, UNKNOWN: keyword("unknown")}
MAX_STALE, MAX_DUPLICATED = 8, 48
"""As in Jepsen."""


def workload_results(replayed: Replayed) -> Map:
    """The map in Maelstrom's order, for a test whose workload was checked. The caller sets the value of :valid?."""
    checks = [check for check in checks_of(replayed.summary) if check["group"] == WORKLOAD]
    found = _BY_WORKLOAD[replayed.results["workload"]](replayed, checks)
    return found if ":valid?" in found else {":valid?": None, **found}


def _echo(replayed: Replayed, checks: Sequence[Check]) -> Map:
    errors = (
        ["Expected a message with :echo", row["value"], "But received", Raw(edn(row["result"]))]
        for row in replayed.history
        if row["result"] != row["value"]
    )
    return {":errors": tuple(errors) if _failed(checks) else ()}


def _unique_ids(replayed: Replayed, _checks: Sequence[Check]) -> Map:
    ids = [row["result"] for row in replayed.history if row["outcome"] == "ok"]
    figures = replayed.results
    frequent = Counter(map(edn, ids)).most_common(min(MAX_DUPLICATED, figures["duplicated"]))
    return {
        ":attempted-count": figures["attempted"],
        ":acknowledged-count": figures["acknowledged"],
        ":duplicated-count": figures["duplicated"],
        ":duplicated": dict(sorted(item for item in frequent if item[1] > 1)),
        ":range": [Raw(edn(end(ids, key=_rank, default=None))) for end in (min, max)],
    }


def _rank(value: object) -> tuple[object, ...]:
    """Clojure's order within a type, extended to IDs of mixed types."""
    if isinstance(value, (list, tuple)):
        return (2, len(value), *map(_rank, value))
    return (0, value) if isinstance(value, (int, float)) else (1, str(value))


def _set(replayed: Replayed, _checks: Sequence[Check]) -> Map:
    analysis = analyse(history_of_rows(replayed.history).operations)
    timelines, figures = analysis.timelines, replayed.results
    stale = [element for element, timeline in timelines.items() if timeline.stable and timeline.stable_latency_ms]
    lost = [element for element, timeline in timelines.items() if timeline.lost]
    worst = sorted(stale, key=lambda element: (-timelines[element].stable_latency_ms, -element))[:MAX_STALE]
    duplicated = Counter[int]()
    for read in analysis.reads if analysis.reads_with_duplicates else ():
        duplicated |= Counter({element: count for element, count in Counter(read.integers).items() if count > 1})
    stable_ms = figures["stable_latency_ms"]
    return {
        ":worst-stale": tuple(_stale(timelines[element]) for element in worst),
        ":duplicated-count": len(duplicated),
        ":valid?": None,
        ":lost-count": figures["lost"],
        ":lost": tuple(lost),
        ":stable-count": figures["stable"],
        ":stale-count": figures["stale"],
        ":stale": tuple(stale),
        ":never-read-count": figures["never_read"],
        **({":stable-latencies": stable_ms} if stable_ms else {}),
        **({":lost-latencies": quantiles([_lost_latency_ms(timelines[element]) for element in lost])} if lost else {}),
        ":attempt-count": figures["attempted"],
        ":never-read": tuple(element for element, timeline in timelines.items() if not (timeline.stable or timeline.lost)),
        ":duplicated": {str(element): count for element, count in sorted(duplicated.items())},
    }


def _stale(timeline: Timeline) -> Map:
    known, absent = timeline.known, timeline.last_absent
    return {
        ":element": timeline.add.value,
        ":outcome": keyword("stable"),
        ":stable-latency": timeline.stable_latency_ms,
        ":lost-latency": None,
        ":known": known and {":time": known.completed_ns, ":type": keyword("ok"), ":client": known.client, ":f": keyword(known.f)},
        ":last-absent": absent
        and {":time": absent.invoked_ns, ":type": keyword("invoke"), ":client": absent.client, ":f": keyword(absent.f)},
    }


def _lost_latency_ms(timeline: Timeline) -> int:
    present, known = timeline.last_present, timeline.known
    return max(0, present.invoked_ns + 1 - (known.completed_ns or 0)) // MS if present and known else 0


def _counter(replayed: Replayed, checks: Sequence[Check]) -> Map:
    rows = [replayed.history[number] for check in _failed(checks) for number in check["conflict"] or ()]
    errors = tuple(
        {":time": row["completed_ns"], ":type": keyword("ok"), ":client": row["client"], ":f": keyword("read"), ":value": row["result"]}
        for row in rows
        if row["f"] == "read"
    )
    figures = replayed.results
    return {":errors": errors or None, ":final-reads": tuple(figures["final_reads"]), ":acceptable": tuple(figures["acceptable"])}


def _lin_kv(replayed: Replayed, checks: Sequence[Check]) -> Map:
    """The checker stops at the first key that is not linearizable, so only a valid test has a result for every key."""
    verdict, key = checks[0]["verdict"], checks[0].get("key")
    keys = sorted({int(str(row["key"])) for row in replayed.history}) if verdict == YES else [] if key is None else [int(key)]
    result = {":linearizable": {":valid?": VALID[verdict]}, ":timeline": {":valid?": True}, ":valid?": VALID[verdict]}
    return {":results": dict.fromkeys(map(str, keys), result), ":failures": keys if verdict == NO else []}


def _kafka(replayed: Replayed, _checks: Sequence[Check]) -> Map:
    return dict.fromkeys((":bad-error-types", ":error-types"), _anomalies(replayed))


def _transactions(replayed: Replayed, checks: Sequence[Check]) -> Map:
    models = " ".join(keyword(check["model"]) for check in _failed(checks) if check["model"] in TITLES)
    return {":anomaly-types": _anomalies(replayed), ":not": Raw("#{" + models + "}")} if models else {}


def _failed(checks: Sequence[Check]) -> list[Check]:
    return [check for check in checks if check["verdict"] == NO]


def _anomalies(replayed: Replayed) -> tuple[Raw, ...]:
    return tuple(sorted(set(map(keyword, replayed.results["anomalies"]))))


_BY_WORKLOAD: dict[str, Callable[[Replayed, Sequence[Check]], Map]] = {
    "echo": _echo,
    "unique-ids": _unique_ids,
    "broadcast": _set,
    "g-set": _set,
    "g-counter": _counter,
    "pn-counter": _counter,
    "lin-kv": _lin_kv,
    "kafka": _kafka,
    "txn-list-append": _transactions,
    "txn-rw-register": _transactions,
}
