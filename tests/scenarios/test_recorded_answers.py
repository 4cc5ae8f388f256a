"""The answers to questions about small architectures, and the grades of challenges, are as recorded."""

from pathlib import Path

import pytest

from simulator.scenarios.challenges.document import Attempt
from simulator.scenarios.challenges.grading import grade_attempt
from simulator.scenarios.challenges.library import challenges
from tests.readable import checksum, sections
from tests.recorded_text import assert_as_recorded
from tests.studies.questions import answers, exponential, scenario, service, single, users

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
FUNCTION = {"kind": "function", "name": "resize", "keep_alive_s": 0.1, "steps": [{"do": "pause", "time": exponential(20)}]}
CHAIN = [users(20), service("front", 4, {"do": "call", "part": "back", "times": 3}), service("back", 2)]
QUESTIONS = {
    "slower": (single(25, options={"guessed": ["cores"]}), "slower", "api"),
    "down": (single(40, options={"instances": 3}), "down", "api"),
    "size": (single(150, objective={"below_ms": 500}), "size", "api"),
    "capacity": (scenario(CHAIN, objective={"below_ms": 900}), "capacity"),
    "warm": (scenario([users(10), FUNCTION]), "warm", "resize"),
}
CHALLENGES = ("commit-in-doubt", "paxos-duel", "paxos-stop-the-vote", "mapreduce-twice")


@pytest.mark.parametrize("name", QUESTIONS)
def test_answer(pytestconfig, name):
    found = answers(*QUESTIONS[name])
    for answer in found:
        for case in answer["cases"]:
            case["trial"] = checksum(case["trial"])
        if answer["change"]:
            answer["change"]["config"] = checksum(answer["change"]["config"])
    assert_as_recorded(pytestconfig, FOLDER / f"question-{name}.txt", sections((f"variant {at}", part) for at, part in enumerate(found)))


@pytest.mark.parametrize("key", CHALLENGES)
def test_grades(pytestconfig, key):
    challenge = challenges()[key]
    grades = {"no attempt": grade_attempt(challenge, Attempt()), "solution": grade_attempt(challenge, challenge.solution)}
    assert_as_recorded(pytestconfig, FOLDER / f"challenge-{key}.txt", sections(grades))
