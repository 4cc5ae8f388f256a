"""The CPU time that overlapping requests reveal, against SimPy runs whose CPU time is known."""

import numpy as np
import pytest

from simulator.importers.traces.queueing.throughput import UNKNOWN, fit_cpu_time
from tests.importers.traces.traced_application import Application, Run

pytestmark = pytest.mark.slow


def fit(application, rate, requests=1500):
    times = np.array([(span.start_ns, span.end_ns) for span in Run(application, rate, requests).spans if span.kind == "server"], float)
    return fit_cpu_time(*times.T, application.cores)


@pytest.mark.parametrize(("cores", "wait_ms"), [(1, 0), (1, 10), (2, 10)])
def test_the_fit_finds_the_cpu_time_whatever_else_a_request_waits_for(cores, wait_ms):
    found = fit(Application(threads=100, cores=cores, is_single_core=False, work_ms=10, outside_ms=0, wait_ms=wait_ms), 65 * cores)
    assert found.least < 10e6 < found.most and found.likely == pytest.approx(10e6, rel=0.1)


def test_requests_that_never_overlap_reveal_nothing():
    assert fit(Application(), 20, 200) == UNKNOWN
