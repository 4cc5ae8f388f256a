"""The changed files, in full and shallow clones and without git."""

from pathlib import Path

import pytest

from tests.suite.changes import changes
from tests.suite.repository import commit, git

pytestmark = pytest.mark.slow


@pytest.fixture
def origin(tmp_path):
    folder = tmp_path / "origin"
    git(tmp_path, "init", "--initial-branch=main", "origin")
    for file in ("first", "second", "third"):
        commit(folder, file)
    return folder


def clone(origin: Path, *options: str) -> Path:
    git(origin.parent, "clone", *options, origin.as_uri(), "clone")
    return origin.parent / "clone"


def test_committed_moved_edited_and_new_files_count(origin):
    work = clone(origin)
    git(work, "mv", "first", "moved")
    commit(work, "committed")
    (work / "second").write_text("edited")
    (work / "新 file").touch()
    assert changes(work) == ([["committed", "first", "moved", "second", "新 file"]], True, "since origin/HEAD")


def test_later_commits_of_the_main_branch_do_not_count(origin):
    git(origin, "switch", "--create", "feature", "HEAD~")
    commit(origin, "feature.py")
    assert changes(origin) == ([["feature.py"]], True, "since main")


def test_a_base_selects_the_commits_after_it(origin):
    assert changes(origin, "HEAD~2") == ([["second", "third"]], True, "since HEAD~2")


@pytest.mark.parametrize("base", ["", "0" * 40, "no-such-branch", "--all"])
def test_without_a_usable_base_the_latest_commits_are_a_hint(origin, base):
    (origin / "fourth").touch()
    commit(origin, "新 file")
    assert changes(origin, base)[:2] == ([["fourth", "新 file"], ["third"], ["second"]], False)


def test_a_shallow_clone_knows_its_changes_once_it_has_the_base(origin):
    base, work = git(origin, "rev-parse", "HEAD~2"), clone(origin, "--depth=1")
    assert changes(work)[:2] == changes(work, base)[:2] == ([], False)
    git(work, "fetch", "--depth=1", "origin", base)
    assert changes(work, base)[:2] == ([["second", "third"]], True)


def test_an_archive_unpacked_inside_another_repository_knows_nothing(origin):
    (origin / "archive").mkdir()
    (origin / "archive/file").touch()
    assert changes(origin / "archive")[:2] == ([], False)
