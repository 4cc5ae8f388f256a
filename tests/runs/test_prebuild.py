"""`distviz prebuild` fills the caches of kernels and lessons."""

import pytest
from django.core.management import CommandError, call_command

from simulator.runs.course import lesson_cache
from simulator.scenarios import kernels


@pytest.fixture
def backends(monkeypatch):
    """The backends that the kernels were compiled for, in order."""
    found = []
    monkeypatch.setattr(kernels, "compile_kernels", lambda numba: found.append("Numba" if numba else "WebAssembly"))
    return found


def test_lessons_do_not_wait_for_numba(backends, monkeypatch):
    before_lessons = []
    monkeypatch.setattr(lesson_cache, "build_all", lambda: before_lessons.extend(backends))
    call_command("prebuild")
    assert (before_lessons, backends) == (["WebAssembly"], ["WebAssembly", "Numba"])


def test_broken_lesson_fails_the_command_after_the_rest_is_built(backends, monkeypatch):
    monkeypatch.setattr(lesson_cache, "build_all", lambda: ["basics"])
    with pytest.raises(CommandError, match="could not be built: basics"):
        call_command("prebuild")
    assert "Numba" in backends
