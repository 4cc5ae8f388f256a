"""Asks git which files a change touches."""

import subprocess
from pathlib import Path
from typing import NamedTuple

MAIN_BRANCHES = ("origin/HEAD", "origin/main", "main")
RECENT_COMMITS = 100


class Changes(NamedTuple):
    """The changed paths: one list if git knows where the change began, and otherwise one for each recent commit, newest first."""

    steps: list[list[str]]
    complete: bool
    source: str


def git(root: Path, *arguments: str) -> str | None:
    """The output of a git command, or None if it fails or `root` is not the top of a repository, as in an unpacked archive."""
    if not (root / ".git").exists():
        return None
    try:
        return subprocess.run(["git", *arguments], cwd=root, capture_output=True, encoding="utf-8", check=True).stdout.strip()
    except (OSError, subprocess.CalledProcessError):
        return None


def changes(root: Path, base: str = "") -> Changes:
    """The files that differ from `base`, committed or not. Without a base, from the main branch."""
    name = base or next((branch for branch in MAIN_BRANCHES if find_commit(root, branch)), "HEAD")
    commit = find_commit(root, name)
    # A shallow clone may hold both commits but not their common ancestor.
    if commit and (paths := _since(root, git(root, "merge-base", commit, "HEAD") or commit)):
        return Changes([paths], True, f"since {name}")
    reason = f"nothing differs from {name}" if commit else f"git does not know {name}"
    steps = [_since(root, "HEAD"), *_list_recent_commits(root)]
    return Changes([paths for paths in steps if paths], False, reason)


def find_commit(root: Path, name: str) -> str | None:
    """The hash of a branch, tag or commit, if git knows it."""
    return git(root, "rev-parse", "--verify", "--end-of-options", f"{name}^{{commit}}")


def _since(root: Path, commit: str) -> list[str]:
    changed = git(root, "diff", "--name-only", "--no-renames", "-z", commit, "--")  # a moved file counts in both places
    untracked = git(root, "ls-files", "--others", "--exclude-standard", "-z")
    return sorted({path for listing in (changed, untracked) for path in (listing or "").split("\0") if path})


def _list_recent_commits(root: Path) -> list[list[str]]:
    """The paths of each. A commit without a parent, as at the end of a shallow clone, would list every file."""
    options = ["--name-only", "--no-renames", "--min-parents=1", f"--max-count={RECENT_COMMITS}", "--format=%x00"]
    listing = git(root, "-c", "core.quotePath=false", "log", *options) or ""
    return [commit.strip().splitlines() for commit in listing.split("\0")]
