"""A replay lets its last requests finish. The expected latencies come from Lindley's recursion, not from the simulator."""

import io
import json
import re
from math import ceil
from random import Random

import numpy as np
import pytest
from django.core.management import call_command

from simulator.engine.clock import MS, S
from simulator.importers import logs
from simulator.importers.logs import keep_alive
from simulator.importers.logs.functions import functions_scenario
from simulator.judges import service
from simulator.scenarios import play
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.replayed import resampled
from simulator.scenarios.replication import record
from simulator.studies.experiment import cell
from simulator.studies.experiment.verdict import verdicts

pytestmark = pytest.mark.slow

MAPPING = {"format": "csv", "header": True, "delimiter": ",", "time": "arrival_s", "time_unit": "s", "demand": "work_s", "demand_factor": 1}
OVER_TIME = ("throughput_per_s", "utilisation", "fairness", "span_s", "little", "stable", "stability")


def log_text():
    """20 s at 30 requests/s of 100 ms. The last requests are the largest."""
    draw = Random(1)
    starts = sorted(draw.uniform(0, 19.9) for _ in range(590))
    rows = [(start, draw.expovariate(10)) for start in starts] + [(19.9 + number / 100, 1.5) for number in range(10)]
    return "arrival_s,work_s\n" + "".join(f"{start:.6f},{work:.6f}\n" for start, work in rows)


LOG = logs.read(io.BytesIO(log_text().encode()), "log.csv", MAPPING)
INPUTS = {LOG.key: LOG}


def replay(servers, **config):
    return with_config(parse(logs.replay(LOG, servers)), {"strategy": {"name": "round_robin"}} | config)


def ends_ns(servers):
    free, ends = [0] * servers, []
    for number, (arrival, work) in enumerate(zip(LOG.arrival_ns.tolist(), LOG.demand_ns.tolist(), strict=True)):
        free[number % servers] = max(free[number % servers], arrival) + work
        ends.append(free[number % servers])
    return np.array(ends)


def p99_ms(servers):
    return np.sort(ends_ns(servers) - LOG.arrival_ns)[ceil(0.99 * LOG.rows) - 1] / MS


def test_the_slowest_requests_of_a_replay_are_in_its_percentiles():
    summary = play.simulate(replay(6), inputs=INPUTS)
    assert (summary["sent"], summary["ok"], summary["in_system"]) == (600, 600, 0)
    assert summary["latency_ms"]["p99"] == pytest.approx(p99_ms(6), rel=0.002)
    assert summary["graceful_stop"] == {"limit_s": 3600, "in_flight": (ends_ns(6) > 20 * S).sum(), "unfinished": 0}
    assert sum(server["ok"] for server in summary["servers"]) == 600 and "all 600 requests" in summary["service"]


def test_a_stored_scenario_stops_at_its_duration_and_reports_the_unfinished_requests():
    document = replay(6, graceful_stop_s=None)
    summary, unfinished = play.simulate(document, inputs=INPUTS), (ends_ns(6) > 20 * S).sum()
    assert "graceful_stop_s" not in document.config and "graceful_stop" not in summary
    assert summary["in_system"] == unfinished >= 10 and summary["latency_ms"]["p99"] < p99_ms(6) / 1.2
    assert summary["service"].endswith(f"Still in flight at the end: {unfinished}.") and not re.search(
        r"all [\d,]+ requests", summary["service"]
    )


@pytest.mark.proof
@pytest.mark.parametrize("servers", [1, 6])
def test_the_graceful_stop_changes_no_rate_no_utilisation_and_no_stability_verdict(servers):
    stopped, finished = (play.simulate(replay(servers, graceful_stop_s=limit), inputs=INPUTS) for limit in (None, 3600))
    assert [finished[name] for name in OVER_TIME] == [stopped[name] for name in OVER_TIME]
    assert finished["throughput_per_s"] == (ends_ns(servers) <= 20 * S).sum() / 20
    assert (finished["in_system"], finished["stable"], finished["served"]) == (0, servers > 1, servers > 1)


def test_an_overloaded_replay_reports_what_is_left_after_the_limit():
    playing = play.prepare(replay(1, graceful_stop_s=7.5), inputs=INPUTS)
    outcomes = [outcome for block in playing.columns("requests") for outcome in block["outcome"]]
    left = (ends_ns(1) > 27.5 * S).sum()
    assert playing.summary()["graceful_stop"]["unfinished"] == playing.summary()["in_system"] == outcomes.count("in_system") == left > 0
    assert playing.now_ns == 20 * S and len(outcomes) == 600


def test_no_request_is_sent_during_the_graceful_stop():
    document = parse(replay(6, arrivals={"repeated": True}).document() | {"duration_s": 10})
    summary = play.simulate(document, inputs=INPUTS)
    assert summary["sent"] == summary["ok"] == (LOG.arrival_ns <= 10 * S).sum()


def test_requests_at_a_paused_server_end_the_graceful_stop_at_its_limit():
    actions = [{"at_ns": 15 * S, "kind": "pause", "target": "server-0"}]
    summary = play.simulate(parse(replay(6).document() | {"actions": actions}), inputs=INPUTS)
    assert summary["in_system"] == (ends_ns(6)[::6] > 15 * S).sum() and not summary["served"]


def test_the_command_line_replays_every_request(tmp_path):
    (tmp_path / "log.csv").write_text(log_text())
    out = io.StringIO()
    call_command(
        "simulate",
        "--recording",
        tmp_path / "log.csv",
        "--mapping",
        json.dumps(MAPPING),
        "--json",
        "--set",
        "servers.0.count=7",
        "--set",
        "strategy.name=round_robin",
        stdout=out,
    )
    assert json.loads(out.getvalue())["latency_ms"]["p99"] == pytest.approx(p99_ms(7), rel=0.002)


def test_a_replication_of_an_experiment_counts_every_request_and_keeps_its_rates():
    stopped, finished = (record(replay(6, graceful_stop_s=limit), 1, 0, INPUTS, limit_ms=1000)[0] for limit in (None, 3600))
    assert finished["p99_ms"] == pytest.approx(p99_ms(6), rel=0.002)
    assert finished["within"] == pytest.approx((ends_ns(6) - LOG.arrival_ns <= S).mean()) and finished["within"] < stopped["within"]
    for name in ("goodput_per_s", "throughput_per_s", "offered_per_s", "utilisation", "server_hours", "stable"):
        assert finished[name] == pytest.approx(stopped[name]), name


@pytest.mark.parametrize("limit_s", [None, 3600])
def test_a_cell_of_resampled_days_says_whether_requests_are_unfinished(limit_s):
    made = [record(resampled(replay(8, graceful_stop_s=limit_s)), seed, S, INPUTS) for seed in (1, 2)]
    facts = cell.facts([result for result, _tail in made], made[0][1])
    unfinished = facts["requests"] - facts["answered"]
    assert (unfinished == 0) == bool(limit_s)
    assert verdicts.served(facts, None).params.get("unfinished") == (None if limit_s else str(unfinished))


@pytest.mark.parametrize(("missed", "too_short"), [(0, False), (1, False), (0, True)])
def test_every_served_verdict_reports_in_flight_requests(missed, too_short):
    assert "Still in flight at the end: 1,234." in service.judge(True, 10_000, missed, too_short=too_short, unfinished=1234).sentence


@pytest.mark.proof
def test_serverless_replay_outlasts_its_longest_call():
    calls = logs.Recording("calls", np.array([0, S]), demand_ns=np.array([S, 3000 * S]))
    assert parse(functions_scenario(calls)).duration_s > 3001
    operations = play.simulate(parse(functions_scenario(calls)), inputs={calls.key: calls})["operations"]
    assert (
        operations["open"] == 0 and operations["ok"] + operations["fail"] == keep_alive.compared(calls, policies=["none"])[0]["calls"] == 2
    )
