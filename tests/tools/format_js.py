"""Formats the linted JavaScript with Prettier: `python -m tests.tools.format_js [--check] [FILE ...]`.

Deno downloads Prettier once, with the user's npm registry settings, and verifies it against tests/prettier.lock.
To upgrade, change the version in that file and copy the hash from `npm view prettier@VERSION dist.integrity`.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path

from deno import find_deno_bin
from platformdirs import user_cache_path

from tests.tools.lint_js import ROOT, checked_files

CONFIG = ROOT / ".prettierrc.yaml"
LOCK = ROOT / "tests" / "prettier.lock"
CACHE = user_cache_path("distviz", appauthor=False) / "deno"


class PrettierError(Exception):
    """Prettier cannot be downloaded, or cannot parse a file."""


def unformatted(files: list[Path]) -> list[Path]:
    """The files that formatting would change."""
    return [(ROOT / name).resolve() for name in _run_prettier("--list-different", *files).splitlines()]


def format_files(files: list[Path]) -> list[Path]:
    """Format the files in place, and return those that changed."""
    return [(ROOT / name).resolve() for name in _run_prettier("--list-different", "--write", *files).splitlines()]


def formatted(source: str) -> str:
    """The formatted text of a module."""
    return _run_prettier("--parser=babel", source=source)


@cache
def download(lock: Path, folder: Path) -> str:
    """Put the Prettier that `lock` pins into `folder` unless it is there, and return Deno's name for it."""
    (package,) = json.loads(lock.read_text(encoding="utf-8"))["specifiers"]
    done = _run_deno("cache", [package], lock, folder)
    if done.returncode:
        advice = "Check the network and npm's registry settings (NPM_CONFIG_REGISTRY or ~/.npmrc)"
        reason = done.stderr.partition("Stack backtrace")[0].strip()
        raise PrettierError(f"Cannot download {package} to {folder}. {advice}.\n{reason}")
    return package


def _run_prettier(*arguments: str | Path, source: str = "") -> str:
    permissions = ["--allow-read", "--allow-write", "--allow-env", "--allow-sys"]
    options = [f"--config={CONFIG}", "--no-editorconfig"]
    done = _run_deno("run", ["--cached-only", *permissions, download(LOCK, CACHE), *options, *arguments], LOCK, CACHE, source)
    found_differences = done.returncode == 1 and done.stdout
    if done.returncode and not found_differences:
        raise PrettierError(f"Prettier failed:\n{done.stderr.strip()}")
    return done.stdout


def _run_deno(command: str, arguments: list[str | Path], lock: Path, folder: Path, source: str = "") -> subprocess.CompletedProcess[str]:
    # A company's registry may have a certificate that only the system trusts.
    environment = {"DENO_TLS_CA_STORE": "mozilla,system", **_ask_npm_for_registry(), **os.environ}
    environment |= {"DENO_DIR": str(folder), "DENO_NO_UPDATE_CHECK": "1", "NO_COLOR": "1"}
    options = ["--quiet", "--no-config", "--node-modules-dir=none", f"--lock={lock}", "--frozen"]
    line = [find_deno_bin(), command, *options, *arguments]
    return subprocess.run(line, cwd=ROOT, env=environment, input=source, capture_output=True, encoding="utf-8", check=False)


@cache
def _ask_npm_for_registry() -> dict[str, str]:
    """Deno reads only some of npm's settings, and not its global file."""
    npm = shutil.which("npm")
    if npm is None:
        return {}
    done = subprocess.run([npm, "config", "get", "registry"], capture_output=True, encoding="utf-8", check=False)
    registry = done.stdout.strip()
    return {"NPM_CONFIG_REGISTRY": registry} if registry.startswith("http") else {}


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description="Formats JavaScript with Prettier. Exempt and vendored files are skipped.")
    parser.add_argument("--check", action="store_true", help="change nothing, and fail if a file is not formatted")
    parser.add_argument("files", nargs="*", type=Path, help="default: all")
    options = parser.parse_args(arguments)
    files = _select(options.files)
    if not files:
        print("prettier: all of these files are exempt")
        return 0
    try:
        changed = unformatted(files) if options.check else format_files(files)
    except PrettierError as error:
        print(error, file=sys.stderr)
        return 2
    outcome = "need `make format`" if options.check else "reformatted"
    print(*(os.path.relpath(file) for file in changed), f"prettier: {len(changed)} of {len(files)} files {outcome}", sep="\n")
    return 1 if options.check and changed else 0


def _select(named: list[Path]) -> list[Path]:
    checked = checked_files()
    files = [file.resolve() for file in named] or checked
    return [file for file in files if file in checked or not (file.is_file() and file.is_relative_to(ROOT))]


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
