"""Compares what the product shows with a text recorded earlier, so that an unintended change of output fails a test."""

import os
import shlex
from difflib import unified_diff
from itertools import islice
from pathlib import Path

import pytest

SHOWN_LINES = 60


def assert_as_recorded(config: pytest.Config, file: Path, text: str) -> None:
    """Fail with a diff unless `file` holds `text`, apart from trailing spaces. `--record-transcripts` writes the file instead."""
    lines = [line.rstrip() for line in text.rstrip().splitlines()]
    if config.getoption("--record-transcripts"):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("\n".join(lines) + "\n", encoding="utf-8")
        return
    recorded = file.read_text(encoding="utf-8").splitlines() if file.exists() else []
    if lines != recorded:
        diff = "\n".join(islice(unified_diff(recorded, lines, str(file), "now", n=3, lineterm=""), SHOWN_LINES))
        case = os.environ["PYTEST_CURRENT_TEST"].rpartition(" (")[0]
        command = f".venv/bin/python -m pytest --record-transcripts {shlex.quote(case)}"
        pytest.fail(f"{diff}\nIf the change is intended, run `make transcripts`, or for this case alone:\n{command}", pytrace=False)
