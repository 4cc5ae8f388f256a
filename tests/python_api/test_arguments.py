"""An argument of the wrong type is a DistvizError that names it, raised before anything is simulated."""

import numpy as np
import pytest

import distviz
from simulator.scenarios import play

SHORT = {"system": "paxos", "duration_s": 0.1}
RUNNING = (distviz.simulate, distviz.compare, distviz.hunt, distviz.experiment)
CASES = [
    *(
        (function, "paxos-duel", name, value)
        for function in RUNNING
        for name, value in (("progress", True), ("progress", lambda done: done), ("actions", None))
    ),
    (distviz.hunt, "paxos-duel", "stop_at_first", "no"),
    (distviz.hunt, "paxos-duel", "model", np.array([1, 2])),
    (distviz.load_scenario, "calm", "preset", 1),
    (distviz.check, [], "models", None),
    (distviz.read_log, "a.log", "strategy", 1),
    (distviz.read_log, "a.log", "mapping", []),
    (distviz.read_proxy_config, "nginx.conf", "upstream", 1),
    (distviz.read_compose, "compose.yaml", "rate_per_s", "100"),
    (distviz.read_compose, "compose.yaml", "rate_per_s", True),
]


def test_wrong_types_are_rejected_before_any_work(monkeypatch):
    monkeypatch.setattr(play, "prepare", lambda *_arguments, **_more: pytest.fail("a run began"))
    for function, first, name, value in CASES:
        with pytest.raises(distviz.DistvizError, match=f"^{name} must be") as raised:
            function(first, **{name: value})
        assert raised.value.field == name
    with pytest.raises(distviz.DistvizError, match="token is only used with server"):
        distviz.hunt("paxos-duel", token="abc")


def test_progress_may_be_any_function_of_two_arguments():
    calls = []
    for progress in (max, print, lambda *both: calls.append(both)):
        distviz.hunt(SHORT, seeds=1, jobs=1, progress=progress)
    assert calls == [(1, 1)]


def test_save_takes_a_path_as_the_readers_do(tmp_path, monkeypatch):
    run = distviz.simulate(SHORT)
    for save in (run.save, run.scenario.save):
        with pytest.raises(distviz.DistvizError, match=r"^path must be"):
            save(None)
    monkeypatch.setenv("HOME", str(tmp_path))
    run.scenario.save("~/saved.json")
    assert distviz.simulate(tmp_path / "saved.json").digest == run.digest
