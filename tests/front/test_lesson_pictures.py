"""The pictures of lessons draw what their scenes say, legibly, and nothing before its time."""

import json
import re
from collections.abc import Sequence
from functools import cache
from itertools import product
from typing import cast, get_args

import pytest
from playwright.sync_api import Page

from simulator.course import library
from simulator.course.document import Tone
from simulator.course.run_data import RunData
from simulator.course.scenes import KINDS, Scene
from simulator.rendering.series_colours import series_colours
from tests.front.lesson_scenes import TIME, TURN_MS, node, scenes
from tests.front.site import ROOT
from tests.lessons.sample import build_lesson

pytestmark = pytest.mark.slow

PROBE = "async ([name, given]) => (await import('/tests/front/lesson_picture_probe.js'))[name](JSON.parse(given))"
MORE_LAYOUTS = [(330, "写入日志"), (510, "vote for me?"), (800, "write")]


@pytest.fixture
def styled(page: Page, site: str) -> Page:
    page.goto(f"{site}/tests/front/charts/blank.html")
    for sheet in ("tokens", "lesson_pictures"):
        page.add_style_tag(url=f"/static/distviz/style/{sheet}.css")
    return page


def frames(page: Page, scene: Scene, times: Sequence[float], **more: object) -> list[dict[str, str]]:
    return page.evaluate(PROBE, ["frames", json.dumps({"scene": scene, "times": times, "width": 510, "time": TIME} | more)])


def test_the_drawn_counts_are_those_of_the_scene(styled: Page) -> None:
    for kind, t_ms, expected in [
        ("queues", 55, {"[data-stage=queued]": 3, "[data-stage=serving]": 1, "[data-stage=moving]": 2}),
        ("queues", 650, {"[data-stage=serving]": 0, ".lp-cross": 1, "text:text-is('39 queued')": 1}),
        ("nodes", 60, {".lp-card": 6, ".lp-cell": 12, ".lp-wire": 15, ".lp-mark": 3, ".lp-divider": 0}),
        ("nodes", 610, {".lp-mark": 0, ".lp-cross": 1, ".lp-divider": 1, ".lp-blocked": 8, "text:text-is('crashed')": 1}),
        ("nodes", 750, {".lp-cross": 1}),
        ("nodes", 950, {".lp-cross": 0, ".lp-divider": 0, ".lp-break": 1}),
        ("rows", 610, {".lp-cell": 30, ".lp-cell .lp-outline": 24, ".lp-divider": 1}),
        ("timeline", 20, {".lp-span": 1, ".lp-arrow": 1, "text:text-is('write → ok')": 1}),
        ("timeline", 1000, {".lp-span": 2, ".lp-arrow": 16, ".lp-cross": 1, ".lp-marker": 1}),
        ("chart", 600, {".lp-line": 2, "text:text-is('90/s')": 1}),
        ("bars", 599, {".lp-bar": 1, "text:text-is('50 %')": 1}),
        ("dots", 0, {".lp-dot": 44}),
        ("ring", 600, {".lp-arc": 5, "[data-stage=key]": 6}),
    ]:
        frames(styled, scenes()[kind], [t_ms])
        assert {selector: styled.locator(selector).count() for selector in expected} == expected, (kind, t_ms)


def test_runs_look_the_same_until_they_differ_also_after_rewinding(styled: Page) -> None:
    for kind in sorted(set(KINDS) - {"dots"}):
        siblings = [scenes(trouble=trouble)[kind] for trouble in (True, False)]
        troubled, calm = (frames(styled, scene, [TURN_MS - 1, TURN_MS + 1, TURN_MS - 1], siblings=siblings) for scene in siblings)
        assert troubled[0] == calm[0] == troubled[2], kind
        assert all(troubled[1][part] != calm[1][part] for part in ("drawn", "words")), kind


def test_concealed_values_are_neither_drawn_nor_described(styled: Page) -> None:
    for kind, secret in (("bars", "90 %"), ("dots", "14 waited")):
        for concealed in (False, True):
            [frame] = frames(styled, scenes()[kind], [1000], concealed=concealed)
            assert {secret in frame["drawn"], secret in frame["words"], styled.locator(".lp-bar, .lp-dot").count() > 0} == {not concealed}


def test_a_chart_shows_its_whole_axis_only_after_the_answer(styled: Page) -> None:
    for concealed in (False, True):
        [frame] = frames(styled, scenes()["chart"] | {"max": 500}, [600], concealed=concealed)
        assert ("400/s" in frame["drawn"]) != concealed


def test_markup_stays_text(styled: Page) -> None:
    for kind in KINDS:
        frames(styled, scenes("<b>x</b>")[kind], [550], width=800)
        assert styled.locator("b").count() == 0 and "<b>x</b>" in "".join(styled.locator("text").all_text_contents()), kind


@pytest.mark.parametrize(("width", "word"), [(330, "write"), *(pytest.param(*case, marks=pytest.mark.soak) for case in MORE_LAYOUTS)])
def test_nothing_is_covered_or_cut_off(styled: Page, width: int, word: str) -> None:
    found = {kind: frames(styled, scene, [110, 610, 1000], width=width) for kind, scene in scenes(word).items()}
    assert [(kind, frame["flaws"]) for kind, shown in found.items() for frame in shown if frame["flaws"]] == []


def test_the_height_is_the_same_in_all_runs(styled: Page) -> None:
    for kind in ("queues", "nodes", "rows", "timeline"):
        large = scenes()[kind]
        small = large | {"nodes": [node("n1", "", False)], "columns": [["n1"]], "messages": [], "cuts": [], "spans": []}
        heights = set()
        for scene in (small, large):
            frames(styled, scene, [0], siblings=[small, large])
            heights.add(styled.locator(".lp > svg").get_attribute("height"))
        assert len(heights) == 1, kind


def test_a_node_that_has_not_joined_is_left_out(styled: Page) -> None:
    states = [{"at_ms": at_ms, "health": health, "text": "", "cells": []} for at_ms, health in ((0, "absent"), (TURN_MS, "up"))]
    alone = {"nodes": [{"id": "n1", "label": "Late", "states": states}], "columns": [["n1"]], "messages": [], "cuts": [], "spans": []}
    for kind in ("queues", "nodes", "rows", "timeline"):
        before, after = frames(styled, scenes()[kind] | alone, [0, TURN_MS])
        assert "Late" not in before["drawn"] + before["words"] and "Late" in after["drawn"], kind


def test_short_downtimes_share_a_label(styled: Page) -> None:
    states = [{"at_ms": 10 * index, "health": health} for index, health in enumerate(["up", "down"] * 3)]
    alone = {"nodes": [{"id": "n1", "label": "Flaky", "states": states}], "messages": [], "cuts": [], "spans": []}
    frames(styled, scenes()["timeline"] | alone, [1000])
    assert (styled.locator(".lp-band").count(), styled.get_by_text("crashed").count()) == (3, 1)


def test_a_label_does_not_run_ahead_of_its_message(styled: Page) -> None:
    message = {"src": "n1", "dst": "n2", "sent_ms": 100, "arrive_ms": 500, "fate": "delivered", "label": "hello", "tone": "request"}
    sent, halfway = frames(styled, scenes()["timeline"] | {"messages": [message], "spans": []}, [100, 300])
    assert "hello" not in sent["drawn"] and "hello" in halfway["drawn"]


def test_every_tone_is_readable_in_both_themes(styled: Page) -> None:
    for sheet in ("tokens", "tokens_dark"):
        styled.add_style_tag(url=f"/static/distviz/style/{sheet}.css")
        worst = {tone: min(styled.evaluate(PROBE, ["contrasts", json.dumps(tone)])) for tone in get_args(Tone)}
        assert min(worst.values()) >= 4.5, (sheet, worst)


def test_strategies_keep_their_colours_and_series_differ() -> None:
    sheet = (ROOT / "static/distviz/style/lesson_pictures.css").read_text(encoding="utf-8")
    colours = dict(re.findall(r'data-tone="([\w-]+)"(?=.*--tone: var\(([\w-]+)\))', sheet))
    strategies = ["round_robin", "least_connections", "peak_ewma", "power_of_two", "random"]
    assert [colours[name] for name in strategies] == series_colours(strategies)
    assert len({colours[f"series-{number}"] for number in range(1, 6)} - {colours["failed"]}) == 5


@pytest.mark.proof
@pytest.mark.soak_except("basics")
@pytest.mark.parametrize("chapter", library.lesson_keys())
def test_no_text_of_a_builtin_lesson_is_covered_or_cut_off(styled: Page, chapter: str) -> None:
    runs, flaws = cache(RunData), set()
    for lesson in library.translations(chapter):
        built = build_lesson(lesson, runs)
        for step in (*built["steps"], built["playground"]):
            for run, width in product((step["runs"][step["start"]], step["runs"][-1]), (340, 510)):
                times = cast(list[float], [*(caption["at_ms"] for caption in run["captions"]), run["time"]["until_ms"]])
                shown = (frame for scene in run["scenes"] for frame in frames(styled, scene, times, width=width, time=run["time"]))
                flaws |= {(step["key"], width, frame["flaws"]) for frame in shown if frame["flaws"]}
    assert not flaws, "\n".join(map(str, sorted(flaws)))
