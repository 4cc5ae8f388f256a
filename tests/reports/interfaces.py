"""Compares the report of a stored run in REST, Python and the terminal."""

import json
from collections.abc import Sequence
from pathlib import Path

from django.test import Client

import distviz
from simulator.engine.action import Action
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from tests.terminal.screens import as_json, flat, piped, shown
from tests.web.conftest import who_of


def store_run(visitor: Client, document: dict, journal: Sequence[Action] = (), seed: int | None = None) -> Run:
    """Create a run, and let a worker compute it."""
    run = create_run(document, who_of(visitor), seed, None, [action.document() for action in journal])
    worker.execute(run.pk, "test")
    return Run.objects.get(pk=run.pk)


def assert_shown(report: dict, text: str) -> None:
    """The headline, then every finding in order."""
    text = flat(text)
    for sentence in (report["headline"], *(finding["title"] for finding in report["findings"])):
        assert flat(sentence) in text
        text = text.partition(flat(sentence))[2]


def export_run(visitor: Client, run: Run, folder: Path) -> tuple[dict, Path]:
    """The run's report from REST, and a file with its document."""
    file = folder / "run.json"
    file.write_bytes(visitor.get(f"/api/runs/{run.pk}/document.json").getvalue())
    return visitor.get(f"/api/runs/{run.pk}/report/").json(), file


def check_python_and_terminal(report: dict, file: Path) -> distviz.Run:
    """Both give this report of the exported run. Returns Python's run."""
    in_python = distviz.simulate(file)
    assert json.loads(json.dumps(in_python.report.document())) == report
    assert in_python.verdict == report["headline"]
    assert_shown(report, repr(in_python))
    assert_shown(report, shown("simulate", file, "--no-causes"))  # causes would simulate other scenarios
    return in_python


def check_piped_output(report: dict, file: Path) -> None:
    """So does the command's output to a pipe, with and without --json."""
    assert as_json("simulate", file)["report"] == report
    assert_shown(report, piped("simulate", file))
