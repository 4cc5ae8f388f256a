"""Runs a stress test on a server's workers, and reads its result back into the model that a local one has."""

from collections.abc import Mapping
from dataclasses import replace

from pydantic import TypeAdapter

from simulator.python_api.pool import Progress
from simulator.python_api.remote import JobKind
from simulator.python_api.remote_client import Client
from simulator.python_api.remote_recordings import add_log_warnings
from simulator.python_api.remote_suite import RemoteSuite
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.stress.study import Inputs
from simulator.studies.stress.verdict.model import FORMAT, StressResult

STRESS_TEST = JobKind("stress test", "/api/stress-tests/", "experiment", ("total", "stress"))


def run_remotely(
    server: str, token: str | None, document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, progress: Progress | None
) -> tuple[StressResult, str]:
    """The result and the URL of its page."""
    with Client(server, token) as client:
        suite = RemoteSuite(client, STRESS_TEST, "stress tests")
        job = suite.run(document, request, inputs, progress)
        result = suite.read_result(job["stress"], TypeAdapter(StressResult), FORMAT)
        if result.report is None:
            raise suite.describe_mismatch()
        return replace(result, report=add_log_warnings(result.report, inputs)), STRESS_TEST.locate_page(client, job)
