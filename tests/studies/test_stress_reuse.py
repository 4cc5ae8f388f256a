"""What the runs of a stress test have in common is made once, is bounded, and changes no result."""

import pickle
from dataclasses import replace

import numpy as np
import pytest

from simulator.engine.clock import MS, S
from simulator.parts.jit.address_table import addresses, update_addresses
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings import recording, resampling
from simulator.studies.fix.balancer.candidates import Candidates
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import Task
from simulator.studies.stress.balancer.cell_documents import read_cell
from simulator.studies.stress.balancer.plan import build_scenario
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import SETUP
from simulator.systems.load_balancer.kernel.compiled_kernel import KERNEL
from simulator.systems.load_balancer.kernel.initial_state import with_larger_pool
from simulator.systems.load_balancer.recorded_traffic import read_traffic
from tests.studies.computing import compute_all, perform, plan_study
from tests.studies.stress_tables import plan_details, pool

pytestmark = pytest.mark.slow

REPLAY = {"part": "all", "resampled": True, "growth": 1.0, "repeated": True}


@pytest.fixture
def log():
    draw = np.random.default_rng(1)
    arrivals_ns = np.sort(draw.integers(0, 7200 * S, 50_000))
    return recording.Recording("two hours", arrivals_ns - arrivals_ns[0], draw.integers(MS, 90 * MS, 50_000))


def replaying(log, **arrivals):
    return pool(servers=3, arrivals={"law": "recorded", "recording": log.key, **arrivals}, service={"law": "recorded"})


def build_crash(document):
    details = plan_details(document, tests=[{"key": "crash"}])
    return build_scenario(document, details, document.config["strategy"], details["tests"][0], [1])


def test_cells_share_the_traffic_of_a_seed(log, monkeypatch):
    seeds, derive = [], resampling._derive
    monkeypatch.setattr(resampling, "_derive", lambda *arguments: seeds.append(arguments[2]) or derive(*arguments))
    study = plan_study(StressStudy, replaying(log), {"tests": [{"key": "none"}, {"key": "crash"}], "seeds": 2}, {log.key: log})
    results = compute_all(study, lambda task: task == SETUP or task.row in (0, 1))
    assert len(results) == 5 and seeds.count(1) == seeds.count(2) == 1


@pytest.mark.parametrize(
    ("options", "seed", "until_s"),
    [({}, 2, 9000), ({}, 1, 60), *(({name: value}, 1, 9000) for name, value in {"part": "peak_hour", "growth": 2}.items())]
    + [({name: False}, 1, 9000) for name in ("resampled", "repeated")],
)
def test_kept_replay_does_not_stand_in_for_another(log, options, seed, until_s):
    first = resampling.taken(log, REPLAY, 1, 9000 * S)
    other = resampling.taken(log, REPLAY | options, seed, until_s * S)
    assert first.digest != other.digest == resampling.taken(replace(log), REPLAY | options, seed, until_s * S).digest
    assert resampling.taken(log, REPLAY, 1, 9000 * S) is first


def test_recording_keeps_only_its_latest_replays(log):
    replays = [resampling.taken(log, REPLAY, seed, 7200 * S) for seed in range(15)]
    assert 0.8 * recording.KEPT_REQUESTS < sum(replay.rows for replay in log.replays.values()) <= recording.KEPT_REQUESTS
    assert resampling.taken(log, REPLAY, 14, 7200 * S) is replays[14]
    for seed in range(2 * resampling.KEPT_REPLAYS):
        resampling.taken(log, REPLAY, seed, S)
    assert len(log.replays) == resampling.KEPT_REPLAYS


def test_pickled_recording_leaves_out_its_replays(log):
    before = pickle.dumps(log)
    resampling.taken(log, REPLAY, 1, 7200 * S)
    assert pickle.dumps(log) == before and pickle.loads(before).digest == log.digest


def test_recording_is_converted_again_only_for_another_workload_or_if_it_is_large(log, monkeypatch):
    def read(**arrivals):
        return read_traffic(replaying(log, **arrivals).options, {log.key: log}).requests

    assert read() is read()
    assert read(speed_up=2)[0, -1] == pytest.approx(log.span_ns / 2, abs=1)
    monkeypatch.setattr(recording, "KEPT_REQUESTS", log.rows - 1)
    assert read() is not read()


def test_cell_has_the_options_times_and_actions_of_its_parsed_scenario():
    scenario = build_crash(pool(fields={"warm_up_s": 3}, timeout_ms=500))
    cell, whole = read_cell(scenario), parse(dict(scenario))
    assert (cell.options, cell.duration_ns, cell.warm_up_ns) == (whole.options, whole.duration_ns, whole.warm_up_ns)
    assert cell.deeds() == whole.deeds() != []
    assert read_cell(scenario | {"actions": []}).options is cell.options


@pytest.mark.parametrize(
    "change",
    [{"duration_s": 1}, {"warm_up_s": 1000}, {"actions": [{"at_ns": 0, "kind": "crash", "target": "server-99"}]}, {"config": {"fan": 1}}],
)
def test_cell_is_refused_like_its_scenario(change):
    scenario = build_crash(pool()) | change
    with pytest.raises(Mistake) as expected:
        parse(dict(scenario))
    with pytest.raises(Mistake) as found:
        read_cell(scenario)
    assert (found.value.field, str(found.value)) == (expected.value.field, str(expected.value))


def test_too_large_cell_is_refused():
    with pytest.raises(Mistake) as found:
        read_cell(build_crash(pool(rate=100_000, servers=900)) | {"duration_s": 50_000})
    assert found.value.status == 413


def test_updated_address_table_equals_a_new_one():
    before = KERNEL.example_state()
    state = with_larger_pool(before._replace(cells=before.cells.copy(), recorded=np.zeros((3, 5), np.int64)))
    table = addresses(before, (7, 8))
    assert update_addresses(table, before, state).tolist() == addresses(state, (7, 8)).tolist() != table.tolist()


def test_search_derives_a_candidate_once_and_not_for_another_scenario(monkeypatch):
    applied, apply = [], Candidates.apply
    monkeypatch.setattr(Candidates, "apply", lambda candidates, candidate: applied.append(candidate) or apply(candidates, candidate))
    counted = []
    for rate in (21, 43):
        study = plan_study(FixStudy, pool(rate, servers=4), {"tests": [{"key": "none"}, {"key": "crash"}], "seeds": 2})
        setup = perform(study, study.setup_task)
        applied.clear()
        for test in (0, 1):
            (measured,) = perform(study, Task("confirm", tests=(test,)), setup)
        assert applied == [()]
        counted.append(sum(measured["counted"]) / study.plan["details"]["fault_s"]["confirm"])
    assert counted[1] == pytest.approx(2 * counted[0], rel=0.1)
