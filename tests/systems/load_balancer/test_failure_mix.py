"""Errors, unreachable servers, queued checks, sessions and caches, mixed at random with all other options and faults."""

import random
from collections import Counter
from dataclasses import replace

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from tests.proof import fixed_soak_seeds, seeds
from tests.systems.load_balancer.faulty_runs import finish
from tests.systems.load_balancer.twins import STRATEGIES, balancer, do, drawn_actions, drawn_options

pytestmark = pytest.mark.slow

DURATION_NS = S


def draw_setup(seed):
    draw = random.Random(f"failure mix {seed}")
    options = drawn_options(draw, draw.choice(STRATEGIES))
    retries = {"statuses": [500], "connect_timeout_ms": draw.choice([None, 20, 1500]), "idempotent_only": draw.random() < 0.5}
    options["retries"] = options.get("retries", {}) | retries
    options["health"] = options.get("health", {}) | {"queued": True, "sees_errors": draw.random() < 0.5}
    options["sessions"] = draw.choice([{}, {"mean_s": 0.1}, {"max_age_s": 0.2}])
    options["server_cache"] = {"on": draw.random() < 0.5, "capacity": 5, "miss_ms": 1}
    options["non_idempotent_share"] = 0.3
    actions = drawn_actions(draw, DURATION_NS, 6)
    for _ in range(4):
        at_ns, server = draw.randrange(DURATION_NS), f"server-{draw.randrange(3)}"
        params = {"share": draw.random(), "status": draw.choice([500, 503]), "when": draw.choice(["at_once", "after_work"])}
        actions.append(Action(at_ns, "errors", draw.choice([server, ""]), params))
        actions.append(Action(draw.randrange(DURATION_NS), draw.choice(["unreachable", "unreachable", "reachable"]), server))
    return options, sorted(actions, key=lambda action: action.at_ns)


@pytest.mark.parametrize("some", seeds(6, 0, soak=200))
def test_each_request_has_one_outcome_and_its_times_are_in_order(some):
    for seed in some:
        run = finish(*draw_setup(seed), seed, duration_ns=DURATION_NS)
        reported = run.keyframe["totals"] | {"in_system": run.keyframe["in_system"], "sent": 0}
        assert Counter(row["outcome"] for row in run.requests) == +Counter(reported), seed
        for row in run.attempts:
            times = [row[f"{name}_ns"] for name in ("sent", "at_balancer", "at_server", "start", "depart", "back")]
            reached = [at_ns for at_ns in times if at_ns is not None]
            assert reached == sorted(reached), (seed, row)


@pytest.mark.parametrize("some", [*seeds(12, 0), *fixed_soak_seeds(60)])
def test_nothing_is_left_behind_once_the_load_stops(some):
    for seed in some:
        options, actions = draw_setup(seed)
        quiet = {"arrivals": {"law": "poisson", "rate_per_s": 500}, "attacks": [], "scaling": {}}
        run = balancer(options | quiet, 30 * S, seed, keep=False)
        for action in actions:
            do(run, action.at_ns, action.kind, action.target, **action.params)
        do(run, DURATION_NS, "rate", factor=0)
        for server in range(len(run.state.nodes)):
            for kind in ("reachable", "resume"):
                do(run, DURATION_NS, kind, f"server-{server}")
        run.advance(30 * S)
        assert (run.cells["in_system"], run.cells["free_rows"]) == (0, len(run.state.pool)), seed
        assert not run.state.in_flight.any(), seed


@pytest.mark.parametrize("some", [*seeds(3, 0), *fixed_soak_seeds(20)])
def test_the_interpreted_kernel_has_the_same_trace(some, monkeypatch):
    for seed in some:
        options, actions = draw_setup(seed)
        early = [replace(action, at_ns=action.at_ns // 2) for action in actions]
        summaries = []
        for backend in ("python", "wasm"):
            monkeypatch.setenv("DISTVIZ_BACKEND", backend)
            summaries.append(finish(options, early, seed, duration_ns=DURATION_NS // 2).summary)
        assert summaries[0] == summaries[1], seed
