"""Legal but extreme scenarios of every system, through REST, with the default limits."""

from contextlib import ExitStack, suppress

import pytest
from django.conf import settings

from tests import extremes
from tests.runs.jobs.watching import FINAL, WEB_MB, Peaks, ended, impatient, response, small_run_finishes
from tests.stack import Stack, Visitor, forget_peak, wait_until

pytestmark = pytest.mark.stack

PIECES = 9
"""Odd, so that each piece has both lower and upper bounds. test_admission.py checks the documents without running them."""

DRAWN = 6
GLANCE_S, LOOK_S = 0.15, 4
"""How long a run is computed before it is cancelled."""

SMALL_MB, SMALL_S = 500, 10
"""Limits that a run reaches soon. `python -m tests.bench extremes` runs to the default ones."""

INTERNAL_ERRORS = ("An internal error occurred", "worker crashed")


def list_crowds():
    """Parameter values: the (system, seed) of runs that start together. First one from each system, then DRAWN from the same."""
    for first in range(0, len(extremes.SYSTEMS), DRAWN):
        systems = extremes.SYSTEMS[first : first + DRAWN]
        crowd = [(system, seed) for seed, system in enumerate(systems)]
        yield pytest.param(crowd, id=f"{systems[0]} to {systems[-1]}")
    for system in extremes.SYSTEMS:
        yield pytest.param([(system, seed) for seed in range(DRAWN)], id=system)


@pytest.fixture
def bounded(stack):
    """The running stack; its peak memory is checked after the test."""
    assert small_run_finishes(Visitor(stack))
    forget_peak(stack.pids()["web"])
    with Peaks(stack) as peaks:
        yield stack
    print(f"web server {peaks.web_mb:.0f} MB, largest other process {peaks.jobs_mb:.0f} MB")
    assert peaks.web_mb < WEB_MB and peaks.jobs_mb <= settings.DISTVIZ_MEMORY_MB * 1.02


@pytest.fixture(scope="module")
def small(tmp_path_factory):
    stack = Stack(tmp_path_factory.mktemp("var"), DISTVIZ_WORKERS="1", DISTVIZ_MEMORY_MB=str(SMALL_MB), DISTVIZ_TASK_S=str(SMALL_S)).start()
    yield stack
    stack.stop()


def started(visitor, label, document):
    """The path of a new run, or None if it is rejected with an error message."""
    status, body = response(visitor.post, "/api/runs/", {"document": document})
    if status == 200:
        return f"/api/runs/{body['id']}/"
    assert status in (400, 413) and body["error"], (label, status, body)
    return None


def stop(visitor, label, path, seconds):
    """Let the run execute for a while, cancel it, and open its page."""
    wait_until(lambda: visitor.json(path)["state"] != "queued", what=f"the start of {label}", every_s=0.05)
    with suppress(AssertionError):
        wait_until(lambda: visitor.json(path)["state"] in FINAL, seconds, every_s=GLANCE_S)
    run = visitor.post(f"{path}cancel/", {})
    assert not (run["error"] or "").startswith(INTERNAL_ERRORS), label
    assert response(visitor.get, path.removeprefix("/api"))[0] == 200, label


@pytest.mark.soak
@pytest.mark.parametrize("piece", range(PIECES))
@pytest.mark.parametrize("system", extremes.SYSTEMS)
def test_each_option_at_its_bounds(bounded, system, piece):
    visitor = Visitor(bounded)
    for label, document in extremes.one_at_a_time(system, piece, PIECES):
        if path := started(visitor, label, document):
            stop(visitor, label, path, GLANCE_S)


@pytest.mark.soak
@pytest.mark.parametrize("crowd", list(list_crowds()))
def test_many_extreme_options_do_not_starve_other_users(bounded, crowd):
    visitor = Visitor(bounded)
    paths = {draw: path for draw in crowd if (path := started(visitor, draw, extremes.drawn(*draw)))}
    assert small_run_finishes(Visitor(bounded))
    for draw, path in sorted(paths.items(), key=lambda entry: visitor.json(entry[1])["state"] == "queued"):
        stop(visitor, draw, path, LOOK_S)
    for path in paths.values():
        with ExitStack() as requests:
            wires = [requests.enter_context(impatient(visitor, path + name)) for name in ("why/?event=1", "file.html", "document.json")]
            for wire in wires:
                wire.settimeout(LOOK_S / 2)
                with suppress(TimeoutError):
                    assert not wire.recv(12).startswith(b"HTTP/1.1 5")
    assert small_run_finishes(Visitor(bounded))


@pytest.mark.soak
@pytest.mark.parametrize("system", extremes.SYSTEMS)
def test_longest_admitted_run_finishes_or_hits_limit(small, system):
    visitor = Visitor(small)
    long = (extremes.drawn(system, seed) | {"duration_s": 86_400} for seed in range(DRAWN, 4 * DRAWN))
    with Peaks(small) as peaks:
        path = next(filter(None, (started(visitor, system, variant) for document in long for variant in extremes.shortened(document))))
        assert small_run_finishes(Visitor(small))
        run = ended(visitor, path)
        assert run["state"] == "done" or run["error"].startswith(("Time limit", "Memory limit", "Budget")), run["error"]
        assert visitor.get(path.removeprefix("/api")) and len(visitor.json(f"{path}segments/")) == run["segments"]
    print(f"{system}: {run['state']}, {run['error']}; job {peaks.jobs_mb:.0f} MB")
    assert peaks.web_mb < WEB_MB and peaks.jobs_mb <= SMALL_MB * 1.02
