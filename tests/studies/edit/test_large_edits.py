"""An edit of many lines in a large file is read a bounded number of times, and no reading is kept."""

import gc
from weakref import WeakSet

import pytest

from simulator.studies.edit import suspects
from simulator.studies.edit.variants import Variant
from simulator.studies.edit.verdict.result import describe_comparison
from tests.studies.edit.comparing import SHOP, list_lines, read_base, run_comparison

pytestmark = pytest.mark.slow

PADDING = f"# {'x' * 100_000}\n"


def write_routes(timeout_s):
    routes = "".join(
        f"    location /r{number}/ {{\n proxy_pass http://shop;\n proxy_read_timeout {timeout_s + number % 3}s;\n }}\n"
        for number in range(40)
    )
    return SHOP.replace("    location / {", f"{routes}    location / {{") + PADDING


@pytest.fixture
def readings(monkeypatch):
    """The number of reverted versions that were read, and those that are still in memory."""
    seen = {"count": 0, "alive": WeakSet()}

    def read(baseline, version):
        variant = Variant(baseline, version)
        seen["count"] += 1
        seen["alive"].add(variant)
        return variant

    monkeypatch.setattr(suspects, "Variant", read)
    return seen


def test_a_large_edit_is_read_a_few_times_and_names_the_unchecked_lines(readings):
    comparison = run_comparison(read_base(write_routes(10), tests=["none"]), write_routes(20))
    gc.collect()
    assert not readings["alive"]
    assert 0 < readings["count"] <= suspects.MIN_READINGS + suspects.MAX_SUSPECTS
    unchecked = {hunk.new[0].number for hunk in comparison.suspects.unsorted}
    assert unchecked and unchecked <= {place.line for part in describe_comparison(comparison).unsimulated for place in part.lines}


def test_a_small_edit_of_a_large_file_still_finds_its_line():
    edited = SHOP.replace("timeout 5s", "timeout 4s").replace("timeout 10s", "timeout 20ms").replace("listen 80;", "listen 80; gzip on;")
    comparison = run_comparison(read_base(SHOP + PADDING, tests=["none"]), edited + PADDING)
    assert list_lines(describe_comparison(comparison)) == [("main.conf", 11)]
    assert comparison.suspects.unsorted == []
