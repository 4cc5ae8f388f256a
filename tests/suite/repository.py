"""Small git repositories for tests."""

import subprocess
from pathlib import Path


def git(folder: Path, *arguments: str) -> str:
    command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", *arguments]
    return subprocess.run(command, cwd=folder, check=True, capture_output=True, text=True).stdout.strip()


def commit(folder: Path, file: str) -> str:
    (folder / file).write_text(file, encoding="utf-8")
    git(folder, "add", "--all")
    git(folder, "commit", "-m", "A change")
    return git(folder, "rev-parse", "HEAD")
