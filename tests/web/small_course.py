"""A small course in place of the built-in one, so that tests of its machinery do not depend on its content."""

import json

import pytest

from simulator.runs.access import Who
from simulator.runs.course import courses
from simulator.runs.models import Challenge, Course, Try
from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.course import library

CHAPTERS = {
    "balancing": (["load-balancing", "tail-latency"], "slow-server"),
    "agreement": (["paxos", "raft"], "raft-two-leaders"),
    "copies": (["quorum"], "store-quorums"),
}
PAGES = {
    "balancing": {"load-balancing": ["calm", "one-slow-server"], "tail-latency": ["one-slow-server"], "maglev": ["calm"]},
    "agreement": {"paxos": ["paxos-duel"], "raft": ["raft-isolated-leader", "calm"]},
    "copies": {"quorum": ["store-sequential"]},
}
"""The scenarios of each page. `maglev` is optional. The right answer is always "yes"."""


def _both(text: str) -> dict[str, str]:
    return {"en": text, "zh-hans": f"中文 {text}"}


def _page(scenarios: list[str]) -> dict:
    question = {
        "scenario": scenarios[0],
        "from_ns": 0,
        "pause_ns": 1,
        "until_ns": 2,
        "answer": "yes",
        "choices": [{"key": key, "label": _both(key)} for key in ("no", "yes")],
        **{name: _both(name) for name in ("caption", "ask", "context", "explanation")},
    }
    return {
        "question": question,
        "scenarios": scenarios,
        "challenge": "zone-loss",
        "related": ["paxos", "raft"],
        "reading": [{"title": "A paper", "authors": "An author", "year": 2000}],
    }


def _forget() -> None:
    for cached in (library.chapters, library.chapter_keys, library.page):
        cached.cache_clear()


@pytest.fixture
def small_course(tmp_path, monkeypatch):
    chapters = {
        key: {"title": _both(key.title()), "goal": _both("A goal."), "concepts": concepts, "challenge": challenge}
        for key, (concepts, challenge) in CHAPTERS.items()
    }
    (tmp_path / "chapters.json").write_text(json.dumps(chapters))
    for chapter, pages in PAGES.items():
        (tmp_path / chapter).mkdir()
        for concept, scenarios in pages.items():
            (tmp_path / chapter / f"{concept}.json").write_text(json.dumps(_page(scenarios)))
    with monkeypatch.context() as patch:  # undone first, or a later teardown could cache this course again
        patch.setattr(library, "FOLDER", tmp_path)
        _forget()
        yield
    _forget()


def course_of(title: str, is_default: bool = False, **chapters: list[str]) -> Course:
    """Store a course with these chapters and concepts."""
    course = Course(title=title, chapters=[{"key": key, "concepts": concepts} for key, concepts in chapters.items()])
    courses.save_course(course, is_default)
    return course


def attempt(who: Who, key: str, met: bool = True) -> None:
    """Store a checked attempt at a built-in challenge."""
    challenge, _new = Challenge.objects.get_or_create(
        key=key, defaults={"document": challenges()[key].document(), "builtin": True, "visibility": "public"}
    )
    Try.objects.create(challenge=challenge, met=met, **who.marks())


def answer(client, concept: str, choice: str):
    """Answer a question over REST."""
    return client.post("/api/course/answers/", {"concept": concept, "choice": choice}, "application/json")
