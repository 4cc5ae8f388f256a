"""User-visible text and the manual use the field's terms. vocabulary.py lists the words to avoid."""

import json
import re
from collections.abc import Iterator

import polib
import pytest

from tests.tools import former_texts, messages
from tests.vocabulary import BARE_CONSISTENCY_MODEL, NOT_PROSE, dialect_in

pytestmark = pytest.mark.lint


def bilingual(value: object) -> Iterator[str]:
    """The texts of a JSON document in both languages."""
    if isinstance(value, dict) and set(value) == {"en", "zh-hans"}:
        yield from (text for texts in value.values() for text in ([texts] if isinstance(texts, str) else texts))
    elif isinstance(value, dict | list):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from bilingual(inner)


def interface() -> Iterator[tuple[str, str]]:
    for name in ("django", "djangojs"):
        for entry in polib.pofile(str(messages.CATALOGUES / f"{name}.po")):
            yield (
                " ".join(file for file, _line in entry.occurrences),
                " ".join([entry.msgid, entry.msgid_plural, entry.msgstr, *entry.msgstr_plural.values()]),
            )


def documents() -> Iterator[tuple[str, str]]:
    for file in sorted(messages.ROOT.glob("simulator/**/*.json")):
        document = json.loads(file.read_bytes())
        if file.name == "concepts.json":  # its synonyms are search terms that users may type
            document = [concept["definition"] for concept in document.values()]
        yield from ((file.name, text) for text in bilingual(document))


def manual() -> Iterator[tuple[str, str]]:
    for file in [*messages.ROOT.glob("*.md"), *sorted(messages.ROOT.glob("docs/**/*.md"))]:
        prose = NOT_PROSE.sub("", file.read_text(encoding="utf-8"))
        yield from ((file.name, paragraph) for paragraph in re.split(r"\n[\n|]", prose))


@pytest.mark.parametrize("texts", [interface, documents, manual])
def test_no_text_has_a_dialect_word(texts):
    assert [(place, words, text[:100]) for place, text in texts() if (words := dialect_in(text, place))] == []


@pytest.mark.parametrize("text", ["Every promise has held so far.", "Draw anew", "Whoever connects is forgotten.", "宕机", "time-out"])
def test_a_dialect_word_is_found(text):
    assert dialect_in(text)


@pytest.mark.parametrize("text", ["An acceptor promises.", "Little's law", "SLO: {promise}", "`law` is the distribution", "amend"])
def test_standard_technical_usage_is_allowed(text):
    assert not dialect_in(text)


@pytest.mark.parametrize(
    ("text", "place"),
    [
        ("Join a lesson", ""),
        ("Live lessons span all web servers.", ""),
        ("Your lesson", "static/distviz/lesson/strip.js"),
        ("课堂已结束。", ""),
        ("It has 20 bugs that a model planted.", ""),
    ],
)
def test_a_second_meaning_of_lesson_or_model_is_found(text, place):
    assert dialect_in(text, place)


@pytest.mark.parametrize("text", ["Start the lesson", "Join a presentation", "A language model planted them.", "The model covers QoS."])
def test_the_glossarys_meanings_of_lesson_and_model_are_allowed(text):
    assert not dialect_in(text, "static/distviz/course/overview.js")


def test_the_manual_spells_out_consistency_model():
    assert BARE_CONSISTENCY_MODEL.search("It exits with 1 if any model is violated.")
    assert [(place, found.group()) for place, text in manual() if (found := BARE_CONSISTENCY_MODEL.search(text))] == []


def test_former_texts_map_to_current_ones_and_are_compiled():
    chinese = polib.pofile(str(messages.CATALOGUES / "django.po"))
    current = {entry.msgid for entry in chinese}
    assert [former for former, text in former_texts.reworded().items() if text not in current] == [], "give them today's wording"
    assert [former for former in (*former_texts.reworded(), *former_texts.listed("retired")) if former in current] == []
    assert [path for path, content in former_texts.compiled(chinese).items() if path.read_bytes() != content] == [], "run make messages"
