"""The course is complete, and its references resolve."""

from collections import Counter

import pytest

from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import Lines
from simulator.scenarios.course import library
from simulator.scenarios.course.document import Question
from simulator.scenarios.document import with_config
from simulator.scenarios.exercises.library import exercises
from simulator.scenarios.library import builtin


def pages():
    return {key: library.page(key) for key in library.chapter_keys()}


def test_every_concept_has_exactly_one_page():
    assert sorted(path.stem for path in library.FOLDER.glob("*/*.json")) == sorted(concepts()) == sorted(pages())
    assert {"glossary", *exercises()}.isdisjoint(concepts()), "their URLs are taken"


def test_every_chapter_teaches_its_own_concepts_and_ends_in_its_own_challenge():
    *taught, last = library.chapters().items()
    assert (last[0], last[1].concepts, last[1].challenge) == ("build-your-own", tuple(exercises()), None)
    for key, chapter in taught:
        assert {library.chapter_keys()[concept] for concept in chapter.concepts} == {key}
    closing = [chapter.challenge for _key, chapter in taught]
    assert len(set(closing)) == len(closing)
    assert set(closing) <= set(challenges())


def test_references_resolve():
    for key, page in pages().items():
        assert set(page.scenarios) <= set(builtin()), key
        assert page.challenge in challenges(), key
        assert set(page.related) <= set(concepts()) - {key}, key
        scenario = builtin()[page.question.scenario]
        assert page.question.until_ns <= scenario.duration_ns, key
        for lane in page.question.resolved_lanes(scenario.compare):
            with_config(scenario, lane.config)
            assert isinstance(lane.title, Lines), key


def test_a_publication_is_cited_the_same_way_everywhere():
    cited = {paper for page in pages().values() for paper in page.reading}
    assert [title for title, count in Counter(paper.title.casefold() for paper in cited).items() if count > 1] == []


def test_questions_differ_and_their_answers_cannot_be_guessed_from_position_or_length():
    questions = [page.question for page in pages().values()]
    assert len({(question.scenario, str(question.lanes), question.ask.en) for question in questions}) == len(questions)
    places = Counter([choice.key for choice in question.choices].index(question.answer) for question in questions)
    longest = sum(max(question.choices, key=lambda choice: len(choice.label.en)).key == question.answer for question in questions)
    assert max(*places.values(), longest) < len(questions) / 2


@pytest.mark.parametrize("change", [{"answer": "absent"}, {"pause_ns": 10**15}, {"from_ns": 10**15}])
def test_an_inconsistent_question_is_rejected(change):
    with pytest.raises(ValueError, match="must"):
        Question.model_validate(library.page("raft").question.model_dump() | change)
