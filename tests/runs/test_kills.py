"""Workers and Redis are killed while Runs, Hunts and Experiments are computed: each ends whole, with the answer it always has."""

import itertools
import json
import os
import random
import signal
import sqlite3
import time
from collections.abc import Callable
from contextlib import closing, suppress
from functools import cache
from uuid import UUID

import pytest

from simulator.stage import codec
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.studies.hunt import search as hunt
from tests.proof import soak_seeds
from tests.runs.conftest import BUG, PROTOCOL
from tests.studies.experiments import grid
from tests.stack import Stack, Visitor, alive, family, wait_until

pytestmark = pytest.mark.stack
LAST_MOMENT_S = 0.6
DOCUMENT = {
    "format": "distviz-scenario/1", "system": "load_balancer", "title": "Busy", "duration_s": 60, "seed": 3,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 3000}, "service": {"law": "exponential", "mean_ms": 10},
               "servers": [{"count": 40}], "strategy": {"name": "power_of_two"}},
    "actions": [{"at_ns": 20_000_000_000, "kind": "crash", "target": "server-3", "params": {}}],
}
MEASURED = DOCUMENT | {"actions": []}
WANTED = {"axes": [{"path": "strategy", "values": [{"name": "power_of_two"}, {"name": "round_robin"}]},
                   {"path": "arrivals.rate_per_s", "values": [3000, 3600, 4100]}], "seeds": 12}
promises = itertools.count(1000)
FINAL = ("done", "failed", "budget", "cancelled")


@pytest.fixture(scope="module")
def own(stack):
    """The product, warm."""
    wait_until(lambda: stack.pids()["worker"] and len(stack.pool()) == 3, what="the pool")
    return stack


@pytest.fixture(scope="module")
def visitor(own):
    """Somebody who starts runs; the first one is over, so the worker is warm."""
    person = Visitor(own)
    finished(person, start(person, 1))
    return person


@cache
def digests(seed: int) -> str:
    """What a Run of DOCUMENT with that seed must end with."""
    return play.simulate(parse(DOCUMENT), seed)["digest"]


def start(visitor: Visitor, seed: int, promise: int | None = None) -> str:
    """A new Run's id. What its clients are promised changes no Trace, but another promise is not known yet: it is computed."""
    objective = {"percentile": 0.9, "below_ms": promise or next(promises)}
    return visitor.post("/api/runs/", {"document": DOCUMENT | {"objective": objective}, "seed": seed})["id"]


def finished(visitor: Visitor, run: str) -> dict:
    """The Run once it is over."""
    def over():
        found = visitor.json(f"/api/runs/{run}/")
        return found if found["state"] in FINAL else None
    return wait_until(over, what=f"run {run} to end", every_s=0.1)


def assert_whole(visitor: Visitor, run: dict, digest: str) -> None:
    """Every Segment is there once, in order, and can be read; the digest is what it always is."""
    assert (run["state"], run["error"], run["digest"], run["segments"]) == ("done", None, digest, 60)
    assert len(visitor.json(f"/api/runs/{run['id']}/segments/")) == 60
    reached = 0
    for number in range(60):
        whole = codec.unpack(visitor.get(f"/api/runs/{run['id']}/segments/{number}/?v=2"))
        assert (whole["number"], whole["from_ns"]) == (number, reached)
        reached = whole["until_ns"]
    assert reached == run["duration_ns"]


@pytest.mark.parametrize("seeds", soak_seeds(20))
def test_sigkill_of_pool_children_again_and_again(own, visitor, seeds):
    for seed in seeds:
        run = start(visitor, seed % 4)
        time.sleep(random.Random(seed).uniform(0, LAST_MOMENT_S))  # the moment itself is what is tried
        for child in own.pool():
            os.kill(child, signal.SIGKILL)
        assert_whole(visitor, finished(visitor, run), digests(seed % 4))


@pytest.mark.proof
def test_sigkill_while_two_runs_share_a_trace(own, visitor):
    runs = [(visitor, start(visitor, 3, 500)) for _run in range(2)]
    wait_until(lambda: min(person.json(f"/api/runs/{run}/")["segments"] for person, run in runs) > 3, what="segments for both")
    for child in own.pool():
        os.kill(child, signal.SIGKILL)
    for person, run in runs:
        assert_whole(person, finished(person, run), digests(3))
    with closing(sqlite3.connect(f"file:{own.var}/db.sqlite3?mode=ro", uri=True)) as database:
        assert database.execute("SELECT COUNT(*) FROM runs_segment WHERE run_id IN (?, ?)", [UUID(run).hex for _person, run in runs]).fetchone() == (60,)


@pytest.mark.soak
def test_sigkill_of_the_whole_worker(own, visitor):
    runs = [start(visitor, seed) for seed in range(4)]
    wait_until(lambda: visitor.json(f"/api/runs/{runs[0]}/")["segments"] > 3, what="the first segments")
    os.kill(own.pids()["worker"], signal.SIGKILL)
    for seed, run in enumerate(runs):
        assert_whole(visitor, finished(visitor, run), digests(seed))


@pytest.mark.proof
def test_redis_is_restarted_in_the_middle(own, visitor):
    begun = start(visitor, 3)
    wait_until(lambda: visitor.json(f"/api/runs/{begun}/")["segments"] > 3, what="the first segments")
    worker = own.pids()["worker"]
    os.kill(own.pids()["valkey"], signal.SIGKILL)
    asked_meanwhile = start(visitor, 1)
    assert_whole(visitor, finished(visitor, begun), digests(3))
    assert_whole(visitor, finished(visitor, asked_meanwhile), digests(1))
    assert own.pids()["worker"] == worker, "the worker outlives it, however it was started"


def killed_on_the_way(own: Stack, ask: Callable[[], dict], times: int = 3) -> dict:
    """What `ask` says in the end. Pool children and the whole worker are killed, the next each time as soon as something more is done."""
    kills, done = 0, -1

    def over():
        nonlocal kills, done
        found = ask()
        if found["state"] in FINAL:
            return found
        if found["done"] > done and kills < times:
            victims = [own.pids()["worker"]] if kills % 5 == 1 else own.pool()[:1] if kills % 5 == 0 else own.pool()
            for child in filter(None, victims):
                with suppress(ProcessLookupError):  # the previous kill has just taken effect
                    os.kill(child, signal.SIGKILL)
            kills, done = kills + any(victims), found["done"]
        return None

    found = wait_until(over, 600, "the end", every_s=0.1)
    assert kills == times, "it was over before all were killed"
    return found


@pytest.mark.soak
@pytest.mark.parametrize(("seeds", "kills"), [(3000, 10)])
def test_workers_are_killed_in_the_midst_of_a_hunt(own, visitor, seeds, kills):
    started = visitor.post("/api/hunts/", {"document": PROTOCOL, "seeds": seeds, "config": BUG})
    found = killed_on_the_way(own, lambda: visitor.json(f"/api/hunts/{started['id']}/"), times=kills)
    expected = hunt.search(hunt.hunted(parse(PROTOCOL), BUG), range(1, seeds + 1))
    assert (found["state"], found["done"]) == ("done", seeds)
    assert {name: found[name] for name in ("violations", "properties", "reached", "events")} == {
        name: expected[name] for name in ("violations", "properties", "reached", "events")}
    assert found["shrunk"]["minimal"] and visitor.get(found["run"].split("?")[0])


@cache
def serial() -> list[dict]:
    """Every Cell of WANTED, played in one go."""
    return grid(parse(MEASURED), **WANTED)[1]


def assert_serial(visitor: Visitor, key: str) -> None:
    """What the database holds of the Experiment is the serial answer, byte for byte."""
    with closing(sqlite3.connect(f"file:{visitor.stack.var}/db.sqlite3?mode=ro", uri=True)) as database:
        rows = database.execute("SELECT facts, records, tail, warm_ns FROM runs_experimentcell WHERE experiment_id = ? ORDER BY number",
                                [UUID(key).hex]).fetchall()
    assert len(rows) == len(serial()) == 6
    for (facts, records, tail, warm_ns), cell in zip(rows, serial(), strict=True):
        assert (tail, warm_ns) == (cell["tail"], cell["warm_ns"])
        for found, expected in ((facts, cell["facts"]), (records, cell["records"])):
            assert json.dumps(json.loads(found), sort_keys=True) == json.dumps(expected, sort_keys=True)


def progress(visitor: Visitor, key: str) -> dict:
    """The Experiment as REST tells of it."""
    return visitor.json(f"/api/experiments/{key}/")


def measuring(visitor: Visitor, share: float) -> str:
    """A new Experiment of which that share is done; its id."""
    key = visitor.post("/api/experiments/", {"document": MEASURED, **WANTED})["id"]

    def enough():
        found = progress(visitor, key)
        assert found["state"] not in FINAL, "it was over before anybody was killed"
        return found["done"] >= share * found["total"] > 0
    wait_until(enough, what=f"{share} of experiment {key}")
    return key


@pytest.mark.soak
def test_workers_are_killed_in_the_midst_of_an_experiment(own, visitor):
    key = measuring(visitor, 0.1)
    found = killed_on_the_way(own, lambda: progress(visitor, key))
    assert (found["state"], found["done"], found["error"]) == ("done", found["total"], None)
    assert_serial(visitor, key)


@pytest.mark.proof
def test_a_run_and_an_experiment_resume_when_everything_is_restarted_in_their_middle(own, visitor):
    key = measuring(visitor, 0.1)
    run = start(visitor, 3)
    wait_until(lambda: visitor.json(f"/api/runs/{run}/")["segments"] > 3, what="the first segments")
    done = progress(visitor, key)["done"]
    everybody = family(own.process.pid)
    own.stop()
    assert len(everybody) >= 7 and own.process.returncode == 0
    wait_until(lambda: not any(map(alive, everybody)), what="everybody to be gone")
    own.start()
    assert progress(visitor, key)["done"] >= done, "what was done is kept"
    assert_whole(visitor, finished(visitor, run), digests(3))
    found = wait_until(lambda: (now := progress(visitor, key))["state"] in FINAL and now, what="the experiment to end", every_s=0.1)
    assert found["state"] == "done"
    assert_serial(visitor, key)
