"""The package version, the changelog and the manual's tables of releases and formats agree with each other and with the code."""

import re

import pytest
from packaging.version import Version

import distviz
from distviz import settings
from simulator.stage import codec
from simulator.web.socket import frames
from tests.released.conftest import copies
from tests.released.release import HERE, RELEASES

pytestmark = pytest.mark.slow

ROOT = HERE.parents[1]
CHANGELOG = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
MANUAL = (ROOT / "docs" / "reference" / "compatibility.md").read_text(encoding="utf-8")
SECTIONS = re.findall(r"^## \[([\d.]+)\] - \d{4}-\d\d-\d\d\n\nCommit `(\w+)`, engine version (\d+)\.$", CHANGELOG, re.MULTILINE)
"""(version, commit, engine) of each release, newest first."""

FORMAT = re.compile(r"distviz-[a-z-]+/\d+")


def test_package_version_is_the_newest_release_or_a_later_development_version():
    current, released = Version(distviz.__version__), [Version(version) for version, _commit, _engine in SECTIONS]
    assert released == sorted(set(released), reverse=True)
    unreleased = CHANGELOG.partition("\n## [Unreleased]\n")[2].partition("\n## ")[0].strip()
    assert current > released[0] if current.is_devrelease else (current, unreleased) == (released[0], "")


def test_every_release_is_in_the_changelog_and_the_manual_and_has_a_copy():
    assert re.findall(r"^## \[(.*?)\]", CHANGELOG, re.MULTILINE) == ["Unreleased", *(version for version, _commit, _engine in SECTIONS)]
    assert re.findall(r"^\| ([\d.]+) \| `(\w+)` \| (\d+) \|$", MANUAL, re.MULTILINE) == SECTIONS
    assert [commit for _version, commit, _engine in reversed(SECTIONS)] == RELEASES


@copies(large=False)
def test_changelog_names_the_engine_that_wrote_the_copy(release):
    assert (release.name, release.engine) in [(commit, engine) for _version, commit, engine in SECTIONS]


def test_manual_lists_every_format():
    sources = [
        file
        for folder, pattern in (("simulator", "*.py"), ("distviz", "*.py"), ("static", "*.js"))
        for file in (ROOT / folder).rglob(pattern)
    ]
    table = MANUAL.partition("\n## Formats\n")[2].partition("\n## ")[0]
    assert set(FORMAT.findall(table)) == {name for file in sources for name in FORMAT.findall(file.read_text(encoding="utf-8"))}
    versions = dict(re.findall(r"^\| (.*?) \|.*\| ([\d, ]+) \|$", table, re.MULTILINE))
    assert versions["Trace segment"] == f"{codec.WHOLE}, {codec.EDITS}"
    assert versions["WebSocket frame"] == str(frames.VERSION)
    assert versions["REST API"] == settings.SPECTACULAR_SETTINGS["VERSION"]
