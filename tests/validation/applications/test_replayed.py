"""Replays the stored measurements of applications that others wrote: the page reports them, and the answers stay safe."""

import lzma
import re

import pytest

from tests.validation.applications import report, store
from tests.validation.applications.definitions import APPLICATIONS
from tests.validation.applications.scoring import Prediction, evaluate, find_highest_load, predict
from tests.validation.applications.store import Run

RATINGS = ("good", "few", "rough", "poor")


def test_the_highest_load_is_where_p99_first_crosses_the_slo():
    rounds = [[Run(rate, 0, [p99_ms] * 100) for rate, p99_ms in ((10, 50), (20, 100), (30, 400), (40, 150))]]
    assert [find_highest_load(rounds, slo_ms) for slo_ms in (20, 200, 500)] == [10, 25, 40]


def test_a_miss_is_bold():
    wrong = Prediction(90, 100, 110, "good", 1, 1)
    cells = report.format_result("", APPLICATIONS["wagtail"], report.Result(wrong, wrong))
    assert [cell.count("**") for cell in cells] == [0, 0, 2, 4, 0, 0, 2]


@pytest.mark.proof
@pytest.mark.parametrize("name", APPLICATIONS)
def test_the_traces_say_nothing_about_the_machine(name):
    for load in store.TRACED_LOADS:
        text = lzma.decompress(store.traces_file(name, load).read_bytes()).decode()
        assert not re.findall(r'"process\.(?:command\w*|executable\.path)"|/(?:root|home|work|tmp|usr)/', text)


@pytest.mark.proof
@pytest.mark.soak_except("wagtail-half")
@pytest.mark.parametrize("load", store.TRACED_LOADS)
@pytest.mark.parametrize("name", APPLICATIONS)
def test_the_answer_is_safe_and_published(name, load):
    application = APPLICATIONS[name]
    result, real = evaluate(application, load), find_highest_load(store.load_rounds(name), application.slo_ms)
    assert result.plain.contains(real) and result.informed.contains(real), result
    assert result.informed.is_close(real) or load == "light", result
    assert result.plain.confident == result.informed.confident == 0
    assert RATINGS.index(result.informed.calibration) <= RATINGS.index(result.plain.calibration)
    row = " | ".join(report.format_result("", application, result))
    assert row in report.cut_section(report.PAGE.read_text(encoding="utf-8")), "Run: python -m tests.validation.applications page"


@pytest.mark.proof
@pytest.mark.parametrize("name", ["datasette", "verdaccio"])
def test_the_published_range_from_light_traces_is_current_and_safe(name):
    """One of the four predictions for each held-out application. The soak has all predictions for all applications."""
    application = APPLICATIONS[name]
    plain = predict(application, "light")
    assert plain.contains(find_highest_load(store.load_rounds(name), application.slo_ms)) and not plain.confident, plain
    assert f"| {plain.low:,.0f} to {plain.high:,.0f} |" in report.cut_section(report.PAGE.read_text(encoding="utf-8"))
