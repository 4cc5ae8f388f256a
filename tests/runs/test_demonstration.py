"""The comparison played on the home page: the recorded file matches the engine's output, and it can be opened as a live comparison."""

import importlib
import zlib

import pytest

from simulator.runs.access import Who
from simulator.runs.gallery import demonstration
from simulator.runs.runs import playback
from tests.builtin_rows import load_builtin

FILE = importlib.import_module("simulator.runs.management.commands.record-demonstration").FILE


def inflated(recorded: dict) -> dict:
    """Decompress the segments, because compressed output differs between zlib versions."""
    lanes = [lane | {"segments": [*map(zlib.decompress, lane["segments"])]} for lane in recorded["lanes"]]
    return recorded | {"lanes": lanes}


@pytest.mark.proof
def test_recorded_demo_matches_current_engine():
    kept = playback.unpack(FILE.read_bytes())
    assert inflated(kept) == inflated(demonstration.recorded() | {"format": playback.FORMAT}), "run `manage.py record-demonstration`"


def test_recorded_demo_is_small_and_lanes_differ():
    assert FILE.stat().st_size < 100_000
    slow, quick = (lane["summary"] for lane in playback.unpack(FILE.read_bytes())["lanes"])
    assert slow["sent"] == quick["sent"] and not slow["stable"] and quick["stable"]


@pytest.mark.django_db
def test_live_demo_has_crash_in_both_lanes_but_not_in_parent():
    load_builtin()
    made = demonstration.start(Who(session_key="somebody", open_mode=True), 6_500_000_000, "server-4")
    for lane in made.runs.all():
        assert [(action["kind"], action["target"], action["at_ns"]) for action in lane.journal] == [("crash", "server-4", 6_500_000_000)]
    assert made.parent is not None and [lane.journal for lane in made.parent.runs.all()] == [[], []]
    assert [lane.lane_title for lane in made.runs.order_by("lane")] == ["Round robin", "Peak EWMA"]
