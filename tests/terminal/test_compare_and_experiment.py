"""`compare` and `experiment` report the numbers of `simulate` and of the Python API."""

import csv
import json

import pytest

import distviz
from simulator.terminal.command import CommandError
from tests.terminal.screens import as_json, flat, piped, row, shown, suggested, value

pytestmark = pytest.mark.slow

SHORT = ("--set", "duration_s=20")
EXPERIMENT = (
    "experiment",
    "calm",
    *SHORT,
    "--vary",
    "servers=16,20",
    "--vary",
    "strategy=random,least_connections",
    "--seeds",
    "3",
    "--jobs",
    "1",
)


@pytest.mark.proof
def test_each_lane_is_the_run_that_simulate_gives():
    names = ("round_robin", "random", "least_conn", "peak_ewma")
    words = ("compare", "one-slow-server", "--seed", "5", *names)
    lanes, text = as_json(*words)["lanes"], shown(*words)
    runs = [as_json("simulate", "one-slow-server", "--seed", "5", "--set", f"strategy.name={name}") for name in names]
    assert [(lane["label"], lane["summary"]) for lane in lanes] == list(zip(names, runs, strict=True))
    p99, cells = [run["latency_ms"]["p99"] for run in runs[2:]], row(text, "p99 latency")
    assert cells[:2] == ["keeps rising"] * 2 and list(map(value, cells[2:])) == pytest.approx(p99, rel=0.005)
    assert not any(cell.startswith("*") for cell in cells), "the two stable lanes tie in the measure that decides"
    assert row(piped(*words), "Succeeded") == [f"{run['ok']:,}" for run in runs] and piped(*words).isascii()
    assert max(len(line) for line in shown(*words, columns=60).splitlines() if "distviz " not in line) <= 60


@pytest.mark.quick_rows("words3-alone3")
@pytest.mark.parametrize(
    ("words", "alone"),
    [
        (["calm", *SHORT, "--vary", "servers=15,+2"], [["--servers", "15"], ["--servers", "22"]]),
        (["calm", *SHORT, "random"], [[], ["--set", "strategy.name=random"]]),
        (["--preset", "nginx", *SHORT, "least_conn", "current"], [["--set", "strategy.name=least_conn"], []]),
        (
            ["paxos-duel", "ignores_accepted", 'acceptors=5,nemesis.faults=["cut","crash"]'],
            [["--set", "faulty=ignores_accepted"], ["--set", "acceptors=5", "--set", 'nemesis.faults=["cut","crash"]']],
        ),
    ],
)
def test_ways_to_name_lanes(words, alone):
    base = words[:1] if words[0] == "paxos-duel" else words[: words.index("duration_s=20") + 1]
    assert [lane["summary"]["digest"] for lane in as_json("compare", *words)["lanes"]] == [
        as_json("simulate", *base, *more)["digest"] for more in alone
    ]


def test_a_lane_without_progress_is_not_called_good():
    assert "! “Randomised backoff” is better: a value chosen after 735 ms instead of no decision." in flat(shown("compare", "paxos-duel"))


@pytest.mark.proof
def test_the_suggested_lanes_survive_set():
    assert [lane["label"] for lane in as_json("compare", "one-slow-server", *SHORT)["lanes"]][:2] == ["Round robin", "Power of two choices"]


@pytest.mark.proof
def test_an_experiment_is_that_of_the_api_in_every_format(tmp_path):
    axes = {"servers.0.count": [16, 20], "strategy": [{"name": "random"}, {"name": "least_connections"}]}
    expected = distviz.experiment("calm", axes, options={"duration_s": 20}, seeds=3, jobs=1)
    assert as_json(*EXPERIMENT, "--output", tmp_path / "all.json") == expected.summary == json.loads((tmp_path / "all.json").read_bytes())
    text = shown(*EXPERIMENT, "--output", tmp_path / "cells.csv")
    assert expected.verdict in flat(text)
    with (tmp_path / "cells.csv").open(newline="") as file:
        assert [float(one["p99_ms"]) for one in csv.DictReader(file)] == expected.cells["p99_ms"]
    place = expected.overview["Count"].index("16")
    for output in (text, piped(*EXPERIMENT)):
        assert row(output, "16")[0] == expected.overview["Strategy"][place]
        assert row(output, "16")[1:3] == [expected.overview[title][place] for title in ("Failed or late", "p99 latency")]


@pytest.mark.proof
def test_compare_suggests_an_experiment_that_runs():
    words = ("compare", "calm", *SHORT, "random", 'strategy={"name":"power_of_two","choices":3}')
    repeat = suggested(shown(*words))[-1]
    [axis] = as_json(*repeat, "--seeds", "2", "--jobs", "1")["axes"]
    assert repeat[0] == "experiment"
    assert [(found["value"]["name"], found["value"].get("choices")) for found in axis["values"]] == [("random", None), ("power_of_two", 3)]


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (["compare", "calm", "random", "random"], "named twice"),
        (["compare", "calm", "--vary", "timeout_ms=1,2,3,4,5"], "at most 4 lanes"),
        (["compare", "calm", "--vary", "timeout_ms"], "--vary expects KEY=A,B"),
        (["compare", "calm", "timeout_ms=1,2"], "use --vary"),
        (["compare", "commit-one-transaction", "current"], "Name another lane"),
        (["compare"], "Specify a scenario"),
        (["compare", "calm", "randm", "first"], r"Did you mean random\?"),
        (["experiment", "paxos-duel"], "has no experiments"),
        (["experiment", "calm", "--vary", "timeout_ms=5,-1"], "--vary timeout_ms=-1 must be"),
        (["experiment", "calm", "--vary", "arrivals.rate=1,2"], "Did you mean arrivals.rate_per_s"),
        (["experiment", "calm", "--vary", "strategy=randm,first"], r"Did you mean random\?"),
        (["experiment", "calm", "--vary", "duration_s=1,2"], "Use --set"),
        (["experiment", "calm", "--seeds", "1"], "--seeds must be"),
        (["experiment", "calm", "--output", "results.txt"], "must end in"),
    ],
)
def test_wrong_input_gets_one_sentence(words, sentence):
    with pytest.raises(CommandError, match=sentence):
        piped(*words)
