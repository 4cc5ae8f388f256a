"""A custom lesson that was written for a release passes its check and replaces its chapter."""

import re

import pytest

from tests.released.asking import download
from tests.released.conftest import copies
from tests.released.exit_codes import exit_code

pytestmark = [pytest.mark.slow, copies(since="5c6fa7dc", proof=[])]


def test_custom_lesson_passes_its_check(release):
    assert exit_code("lesson", "check", str(release.folder / "lessons")) == 0


def test_custom_lesson_is_served(server):
    (file,) = (server.release.folder / "lessons").glob("*.en.md")
    title = re.search(r"^# (.*)", file.read_text(encoding="utf-8"), re.MULTILINE)[1]
    assert title in download(server.client("student"), f"/learn/lessons/{file.name.removesuffix('.en.md')}/").decode()
