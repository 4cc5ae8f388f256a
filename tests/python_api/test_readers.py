"""The readers and `check` give what the commands give for the same files."""

import json
from io import StringIO

import pandas
import pytest
from django.core.management import call_command

import distviz
from tests.python_api.commands import command_json
from tests.runs.import_inputs import QUERIES
from tests.runs.proxy_inputs import FILES
from tests.test_tidy import ROOT

pytestmark = pytest.mark.slow

STALE_READ = [
    {"type": "invoke", "process": 0, "f": "write", "value": 1},
    {"type": "ok", "process": 0, "f": "write", "value": 1},
    {"type": "invoke", "process": 0, "f": "write", "value": 2},
    {"type": "ok", "process": 0, "f": "write", "value": 2},
    {"type": "invoke", "process": 1, "f": "read", "value": None},
    {"type": "ok", "process": 1, "f": "read", "value": 1},
]
MAPPING = {"format": "csv", "time": "time", "demand": "work", "demand_factor": 1}


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.proof
def test_a_log_and_its_proxy_configuration_replay_as_in_the_command(files):
    config = distviz.read_proxy_config(files / "nginx.conf")
    log = distviz.read_log("requests.csv", MAPPING, proxy_config=config, workers=2)
    assert log.requests["arrival_ns"] == [number * 10**8 for number in range(40)] and set(log.requests["service_ns"]) == {10**7}
    assert log.summary["rows"] == 40 and "40 requests" in repr(log)
    assert config.summary["servers"] == 2 and any("proxy_read_timeout" in directive for directive in config.directives["directive"])
    run = distviz.simulate(distviz.load_scenario(log, {"strategy.name": "least_conn"}, servers="+1"))
    assert json.loads(json.dumps(run.summary)) == command_json(
        "simulate",
        "--recording",
        "requests.csv",
        "--mapping",
        json.dumps(MAPPING),
        "--proxy-config",
        "nginx.conf",
        "--workers",
        "2",
        "--set",
        "strategy.name=least_conn",
        "--servers",
        "+1",
    )
    assert [lane.summary["sent"] for lane in distviz.compare(log, ["random", "round_robin"]).runs.values()] == [40, 40]


@pytest.mark.parametrize(
    ("read", "name", "arguments", "flags"),
    [
        (distviz.read_traces, "traces.json", {"sampling_rate": 0.5, "cores": {"shop": 3}}, ["--sampling-rate", "0.5", "--cores", "shop=3"]),
        (distviz.read_traces, "traces.json", {"threads": {"shop": 3}}, ["--threads", "shop=3"]),
        (distviz.read_compose, "compose.yaml", {"rate_per_s": 7, "cores": 2}, ["--rate", "7", "--cores", "2"]),
    ],
)
def test_an_architecture_is_imported_as_in_the_command(read, name, arguments, flags):
    call_command("import", name, "-o", "imported.json", *flags, stdout=StringIO())
    scenario = read(name, **arguments)
    assert scenario.to_dict() == distviz.load_scenario("imported.json").to_dict() != read(name).to_dict()
    assert scenario.system == "architecture" and scenario.description


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda: distviz.read_proxy_config("haproxy.cfg", "web"), r"api, images.*Pass upstream=NAME\."),
        (lambda: distviz.read_log("nginx.conf"), "looks like a proxy configuration, not a request log"),
        (lambda: distviz.read_log("requests.csv", servers=2.5), "servers must be a positive integer"),
        (lambda: distviz.read_log("requests.csv", proxy_config="nginx.conf"), r"the result of read_proxy_config\(\)"),
        (lambda: distviz.read_log(b"time,work"), "path must be the path of a file"),
        (lambda: distviz.read_traces("compose.yaml"), r"looks like a Compose file\. Read it with read_compose"),
        (lambda: distviz.read_compose("traces.json"), "Read it with read_traces"),
        (lambda: distviz.read_compose(__file__), "neither a Compose file nor"),
        (lambda: distviz.read_traces(ROOT / "LICENSE"), "has no spans"),
        (lambda: distviz.check(STALE_READ, "linearisable"), r"Did you mean linearizable\?"),
        (lambda: distviz.check([{"f": "read"}]), "Line 1"),
        (lambda: distviz.check([1, 2]), "history must be a Run, a path, or a list"),
        (lambda: distviz.check(distviz.simulate("scenario.json")), "no client history"),
    ],
)
def test_bad_input_gets_one_sentence(call, message):
    with pytest.raises(distviz.DistvizError, match=message):
        call()


def test_a_missing_file_is_an_oserror():
    with pytest.raises(FileNotFoundError):
        distviz.read_log("nowhere.log")


def test_a_stale_read_is_found_in_entries_and_in_a_file(files):
    (files / "history.jsonl").write_text("\n".join(map(json.dumps, STALE_READ)), encoding="utf-16")
    result = distviz.check(STALE_READ)
    assert (result.ok, result.holds("linearizable"), result.holds("sequential")) == (False, False, True)
    assert result.verdict.startswith("The history violates linearizability.") and "read" in result.counterexample("linearizable")["f"]
    assert result.summary == distviz.check(files / "history.jsonl").summary == distviz.check(pandas.DataFrame(STALE_READ)).summary
    assert distviz.check(STALE_READ, "sequential").summary == command_json("judge", "history.jsonl", "--model", "sequential")
    with pytest.raises(AssertionError, match="operation 2 by client"):
        result.assert_ok()
    with pytest.raises(TypeError, match=r"use \.ok"):
        bool(result)


def test_the_initial_value_can_be_given():
    read = STALE_READ[4:]
    assert [distviz.check(read, "linearizable", initial=value).ok for value in (1, None)] == [True, False]


@pytest.mark.proof
def test_a_run_is_checked():
    run = distviz.simulate("store-sequential")
    result = distviz.check(run, ["linearizable", "sequential"])
    assert result.table["result"] == ["violated", "holds"] and len(result.operations) == len(run.operations)
    assert distviz.check(run.operations.to_pandas(), ["linearizable", "sequential"]).table == result.table
    distviz.check(distviz.simulate("raft-first-election"), "linearizable").assert_ok()


def test_a_pool_is_stated_for_a_link_of_the_traces(files):
    (files / "queries.json").write_text(QUERIES)
    links = distviz.read_traces("queries.json", pools={"shop->postgresql": 4}).to_dict()["config"]["links"]
    assert [link["pool_size"] for link in links if "pool_size" in link] == [4]
    with pytest.raises(distviz.DistvizError, match="A pool size must be") as wrong:
        distviz.read_traces("queries.json", pools=0)
    assert wrong.value.field == "pools"
