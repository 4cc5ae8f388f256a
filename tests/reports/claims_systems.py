"""Checks sentences about invariants, and about what one kind of system is for: a leader, a decision, a job, a model, fresh data."""

from math import inf

import numpy as np

from simulator.engine.clock import S
from simulator.systems.replicated_store.history import Past
from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import Reading, Span, Trace


def violated(trace: Trace, sentence: str) -> list[dict]:
    """The violations of the invariant with that text, or with that name before its colon."""
    rules = trace.document.facts.actors.properties
    keys = [rule.key for rule in rules if sentence in (rule.sentence.removesuffix("."), rule.sentence.partition(": ")[0])]
    return [row for row in trace.rows("breaches") if row["property"] in keys]


def properties(trace: Trace, always: bool) -> list[str]:
    """The keys of the invariants, or of the coverage checks, that apply to the run."""
    rules = [rule for rule in trace.document.facts.actors.properties if rule.always == always and rule.applies(trace.document.options)]
    return [rule.key for rule in rules if _is_checked(trace, rule.sentence)]


def _is_checked(trace: Trace, sentence: str) -> bool:
    """By what the checkers take the design to promise. An unreported stale read shows that a clock was skewed."""
    flag = {"No stale reads": "fresh", "Causal consistency": "causal", "Durability": "complete"}.get(sentence.partition(" (checked")[0])
    if flag is None or violated(trace, sentence.removesuffix(".")):
        return True
    return getattr(Past(trace.document.options), flag) and not (flag == "fresh" and trace.metrics.get("stale", {}).get("value"))


def leaderships(trace: Trace) -> list[Span]:
    """The periods in which a running server took itself for the leader."""
    changes, found = trace.field({"raft": "standing", "multi_paxos": "phase"}.get(trace.system, "leading")), []
    for node, health in trace.health.items():
        rows = sorted([*health, *(row for row in changes if row["node"] == node)], key=lambda row: row["at_ns"])
        state, role, since_ns = "up", "", None
        for row in rows:
            state, role = row.get("state", state), row.get("value", role)
            leads = state == "up" and role in ("leader", "leading", True)
            if since_ns is not None and not leads and since_ns < row["at_ns"]:
                found.append((since_ns, row["at_ns"]))
            since_ns = (row["at_ns"] if since_ns is None else since_ns) if leads else None
        if since_ns is not None:
            found.append((since_ns, inf))
    return found


def doubts(trace: Trace) -> list[Span]:
    """For each participant and transaction, from its yes vote until it knew the decision. A crash does not end the doubt."""
    found: dict[tuple[str, str], Span] = {}
    for row in trace.field("in_doubt"):
        for key, (start, stop) in found.items():
            if key[0] == row["node"] and stop == inf and key[1] not in row["value"]:
                found[key] = start, row["at_ns"]
        for txn in row["value"]:
            found[row["node"], txn] = found.get((row["node"], txn), (row["at_ns"],))[0], inf
    removed = {node: rows[-1]["at_ns"] for node, rows in trace.health.items() if rows[-1]["state"] == "removed"}
    return [(start, min(stop, removed.get(node, inf))) for (node, _txn), (start, stop) in found.items()]


def chosen_ns(trace: Trace) -> float | None:
    """When Paxos chose a value. The record is the coverage check's row, which looks at the acceptors' votes."""
    return next((row["at_ns"] for row in trace.rows("reached") if row["property"] == "a_value_is_chosen"), None)


@claim("(?:an )?invariant (?:was )?violated at {T}: “{TEXT}”")
def violation(reading: Reading, moment: Shown, sentence: str) -> None:
    """The first violation of that invariant."""
    rows = violated(reading.trace, sentence)
    require(rows and moment.fits(rows[0]["at_ns"]), f"it was violated at {[seconds(row['at_ns']) for row in rows]}")


@claim("an invariant was violated at {T}")
def first_violation(reading: Reading, moment: Shown) -> None:
    """The first of all."""
    times = [row["at_ns"] for row in reading.trace.rows("breaches")]
    require(times and moment.fits(min(times)), f"the violations were at {[*map(seconds, times)]}")


@claim("no invariant (?:was )?violated(?: in {T})?")
def no_violation(reading: Reading, span: Shown | None) -> None:
    """The trace has no violation."""
    require(not reading.trace.rows("breaches"), "one was violated")
    require(not span or span.fits(reading.trace.end_ns), "the duration differs")


@claim("{N} invariants? (?:was|were) checked over {N} events in {T}")
def checked(reading: Reading, count: int, events: int, span: Shown) -> None:
    """The summary has the only count of events."""
    trace = reading.trace
    require(count == len(properties(trace, True)), f"{len(properties(trace, True))} apply")
    require(events == trace.branch.summary["events"] and span.fits(trace.end_ns), "the events or the duration differ")


@claim("This run missed {N} of {N} coverage checks?, so some bugs would not have shown")
def coverage(reading: Reading, missed: int, of: int) -> None:
    """By the rows of those that were reached."""
    keys = properties(reading.trace, False)
    actual = set(keys) - {row["property"] for row in reading.trace.rows("reached")}
    require((missed, of) == (len(actual), len(keys)), f"it missed {len(actual)} of {len(keys)}")


@claim("the run ended without a leader")
def no_leader(reading: Reading) -> None:
    """By the servers' fields."""
    require(all(stop < inf for _start, stop in leaderships(reading.trace)), "a running server is leader at the end")


def has_no_running(trace: Trace, server: str) -> bool:
    """Whether the system has such servers, and all of them are down or paused at the end."""
    role = "name_node" if server == "NameNode" else server
    states = {rows[-1]["state"] for node, rows in trace.health.items() if node.startswith(f"{role}-")}
    return bool(states) and states <= {"down", "paused"}


@claim("the run ended without a running {TEXT}")
def no_metadata_server(reading: Reading, server: str) -> None:
    """By the nodes' states."""
    require(has_no_running(reading.trace, server), f"a {server} is running")


@claim("The last leader was seen at {T}")
def last_leader(reading: Reading, moment: Shown) -> None:
    """The last time that there was a leader."""
    actual = max((stop for _start, stop in leaderships(reading.trace)), default=-inf)
    require(moment.fits(actual, reading.trace.window_ns), f"the last leader led until {seconds(actual)}")


@claim("a value was chosen after {T}", "no value was chosen")
def choice(reading: Reading, moment: Shown | None = None) -> None:
    """Since the start of the run."""
    actual = chosen_ns(reading.trace)
    require(moment.fits(actual) if moment and actual is not None else moment is actual, f"a value was chosen at {actual} ns")


@claim("a transaction was blocked in doubt for {T}")
def blocked(reading: Reading, span: Shown) -> None:
    """The longest doubt, by the participants' fields. It ended."""
    start, stop = max(doubts(reading.trace), key=lambda doubt: min(doubt[1], reading.trace.end_ns) - doubt[0])
    require(span.fits(stop - start), f"the longest doubt lasted from {seconds(start, stop)}")


@claim("a transaction was still blocked in doubt at the end, after {T}")
def still_blocked(reading: Reading, span: Shown) -> None:
    """The oldest doubt that did not end."""
    actual = max((reading.trace.end_ns - start for start, stop in doubts(reading.trace) if stop == inf), default=0)
    require(span.fits(actual), f"the oldest doubt at the end is {seconds(actual)} old")


@claim("the job completed in {T}")
def job_completed(reading: Reading, span: Shown) -> None:
    """As its client saw it. With several jobs, "the job" is the last one."""
    jobs = reading.trace.requests
    actual = [seconds(time_ns) for time_ns in jobs.done - jobs.sent]
    require(jobs and jobs.outcome[-1] == "ok" and span.fits(jobs.done[-1] - jobs.sent[-1]), f"the jobs took {actual}")


@claim("the job did not complete")
def job_incomplete(reading: Reading) -> None:
    """The last one."""
    require("ok" not in reading.trace.requests.outcome[-1:], "it completed")


@claim("the first job completed in {T}")
def first_job_completed(reading: Reading, span: Shown) -> None:
    """There were several."""
    jobs = reading.trace.requests
    actual = [seconds(time_ns) for time_ns in jobs.done - jobs.sent]
    require(len(jobs) > 1 and jobs.outcome[0] == "ok" and span.fits(jobs.done[0] - jobs.sent[0]), f"the jobs took {actual}")


@claim("a later job did not complete")
def later_job_incomplete(reading: Reading) -> None:
    """Any but the first."""
    outcomes = reading.trace.requests.outcome
    require(any(outcomes[1:] != "ok"), f"the outcomes of the jobs are {outcomes.tolist()}")


@claim("Completed {NAME} tasks: {N}")
def completed_tasks(reading: Reading, kind: str, count: int) -> None:
    """By the gauge."""
    actual = reading.trace.gauge(f"{kind}s_done").final
    require(count == actual, f"the stage shows {actual} at the end")


@claim("accuracy was (?:only )?{P}(?: after {N} rounds?| at the end)")
def accuracy(reading: Reading, share: Shown, rounds: int | None) -> None:
    """The result of the last round that succeeded."""
    results = _accuracies(reading.trace)
    require(results and share.fits(results[-1]) and rounds in (None, len(results)), f"{len(results)} rounds reached {results[-1:]}")


@claim("only {N} of {N} rounds finished")
def few_rounds(reading: Reading, count: int, planned: int) -> None:
    """Those that succeeded, against the option."""
    actual = len(_accuracies(reading.trace)), reading.trace.document.options.rounds
    require((count, planned) == actual and count < planned, f"{actual} did")


@claim("accuracy fell from {P} to {P}")
def accuracy_fell(reading: Reading, best: Shown, last: Shown) -> None:
    """From the best round to the last."""
    results = _accuracies(reading.trace)
    require(best.fits(max(results)) and last.fits(results[-1]), f"it fell from {max(results)} to {results[-1]}")


@claim("That is close to random guessing")
def guessing(reading: Reading) -> None:
    """One of ten digits."""
    require(reading.trace.gauge("accuracy").final < 0.2, "it is twice as good as guessing")


@claim("the run ended with an accuracy of {P} on one digit")
def weak_digit(reading: Reading, share: Shown) -> None:
    """By the server's learning curve."""
    actual = min([row["value"] for row in reading.trace.field("curve") if row["value"]][-1][-1]["by_label"])
    require(share.fits(actual), f"the worst digit has {actual}")


@claim("the region's data was up to {T} old at {T}")
def stale_data(reading: Reading, age: Shown, moment: Shown) -> None:
    """By the gauge of the greatest data age."""
    _require_peak_age(reading, "oldest", age, moment)


@claim("Fresh readings arrived again afterwards")
def fresh_again(reading: Reading) -> None:
    """The age fell."""
    later = np.nanmin(reading.levels.between(reading.moment.high, inf))
    require(later < reading.amount.value / 2 / S, f"the age never fell below {later:.3g} s")


@claim("Data was still stale when the run ended")
def still_stale(reading: Reading) -> None:
    """Older than the interval between two readings."""
    require(reading.levels.final > reading.trace.document.config["readings"]["every_s"], f"it was {reading.levels.final:.3g} s old")


@claim("consumers were {T} behind at {T}")
def lag_peak(reading: Reading, age: Shown, moment: Shown) -> None:
    """By the gauge of the oldest unprocessed record's age."""
    _require_peak_age(reading, "lag_age", age, moment)


@claim("consumers were {T} behind when the run ended")
def final_lag(reading: Reading, age: Shown) -> None:
    """By the same gauge."""
    actual = reading.trace.gauge("lag_age").final * S
    require(age.fits(actual), f"it was {seconds(actual)}")


@claim(
    "That is the age of the oldest of {N} unprocessed records?", "The run ended with {N} unprocessed records?(?: below the high watermark)?"
)
def unprocessed(reading: Reading, count: int) -> None:
    """By the gauge."""
    require(count == reading.trace.gauge("lag").final, f"there are {reading.trace.gauge('lag').final}")


@claim(
    "A system keeps up when none of its queues keeps growing",
    "Only a longer run can show when it drains, if ever",
    "That is the age of the oldest unprocessed record",
    "The totals do not count them as failed",
    "That includes messages that are still waiting to be accepted",
    "It includes calls that are lost or delayed on the way",
    "A queue counts every call, including retries, abandoned calls and those that the totals leave out",
    "A participant that has voted yes can neither commit nor abort until it learns the decision, and keeps its locks",
    "Without one, clients cannot create files or look up where their data is",
    "These are the master's counts",
    "To change it, add a link with its own timeout_ms",
    "Only the master can renew a primary's lease or appoint another",
    "The count is sampled, so it may have been higher in between",
    "Guarantees that this design does not give were not checked",
    "The messages that a queue keeps on disk are not counted while it is down",
    "The controller counts these, including internal partitions, and notices a crash only after a timeout",
    "The metadata server counts these, and notices a crash only after a timeout",
)
def definition(_reading: Reading) -> None:
    """These explain a term, and claim nothing about the run."""


def _accuracies(trace: Trace) -> list[float]:
    return list({row["value"]: row["result"] for row in trace.operations if row["outcome"] == "ok"}.values())


def _require_peak_age(reading: Reading, gauge: str, age: Shown, moment: Shown) -> None:
    """The age was that at the moment, and never more than a window above it."""
    levels, window_ns = reading.trace.gauge(gauge), reading.trace.window_ns
    reading.levels, reading.amount, reading.moment = levels, age, moment
    near = levels.near(moment, 0) * S
    near = near[~np.isnan(near)]
    require(len(near), "the age was unknown then")
    require(age.within(near.min(), near.max()), f"it was {seconds(near.min(), near.max())} around then")
    require(moment.fits(reading.trace.end_ns) or age.fits(levels.peak * S, window_ns), f"the peak was {levels.peak:.4g} s")
