"""The comparison that the home page plays: recorded as the engine computes it, and opened for real."""

import importlib
import zlib

import pytest

from simulator.runs.access import Who
from simulator.runs.gallery import demonstration
from simulator.runs.runs import playback
from tests.builtin_rows import load_builtin

FILE = importlib.import_module("simulator.runs.management.commands.record-demonstration").FILE


def inflated(recorded: dict) -> dict:
    """With what is in the Segments: how zlib writes them differs between its versions."""
    lanes = [lane | {"segments": [*map(zlib.decompress, lane["segments"])]} for lane in recorded["lanes"]]
    return recorded | {"lanes": lanes}


def test_the_recording_is_what_the_engine_computes_today():
    kept = playback.unpack(FILE.read_bytes())
    assert inflated(kept) == inflated(demonstration.recorded() | {"format": playback.FORMAT}), "run `manage.py record-demonstration`"


def test_the_recording_is_small_and_tells_the_difference():
    assert FILE.stat().st_size < 100_000
    slow, quick = (lane["summary"] for lane in playback.unpack(FILE.read_bytes())["lanes"])
    assert slow["sent"] == quick["sent"] and not slow["stable"] and quick["stable"]


@pytest.mark.django_db
def test_the_real_one_has_the_crash_in_both_lanes_and_a_parent_without():
    load_builtin()
    made = demonstration.start(Who(session_key="somebody", open_mode=True), 6_500_000_000, "server-4")
    for lane in made.runs.all():
        assert [(action["kind"], action["target"], action["at_ns"]) for action in lane.journal] == [("crash", "server-4", 6_500_000_000)]
    assert made.parent is not None and [lane.journal for lane in made.parent.runs.all()] == [[], []]
    assert [lane.lane_title for lane in made.runs.order_by("lane")] == ["Round robin", "Peak EWMA"]
