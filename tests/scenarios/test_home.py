"""The content of the home page exists, has both languages and has its illustrations."""

import re
from pathlib import Path
from typing import get_args

import pytest

from simulator.scenarios.home import Picture, home
from tests.builtin import builtin

MOMENTS = Path(__file__).resolve().parents[2] / "static" / "distviz" / "home" / "moments.svg"
CHINESE = re.compile("[\u4e00-\u9fff]")


def test_six_distinct_scenarios_are_featured():
    featured = home().featured
    assert len(featured) == len({item.scenario for item in featured}) == len({item.picture for item in featured}) == 6
    systems = {builtin()[item.scenario].system for item in featured}
    assert len(systems) == 6 and systems >= {"replicated_log", "map_reduce", "architecture", "edge", "federated_learning"}


@pytest.mark.parametrize("item", [home().demonstration, *home().featured], ids=lambda item: item.scenario)
def test_question_mark_in_both_languages(item):
    assert item.question.en.endswith("?") and not CHINESE.search(item.question.en)
    assert item.question.zh_hans.endswith("？") and CHINESE.search(item.question.zh_hans)


def test_each_system_starts_with_three_of_its_own_scenarios_that_are_not_featured():
    assert set(home().first) == {document.system for document in builtin().values()}
    for system, keys in home().first.items():
        assert [builtin()[key].system for key in set(keys)] == [system] * 3
        assert not set(keys) & {item.scenario for item in home().featured}


def test_illustrations_exist():
    drawn = set(re.findall(r'<symbol id="([\w-]+)"', MOMENTS.read_text(encoding="utf-8")))
    assert drawn == set(get_args(Picture))


def test_demo_uses_lanes_suggested_by_its_scenario():
    chosen = home().demonstration
    lanes = [builtin()[chosen.scenario].lanes("en")[place]["title"] for place in chosen.lanes]
    assert lanes == ["Round robin", "Peak EWMA"]
