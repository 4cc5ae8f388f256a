"""The traffic, the counting and the faults of the real runs, without a real proxy and without waiting."""

import socket
from math import inf
from statistics import fmean

import pytest

from tests.validation.rig import backend as backends
from tests.validation.rig import programs
from tests.validation.rig.loop import Loop
from tests.validation.setups import Server
from tests.validation.stress import measure, rig
from tests.validation.stress.cases import MEAN_WORK_S, OWN, RATE_PER_S, TABLES
from tests.validation.stress.trial import Action, Counts, Record, Trial, count_requests, draw_requests

CALM = Trial(duration_s=60, warm_up_s=5, actions=())


@pytest.mark.parametrize(
    ("record", "expected"),
    [
        (Record(10, 12, is_ok=True), Counts(1, 0, 0)),
        (Record(10, 12.1, is_ok=True), Counts(1, 0, 1)),
        (Record(10, 10.1), Counts(1, 1, 0)),
        (Record(10, 13), Counts(1, 1, 0)),
        (Record(57, inf), Counts(1, 0, 1)),
        (Record(59, inf), Counts(0, 0, 0)),
        (Record(4, 9), Counts(0, 0, 0)),
    ],
)
def test_a_request_counts_once_and_only_if_its_outcome_is_known(record, expected):
    assert count_requests([record], CALM, limit_s=2) == expected


def test_a_spike_raises_the_rate_only_while_it_lasts():
    spike = (Action(100, "rate", None, {"factor": 1.5}), Action(200, "rate", None, {"factor": 1}))
    requests = draw_requests(Trial(300, 0, spike), seed=1)
    rates = [sum(start <= request.at_s < start + 100 for request in requests) / 100 for start in (0, 100, 200)]
    assert rates == pytest.approx([RATE_PER_S, 1.5 * RATE_PER_S, RATE_PER_S], rel=0.05)
    assert fmean(request.work_s for request in requests) == pytest.approx(MEAN_WORK_S, rel=0.03)
    assert all(request.client.startswith("127.") for request in requests)


def test_a_slowdown_stretches_the_rest_of_the_work_and_new_work(monkeypatch):
    loop = Loop()
    backend = backends.Backend(loop, 0, Server(workers=2), next(programs.port_blocks(1)))
    with socket.socket() as sock:
        backend._enqueue(backends.Job(sock, work_s=4, arrived=100))
        monkeypatch.setattr(backends, "monotonic", lambda: 101)
        rig.apply_action(Action(101, "slow", 0, {"factor": 5}), [backend])
        backend._enqueue(backends.Job(sock, work_s=2, arrived=101))
        slowed = [timer.due for timer in backend.running.values()]
        monkeypatch.setattr(backends, "monotonic", lambda: 106)
        rig.apply_action(Action(106, "slow", 0, {"factor": 1}), [backend])
        restored = [timer.due for timer in backend.running.values()]
    backend.close()
    loop.shut_down()
    assert (slowed, restored) == ([116, 111], [108, 107])


def test_a_late_run_is_repeated_with_its_seed_a_bounded_number_of_times(monkeypatch):
    lateness, seeds = iter([99, 3, 99, 99, 4, 5, 6]), []

    def run_cell(_table, _row, _trial, seed, _port):
        seeds.append(seed)
        return rig.Observed([], next(lateness))

    monkeypatch.setattr(programs, "version", lambda program: "1.0.0")
    monkeypatch.setattr(measure, "run_cell", run_cell)
    cell = measure._measure_cell(measure.Job(TABLES["stress-nginx"], OWN, "none", CALM, 0)).measurement
    assert (cell["late_ms"], cell["repeated"], seeds) == ([3, 99, 4, 5, 6], 2, [1, 1, 2, 2, 3, 4, 5])
