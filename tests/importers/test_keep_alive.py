"""Keep-alive policies for idle serverless environments, compared on recorded invocations."""

import json
from io import BytesIO, StringIO
from pathlib import Path

import pytest
from django.core.management import call_command

from simulator.importers import logs
from simulator.importers.logs.keep_alive import compared
from simulator.scenarios.document import parse

AZURE = Path(__file__).resolve().parents[3] / "shared/traces/AzureFunctions2021_first199.csv"


def log(calls, names=("app", "func", "end_timestamp", "duration")):
    """A CSV log of invocations that take one second each, given as (function, start minute)."""
    rows = sorted((minute * 60 + 1, function) for function, minute in calls)
    return BytesIO("\n".join([",".join(names), *[f"app,{function},{end},1" for end, function in rows]]).encode())


def found(calls, **more):
    return {row["policy"]: row for row in compared(logs.read(log(calls), "calls"), start_ms=100, **more)}


@pytest.mark.proof
def test_environment_serves_one_function_until_keep_alive_expires():
    """One function is called every 5 minutes and another every 15, which determines the cold starts."""
    rows = found([("often", 5 * n) for n in range(25)] + [("seldom", 15 * n + 1) for n in range(8)])
    assert {policy: row["cold"] for policy, row in rows.items() if policy != "histogram"} == {
        "none": 33,
        "fixed_1": 33,
        "fixed_10": 1 + 8,
        "fixed_20": 1 + 1,
    }
    idle = {policy: row["idle_gb_s"] / 0.5 / 60 for policy, row in rows.items()}
    assert idle["none"] == 0 and idle["fixed_1"] == pytest.approx(33, rel=0.01)
    assert idle["fixed_10"] == pytest.approx(24 * 5 + 10 + 8 * 10, rel=0.02)


@pytest.mark.proof
def test_histogram_policy_prewarms_periodic_calls():
    """One call every 30 minutes: once five idle times are known, the environment is prewarmed shortly before the next call."""
    calls = [("report", 30 * n) for n in range(100)]
    rows = found(calls, policies=("fixed_20", "histogram"))
    assert (rows["fixed_20"]["cold"], rows["histogram"]["cold"]) == (100, 1)
    assert rows["histogram"]["idle_gb_s"] < rows["fixed_20"]["idle_gb_s"] / 2


@pytest.mark.parametrize(
    "names",
    [
        ("app", "func", "end_timestamp", "duration"),
        ("App", "Function Name", "end time", "Duration"),
        ("HashApp", "HashFunction", "EndTimestamp", "duration_s"),
    ],
)
def test_invocation_log_becomes_serverless_scenario_for_any_column_spelling(names):
    read = logs.read(log([("one", 0), ("two", 1), ("one", 2)], names), "calls")
    document = logs.replay(read)
    assert document["system"] == "architecture" and "3 real invocations of 2 functions" in document["text"]["en"]
    assert len(parse(document).lanes("en")) == 4


def test_other_logs_use_load_balancer():
    read = logs.read(BytesIO(b"time,path,duration\n1,/a,1\n2,/b,1\n3,/a,1\n"), "log")
    assert logs.replay(read)["system"] == "load_balancer"


@pytest.mark.proof
def test_command_compares_policies_on_azure_trace():
    if not AZURE.exists():
        pytest.skip(f"the real trace {AZURE.name} is not on this machine")
    out = StringIO()
    call_command("keep-alive", str(AZURE), json=True, stdout=out)
    rows = json.loads(out.getvalue())
    cold, idle = [row["cold"] for row in rows[:4]], [row["idle_gb_s"] for row in rows[:4]]
    assert rows[0]["calls"] == 199 and cold == sorted(cold, reverse=True) and cold[0] > cold[3]
    assert idle == sorted(idle) and idle[0] == 0 < idle[1]
