"""The commands, options and exit codes of the last release still work."""

import json
from io import StringIO

import pytest
from django.core.management import call_command

from simulator.engine import ENGINE_VERSION
from tests.released.conftest import copies
from tests.released.exit_codes import exit_code
from tests.released.help_texts import command_of, help_text, listed_commands, lost_arguments
from tests.released.release import LAST

pytestmark = pytest.mark.slow


@copies(since=LAST, large=False)
def test_released_commands_and_options_still_exist(release):
    texts = {file.stem: file.read_text(encoding="utf-8") for file in (release.folder / "help").glob("*.txt")}
    listed = listed_commands(texts.pop("distviz"))
    before = {command_of(text): text for text in texts.values()}
    assert "run" in listed and listed <= before.keys() and listed <= listed_commands(help_text("distviz"))
    lost = {command: lost_arguments(text, help_text(command)) for command, text in before.items()}
    assert lost == {command: [] for command in before}


@copies(since=LAST, large=False)
@pytest.mark.parametrize(
    ("file", "model", "expected"),
    [("history.edn", "sequential", 0), ("history.edn", "linearizable", 1), ("compose.yaml", "linearizable", 2)],
)
def test_judge_keeps_its_exit_codes(release, file, model, expected):
    assert exit_code("judge", str(release.folder / "inputs" / file), "--model", model) == expected


@copies(large=False)
def test_simulate_reads_an_exported_run(release):
    output = StringIO()
    call_command("simulate", str(release.folder / "branch.run.json"), "--json", stdout=output, stderr=StringIO())
    assert (json.loads(output.getvalue())["digest"] == release.runs["branch"]["digest"]) == (release.engine == ENGINE_VERSION)
