"""The built-in lessons: their claims hold in every run, the languages agree, and the questions give nothing away by their form."""

import gzip
import json
import re
from collections import Counter
from functools import cache

import pytest

from simulator.course.build import build_step
from simulator.course.claims import plain_texts
from simulator.course.library import builtin_file
from simulator.course.parser import LANGUAGES, read_lesson
from simulator.course.run_data import RunData
from simulator.course.scope import PLACEHOLDER
from simulator.course.translations import find_texts
from simulator.scenarios.course.library import chapters
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from tests.lessons.sample import build_lesson
from tests.vocabulary import dialect_in

pytestmark = pytest.mark.slow

CHAPTERS = list(chapters())[:13]
COSTLY = ("load-balancing", "security", "sharding", "scaling", "beyond-servers")
"""Their playgrounds, which have a long run for each combination of controls, are built in the soak."""
NUMBER_WORDS = "three|four|five|six|seven|eight|nine|ten|eleven|twelve|fifteen|twenty|thirty|forty|fifty|sixty|hundred|thousand"
NUMBER = re.compile(rf"(?<![\w-])(\d+(?!PC|\d)|({NUMBER_WORDS})\b(?!-phase|-way))", re.ASCII | re.IGNORECASE)
TEXT_FIELDS = {"title", "text", "label", "labels", "note", "result", "feedback", "description", "unit", "clients", "language"}
HAN = re.compile("[\u4e00-\u9fff]")
every_chapter = pytest.mark.parametrize("chapter", CHAPTERS)
every_language = pytest.mark.parametrize("language", LANGUAGES)


@cache
def source(chapter, language="en"):
    return read_lesson(builtin_file(chapter, language))


def sections(lesson):
    return [*lesson.steps, lesson.playground]


def answer_positions(chapter):
    return [[choice.key for choice in step.figure.question.choices].index(step.answer) for step in source(chapter).steps if step.answer]


def unchecked_numbers(text, quotes):
    for quote in sorted(quotes, key=len, reverse=True):
        text = re.sub(r"\s*".join(map(re.escape, "".join(quote.split()))), " ", text)
    return [found[0] for found in NUMBER.finditer(re.sub("`[^`]*`", " ", PLACEHOLDER.sub(" ", text)))]


def without_texts(value):
    if isinstance(value, dict):
        return {key: without_texts(item) for key, item in value.items() if key not in {*TEXT_FIELDS, "facts"} and not key.endswith("_html")}
    return [without_texts(item) for item in value] if isinstance(value, list) else value


def hides_a_broken_link(run, runs):
    """Whether a run has a broken link, and pictures of nodes of which none shows it."""
    cuts = [scene["cuts"] for scene in run["scenes"] if "cuts" in scene]
    is_broken = any(change.links for change in runs(json.dumps(run["scenario"])).blocked_links)
    return is_broken and bool(cuts) and not any(cut["links"] for changes in cuts for cut in changes)


def choice_lengths(step):
    """The length of the right choice and those of the wrong ones, with a placeholder as three digits."""
    lengths = {choice.key: len(PLACEHOLDER.sub("000", choice.text)) for choice in step.figure.question.choices}
    return lengths.pop(step.answer), list(lengths.values())


def check_step(step, translated, runs):
    differing = [key for key, value in without_texts(step).items() if value != without_texts(translated[key])]
    assert not differing, f"{step['key']}: the languages differ in more than their texts"
    assert len({json.dumps(run["scenes"]) for run in step["runs"]}) > 1, f"{step['key']}: the control changes no picture"
    assert not hides_a_broken_link(step["runs"][step["start"]], runs), f"{step['key']}: no picture shows the broken link"
    for question in filter(None, (step["question"], translated["question"])):
        lengths = {choice["key"]: len(choice["text"]) for choice in question["choices"]}
        assert lengths.pop(question["answer"]) <= max(lengths.values()), f"{step['key']}: the right choice is the longest"


@pytest.mark.quick_rows("basics", "cap", "replication")
@pytest.mark.soak_except(*(chapter for chapter in CHAPTERS if chapter not in COSTLY))
@every_chapter
def test_every_claim_and_answer_holds_for_every_control_value_in_both_languages(chapter):
    runs = cache(RunData)
    english, chinese = (build_lesson(source(chapter, language), runs) for language in LANGUAGES)
    for step, translated in zip([*english["steps"], english["playground"]], [*chinese["steps"], chinese["playground"]], strict=True):
        check_step(step, translated, runs)
    opened = english["playground"]["runs"][-1]
    assert simulate(parse(opened["scenario"]))["digest"] == opened["digest"], "the full stage would show another run"
    assert len(gzip.compress(json.dumps(english).encode())) < 150_000


@pytest.mark.proof
@pytest.mark.parametrize("chapter", COSTLY)
def test_every_claim_and_answer_before_the_playground_holds_in_both_languages(chapter):
    runs, english, chinese = cache(RunData), source(chapter), source(chapter, "zh-hans")
    for step, translated in zip(english.steps, chinese.steps, strict=True):
        check_step(build_step(english, step, runs), build_step(chinese, translated, runs), runs)


@every_chapter
def test_a_lesson_has_five_to_nine_steps_with_predictions_claims_and_papers(chapter):
    lesson = source(chapter)
    assert 5 <= len(lesson.steps) <= 9
    assert len(answer_positions(chapter)) >= 3
    assert [step.key for step in lesson.steps if not step.figure.claims] == []
    assert len(lesson.playground.figure.controls) > 1
    assert len(lesson.header.papers) >= 2


@every_chapter
def test_a_playground_does_not_start_with_every_slider_at_an_end(chapter):
    sliders = [control for control in source(chapter).playground.figure.controls if control.kind == "slider"]
    assert [slider.name for slider in sliders if len(slider.values) == 2] == [], "two values have no middle: use a choice"
    assert not sliders or any(0 < slider.start_index < len(slider.values) - 1 for slider in sliders)


@every_chapter
def test_the_translation_is_complete_and_makes_the_same_claims(chapter):
    english, chinese = source(chapter), source(chapter, "zh-hans")
    assert [paper.url for paper in english.header.papers] == [paper.url for paper in chinese.header.papers]
    for step, translated in zip(sections(english), sections(chinese), strict=True):
        assert sorted(step.figure.claims.values()) == sorted(translated.figure.claims.values()), step.key
        assert len(plain_texts(step)) == len(plain_texts(translated)), step.key
        assert [text for text in plain_texts(translated) if re.search("[a-z]+ [a-z]+", text) and not HAN.search(text)] == []


@every_chapter
def test_the_translation_leaves_no_english_label(chapter):
    """A text without a translation stays as it is. Two words in a row are English, unless they are code or a paper's title."""
    chinese = source(chapter, "zh-hans")
    blocks = [chinese.header, *(step.figure for step in chinese.sections)]
    texts = [(path, text) for block in blocks for path, text in find_texts(block.model_dump()) if not text.startswith("=")]
    texts = [text for path, text in texts if path[0] != "papers" or path[-1] == "note"]
    assert [text for text in texts if re.search("[a-z]{2} [a-z]{2}", text) and not HAN.search(text)] == []


@every_language
@every_chapter
def test_every_number_in_a_sentence_is_a_placeholder_or_part_of_a_claim(chapter, language):
    texts = [(step, text) for step in sections(source(chapter, language)) for text in plain_texts(step)]
    assert [(step.key, found, text) for step, text in texts if (found := unchecked_numbers(text, step.figure.claims))] == []


def test_a_typed_number_is_found():
    assert unchecked_numbers("Three of {count@5} wait 20 ms, 共有7个; p99, 2PC, `acks=1`, S1, four left", ["four left"]) == [
        "Three",
        "20",
        "7",
    ]


@every_language
@every_chapter
def test_a_lesson_uses_the_terms_of_the_field(chapter, language):
    lesson = source(chapter, language)
    texts = [lesson.lead.text, *(text for step in sections(lesson) for text in plain_texts(step))]
    assert [(words, text) for text in texts if (words := dialect_in(text))] == []


@every_chapter
def test_wrong_choices_have_feedback_and_right_ones_change_position(chapter):
    for step in filter(lambda step: step.answer, source(chapter).steps):
        assert all(choice.feedback for choice in step.figure.question.choices if choice.key != step.answer), step.key
    counts = Counter(answer_positions(chapter))
    assert max(counts.values()) <= (counts.total() + 1) // 2


@every_language
def test_guessing_by_position_or_by_the_shortest_choice_fails_most_questions(language):
    positions = Counter(position for chapter in CHAPTERS for position in answer_positions(chapter))
    lengths = [choice_lengths(step) for chapter in CHAPTERS for step in source(chapter, language).steps if step.answer]
    assert max(positions.values()) <= 0.4 * len(lengths)
    assert sum(right < min(wrong) for right, wrong in lengths) <= 0.4 * len(lengths)
