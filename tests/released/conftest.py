"""Fixtures for the copies of released data: the small ones in this folder, and the large archives where they are present."""

import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest
from django.core.management import call_command

from tests.released.release import HERE, LAST, RELEASES, SHARED, Release, name_of, unpack
from tests.released.server import Server, serving, tasks_at_once

__all__ = ["copies", "tasks_at_once"]

LAST_ARCHIVE = f"shared-{LAST}"
EVERY_COPY = (*RELEASES, *(f"shared-{name}" for name in RELEASES))
FULLEST = LAST_ARCHIVE if (SHARED / f"{LAST}.tar.xz").exists() else LAST
"""The copy of the last release for an expensive test. The archive has all that the small copy has, but is not on every machine."""

_unpacked: dict[Path, Release] = {}


def copies(
    since: str = RELEASES[0],
    until: str = LAST,
    large: bool = True,
    quick: Sequence[str] | None = None,
    proof: Sequence[str] = (FULLEST,),
) -> pytest.MarkDecorator:
    """Run a test on each copy of the releases from `since` to `until`.

    The copies in `quick` have only the test's own markers. Of the others, those in `proof` are proofs, and the rest belong to the soak.
    By default, `quick` has the small copies of `since` and `until`: the one that needs most migrations, and the one with most features.
    """
    quick = (since, until) if quick is None else quick
    assert {*quick, *proof} <= set(EVERY_COPY), "a misspelt name would move its copy to the soak"
    marks = dict.fromkeys(proof, pytest.mark.proof) | dict.fromkeys(quick, ())
    names = RELEASES[RELEASES.index(since) : RELEASES.index(until) + 1]
    sources = [HERE / name for name in names] + [SHARED / f"{name}.tar.xz" for name in names if large]
    rows = [pytest.param(source, id=name_of(source), marks=marks.get(name_of(source), pytest.mark.soak)) for source in sources]
    return pytest.mark.parametrize("release", rows, indirect=True)


@pytest.fixture
def release(request, tmp_path_factory) -> Release:
    """The copy that `copies` names, unpacked once per process."""
    source = request.param
    if source.parent == SHARED and not source.exists():
        pytest.skip(f"the large archive {source.name} is not part of the repository and was not found in {SHARED}")
    if source not in _unpacked:
        _unpacked[source] = unpack(source, tmp_path_factory.mktemp("release"))
    return _unpacked[source]


@pytest.fixture
def upgraded(release, django_db_blocker) -> Path:
    """The database of the release after `distviz prepare`, which runs once per process. Read only."""
    done = release.folder / "upgraded.sqlite3"
    if not done.exists():
        database = shutil.copy(release.database, release.folder / "upgrading.sqlite3")
        with django_db_blocker.unblock(), serving(release, database):
            call_command("prepare", verbosity=0)
        database.rename(done)
    return done


@pytest.fixture
def server(release, upgraded, tmp_path, django_db_blocker) -> Iterator[Server]:
    """The current code on a copy of the upgraded database that belongs to this test."""
    database = shutil.copy(upgraded, tmp_path / "db.sqlite3")
    with django_db_blocker.unblock(), serving(release, database) as started:
        yield started
    database.unlink()
