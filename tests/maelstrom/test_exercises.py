"""The course's exercises in virtual time: with the commands of their pages, each solution passes and each planted bug fails."""

import json
import shlex
from difflib import SequenceMatcher
from functools import partial

import pytest

from simulator.inputs import program_flags
from simulator.programs.host import Logging
from simulator.programs.replay import replay
from simulator.programs.runner import Trial, _run_once, run_test
from simulator.runs.course import exercise_content
from simulator.scenarios.concepts import concepts
from simulator.scenarios.exercises.library import exercises
from simulator.scenarios.exercises.starter_kit import kit_files, write_kit
from simulator.scenarios.library import builtin
from simulator.terminal import maelstrom_options
from simulator.terminal.maelstrom_report import results_document
from simulator.terminal.management.commands.maelstrom import Command

pytestmark = pytest.mark.slow

SYMPTOMS = {
    "build-echo": ("echo", "but replied with"),
    "build-unique-ids": ("unique_ids", '"n111"'),
    "build-broadcast": ("set_full", "misses it"),
    "build-broadcast-batched": ("set_full", "misses it"),
    "build-g-set": ("set_full", "misses it"),
    "build-g-counter": ("counter", "final read"),
    "build-pn-counter": ("counter", "final read"),
    "build-lin-kv": ("linearizable", "read"),
    "build-kafka": ("one_log", "at offset"),
    "build-txn-list-append": ("strict-serializable", "realtime"),
    "build-txn-rw-register": ("read-committed", "G1b"),
}
"""The check that each bug fails first, and words of its message. The questions and explanations rely on them."""
TARGET_CHECKS = ("availability", "msgs_per_op", "median_latency", "max_latency")


@pytest.fixture(scope="module")
def kit(tmp_path_factory):
    folder = tmp_path_factory.mktemp("kit")
    write_kit(folder, "python")
    return folder


@pytest.fixture
def run(kit, monkeypatch):
    """Runs a page's command in the kit. Later flags replace earlier ones. The second run, which checks repeatability, is optional."""

    def results(command, *flags, logged=False, twice=False):
        distviz, maelstrom, *words = shlex.split(command)
        options = vars(Command().create_parser(distviz, maelstrom).parse_args([*words, *flags]))
        config, lines = program_flags.config_of(options, options["deterministic"]), []
        logging = Logging(write=lines.append, sends=logged, receives=logged)
        trial = Trial(maelstrom_options.command_of(options), config, options["seed"], logging=logging)
        recorded = run_test(trial) if twice else _run_once(trial, None)[0]
        return results_document(replay(recorded, with_trace=False), None) | {"log": lines}

    monkeypatch.chdir(kit)
    return results


def failures(results):
    return [(check["check"], check["message"]) for check in results["checks"] if check["valid"] is not True]


def shape(body):
    return body["type"], sorted(body.keys() - {"msg_id", "in_reply_to"})


def assert_meets_targets(results, check):
    assert (failures(results), results["wrong_replies"], results["valid"]) == ([], [], True)
    assert 0 < len(check.targets) == sum(found["check"] in TARGET_CHECKS for found in results["checks"])


@pytest.mark.proof
@pytest.mark.parametrize("key", exercises())
def test_the_solution_meets_the_targets_and_exchanges_the_messages_of_the_page(run, key):
    page = exercise_content.page(key)
    results = run(page.checks[0].commands["python"], "--bin", page.bug.solution_file, "--seed", "1", logged=True)
    assert_meets_targets(results, page.checks[0])
    messages = [json.loads(line.partition(" ")[2]) for line in results["log"]]
    seen = [shape(message["body"]) for message in messages if "c" in (message["src"][0], message["dest"][0])]
    shown = [shape(json.loads(body)) for request, reply, _meaning in page.messages for body in (request, reply)]
    assert [body for body in shown if body not in seen and body[0] != "init"] == []
    assert {kind for kind, _fields in seen} - {"init", "init_ok", "error"} <= {kind for kind, _fields in shown}


@pytest.mark.soak
@pytest.mark.parametrize("key", exercises())
def test_the_solution_is_repeatable(run, key):
    """Among the proofs, test_examples.py checks that of Raft."""
    page = exercise_content.page(key)
    assert run(page.checks[0].commands["python"], "--bin", page.bug.solution_file, "--seed", "1", twice=True)["repeatable"] is True


@pytest.mark.proof
@pytest.mark.soak_except("build-g-set")
@pytest.mark.parametrize("key", [key for key, exercise in exercises().items() if exercise.page.benchmarks])
def test_the_solution_meets_the_benchmarks_in_a_short_run(run, key):
    page = exercise_content.page(key)
    for check in page.checks[1:]:
        results = run(check.commands["python"], "--bin", page.bug.solution_file, "--seed", "1", "--time-limit", "1.5")
        assert_meets_targets(results, check)


def test_the_starter_passes_the_first_step(run):
    assert run(exercise_content.page("build-echo").checks[0].commands["python"], "--seed", "1")["valid"] is True


@pytest.mark.proof
@pytest.mark.parametrize("key", exercises())
def test_the_planted_bug_fails_as_the_page_says(run, key):
    results = run(exercise_content.page(key).bug.command)
    (check, message), (expected, words) = failures(results)[0], SYMPTOMS[key]
    assert (results["valid"], check) == (False, expected)
    assert words in message


@pytest.mark.proof
@pytest.mark.soak_except("build-txn-list-append---consistency-models serializable")
@pytest.mark.parametrize(
    ("key", "flags"),
    [
        ("build-unique-ids", "--node-count 10"),
        ("build-broadcast-batched", "--nemesis none --time-limit 5"),
        ("build-txn-list-append", "--consistency-models serializable"),
    ],
)
def test_a_bug_stays_hidden_where_the_page_says_so(run, key, flags):
    assert run(exercise_content.page(key).bug.command, *flags.split())["valid"] is True


@pytest.mark.parametrize("key", exercises())
def test_only_the_right_answer_blames_code_that_the_fix_changes(key):
    """The code that a wrong answer blames is also in the solution, which passes."""
    bug, files = exercise_content.page(key).bug, kit_files("python")
    assert [choice.key for choice in exercises()[key].page.question.choices if files[bug.file].count(choice.code) != 1] == []
    edits = SequenceMatcher(None, files[bug.file].splitlines(), files[bug.solution_file].splitlines(), autojunk=False).get_opcodes()
    changed = {index for kind, start, end, *_new in edits if kind != "equal" for index in range(start, max(end, start + 1))}
    assert {mark for index in changed for mark in bug.lines[index].marks} == {bug.answer}


def test_references_resolve_and_answers_cannot_be_guessed_from_position_or_length():
    pages = [exercise.page for exercise in exercises().values()]
    assert {concept for page in pages for concept in page.concepts} <= set(concepts())
    assert {page.scenario for page in pages} <= set(builtin())
    for order in (list, partial(sorted, key=lambda option: len(option.label.en))):
        places = [[choice.key for choice in order(page.question.choices)].index(page.question.answer) for page in pages]
        assert max(map(places.count, places)) < len(pages) / 2
