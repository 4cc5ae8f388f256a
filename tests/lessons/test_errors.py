"""A lesson's errors stay translatable on their way to the page."""

import pickle

import pytest

from simulator.course.errors import LessonError
from tests.lessons.fixture import CHAPTER, TEXT
from tests.lessons.sample import build_lesson, parse_lesson


@pytest.mark.parametrize(
    ("old", "new", "part"),
    [
        ("{#overload}", "", "<A step's heading must be `## Title {#key}`"),
        ("minutes: 3", "minutes:", "<minutes has no value.> <Indent"),
        ("=rate}", "=rate.x}", "<rate is no object, so it has no field x>.> <(With rate = 4.)>"),
        ("rate_per_s == rate", "rate_per_s == dict().some", "<Unknown field some.> <Known: <none>.>"),
    ],
)
def test_every_part_of_a_message_is_translated_after_pickling(old, new, part):
    with pytest.raises(LessonError) as raised:
        build_lesson(parse_lesson(TEXT.replace(old, new), f"{CHAPTER}.en.md"))
    assert part in pickle.loads(pickle.dumps(raised.value)).message.say("<{}>".format)
