"""Node programs for which `distviz maelstrom` gave a wrong verdict or left out the decisive fact."""

import sys
import tempfile

import pytest

from tests.maelstrom.hunting import prepared, seed_results
from tests.maelstrom.in_process import KIT
from tests.regressions import CASES
from tests.regressions.commands import run_command

pytestmark = pytest.mark.slow

PROGRAMS = CASES / "programs"
KAFKA = "-w kafka --node-count 1 --rate 100 --time-limit 2 --seed 1"
# Program and its arguments: flags, exit code, excerpts of the report.
REPORTS = {
    "durable_counter.py": ("-w g-counter --node-count 1 --rate 20 --time-limit 3 --seed 2", 0, ["gave the same output"]),
    "ids_in_memory.py": (
        "-w unique-ids --node-count 1 --rate 20 --time-limit 4 --nemesis kill --nemesis-interval 0.7 --seed 1",
        0,
        ["Only 6 of about 80", "served no client directly after a restart"],
    ),
    "counter.py retry": (
        "-w g-counter --node-count 3 --time-limit 1 --nemesis loss --nemesis-interval 2 --seed 3",
        1,
        ["message loss from", "Counting one of these adds twice"],
    ),
    "bad_log.py phantom": (KAFKA, 1, ["Record 0, which no client sent"]),
    "bad_log.py junk_commits": (KAFKA, 1, ["skips the record", "listed the committed offset 999999"]),
    "kv.py cached_cas": (
        "-w lin-kv --node-count 3 --rate 100 --time-limit 5 --seed 1",
        0,
        ["some replies are suspicious", "replied with error 22"],
    ),
    "forgetful_txn.py": (
        "-w txn-rw-register --node-count 2 --rate 100 --time-limit 3 --consistency-models read-committed --availability total --seed 1",
        1,
        ["misses its own write"],
    ),
}


@pytest.fixture(autouse=True)
def in_empty_project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(KIT))
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))  # the nodes' files outlive the command


def run_program(program, flags):
    name, *arguments = program.split()
    return run_command("maelstrom", "test", "--deterministic", *flags.split(), "--bin", sys.executable, PROGRAMS / name, *arguments)


def hunt(workload, seeds, name, *arguments):
    """The failed or undecided check of each seed of a default hunt, or None."""
    trial, space = prepared(["-w", workload, "--node-count", "3", str(PROGRAMS / name), *arguments])
    return (result.check for result in seed_results(trial, space, range(1, seeds + 1)))


@pytest.mark.proof_rows("kv.py cached_cas", "forgetful_txn.py")
@pytest.mark.parametrize("program", REPORTS)
def test_exit_code_and_report(program):
    flags, exit_code, excerpts = REPORTS[program]
    finished = run_program(program, f"{flags} --no-store")
    assert finished.exit_code == exit_code, finished.output
    for excerpt in excerpts:
        assert excerpt in finished.output


def test_scripts_find_the_verdict_in_results_edn(tmp_path):
    run_program("kv.py", "-w lin-kv --node-count 1 --rate 100 --time-limit 1 --seed 1")
    assert ":valid? true" in (tmp_path / "store/latest/results.edn").read_text(encoding="utf-8")


def test_default_hunt_passes_a_correct_node():
    assert list(hunt("lin-kv", 30, "kv.py")) == [None] * 30


def test_default_hunt_finds_a_retry_that_counts_twice():
    check = next(filter(None, hunt("g-counter", 20, "counter.py", "retry")))
    assert (check.title, check.verdict.verdict) == ("Final counter value", "no")
