"""An unchanged replay has the latencies of its log, also where requests overlap and the capacity has to be guessed."""

import random
from io import BytesIO

import pytest

from simulator.importers import logs, proxies
from simulator.importers.logs import CurrentSetup
from simulator.importers.logs.replay import ESTIMATED
from simulator.inputs.simulation_inputs import Options, combined
from simulator.scenarios import play
from simulator.scenarios.recordings.baseline import COMPARED, LATENCIES, logged_latencies
from simulator.scenarios.recordings.prediction import Prediction, predict
from tests.importers.logs.proxy_logs import Served, Setup, Traffic, csv_log, haproxy_log, nginx_log, serve
from tests.importers.logs.reading import CASES, shared
from tests.proof import proof_seeds, soak_seeds

pytestmark = pytest.mark.slow

WRITERS = (csv_log, haproxy_log, nginx_log, lambda served: nginx_log(served, named=False))
DIRECTIVES = {"round_robin": "", "least_connections": "least_conn;", "power_of_two": "random two least_conn;", "random": "random;"}
BALANCING = (*DIRECTIVES.values(), "ip_hash;", "hash $request_uri;")
PUBLIC = (
    *("gatling-3.3-text-simulation.log", "gatling-3.5-text-simulation.log", "gatling-3.14-binary-simulation.log"),
    *("jmeter.jtl.csv", "jmeter.jtl.xml", "k6.csv", "nginx-json.log", "vegeta.jsonl"),
)


def nginx(servers: int, directive: str = "") -> proxies.ProxySetup:
    lines = "".join(f"server 10.0.0.{number + 1}:80;" for number in range(servers))
    text = f"http {{ upstream app {{ {directive} {lines} }} server {{ location / {{ proxy_pass http://app; }} }} }}"
    return proxies.read(BytesIO(text.encode()), "nginx.conf")


def replayed(log: bytes, proxy: proxies.ProxySetup | None = None, current: CurrentSetup | None = None):
    """The logged and the replayed (p50, p99), and the scenario's options."""
    recording = logs.read(BytesIO(log), "log", current=proxy.current() if proxy else current)
    document = combined(Options(), None, recording, proxy).document
    logged, latency = logged_latencies(recording), play.simulate(document, 1, (), {recording.key: recording})["latency_ms"]
    return (logged["p50_ms"], logged["p99_ms"]), (latency["p50"], latency["p99"]), document.config


def is_inside(prediction: Prediction, name: str) -> bool:
    return prediction.figures[name].low <= prediction.logged[name] <= prediction.figures[name].high


def overlapping(rng: random.Random) -> Traffic:
    """Users that start in step, bursts at random times, or a closed loop whose threads start one after another."""
    count, users, mean_s = rng.choice((40, 120, 400, 1200)), rng.choice((3, 10, 40)), rng.choice((0.02, 0.3))
    kind, spread, found = rng.choice(("in step", "bursts", "closed loop")), rng.choice((0.1, 0.7)), []
    rounds = [number * 30 * mean_s if kind == "in step" else rng.uniform(0, count * mean_s) for number in range(count // users)]
    for user in range(users):
        now = user * mean_s
        for begin in rounds:
            work = mean_s * rng.lognormvariate(0, spread)
            found.append((now if kind == "closed loop" else begin + rng.uniform(0, mean_s / 10), work))
            now += work + 0.001
    return sorted(found)


@pytest.mark.parametrize("tried", [pytest.param(range(1, 11), id="10 seeds"), *proof_seeds(10, first=11), *soak_seeds(1000)])
def test_generated_logs_are_reproduced(tried):
    for seed in tried:
        rng = random.Random(seed)
        setup = Setup(rng.choice((1, 2, 5)), workers=1000, strategy=rng.choice(("round_robin", "least_connections", "random")))
        log = rng.choice(WRITERS)(serve(overlapping(rng), setup, seed))
        proxy = nginx(setup.servers, DIRECTIVES[setup.strategy]) if rng.random() < 0.5 else None
        recording = logs.read(BytesIO(log), "log", current=proxy.current() if proxy else None)
        document = combined(Options(), None, recording, proxy).document
        prediction = predict(document, {recording.key: recording})
        if recording.work_is in ESTIMATED:  # a burst can look like a queue, which is then fitted
            assert prediction.missed or all(is_inside(prediction, name) for name in COMPARED), seed
        else:
            assert {name: prediction.figures[name].value for name in LATENCIES} == pytest.approx(prediction.logged, rel=0.05, abs=1), seed


@pytest.mark.soak_except(*(f"{name}-None" for name in PUBLIC), *(f"k6.csv-{directive}" for directive in BALANCING))
@pytest.mark.parametrize("directive", [None, *BALANCING])
@pytest.mark.parametrize("name", PUBLIC)
def test_public_logs_are_reproduced(name, directive):
    logged, replay, _config = replayed(shared(f"samples/logs/{name}"), None if directive is None else nginx(3, directive))
    assert replay == pytest.approx(logged, rel=0.05)


@pytest.mark.parametrize(
    ("current", "layout"),
    [(None, (1, 10)), (CurrentSetup(servers=1), (1, 10)), (CurrentSetup(workers=2), (5, 2)), (CurrentSetup(workers=50), (1, 50))],
)
def test_only_the_capacity_that_is_not_given_is_guessed(current, layout):
    logged, replay, config = replayed((CASES / "incidents/users-in-step.jtl").read_bytes(), current=current)
    assert [(group["count"], group["slots"]) for group in config["servers"]] == [layout]
    assert replay == logged == (20, 22)


def test_given_capacity_stays_although_it_is_too_small():
    *_latencies, config = replayed((CASES / "incidents/users-in-step.jtl").read_bytes(), current=CurrentSetup(servers=2, workers=1))
    assert [(group["count"], group["slots"]) for group in config["servers"]] == [(2, 1)]


def test_time_outside_the_upstream_is_replayed():
    rows = "".join(f"{1_797_240_600 + number // 5}.{number % 5:03},{50 + number % 3},{30 + number % 3}\n" for number in range(100))
    logged, replay, _config = replayed(f"start_time,request_time_ms,upstream_response_time_ms\n{rows}".encode())
    assert replay == logged == (51, 52)


def test_request_that_starts_as_another_ends_does_not_queue():
    served = [Served(user * 0.003 + turn * 0.125, user * 0.003 + (turn + 1) * 0.125, 0) for turn in range(20) for user in range(4)]
    logged, replay, _config = replayed(csv_log(served), current=CurrentSetup(workers=1))
    assert replay == logged
