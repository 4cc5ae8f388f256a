"""Challenges and exports in Pyodide, where the kernels are interpreted and NumPy's indices have 32 bits."""

import pytest

from simulator.scenarios.challenges.library import builtin_challenge
from simulator.studies.stress.api_requests import StressSource
from tests.in_browser import native, pyodide
from tests.in_browser.attempts import FILES, attempted, verdict
from tests.in_browser.exports import JOURNALS, list_paths, run_on
from tests.in_browser.studies import assert_same_cells, compute_in_browser, compute_locally

pytestmark = pytest.mark.proof


class Requests(native.Worker):
    """Sends requests to `engine` instead of this process."""

    def __init__(self, engine):
        self.engine, self.replies = engine, []

    def send(self, **message):
        self.engine.send(message)
        while (reply := self.engine.receive())[0]["is"] != "response":
            pass
        self.replies.append(reply)


@pytest.fixture(scope="module")
def worker():
    with pyodide.Worker() as engine:
        yield Requests(engine)


@pytest.mark.soak_except("commit-bug", "zone-loss")
@pytest.mark.parametrize("key", FILES)
def test_the_solution_passes(worker, key):
    solution = builtin_challenge(key).solution
    assert verdict(worker, key, attempted(worker, key, solution), solution.answer)["met"]


@pytest.mark.soak_except("load_balancer")
@pytest.mark.parametrize("system", JOURNALS)
def test_every_reply_about_a_run_has_the_native_bytes(worker, system):
    here, run = native.Worker(), run_on(worker, system)
    for path in list_paths(run):
        (head, content), (native_head, expected) = (side.request("GET", path) for side in (worker, here))
        assert (head, content.split(b"\n")) == (native_head, expected.split(b"\n")), path


def test_a_stress_test_gets_the_packages_that_it_imports_and_has_the_native_numbers(worker):
    earlier, tables = set(worker.engine.systems), []
    for side in (worker, native.Worker()):
        test = native.finish(side, side.ask("POST", "stress-tests/", StressSource.example))
        tables.append(side.ask("GET", f"stress-tests/{test['id']}/results.csv").decode())
        assert b"<svg" in side.ask("GET", f"stress-tests/{test['id']}/report.html")
    assert_same_cells(*tables)
    installed = set(worker.engine.systems)
    assert "study-stress" in installed and not {"study-fix", "study-hunt"} & (installed - earlier)


@pytest.mark.soak_except("hunt")
@pytest.mark.parametrize("case", ["hunt", "question", "fix"])
def test_a_study_has_the_verdict_of_the_local_runner(worker, case):
    assert compute_in_browser(worker, case) == compute_locally(case)
