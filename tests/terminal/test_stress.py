"""`distviz stress`: its exit codes, its table, and the same results as from Python."""

import json

import pytest

import distviz
from simulator.terminal.command import CommandError
from tests.python_api.stress_cases import DIAGRAM, POOL, SMALL, SMALL_FLAGS
from tests.terminal.processes import run
from tests.terminal.screens import as_json, call, flat, piped, row, shown, suggested, value
from tests.web.proxy_files import NGINX

pytestmark = pytest.mark.slow

QUICK = (*SMALL_FLAGS, "--jobs", "1")


@pytest.fixture
def pool(tmp_path):
    (path := tmp_path / "pool.json").write_text(json.dumps(POOL))
    return path


@pytest.mark.parametrize(("tests", "code", "end"), [("none", 0, "Passed"), ("none,errors", 1, '"Errors"'), ("flood", 2, "flood")])
def test_the_exit_code_tells_a_pass_from_a_failure_and_from_invalid_input(pool, tests, code, end):
    result = call("stress", pool, "--tests", tests, *QUICK)
    assert result.code == code, result.err
    assert end in (result.err if code == 2 else result.out.splitlines()[-1])


def test_a_proxy_configuration_alone_warns_of_its_example_traffic(tmp_path):
    (file := tmp_path / "nginx.conf").write_text(NGINX)
    text = flat(piped("stress", "--proxy-config", file, "--tests", "Crash", "-v", "2", *QUICK))
    assert "least_conn" in text and "server capacities are examples" in text


def test_every_option_reaches_the_request_and_the_files_equal_those_of_python(pool, tmp_path):
    options = {"strategies": ["maglev"], "proxy": "envoy", "load": 2, "first_seed": 5, "objective": "p95 <= 50 ms"}
    found = distviz.stress(POOL, ["slow"], params={"slow.factor": 3}, **options, **SMALL, jobs=1)
    flags = ("--strategies", "maglev", "--proxy", "envoy", "--load", "2", "--first-seed", "5", "--objective", "p95 <= 50 ms")
    printed = as_json("stress", pool, "--tests", "slow", "--param", "slow.factor=3", *flags, *QUICK, "-o", tmp_path / "cells.csv")
    assert printed == found.summary and set(options) < set(printed["request"])
    assert (tmp_path / "cells.csv").read_bytes() == found.csv().encode()


@pytest.mark.parametrize("measure", ["failed_or_late", "p99"])
def test_the_table_shows_the_chosen_measure(pool, measure):
    expected = next(line for line in distviz.stress(POOL, ["errors"], **SMALL, jobs=1).table(measure) if line["row.key"] == "own")
    passes, cell = row(shown("stress", pool, "--tests", "errors", "--measure", measure, *QUICK), "Round robin (your setup)")
    assert passes == "0 of 1" and cell.endswith(" ✗")
    assert value(cell.removesuffix(" ✗")) == pytest.approx(expected["errors"], rel=0.05)


def test_the_suggested_command_adds_the_folded_strategies(pool):
    words = ("stress", pool, "--tests", "errors", *QUICK)
    more = next(command for command in suggested(shown(*words, "-v", "2")) if "--all-strategies" in command)
    usual, every = ({line["key"]: line["cells"][0]["values"] for line in as_json(*command)["rows"]} for command in (words, more))
    assert "maglev" in every.keys() - usual.keys() and every["own"] == usual["own"]


def test_a_generated_strategy_gets_a_row_also_in_worker_processes(pool, tmp_path):
    piped("new-strategy", "my-pick", "--systems", tmp_path / "mine")
    result = run("stress", pool, "--systems", tmp_path / "mine", "--tests", "none", *SMALL_FLAGS, "--jobs", "2")
    assert result.code == 0, result.err
    assert row(result.out, "My pick (custom)") == ["1 of 1", "0 % +"]


def test_a_diagram_lists_its_components():
    text = shown("stress", DIAGRAM, "--tests", "one_down", *QUICK)
    assert row(text, "products (1 instance)")[0] == "0 of 1" and "Failed: " in text


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ((), "Specify a scenario"),
        (("paxos-duel",), "load balancer"),
        (("--proxy-config", "missing.conf"), "missing.conf: No such file"),
        (("calm", "--tests", "No fault"), "--tests expects keys"),
        (("calm", "--tests", "crash,"), "none may be empty"),
        (("calm", "--param", "slow"), "--param expects TEST.NAME=NUMBER"),
        (("calm", "--seeds", "1"), r"--seeds must be an integer from 2 to 100\.$"),
        (("calm", "--fault-duration", "0"), "--fault-duration must be"),
        (("calm", "--objective", "fast"), "--objective must have the form"),
        (("calm", "--output", "cells.txt"), "--output must end in"),
        ((DIAGRAM, "--proxy", "nginx"), "--proxy applies only"),
    ],
)
def test_invalid_input_is_one_sentence_and_exit_code_2(words, message):
    with pytest.raises(CommandError, match=message) as raised:
        piped("stress", *words)
    assert raised.value.returncode == 2
