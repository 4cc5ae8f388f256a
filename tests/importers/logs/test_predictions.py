"""Fits and predictions from access logs, checked against an independent simulation of the proxy."""

from io import BytesIO
from statistics import fmean

import pytest

from simulator.importers import logs
from simulator.importers.logs import CurrentSetup, Recording
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings import prediction
from simulator.scenarios.recordings.prediction import predict
from simulator.scenarios.replication import record
from simulator.studies.experiment.verdict.prediction_interval import interval
from tests.importers.logs.proxy_logs import Setup, csv_log, haproxy_log, nginx_log, percentile_ms, serve, traffic

pytestmark = pytest.mark.slow

proof = pytest.mark.proof


def logged(setup, write=nginx_log, count=4000, load=0.72, law="lognormal", seed=1, **told):
    """The true requests, and the recording of their log."""
    requests = traffic(count, load * setup.servers * setup.workers / 0.1, seed, law)
    return requests, logs.read(BytesIO(write(serve(requests, setup))), "log", **told)


def work_ratio(requests, recording) -> float:
    return recording.demand_ns.mean() / 1e9 / fmean(work for _start, work in requests)


def layout(recording) -> list[tuple[int, int]]:
    return [(group["count"], group["slots"]) for group in parse(logs.replay(recording)).config["servers"]]


def predicted(recording, **config):
    return predict(with_config(parse(logs.replay(recording)), config), {recording.key: recording})


def test_fine_clock_gives_each_service_time():
    requests, recording = logged(Setup(3, 2), haproxy_log, count=600)
    assert layout(recording) == [(3, 2)] and logs.replay(recording)["config"]["strategy"] == {"name": "round_robin"}
    assert sorted(recording.demand_ns / 1e9) == pytest.approx(sorted(work for _start, work in requests), abs=0.003)
    assert logs.replay(Recording.from_bytes(recording.to_bytes())) == logs.replay(recording)


@pytest.mark.parametrize(("current", "field"), [(CurrentSetup(workers=0), "workers"), (CurrentSetup(strategy="best"), "strategy")])
def test_impossible_setup_is_refused(current, field):
    with pytest.raises(Mistake) as refused:
        logs.read(BytesIO(b"0\n1\n"), "log", current=current)
    assert refused.value.field == field


@proof
@pytest.mark.parametrize("write", [nginx_log, pytest.param(haproxy_log, marks=pytest.mark.soak)])
@pytest.mark.parametrize(
    "setup",
    [Setup(6), Setup(5, 3), Setup(30), Setup(8, 1, "least_connections"), Setup(12, 2, "power_of_two"), Setup(6, 4, "random")],
    ids=str,
)
def test_setup_and_work_are_found_without_flags(setup, write):
    requests, recording = logged(setup, write, count=6000)
    assert (layout(recording), recording.fitted.strategy) == ([(setup.servers, setup.workers)], setup.strategy)
    assert work_ratio(requests, recording) == pytest.approx(1, abs=0.025)


@proof
@pytest.mark.parametrize(
    "told",
    [{"servers": 15}, {"servers": 5}, {"current": CurrentSetup(10, None, "least_connections", addresses=tuple("abcdefghij"))}],
    ids=["total workers", "servers", "a what-if configuration"],
)
def test_log_takes_precedence_over_the_given_setup(told):
    requests, recording = logged(Setup(5, 3), **told)
    assert layout(recording) == [(5, 3)] and work_ratio(requests, recording) == pytest.approx(1, abs=0.02)
    assert logs.replay(recording, told.get("servers")) == logs.replay(recording)
    assert any("shows 5 servers, not 10" in warning for warning in recording.warnings) == ("current" in told)


@proof
def test_speeds_and_weights_are_found():
    _requests, recording = logged(Setup(5, speeds=(2, 2), weights=(2, 2)), load=1.0)
    fast, slow = recording.fitted.groups
    assert (fast.count, slow.count) == (2, 3) and (fast.speed, fast.weight) == pytest.approx((2, 2), rel=0.08)


@pytest.mark.quick_rows("12")
@pytest.mark.parametrize("servers", [6, 12, 30])
def test_round_robin_is_recognised_despite_equal_timestamps(servers):
    requests, recording = logged(Setup(servers), csv_log, count=8000, law="exponential")
    assert (layout(recording), recording.fitted.strategy) == ([(servers, 1)], "round_robin")
    assert work_ratio(requests, recording) == pytest.approx(1, abs=0.03)


@proof
@pytest.mark.parametrize("strategy", ["round_robin", "least_connections"])
def test_workers_are_estimated_without_server_names(strategy):
    requests, recording = logged(Setup(6, 4, strategy), csv_log, count=8000, load=0.78, current=CurrentSetup(6, strategy=strategy))
    assert work_ratio(requests, recording) == pytest.approx(1, abs=0.1)


@pytest.mark.proof
@proof
def test_wrong_number_of_workers_is_not_trusted():
    _requests, recording = logged(Setup(5, 3), haproxy_log, current=CurrentSetup(workers=1))
    assert any("the log suggests 3" in warning for warning in recording.warnings)
    assert not recording.calibration.trusted and not predicted(recording).trusted


@pytest.mark.soak
def test_predictions_meet_their_targets():
    errors, inside, trusted = [], [], []
    for seed, (setup, write) in enumerate(
        (setup, write) for write in (nginx_log, haproxy_log) for setup in (Setup(6), Setup(5, 3), Setup(12), Setup(8, 2, "power_of_two"))
    ):
        requests, recording = logged(setup, write, seed=seed)
        for servers, strategy in ((0, "least_connections"), (-1, setup.strategy), (2, setup.strategy)):
            changed = Setup(setup.servers + servers, setup.workers, strategy)
            found = predicted(recording, servers=[{"count": changed.servers, "slots": setup.workers}], strategy={"name": strategy})
            served = serve(requests, changed)
            pairs = [(found.figures[name], percentile_ms(served, share)) for name, share in (("p50_ms", 0.5), ("p99_ms", 0.99))]
            errors.append(max(abs(figure.value / real - 1) for figure, real in pairs))
            inside.append(all(figure.low <= real <= figure.high for figure, real in pairs))
            trusted += [errors[-1]] * found.trusted
    assert fmean(error <= 0.15 for error in errors) >= 0.8 and fmean(inside) >= 0.9
    assert len(trusted) >= len(errors) / 2 and max(trusted) <= 0.25


@proof
def test_log_without_servers_names_the_missing_field():
    _requests, recording = logged(Setup(6), lambda served: nginx_log(served, named=False), servers=6)
    found = predicted(recording, servers=[{"count": 5}])
    assert not found.trusted and any("$upstream_addr" in note for note in found.notes)


@proof
def test_more_seeds_do_not_remove_the_uncertainty_of_the_fit():
    _requests, recording = logged(Setup(6), count=2000)
    document, inputs = parse(logs.replay(recording)), {recording.key: Recording.from_bytes(recording.to_bytes())}
    records = [record(document, seed, 0, inputs)[0] for seed in range(40)]
    few, many = (interval([made["mean_ms"] for made in records[:count]], records[:count]) for count in (10, 40))
    assert many.half > 0.6 * few.half and many.half > 0.02 * many.mean


@proof
def test_long_log_is_fitted_in_windows_and_predicted_from_an_excerpt(monkeypatch):
    monkeypatch.setattr(prediction, "EXCERPT_REQUESTS", 10_000)
    requests, recording = logged(Setup(6, 2), count=40_000)
    assert work_ratio(requests, recording) == pytest.approx(1, abs=0.015)
    p99 = predicted(recording, servers=[{"count": 5, "slots": 2}]).figures["p99_ms"]
    assert p99.low <= percentile_ms(serve(requests, Setup(5, 2)), 0.99) <= p99.high < 3 * p99.low


@proof
def test_logged_errors_are_reported_and_prevent_trust():
    lines = haproxy_log(serve(traffic(4000, 30, 1, "lognormal"), Setup(6))).splitlines(keepends=True)
    failing = [line.replace(b" 200 ", b" 500 ") if number % 20 == 0 else line for number, line in enumerate(lines)]
    clean, errors = (logs.read(BytesIO(b"".join(log)), "log") for log in (lines, failing))
    assert [any("5xx status: 200 (5 %)" in warning for warning in log.warnings) for log in (clean, errors)] == [False, True]
    assert [predicted(log).trusted for log in (clean, errors)] == [True, False]


@proof
@pytest.mark.soak_except("addresses0-0", "addresses2-2")
@pytest.mark.parametrize(
    ("addresses", "foreign"),
    [
        ([f"10.0.0.{number}:80" for number in range(1, 9)], 0),
        ([f"app{number}:80" for number in range(6)], 0),
        ([f"10.0.0.{number}:80" for number in range(1, 5)], 2),
        (["10.9.9.1:80", "10.9.9.2:80"], 6),
    ],
)
def test_log_of_other_servers_is_not_trusted(addresses, foreign):
    _requests, recording = logged(Setup(6), load=0.5, current=CurrentSetup(addresses=tuple(addresses)))
    assert recording.fitted.foreign == foreign and predicted(recording).trusted == (not foreign)
