"""The settings that the last release's manual offered are still in the manual."""

import re
from pathlib import Path

import pytest

from tests.released.conftest import copies
from tests.released.release import HERE, LAST

pytestmark = pytest.mark.slow


def read_settings(manual: Path) -> set[str]:
    return set(re.findall(r"`([A-Z][A-Z_0-9]{3,})\b", (manual / "reference" / "settings.md").read_text(encoding="utf-8")))


@copies(since=LAST, large=False)
def test_released_settings_are_still_documented(release):
    before = read_settings(release.folder / "manual")
    assert "DISTVIZ_LESSONS" in before and before - read_settings(HERE.parents[1] / "docs") == set()
