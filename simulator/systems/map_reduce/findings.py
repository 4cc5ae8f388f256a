"""What the report of a run says about MapReduce: whether the job completed, and the work that was skipped or repeated."""

from collections.abc import Iterator
from functools import partial

from simulator.engine.clock import S
from simulator.engine.findings import Count, Duration, Findings, FinishedRun, Noun, Observation, Text
from simulator.engine.words import N_
from simulator.systems.map_reduce.config import Config

COUNTS = (
    Count("skipped", "warning", (N_("{count} skipped record"), N_("{count} skipped records"))),
    Count("failed", "warning", (N_("{count} failed task attempt"), N_("{count} failed task attempts"))),
    Count("again", "warning", (N_("{count} re-executed map task"), N_("{count} re-executed map tasks"))),
)
JOB = Noun(N_("job"), (N_("{count} job"), N_("{count} jobs")))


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


FINDINGS = Findings(counts=COUNTS, observe=observe_job, noun=JOB, operations="incidental")
