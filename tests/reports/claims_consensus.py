"""Checks sentences about the mechanisms of Raft, Paxos, Multi-Paxos and atomic commit, by the nodes' fields and notes."""

from collections.abc import Iterator
from itertools import pairwise
from math import inf

from tests.reports.claims_purposes import elections
from tests.reports.claims_systems import chosen_ns
from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import Reading, Trace, spans


def notes(trace: Trace, words: str) -> list[dict]:
    """The notes whose template has these words."""
    return [row for row in trace.rows("notes") if words in row["template"]]


def steps(trace: Trace, field: str) -> Iterator[tuple[object, dict]]:
    """(the node's previous value or None, row) for each change of a field."""
    values: dict[str, object] = {}
    for row in trace.field(field):
        yield values.get(row["node"]), row
        values[row["node"]] = row["value"]


def value_at(rows: list[dict], node: str, event: int) -> object:
    """A field's value after an event; None if it had not changed by then."""
    return next((row["value"] for row in reversed(rows) if row["node"] == node and row["event"] <= event), None)


@claim("log repair overwrote {N} conflicting entr(?:y on a follower|ies on followers)")
def overwritten(reading: Reading, count: int) -> None:
    """From the first entry whose term changed to the end of the old log. What a crash takes back does not count."""
    trace, found = reading.trace, set()
    crashes = {(row["node"], row["at_ns"]) for row in trace.rows("health")}
    for old, row in steps(trace, "log"):
        terms = {entry["index"]: entry["term"] for entry in row["value"]}
        first = next((entry["index"] for entry in old or () if terms.get(entry["index"], entry["term"]) != entry["term"]), inf)
        if (row["node"], row["at_ns"]) not in crashes:
            found |= {(row["node"], entry["index"], entry["term"]) for entry in old or () if entry["index"] >= first}
    require(count == len(found), f"{len(found)} were overwritten")


@claim("(?:a membership change|membership changes) (?:added {N} servers?(?: and removed {N})?|removed {N} servers?)")
def membership(reading: Reading, added: int | None, also_removed: int | None, removed: int | None) -> None:
    """By the configurations in the log of a server whose commit index passed them."""
    trace, committed = reading.trace, {}
    logs = trace.field("log")
    for row in trace.field("commit_index"):
        for entry in value_at(logs, row["node"], row["event"]) or ():
            if entry["command"]["f"] == "configuration" and entry["index"] <= row["value"]:
                committed.setdefault(entry["index"], set(entry["command"]["value"]))
    first = {f"server-{number}" for number in range(trace.document.options.servers)}
    changes = list(pairwise([first, *(committed[index] for index in sorted(committed))]))
    actual = sum(len(after - before) for before, after in changes), sum(len(before - after) for before, after in changes)
    require((added or 0, also_removed or removed or 0) == actual, f"(added, removed) is {actual}")


@claim("(?:a lagging replica|lagging replicas) installed {N} snapshots? because the log was compacted")
def snapshots(reading: Reading, count: int) -> None:
    """One that a crash took back may be installed again."""
    found = {(row["node"], row["values"].get("index") or row["values"]["slot"]) for row in notes(reading.trace, "installs")}
    require(count == len(found), f"these were installed: {found}")


@claim("{N} of {N} elections produced no leader")
def failed_elections(reading: Reading, count: int, of: int) -> None:
    """The terms in which some server was a candidate, and those in which one led."""
    trace = reading.trace
    standings, terms = trace.field("standing"), trace.field("term")
    states = {(value_at(standings, row["node"], row["event"]), value_at(terms, row["node"], row["event"])) for row in standings + terms}
    held = {term for standing, term in states if standing in ("candidate", "leader")}
    won = {term for standing, term in states if standing == "leader"}
    require((count, of) == (len(held - won), len(held)), f"{len(won)} of {len(held)} were won")


def executed_commands(trace: Trace) -> list[dict]:
    """The commands of Multi-Paxos in the order of their slots, as far as some server executed them."""
    slots = {int(slot): command for row in trace.field("log") for slot, command in row["value"].items()}
    applied = max((row["value"] for row in trace.field("applied")), default=0)
    return [slots[slot] for slot in sorted(slots) if slot <= applied]


@claim("a new leader filled {N} gap in the log with a no-op", "{N} gaps in the log were filled with no-ops after elections")
def gaps(reading: Reading, count: int) -> None:
    """By the servers' logs."""
    actual = sum(command["f"] == "noop" for command in executed_commands(reading.trace))
    require(count == actual, f"there are {actual} no-ops")


@claim("{N} duplicate commands? (?:was|were) logged but not executed again")
def duplicates(reading: Reading, count: int) -> None:
    """Commands that are no newer than an earlier one of their client."""
    latest, actual = {}, 0
    for command in executed_commands(reading.trace):
        actual += command["f"] != "noop" and command["number"] <= latest.get(command["client"], -1)
        latest[command["client"]] = max(command["number"], latest.get(command["client"], -1))
    require(count == actual and reading.trace.document.options.faulty != "duplicates_are_executed", f"{actual} are duplicates")


@claim("after one successful phase 1, {N} slots? needed only phase 2, (?:taking|averaging) {T}")
def steady_state(reading: Reading, count: int, mean: Shown) -> None:
    """A slot's phase 2 lasts from its proposal until the leader logs it."""
    trace, proposed, decided = reading.trace, {}, {}
    require(len(elections(trace)) == 1 and count == len(executed_commands(trace)), f"the elections are {elections(trace)}")
    for times, field in ((proposed, "proposals"), (decided, "log")):
        for row in trace.field(field):
            for slot in row["value"]:
                times.setdefault(slot, row["at_ns"])
    actual = sum(at_ns - proposed[slot] for slot, at_ns in decided.items()) / len(decided)
    require(mean.fits(actual), f"they took {seconds(actual)}")


@claim("a value was chosen after {T}, including {T} without a quorum of acceptors")
def without_quorum(reading: Reading, moment: Shown, gap: Shown) -> None:
    """By the acceptors' states."""
    trace, options, states, history = reading.trace, reading.trace.document.options, {}, []
    until_ns = chosen_ns(trace)
    require(until_ns and moment.fits(until_ns), f"it was chosen at {until_ns} ns")
    for row in trace.rows("health"):
        states[row["node"]] = row["state"]
        down = sum(state == "down" for node, state in states.items() if node.startswith(("acceptor", "server")))
        history.append((row["at_ns"], options.acceptors - down < (options.accept_quorum or options.acceptors // 2 + 1)))
    actual = sum(min(stop, until_ns) - start for start, stop in spans(history) if start < until_ns)
    require(gap.fits(actual), f"there was none for {seconds(actual)}")


@claim("a competing proposer adopted it at {T}")
def adopted(reading: Reading, moment: Shown) -> None:
    """After the choice, it proposed what some node learned or accepted last, although its client wanted something else."""
    trace = reading.trace
    wanted, since_ns = trace.field("wanted"), chosen_ns(trace) or inf
    rows = [row for row in trace.field("value") if row["value"] and row["at_ns"] >= since_ns]
    times = [row["at_ns"] for row in rows if value_at(wanted, row["node"], row["event"]) not in (None, row["value"])]
    require(any(map(moment.fits, times)), f"values were adopted at {[*map(seconds, times)]}")


@claim("a polling learner learned it at {T}")
def polled(reading: Reading, moment: Shown) -> None:
    """It had polled since the choice."""
    trace = reading.trace
    polls = [row for row in trace.field("asked") if row["value"] and row["at_ns"] >= (chosen_ns(trace) or inf)]
    times = [row["at_ns"] for row in trace.field("learned") if row["value"] and value_at(polls, row["node"], row["event"])]
    require(any(map(moment.fits, times)), f"polling learners learned it at {[*map(seconds, times)]}")


@claim("participants learned the outcomes? of {N} transactions? from each other")
def cooperative(reading: Reading, count: int) -> None:
    """By their notes."""
    _require_transactions(reading.trace, "reports the outcome", count)


@claim("participants that had not voted aborted {N} transactions? on their own")
def unilateral(reading: Reading, count: int) -> None:
    """By their notes."""
    _require_transactions(reading.trace, "no Prepare arrived", count)


@claim("{N} transactions? timed out waiting for (?:a lock|locks)")
def lock_timeouts(reading: Reading, count: int) -> None:
    """By the participants' notes."""
    _require_transactions(reading.trace, "timed out waiting", count)


@claim("{N} transactions? waited for (?:a lock|locks) and none succeeded for {T}")
def lock_waits(reading: Reading, count: int, span: Shown) -> None:
    """That many waited at once, at some time in a period of that length without a success."""
    trace, waiting, counts = reading.trace, {}, []
    for row in trace.field("waiting"):
        waiting[row["node"]] = set(row["value"])
        counts.append((row["at_ns"], len(set().union(*waiting.values())) >= count))
    outages = [(start, stop) for start, stop in trace.outages if span.low <= min(stop, trace.end_ns) - start]
    require(any(start <= until and since <= stop for start, stop in outages for since, until in spans(counts)), f"outages: {outages}")


def _require_transactions(trace: Trace, words: str, count: int) -> None:
    found = {row["values"]["txn"] for row in notes(trace, words)}
    require(count == len(found), f"these are {sorted(found)}")
