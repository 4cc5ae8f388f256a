"""The fuzzer follows coverage, reports each failure once, and survives it."""

import re
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.fuzz import compose, traces
from tests.fuzz._campaign import Campaign
from tests.importers.importing import imported


def planted_bug(data):
    if b"<a>" not in data:
        return
    if b"<b>" not in data:
        return
    if b"<c>" not in data:
        return
    if b"<d>" not in data:
        return
    if b"<e>" in data:
        raise KeyError("planted")


@pytest.mark.proof
def test_coverage_leads_to_a_bug_that_needs_five_mutations(tmp_path, capsys):
    target = SimpleNamespace(SEEDS=[b"."], TOKENS=[f"<{letter}>".encode() for letter in "abcde"], read=planted_bug)
    campaign = Campaign(target, tmp_path, 1, (__file__,))
    for _step in range(3000):
        campaign.step()
    [saved] = tmp_path.iterdir()
    with pytest.raises(KeyError):
        planted_bug(saved.read_bytes())
    assert capsys.readouterr().out.count("KeyError at test_driver.py") == 1


def test_infinite_loop_is_a_finding(tmp_path):
    def endless(data):
        while data:
            data = data[::-1]

    campaign = Campaign(SimpleNamespace(SEEDS=[b"a", b""], TOKENS=[], read=endless), tmp_path, 1, (__file__,), slow_seconds=0.05)
    campaign.run(0)
    assert list(campaign.findings) == ["TooSlow at test_driver.py:endless"] and campaign.executions == 2


@pytest.mark.proof_rows("traces")
@pytest.mark.parametrize(("target", "filename"), [(compose, "compose.yaml"), (traces, "traces.json")], ids=["compose", "traces"])
def test_the_seeds_are_valid_files(target, filename):
    for seed in target.SEEDS:
        assert imported(seed, filename)[0]["config"]["parts"]


@pytest.mark.proof
def test_the_command_ends_with_a_summary():
    done = subprocess.run(
        [sys.executable, "-m", "tests.fuzz", "compose", "--minutes", "0"],
        cwd=Path(__file__).parents[2],
        capture_output=True,
        text=True,
        check=True,
    )
    assert re.fullmatch(r"compose: 6 executions, \d+ CPU-seconds, [\d,]+ edges, 0 distinct findings\n", done.stdout)
