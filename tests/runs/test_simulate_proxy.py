"""`simulate` with presets, proxy configurations and access logs: what it runs, and what it prints beside the verdicts."""

import io
import json
import sys

import pytest
from django.core.management import call_command

from simulator.inputs.simulation_inputs import Options, read_inputs
from simulator.terminal.command import CommandError
from tests.runs.proxy_inputs import FILES, NGINX, REQUESTS, SCENARIO
from tests.validation import store
from tests.validation.cases import SETUPS

pytestmark = pytest.mark.slow

MAPPING = json.dumps({"format": "csv", "time": "time", "demand": "work", "demand_factor": 1})


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    monkeypatch.chdir(tmp_path)
    return tmp_path


def simulate(*arguments: str) -> str:
    output = io.StringIO()
    call_command("simulate", *arguments, stdout=output)
    return output.getvalue()


def test_each_source_overrides_the_one_before():
    def options(**given):
        return read_inputs(Options(scenario="scenario.json", **given)).document.options

    assert options(preset="alb").health.interval_ms == 30_000
    configured = options(preset="alb", proxy_config="nginx.conf")
    assert (configured.health.on, configured.retries.try_timeout_ms) == (False, 7000)
    assert [(group.weight or 1, group.slots) for group in configured.servers] == [(3, 3), (1, 3)]
    assert configured.arrivals.rate_per_s == 20
    assert options(proxy_config="nginx.conf", pairs=["retries.try_timeout_ms=500"]).retries.try_timeout_ms == 500


@pytest.mark.proof
def test_the_text_ends_with_the_directives_and_the_lines_to_change():
    arguments = ("scenario.json", "--proxy-config", "nginx.conf", "--set", "strategy.name=weighted_least_connections")
    figures, directives, changes = simulate(*arguments).split("\n\n", 2)
    assert all(": " in line for line in figures.splitlines()) and "\nvalidation: Measured against NGINX" in figures
    assert any("used" in line and "proxy_read_timeout 7s" in line for line in directives.splitlines())
    assert changes.startswith("Lines to change:") and "least_conn;" in changes
    result = json.loads(simulate(*arguments, "--json"))
    assert f"digest: {result['digest']}" in figures and result["proxy_config"]["product"] == "nginx" and result["warnings"] == []
    assert "least_conn;" in result["changes"]["text"]


@pytest.mark.proof
def test_a_configuration_alone_runs_and_has_nothing_to_change(monkeypatch):
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(NGINX.encode())))
    text = simulate("--proxy-config", "-", "--set", "duration_s=20", "--set", "warm_up_s=0")
    assert "\ndigest: " in text and "\n+" not in text
    assert "Lines to change" not in simulate("scenario.json", "--proxy-config", "nginx.conf")


def test_includes_are_followed_from_the_files_folder(files):
    (files / "etc").mkdir()
    (files / "etc" / "nginx.conf").write_text("events {}\nhttp { include shop.conf; }\n")
    (files / "etc" / "shop.conf").write_text("upstream shop { server a:1; server b:1; server c:1; }\n")
    assert read_inputs(Options(proxy_config="etc/nginx.conf")).setup.current().servers == 3


@pytest.mark.proof
def test_one_of_several_upstreams_is_chosen():
    assert len(json.loads(simulate("--proxy-config", "haproxy.cfg", "--json"))["servers"]) == 2, "the larger pool counts as the busiest"
    assert len(json.loads(simulate("--proxy-config", "haproxy.cfg", "--upstream", "api", "--json"))["servers"]) == 1
    assert len(json.loads(simulate("scenario.json", "--proxy-config", "haproxy.cfg", "--upstream", "images", "--json"))["servers"]) == 2


@pytest.mark.proof
def test_a_preset_that_was_not_measured_says_so():
    assert "\nvalidation: Not validated" in simulate("scenario.json", "--preset", "envoy")
    assert read_inputs(Options(preset="NLB")).document.options.strategy.name == "random"


@pytest.mark.proof
def test_a_scenario_that_names_another_recording_replays_the_given_log(files):
    replaying = {"arrivals": {"law": "recorded", "recording": "0123456789abcdef"}, "service": {"law": "recorded"}}
    (files / "replay.json").write_text(json.dumps(SCENARIO | {"config": replaying, "actions": [], "duration_s": 10}))
    result = json.loads(simulate("replay.json", "--recording", "requests.csv", "--mapping", MAPPING, "--json"))
    assert (result["sent"], result["latency_ms"]["max"]) == (40, pytest.approx(10))


@pytest.mark.proof
def test_a_log_that_the_scenario_does_not_replay_is_a_warning_with_a_remedy_that_works():
    arguments = ("scenario.json", "--recording", "requests.csv", "--mapping", MAPPING, "--json")
    warning = json.loads(simulate(*arguments))["warnings"][0]
    result = json.loads(simulate(*arguments, "--set", warning.split("'")[1], "--set", "service.law=recorded", "--set", "duration_s=5"))
    assert warning.startswith("The log was not replayed") and result["sent"] == 40 and warning not in result["warnings"]


@pytest.mark.proof
def test_warnings_directly_follow_the_verdicts(files):
    (files / "requests.csv").write_text(REQUESTS + "noon,0.01\n")
    arguments = (
        "--recording",
        "requests.csv",
        "--mapping",
        MAPPING,
        "--set",
        "strategy.name=round_robin",
        "--set",
        'servers=[{"count": 1, "weight": 3}, {"count": 1, "weight": 1}]',
    )
    lines, warnings = simulate(*arguments).splitlines(), json.loads(simulate(*arguments, "--json"))["warnings"]
    assert [line.partition(":")[0] for line in lines[:2]] == ["stability", "service"]
    assert lines[2 : 2 + len(warnings)] == [f"warning: {warning}" for warning in warnings]
    assert "Line 42" in warnings[0] and "weight" in warnings[-1]


@pytest.mark.proof
def test_a_prediction_from_a_real_log_contains_the_real_result(files):
    measurements = store.load()
    (files / "access.log").write_bytes(store.access_log("b-haproxy-today"))
    (files / "haproxy.cfg").write_text(SETUPS["b-haproxy-today"].config(measurements["b-haproxy-today"]["port"]))
    arguments = ("--proxy-config", "haproxy.cfg", "--recording", "access.log", "--workers", "1", "--set", "servers.0.count=8")
    text, result = simulate(*arguments), json.loads(simulate(*arguments, "--json"))
    p99, real = result["prediction"]["p99_ms"], measurements["b-haproxy-plus2"]["runs"][0]["p99_ms"]
    assert p99["low"] <= real <= p99["high"]
    assert f"\nprediction.p99_ms: {p99['value']:.0f} (interval {p99['low']:.0f} to {p99['high']:.0f})\n" in text
    assert text.index("\ncalibration: ") < text.index("\nprediction: ") < text.index("\nsent: ") < text.index("Lines to change")


@pytest.mark.proof
def test_todays_setup_can_be_given_without_a_configuration(files):
    (files / "access.log").write_bytes(store.access_log("p-nginx-no-server-today"))
    options = read_inputs(Options(recording="access.log", today=3, workers=2, today_strategy="random")).document.options
    assert (options.strategy.name, [(group.count, group.slots) for group in options.servers]) == ("random", [(3, 2)])


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        pytest.param("--recording nginx.conf", "--proxy-config nginx.conf", id="conf-as-log"),
        pytest.param("--recording traces.json", "a trace export.*distviz import traces.json", id="traces-as-log"),
        pytest.param("--upstream api", "Add --proxy-config", id="upstream-alone"),
        ("--recording envoy.yaml", "--proxy-config envoy.yaml"),
        ("--recording compose.yaml", "a Compose file.*distviz import compose.yaml"),
        ("--recording scenario.json", "simulate scenario.json"),
        ("haproxy.cfg", "--proxy-config haproxy.cfg"),
        ("traces.json", "a trace export, not a scenario"),
        ("requests.csv", "--recording requests.csv"),
        ("--proxy-config requests.csv", "--recording requests.csv"),
        ("--proxy-config compose.yaml", "a Compose file"),
        ("--proxy-config missing.conf", "missing.conf: No such file"),
        ("--preset caddy", "envoy, haproxy, nginx"),
        ("raft-first-election --preset nginx", "load balancer"),
        ("raft-first-election --proxy-config nginx.conf", "load balancer"),
        ("scenario.json --workers 2", "needs --recording"),
        ("--recording requests.csv --workers 0", "workers"),
        ("--recording requests.csv --today-strategy fastest", "strategy"),
        ("- --proxy-config -", "standard input"),
    ],
)
def test_a_wrong_file_or_option_names_the_right_way(arguments, message):
    with pytest.raises(CommandError, match=message):
        simulate(*arguments.split())
