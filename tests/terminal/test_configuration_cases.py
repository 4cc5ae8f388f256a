"""Each command of the shared folder's cases with ordinary configurations gives its right value.

Those that take long are in the soak. tests/studies has smaller tests of the same rules.
"""

import json
import re
import shlex
import shutil
from contextlib import suppress
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command

from simulator.terminal.command import CommandError

CASES = Path(__file__).resolve().parents[3] / "shared" / "cases" / "configurations"
pytestmark = [pytest.mark.proof, pytest.mark.skipif(not CASES.exists(), reason="the configurations of the shared folder are not here")]


@pytest.fixture(autouse=True)
def _folder(tmp_path, monkeypatch):
    """The commands name their files relative to it, and some write there."""
    shutil.copytree(CASES, tmp_path, dirs_exist_ok=True, copy_function=shutil.copyfile)
    monkeypatch.chdir(tmp_path)


def read_commands():
    """The words of each case's commands, by its number."""
    rows = re.findall(r"(?m)^\| (\d+\w?) \| (.*?) \|", (CASES / "README.md").read_text())
    return {case: [shlex.split(command) for command in re.findall(r"`(.*?)`", cell)] for case, cell in rows}


def call(*words):
    """The exit status, and the JSON if there is any."""
    out, status = StringIO(), 0
    try:
        call_command(*words, "--json", stdout=out, stderr=StringIO())
    except CommandError as error:
        status = error.returncode
    except SystemExit as stop:
        status = stop.code
    return status, json.loads(out.getvalue() or "null")


def run(case, *more):
    *first, last = read_commands()[case]
    for words in first:
        call_command(*words, stdout=StringIO())
    return call(*last, *more)


def run_fix(case, *more):
    """The result, and the lines that the default patch removes or adds."""
    _status, result = run(case, "--patch", "fix.patch", *more)
    lines = []
    with suppress(FileNotFoundError):
        lines = Path("fix.patch").read_text().splitlines()
    return result, [line[0] + line[1:].strip() for line in lines if re.match(r"[-+](?![-+]{2} )", line)]


def get_cell(result, row, test):
    cells = next(each["cells"] for each in result["rows"] if each["key"] == row)
    return cells[[column["key"] for column in result["tests"]].index(test)]


def get_share(result, row, test):
    return get_cell(result, row, test)["values"]["failed_or_late"]["value"]


def test_every_case_has_a_test():
    tested = {found[1] for name in globals() if (found := re.match(r"test_(\d+[a-z]?)_", name))}
    assert tested == set(read_commands())


@pytest.mark.soak
def test_1_the_pool_of_the_catch_all_route_is_tested_and_named():
    status, result = run("1")
    assert status in (0, 1) and "shop" in result["rows"][0]["title"]
    assert "3 servers" in json.dumps(result["rows"][0])


@pytest.mark.soak
def test_2_an_unused_upstream_is_not_patched():
    result, changed = run_fix("2")
    assert "1 server" in result["rows"][0]["note"]
    assert not [line for line in changed if "least_conn" in line or "10.0.9." in line]


def test_3_a_weight_is_not_a_speed():
    assert 500 <= run("3")[1]["slo"]["objective"]["below_ms"] <= 2000


def test_4_two_servers_that_fail_over_at_once_pass_a_crash():
    status, result = run("4")
    assert status == 0 and get_cell(result, "own", "crash")["state"] == "pass" and get_share(result, "own", "crash") <= 0.01


@pytest.mark.soak
def test_5_the_only_server_gets_no_health_check():
    result, changed = run_fix("5")
    assert not result["fixes"] and not changed and "single point of failure" in result["headline"]


@pytest.mark.soak
def test_6_a_tcp_pool_has_no_test_with_a_status():
    keys = [test["key"] for test in run("6")[1]["tests"]]
    assert "crash" in keys and "errors" not in keys


def test_7a_no_route_is_left_behind_by_a_new_upstream():
    result, changed = run_fix("7a")
    moved = [line for line in changed if line.startswith("-proxy_pass")]
    assert result["rows"] and len(moved) == (2 if any("upstream" in line for line in changed) else 0)


def test_7b_an_upstream_that_was_not_read_gets_no_patch():
    assert run("7b", "--patch", "fix.patch")[0] == 2 and not Path("fix.patch").exists()


def test_8_an_invented_ingress_controller_gets_no_verdict_and_no_fix():
    _status, result = run("8")
    entrance = next(row for row in result["rows"] if "entrance" in row["title"])
    assert {cell["state"] for cell in entrance["cells"]} == {"none"}
    _status, fixed = call("fix", "shop.json", "--tests", "none,one_down", "--seeds", "2")
    changes = [change for fix in (*fixed["fixes"], fixed["alternative"]) if fix for change in fix["changes"]]
    assert not re.search("entrance|clients", json.dumps(changes))


@pytest.mark.soak
def test_9a_caddy_bridges_a_restart():
    result, changed = run_fix("9a", "--seeds", "3")
    assert float(re.search(r"\+lb_try_duration (\d+)s", "\n".join(changed))[1]) > 3
    assert result["is_solved"] and get_share(result, "settings", "own") == 0


@pytest.mark.soak
def test_9b_envoy_gets_a_longer_route_timeout():
    result, changed = run_fix("9b")
    assert float(re.search(r"\+timeout: (\d+)s", "\n".join(changed))[1]) > 20 and result["is_solved"]


def test_9c_clients_of_one_network_are_spread():
    result, changed = run_fix("9c")
    assert changed == ["-ip_hash;", "+hash $remote_addr consistent;"] and get_share(result, "settings", "none") == 0


def test_9c_the_row_of_the_consistent_hash_has_the_whole_address():
    _status, result = call("stress", *read_commands()["9c"][0][1:])
    assert get_share(result, "own", "none") > 0.5 and get_share(result, "ring_hash", "none") == 0


def test_10_a_dead_server_stays_in_rotation_without_checks():
    _status, summary = run("10")
    assert summary["failed"] == pytest.approx(summary["sent"] / 2, rel=0.1) and summary["sent"] == pytest.approx(2800, rel=0.1)
