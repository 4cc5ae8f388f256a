"""A fixture that records the builds of lessons."""

from unittest.mock import Mock

import pytest

from simulator.runs.course import lesson_cache
from simulator.studies.single_flight import SingleFlight

STEPS = 3


@pytest.fixture
def builds(custom_lesson, tmp_path, settings, monkeypatch):
    """Counts the steps that are built. The cache is empty, and its folder is `tmp_path`."""
    settings.DISTVIZ_LESSON_CACHE = tmp_path
    monkeypatch.setattr(lesson_cache, "_entries", SingleFlight(8))
    monkeypatch.setattr(lesson_cache, "build_step", Mock(wraps=lesson_cache.build_step))
    return lesson_cache.build_step
