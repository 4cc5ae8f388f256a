"""Each beat of the built-in scenarios matches the state at the time of that beat."""

import pytest

from tests.systems.trace_replay import S, replay, replay_turn

pytestmark = pytest.mark.slow


def moment(name: str, beat: int):
    run = replay(f"mapreduce-{name}")
    return run, run.beat_ns(beat)


def running(run, t_ns: int, kind: str) -> dict:
    """Attempt -> its state and worker, on workers that are up."""
    return {
        attempt: state | {"worker": worker}
        for worker in run.of("worker")
        if run.at(t_ns, worker, "state") == "up"
        for attempt, state in run.at(t_ns, worker, "running").items()
        if attempt[0] == kind
    }


def ended(run, t_ns: int, how: str) -> list[str]:
    return [row["attempt"] for master in run.of("master") for row in run.at(t_ns, master, "ended") if row["how"] == how]


@pytest.mark.proof
def test_word_count():
    run, t = moment("word-count", 1)
    assert [state["phase"] for state in running(run, t, "m").values()] == ["map"] * 6 and not run.sent("ReadSplit", t)
    run, t = moment("word-count", 2)
    assert 0 < run.at(t, "master-0", "maps_done") < 12 and len(running(run, t, "r")) == 4 and running(run, t, "m")
    assert run.sent("Fetch", t)
    run, t = moment("word-count", 3)
    assert run.at(t, "master-0", "maps_done") == 12 and {state["phase"] for state in running(run, t, "r").values()} == {"copy"}
    crashed = replay_turn("mapreduce-word-count")
    assert run.at(12 * S, "worker-3", "outputs") and crashed.metrics["value"] == run.metrics["value"] == 11
    assert run.metrics["pairs"] == 272 and run.metrics["local"] > 0.9


def test_slow_disk():
    run, t = moment("slow-disk", 2)
    maps = running(run, t, "m")
    assert maps["m11.0"]["worker"] == "worker-3" != maps["m11.1"]["worker"] and len(run.sent("RunMap", t)) == 24 + 1
    run, t = moment("slow-disk", 3)
    assert "m11.1" in ended(run, t, "done") and ended(run, t, "killed") == ["m11.0"] and not running(run, t, "m")
    assert run.at(t, "master-0", "maps_done") == 24
    run, t = moment("slow-disk", 4)
    reducers = running(run, t, "r")
    assert reducers["r3.0"]["worker"] == "worker-3" and "r3.1" in reducers and round((reducers["r3.0"]["until_ns"] - t) / S, -1) == 40


@pytest.mark.proof
def test_skewed_key():
    run, t = moment("skewed-key", 1)
    assert len({m.body["attempt"] for m in run.sent("Fetch", t)}) == 10
    sizes = [(split, len(pairs), m.body["attempt"]) for m in run.sent("Pieces") for split, _attempt, pairs in m.body["pieces"]]
    assert {max(size for size in sizes if size[0] == split)[2][:2] for split in range(20)} == {"r2"}
    run, t = moment("skewed-key", 2)
    assert {"r2.0", "r2.1"} <= set(running(run, t, "r"))
    run, t = moment("skewed-key", 3)
    assert run.at(t, "master-0", "reduces_done") == 9 and set(running(run, t, "r")) == {"r2.0", "r2.1"}
    assert run.metrics["reducer"] == 2


def test_lost_output():
    run, t = moment("lost-output", 1)
    assert run.at(t, "worker-2", "state") == "down" and len(run.at(t, "worker-2", "outputs")) == 2
    assert "r2.0" in run.at(t, "worker-2", "running")
    run, t = moment("lost-output", 2)
    assert run.at(t, "master-0", "lost") == ["worker-2"] and run.at(t, "master-0", "maps_done") == len(ended(run, t, "done")) - 2
    run, t = moment("lost-output", 3)
    assert run.at(t, "master-0", "maps_done") == 24
    assert {m.body["attempt"] for m in run.delivered("MapOutputs", t) if m.body["until"] == 26} == set(running(run, t, "r"))
    run, t = moment("lost-output", 4)
    assert run.at(t, "client-0", "outcome") == "done"
    assert {attempt[:2] for attempt in running(replay("mapreduce-lost-output", 1), run.end_ns, "r")} == {"r2"}


def test_crashing_record():
    for beat, attempts in ((1, 1), (2, 2), (3, 4)):
        run, t = moment("crashing-record", beat)
        assert ended(run, t, "failed") == [f"m5.{nth}" for nth in range(attempts)]
        assert [m.body["record"] for m in run.delivered("TaskFailed", t)] == [13] * attempts
    assert (run.at(t, "client-0", "outcome"), run.at(t, "master-0", "maps_done")) == ("failed", 11)


def test_mean_combiner():
    run, t = moment("mean-combiner", 1)
    assert ended(run, t, "done") == ["m0.0"]
    assert "m1.0" in ended(*moment("mean-combiner", 2), "done")
    means = {split: str(pairs[0][1]) for m in run.sent("Pieces") for split, _attempt, pairs in m.body["pieces"]}
    assert "2" in means[0] and "10" in means[1]
    run, t = moment("mean-combiner", 3)
    assert run.violated(t) == {"output_as_in_sequence"} and run.metrics["value"] == 6


def test_two_attempts():
    run, t = moment("two-attempts", 1)
    assert len(running(run, t, "r")) == 4 and running(run, t, "r")["r1.0"]["worker"] == "worker-1"
    assert running(*moment("two-attempts", 2), "r")["r1.0"]["phase"] == "reduce"
    run, t = moment("two-attempts", 3)
    assert run.at(t, "master-0", "lost") == ["worker-1"]
    run, t = moment("two-attempts", 4)
    assert run.violated(t) == {"output_as_in_sequence", "each_part_once"}


def test_master_dies():
    run, t = moment("master-dies", 1)
    assert run.at(t, "master-0", "state") == "down" and run.at(t, "master-0", "maps_done") == 6 and running(run, t, "m")
    run, t = moment("master-dies", 2)
    handover = next(m for m in run.delivered("InCharge", t) if m.dst == "master-1")
    assert run.at(t, "master-1", "active") and len(handover.body["outputs"]) == 6 and run.at(t, "master-1", "maps_done") == 12
    run, t = moment("master-dies", 3)
    assert run.at(t, "client-0", "outcome") == "done" and len(run.sent("MapDone")) == 12


@pytest.mark.proof
def test_out_of_reach():
    run, t = moment("out-of-reach", 2)
    assert [m.src for m in run.delivered("FetchFailed", t)] == ["worker-0"]
    run, t = moment("out-of-reach", 3)
    assert len(run.delivered("FetchFailed", t)) == 3 and running(run, t, "m")["m0.1"]["worker"] != "worker-2"
    assert replay_turn("mapreduce-out-of-reach").metrics["job_s"] < run.metrics["job_s"]
