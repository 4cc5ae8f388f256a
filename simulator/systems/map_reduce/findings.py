"""What the report of a run says about MapReduce: whether the job completed, what held it up, and the work that was skipped or repeated."""

from collections.abc import Iterator
from functools import partial

from simulator.engine.clock import S
from simulator.engine.findings import Count, Duration, Findings, FinishedRun, Noun, Observation, Share, Text, plural
from simulator.engine.words import N_
from simulator.parts.occurrences import find_reached_ns, make_gauges, observe_occurrences
from simulator.systems.map_reduce.config import Config

COUNTS = (
    Count("skipped", "warning", (N_("{count} skipped record"), N_("{count} skipped records"))),
    Count("failed", "warning", (N_("{count} failed task attempt"), N_("{count} failed task attempts"))),
    Count("again", "warning", (N_("{count} re-executed map task"), N_("{count} re-executed map tasks"))),
)
JOB = Noun(N_("job"), (N_("{count} job"), N_("{count} jobs")))
CRASHES = (N_("a bad record crashed {count} task attempt"), N_("a bad record crashed {count} task attempts"))
FETCH_FAILURES = (N_("a reducer reported {count} fetch failure"), N_("reducers reported {count} fetch failures"))
OVERTAKEN = (N_("speculative execution overtook {count} straggler"), N_("speculative execution overtook {count} stragglers"))
PASS = ("no_violation",)
"""What only changes the job's duration does not explain a problem."""


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The job, and then what held it up, the most disruptive first."""
    yield from observe_job(run)
    note = partial(Observation, severity="note", gauge="maps_done", extends_headline=True)
    yield from observe_occurrences(run, "bad_record", "note", CRASHES, "maps_done")
    if resumed_ns := find_reached_ns(run, "a_second_master"):
        yield note("new_master", claim=Text(N_("a new master resumed the job at {time}"), time=Duration(resumed_ns)), at_ns=resumed_ns)
    if unfetched := run.metric("unfetched"):
        yield note("fetch_failures", claim=plural(unfetched, FETCH_FAILURES), evidence={"count": unfetched})
    if won := run.metric("won"):
        yield note("speculation", claim=plural(won, OVERTAKEN), gauge="copies", evidence={"count": won}, extends_headline=PASS)
    yield from _observe_skew(run)


def observe_job(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The first job, and any later one that did not complete."""
    job = partial(Observation, "job", metric="job_s", gauge="maps_done")
    job_s, incomplete = run.metric("job_s"), Text(N_("an incomplete job"))
    if job_s is None:
        template = N_("Completed map tasks: {maps}. Completed reduce tasks: {reduces}. These are the master's counts.")
        done = Text(template, maps=run.metric("maps") or 0, reduces=run.metric("reduces") or 0)
        yield job("failure", Text(N_("the job did not complete")), [done], incomplete)
        return
    claim = N_("the first job completed in {time}") if run.totals.sent > 1 else N_("the job completed in {time}")
    yield job("ok", Text(claim, time=Duration(job_s * S)), evidence={"s": job_s})
    if 1 < run.totals.sent > run.totals.ok:
        yield job("warning", Text(N_("a later job did not complete")), label=incomplete)


def _observe_skew(run: FinishedRun[Config]) -> Iterator[Observation]:
    """One key alone exceeds a reducer's even share, so no partitioning can balance them, and no combiner has made up for it."""
    largest, top_key, even = run.metric("largest") or 0, run.metric("top_key") or 0, 1 / run.options.reducers
    if largest >= top_key > even:
        claim = Text(N_("key skew sent {share} of records to one reducer"), share=Share(largest, 0))
        detail = Text(N_("An even share would be {share}."), share=Share(even))
        yield Observation("skew", "note", claim, [detail], gauge="reduces_done", evidence={"share": largest}, extends_headline=PASS)


FINDINGS = Findings(counts=COUNTS, observe=observe, gauges=make_gauges("bad_record"), noun=JOB, operations="incidental")
