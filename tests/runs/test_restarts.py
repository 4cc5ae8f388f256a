"""Workers are killed and Valkey and PostgreSQL restarted repeatedly: no work is lost, duplicated or stuck, and no result changes."""

import json
import os
import random
import signal
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from urllib.error import URLError
from uuid import UUID

import pytest

from simulator.scenarios.document import parse
from simulator.studies.hunt import search as hunt
from tests.postgres import Postgres
from tests.proof import soak_seeds
from tests.runs.conftest import BUG, PROTOCOL
from tests.runs.test_kills import FINAL, LAST_MOMENT_S, MEASURED, WANTED, assert_whole, digests, serial, start
from tests.stack import Stack, Visitor, wait_until

pytestmark = pytest.mark.stack
ROUNDS = 20
KILLS = 5
"""Kills per round, 100 in all. Each round also restarts Valkey and PostgreSQL once."""
SEEDS = 300
RUN_SEEDS = (1, 3)


@pytest.fixture(scope="module")
def own(postgres, tmp_path_factory):
    """A warmed-up stack that stores its data in `postgres`."""
    stack = Stack(tmp_path_factory.mktemp("restarts"), DATABASE_URL=postgres.url).start()
    wait_until(lambda: stack.pids()["worker"] and len(stack.pool()) == 3, what="the pool")
    yield stack
    stack.stop()


@pytest.fixture(scope="module")
def searched():
    """The expected result of the hunt, computed in this process without faults."""
    return hunt.search(hunt.hunted(parse(PROTOCOL), BUG), range(1, SEEDS + 1))


def asked(question: Callable):
    """The response, or None while a service is down; a user would retry."""
    try:
        return question()
    except (URLError, ConnectionError):
        return None


class Work:
    """The runs, hunt and experiment that a visitor has started, observed through the REST API."""

    def __init__(self, visitor: Visitor) -> None:
        self.visitor = visitor
        self.runs = {self.run(seed): seed for seed in RUN_SEEDS}
        self.hunt = visitor.post("/api/hunts/", {"document": PROTOCOL, "seeds": SEEDS, "config": BUG})["id"]
        self.experiment = visitor.post("/api/experiments/", {"document": MEASURED, **WANTED})["id"]

    def run(self, seed: int) -> str:
        """Start another run."""
        return start(self.visitor, seed)

    def go_on(self) -> None:
        """Wait for progress; if everything has finished, start another run first."""
        before = wait_until(self._done, what="an answer")
        if all(over for over, *_rest in before):
            self.runs[wait_until(lambda: asked(lambda: self.run(1)), what="one more run")] = 1
        wait_until(lambda: (now := self._done()) is not None and now != before, what="any progress", every_s=0.1)

    def end(self) -> list[dict]:
        """Wait until all work has finished and return its state."""
        return wait_until(lambda: (now := asked(self.seen)) and all(row["state"] in FINAL for row in now) and now, 600, "the end", 0.2)

    def seen(self) -> list[dict]:
        """The current state of all work."""
        paths = [f"hunts/{self.hunt}", f"experiments/{self.experiment}", *(f"runs/{run}" for run in self.runs)]
        return [self.visitor.json(f"/api/{path}/") for path in paths]

    def _done(self) -> list[tuple] | None:
        found = asked(self.seen)
        return found and [(row["state"] in FINAL, row.get("segments"), row.get("done")) for row in found]


def strike(own: Stack, postgres: Postgres, blow: str, chance: random.Random) -> None:
    """Kill a process or restart a service."""
    if blow == "postgres":
        postgres.stop(chance.choice((signal.SIGQUIT, signal.SIGINT)))
        time.sleep(chance.uniform(0, LAST_MOMENT_S))
        postgres.start()
        return
    victims = {"child": lambda: own.pool()[:1], "children": own.pool}.get(blow, lambda: [own.pids()[blow]])
    wait_until(lambda: kill(victims()), what=f"{blow} to be killed")


def kill(victims: Iterable[int | None]) -> bool:
    """Return whether any of the processes still existed to be killed."""
    hit = False
    for victim in filter(None, victims):
        with suppress(ProcessLookupError):  # it has just exited
            os.kill(victim, signal.SIGKILL)
            hit = True
    return hit


@pytest.mark.parametrize("seeds", soak_seeds(ROUNDS, pieces=ROUNDS))
def test_results_are_intact_after_kills_and_restarts(own, postgres, searched, seeds):
    (seed,) = seeds
    chance = random.Random(seed)
    blows = ["valkey", "postgres", "worker", "children"]
    blows += chance.choices(("child", "children"), k=KILLS - 2)
    chance.shuffle(blows)
    visitor = Visitor(own)
    work = Work(visitor)
    for blow in blows:
        work.go_on()
        wait_until(lambda: own.pids().get("worker") and own.pool(), what="a worker to kill")
        time.sleep(chance.uniform(0, LAST_MOMENT_S))  # the timing of the fault is what is under test
        strike(own, postgres, blow, chance)
    hunted, measured, *runs = work.end()
    for run, run_seed in zip(runs, work.runs.values(), strict=True):
        assert_whole(visitor, run, digests(run_seed))
    assert (hunted["state"], hunted["done"], measured["state"], measured["done"]) == ("done", SEEDS, "done", measured["total"])
    assert {name: hunted[name] for name in ("violations", "properties", "reached", "events")} == {
        name: searched[name] for name in ("violations", "properties", "reached", "events")
    }
    stored = "SELECT facts, records, tail, warm_ns FROM runs_experimentcell WHERE experiment_id = %s ORDER BY number"
    rows = postgres.rows(stored, UUID(work.experiment))
    assert len(rows) == len(serial()) == 6
    for (facts, records, tail, warm_ns), cell in zip(rows, serial(), strict=True):
        assert (bytes(tail), warm_ns) == (cell["tail"], cell["warm_ns"])
        assert json.dumps([facts, records], sort_keys=True) == json.dumps([cell["facts"], cell["records"]], sort_keys=True)
    left = "SELECT COUNT(*) FROM runs_run WHERE state IN ('queued', 'running')"
    assert postgres.rows(left) == [(0,)], "nothing that nobody started is left behind"
