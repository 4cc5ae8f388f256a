"""Runs any study, on local cores or on a server. The results are the same."""

from simulator.python_api.job import Job
from simulator.python_api.local_runner import run_locally
from simulator.studies.study import PlanT, ResultsT, TaskT, VerdictT


def run_job(
    job: Job[PlanT, TaskT, ResultsT, VerdictT],
    jobs: int | None = None,
    server: str | None = None,
    token: str | None = None,
    at_once: bool = False,
) -> VerdictT:
    """Compute all tasks, and return the verdict. jobs, at_once: see Pool. server, token: use that server's workers instead."""
    if server is None:
        run_locally(job, jobs, at_once)
    else:
        from simulator.python_api.remote_runner import run_remotely  # only a client needs the HTTP library

        run_remotely(job, server, token)
    return job.conclude()
