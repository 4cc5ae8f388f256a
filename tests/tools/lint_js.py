"""Runs `deno lint` on the project's JavaScript: `python -m tests.tools.lint_js`. The settings are in tests/lint_js.toml.

Deno cannot be given a list of browser globals, so this module filters them out of its no-undef findings.
"""

import json
import os
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path
from urllib.parse import unquote

from deno import find_deno_bin

ROOT = Path(__file__).resolve().parents[2]
SETTINGS = tomllib.loads((ROOT / "tests" / "lint_js.toml").read_text(encoding="utf-8"))
SOURCE_FOLDERS = ("static", "templates", "simulator", "distviz", "tests")


def exempt_files() -> list[Path]:
    return [ROOT / folder / f"{name}.js" for folder, names in SETTINGS["exempt"].items() for name in names]


def checked_files() -> list[Path]:
    found = {
        file
        for folder in SOURCE_FOLDERS
        for pattern in ("*.js", "*.mjs")
        for file in (ROOT / folder).rglob(pattern)
        if "node_modules" not in file.parts
    }
    return sorted(file for file in found - set(exempt_files()) if not file.is_relative_to(ROOT / SETTINGS["vendored"]))


def lint(files: list[Path]) -> list[str]:
    """One line for each finding and for each file that cannot be parsed."""
    rules = ["--rules-tags=recommended", *(f"--rules-{kind}={','.join(SETTINGS[kind])}" for kind in ("include", "exclude"))]
    with tempfile.TemporaryDirectory() as cache:
        environment = {**os.environ, "DENO_DIR": cache, "DENO_NO_UPDATE_CHECK": "1", "NO_COLOR": "1"}
        done = subprocess.run(
            [find_deno_bin(), "lint", "--no-config", "--json", *rules, *files], env=environment, capture_output=True, text=True, check=False
        )
    if not done.stdout:
        raise RuntimeError(f"deno lint failed: {done.stderr}")
    report = json.loads(done.stdout)
    allowed = {("no-undef", f"{name} is not defined") for name in SETTINGS["globals"]}
    findings = [
        f"{_relative(diagnostic['filename'])}:{diagnostic['range']['start']['line']}: {diagnostic['message']} ({diagnostic['code']})"
        for diagnostic in report["diagnostics"]
        if (diagnostic["code"], diagnostic["message"]) not in allowed
    ]
    return sorted(findings + [f"{_relative(error['file_path'])}: {error['message']}" for error in report["errors"]])


def _relative(location: str) -> str:
    return os.path.relpath(unquote(location.removeprefix("file://")), ROOT)


def main() -> int:
    files = checked_files()
    findings = lint(files)
    print(*findings, f"deno lint: {len(findings)} findings in {len(files)} files", sep="\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
