"""Checks sentences about the mechanisms of federated learning and MapReduce."""

from itertools import pairwise
from statistics import fmean

from tests.reports.claims_consensus import notes, steps
from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import Reading, Trace


def curve(trace: Trace) -> list[dict]:
    """The server's last learning curve, from round 0."""
    return [row["value"] for row in trace.field("curve") if row["value"]][-1]


def ended_attempts(trace: Trace) -> list[dict]:
    """The task attempts whose end a master has seen."""
    return list({row["attempt"]: row for change in trace.field("ended") for row in change["value"] or ()}.values())


@claim("{N} clients? poisoned (?:its|their) updates", "robust aggregation was used although every client was honest")
def poisoning(reading: Reading, count: int = 0) -> None:
    """By the clients' fields."""
    found = {row["node"] for row in reading.trace.field("lied_from") if row["value"]}
    require(count == len(found) and (count or reading.trace.document.options.aggregator != "mean"), f"the attackers are {found}")


@claim("the server restarted {N} interrupted rounds? from its checkpoint")
def checkpoint(reading: Reading, count: int) -> None:
    """By its notes."""
    found = {row["values"]["round"] for row in notes(reading.trace, "lost in the crash")}
    require(count == len(found), f"it restarted {found}")


@claim("secret shares removed the masks of {N} dropped clients?")
def unmasking(reading: Reading, count: int) -> None:
    """The coverage check saw it, and at least that many missed a deadline."""
    trace = reading.trace
    missed = sum(row["values"]["count"] for row in notes(trace, "reached its deadline"))
    require(any(row["property"] == "dropout_is_unmasked" for row in trace.rows("reached")) and count <= missed, f"{missed} were missing")


@claim("{N} client missed the deadline", "clients missed the deadline {N} times")
def deadline(reading: Reading, count: int) -> None:
    """By the server's notes."""
    actual = sum(row["values"]["count"] for row in notes(reading.trace, "reached its deadline"))
    require(count == actual, f"{actual} were missed")


@claim("accuracy oscillated on non-IID data, falling {N} times")
def oscillation(reading: Reading, count: int) -> None:
    """By the learning curve."""
    actual = sum(before["accuracy"] - after["accuracy"] >= 0.02 for before, after in pairwise(curve(reading.trace)))
    require(count == actual and reading.trace.document.options.data.split != "equal", f"it fell {actual} times")


@claim("Falls of under {N} percentage points are not counted")
def smallest_fall(_reading: Reading, points: int) -> None:
    """As in `oscillation`."""
    require(points == 2, "the limit is 2")


@claim("uploads averaged {T} in rounds of {T}")
def uploads(reading: Reading, upload: Shown, round: Shown) -> None:
    """By the spans that the clients show while they send, and the rounds that succeeded."""
    trace = reading.trace
    sending = {(row["node"], row["event"]) for row in trace.field("doing") if row["value"] == "sending"}
    starts = {(row["node"], row["event"]): row["value"] for row in trace.field("from_ns")}
    lengths = [
        row["value"] - starts.get(key, before)
        for before, row in steps(trace, "until_ns")
        if (key := (row["node"], row["event"])) in sending
    ]
    require(upload.fits(fmean(lengths)) and round.fits(trace.requests.latency_ns("mean")), f"uploads took {seconds(fmean(lengths))}")


@claim("the privacy budget allowed only {N} of {N} rounds")
def privacy_budget(reading: Reading, count: int, planned: int) -> None:
    """The server stopped there, and said why."""
    trace = reading.trace
    stops = {row["values"]["round"] - 1 for row in notes(trace, "privacy budget")}
    require(count in stops and planned == trace.document.options.rounds, f"it stopped after {stops}")


@claim("The run ended before the training did")
def still_training(reading: Reading) -> None:
    """The server is in a round or between two, and no fault is to blame."""
    trace = reading.trace
    phase = trace.field("phase")[-1]["value"]
    require(phase not in ("done", "spent"), f"the phase is {phase}")
    require(all(row["kind"] == "train" for row in trace.actions), "there was a fault")


@claim("a bad record crashed {N} task attempts?")
def bad_record(reading: Reading, count: int) -> None:
    """An attempt may also fail by timing out."""
    failed = sum(row["how"] == "failed" for row in ended_attempts(reading.trace))
    require(reading.trace.document.options.crashing_record and count <= failed, f"{failed} failed")


@claim("a new master resumed the job at {T}")
def new_master(reading: Reading, moment: Shown) -> None:
    """Any but the first to become active."""
    times = [row["at_ns"] for row in reading.trace.field("active") if row["value"]]
    require(any(map(moment.fits, times[1:])), f"masters became active at {[*map(seconds, times)]}")


@claim("(?:a reducer|reducers) reported {N} fetch failures?")
def fetch_failures(reading: Reading, count: int) -> None:
    """Only the master counts the outputs in each report."""
    trace = reading.trace
    require(notes(trace, "cannot fetch") and count == trace.metrics["unfetched"]["value"], "the master's count differs")


@claim("speculative execution overtook {N} stragglers?")
def speculation(reading: Reading, count: int) -> None:
    """Attempts that succeeded at the moment when an older one of their task was killed."""
    ended = ended_attempts(reading.trace)

    def ending(row: dict) -> tuple[str, int]:
        return row["attempt"].partition(".")[0], row["until_ns"]

    winners = {ending(row): row["since_ns"] for row in ended if row["how"] == "done"}
    actual = len({ending(row) for row in ended if row["how"] == "killed" and row["since_ns"] < winners.get(ending(row), 0)})
    require(count == actual, f"{actual} were overtaken")


@claim("key skew sent {P} of records to one reducer")
def skew(reading: Reading, share: Shown) -> None:
    """The trace has no records, so this is the summary's count."""
    trace = reading.trace
    actual = trace.metrics["largest"]["value"]
    require(share.fits(actual) and actual > 1 / trace.document.options.reducers, f"the busiest got {actual}")


@claim("An even share would be {P}")
def even_share(reading: Reading, share: Shown) -> None:
    """By the option."""
    require(share.fits(1 / reading.trace.document.options.reducers), "there are more or fewer reducers")
