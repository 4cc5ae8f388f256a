"""The kits' starters and examples under the real host, in virtual time. test_exercises.py has the solutions and planted bugs."""

from argparse import ArgumentParser

import pytest

from simulator.inputs import program_flags
from simulator.maelstrom.config import WORKLOADS
from simulator.programs.replay import replay
from simulator.programs.runner import Trial, run_test
from simulator.scenarios.exercises.kit_steps import STEPS
from simulator.scenarios.exercises.starter_kit import LANGUAGES
from simulator.terminal import maelstrom_options
from simulator.terminal.maelstrom_report import results_document
from tests.maelstrom.kits import built

PARTITIONED = "-w broadcast --node-count 3 --rate 10 --time-limit 6 --nemesis partition --nemesis-interval 4"


@pytest.fixture
def run(tmp_path_factory):
    """Returns the --json results of a kit's program, after checking that a second run agreed."""

    def run(name, flags, language="python", seed=1):
        parser = ArgumentParser()
        maelstrom_options.add_program(parser)
        program_flags.add_test(parser, program_flags.TEST_DEFAULTS)
        options = vars(parser.parse_args(["--bin", str(built(language, name, tmp_path_factory)), *flags.split()]))
        trial = Trial(maelstrom_options.command_of(options), program_flags.config_of(options, True), seed)
        results = results_document(replay(run_test(trial), with_trace=False), None)
        assert results["repeatable"] is True, results["difference"]
        return results

    return run


def failed(results):
    return [check["check"] for check in results["checks"] if check["valid"] is not True]


def test_every_workload_has_an_exercise():
    assert {step.workload for step in STEPS} == set(WORKLOADS)


@pytest.mark.proof
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_starter_passes(run, language):
    assert run("starter", "-w echo --node-count 1 --time-limit 2", language)["valid"] is True


@pytest.mark.proof
@pytest.mark.soak_except("javascript", "go")
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_example_passes(run, language):
    """Among the proofs, test_hunts.py runs the one in Python."""
    assert run("broadcast", PARTITIONED, language)["valid"] is True


@pytest.mark.soak
def test_those_partitions_defeat_a_broadcast_without_retries(run):
    assert failed(run("solutions/broadcast_flood", PARTITIONED)) == ["set_full"]


@pytest.mark.soak
def test_the_broadcast_bug_needs_a_partition(run):
    assert run("bugs/broadcast", f"{PARTITIONED} --nemesis none")["valid"] is True


@pytest.mark.proof
def test_raft_applies_a_duplicated_request_once(run):
    flags = "-w lin-kv --node-count 3 --rate 100 --time-limit 4 --latency 20 --latency-dist exponential --nemesis duplication"
    assert run("solutions/lin_kv", flags)["valid"] is True
