"""Circuit breakers, against a replay of Resilience4j's state machine from the exported calls."""

import random
from bisect import bisect_right
from collections import deque

import pytest

from simulator.engine.clock import MS, S
from simulator.systems.architecture.kernel.enums import BreakerState
from tests.proof import single_seeds
from tests.systems.architecture.diagrams import at_rate, built, clients, constant, go, link, service
from tests.systems.architecture.observed import observed

TIMEOUT_MS = 60
FAULTS = (
    (5, "slower", "api-0", {"factor": 8}),
    (10, "slower", "api-0", {"factor": 1}),
    (14, "crash", "api-0"),
    (18, "restart", "api-0"),
    (22, "cut", "clients-0->api-0"),
    (25, "heal", ""),
)


class Reference:
    """The state machine, written without the kernel's ring buffer and counters. changes: (time, state)."""

    def __init__(self, options):
        self.options, self.changes = options, []
        self.enter(0, "closed")

    def enter(self, at_ns, state):
        self.changes.append((at_ns, state))
        self.state, self.trials = state, 0
        self.outcomes = deque(maxlen=self.options["window" if state == "closed" else "half_open_calls"])

    def permits(self, at_ns):
        if self.state == "open" and at_ns > self.changes[-1][0] + self.options["open_s"] * S:
            self.enter(at_ns, "half_open")
        self.trials += 1
        return self.state == "closed" or (self.state == "half_open" and self.trials <= self.options["half_open_calls"])

    def record(self, at_ns, failed):
        self.outcomes.append(failed)
        if self.state != "open" and len(self.outcomes) >= min(self.options["min_calls"], self.outcomes.maxlen):
            if sum(self.outcomes) >= self.options["failure_threshold"] * len(self.outcomes):
                self.enter(at_ns, "open")
            elif self.state == "half_open":
                self.enter(at_ns, "closed")


@pytest.mark.proof
@pytest.mark.parametrize("seed", single_seeds(1, soak=11))
def test_every_attempt_and_sample_agrees_with_a_replay(seed):
    rng = random.Random(seed)
    options = {
        "window": rng.randint(4, 40),
        "min_calls": rng.randint(2, 40),
        "failure_threshold": rng.choice([0.25, 0.5, 0.75]),
        "open_s": rng.choice([0.03, 0.5, 2]),
        "half_open_calls": rng.randint(1, 12),
    }
    config = {
        "parts": [clients(80), service("api", at_rate(60), errors=rng.choice([0, 0.1]), cores=20)],
        "links": [
            link(
                "clients",
                "api",
                timeout_ms=TIMEOUT_MS,
                tries=rng.randint(1, 3),
                circuit_breaker=options,
                delay={"law": "constant", "delay_ms": 1},
            )
        ],
    }
    seen = observed(config, 40, *FAULTS, (35, "rate", "", {"factor": 0}), seed=seed)
    attempts, events, reference = [call for call in seen.calls if call.caller], [], Reference(options)
    for call in attempts:
        events.append((call.sent_ns, "sent", call.outcome != "circuit_open"))
        if call.outcome != "circuit_open":
            is_timely = call.done_ns is not None and call.done_ns < call.sent_ns + TIMEOUT_MS * MS
            events.append((call.done_ns, "ended", call.outcome != "ok") if is_timely else (call.sent_ns + TIMEOUT_MS * MS, "ended", True))
    for at_ns, kind, flag in sorted(events, key=lambda event: event[0]):
        if kind == "sent":
            assert reference.permits(at_ns) == flag, at_ns
        else:
            reference.record(at_ns, flag)
    times, states = zip(*reference.changes, strict=True)
    assert [BreakerState(state).name.lower() for state in seen.levels("breaker")[:, 0]] == [
        states[bisect_right(times, round(at * S)) - 1] for at in seen.times
    ]
    assert seen.metrics["breaker_openings"] == states.count("open") > 2 and states.count("closed") > 1
    assert seen.metrics["breaker_open_s"] * S == pytest.approx(
        sum(end - start for start, end, state in zip(times, [*times[1:], 40 * S], states, strict=True) if state != "closed")
    )
    short = [call for call in attempts if call.outcome == "circuit_open"]
    assert len(short) == seen.metrics["short_circuits"] and all(call.done_ns == call.sent_ns and not call.instance for call in short)


@pytest.mark.proof
def test_defaults_open_after_100_calls_and_try_10_a_minute_later():
    config = {"parts": [clients(50), service("api", errors=1.0)], "links": [link("clients", "api", circuit_breaker={})]}
    run = built(config, seconds=100)
    assert [go(run, until).summary()["parts"][1]["failed"] for until in (60, 100)] == [100, 110]
    assert run.summary()["failure_origins"][0]["reason"] == "circuit_open"


@pytest.mark.parametrize("fault", [("crash", "restart"), ("pause", "resume")])
def test_a_trial_call_whose_caller_fails_does_not_keep_the_breaker_half_open(fault):
    breaker = {"window": 2, "open_s": 1, "half_open_calls": 1}
    config = {
        "parts": [clients(50), service("app", None, "api"), service("api", constant(500), cores=100)],
        "links": [link("app", "api", timeout_ms=600, circuit_breaker=breaker)],
        "detection_ms": 0,
    }
    run = go(built(config), 1.3, (0, "crash", "api-0"), (0.5, "restart", "api-0"))
    assert run.state.breakers["state"].max() == BreakerState.HALF_OPEN
    go(run, 10, (1.3, fault[0], "app-0"), (3, fault[1], "app-0"))
    assert run.state.breakers["state"].max() == BreakerState.CLOSED


def test_a_cache_behind_an_open_breaker_is_bypassed():
    config = {
        "parts": [clients(50), service("app", None, "cache"), {"kind": "cache", "target": "store"}, {"kind": "store"}],
        "links": [link("app", "cache", timeout_ms=10, circuit_breaker={"window": 10})],
    }
    summary = go(built(config), 20, (0, "pause", "cache-0")).summary()
    assert 10 <= summary["operations"]["fail"] <= 13 and summary["operations"]["ok"] > 900


@pytest.mark.proof
def test_other_diagrams_have_no_columns_or_metrics_for_these_features():
    seen = observed({"parts": [clients(5), service("api")]}, 1)
    assert not {"phase", "breaker"} & seen.tables["levels"].keys() and list(seen.metrics) == ["retries"]
