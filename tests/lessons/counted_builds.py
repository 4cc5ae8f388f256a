"""A fixture that records the builds of lessons."""

from functools import cache
from unittest.mock import Mock

import pytest

from simulator.course.run_data import RunData
from simulator.runs.course import lesson_cache
from simulator.studies.single_flight import SingleFlight

STEPS = 3

_RUNS = cache(RunData)
"""Shared by all tests, which count builds and not simulations."""


@pytest.fixture
def builds(custom_lesson, tmp_path, settings, monkeypatch):
    """Counts the steps that are built. The cache is empty, and its folder is `tmp_path`."""
    settings.DISTVIZ_LESSON_CACHE = tmp_path
    monkeypatch.setattr(lesson_cache, "_entries", SingleFlight(8))
    monkeypatch.setattr(lesson_cache, "RunData", _RUNS)
    monkeypatch.setattr(lesson_cache, "build_step", Mock(wraps=lesson_cache.build_step))
    return lesson_cache.build_step
