"""The commands, options and exit codes of a release still work."""

import json
from io import StringIO

import pytest
from django.core.management import call_command, get_commands, load_command_class

from simulator.engine import ENGINE_VERSION
from tests.released.asking import commands
from tests.released.conftest import WITH_ONE_ARCHIVE, copies
from tests.released.exit_codes import exit_code
from tests.released.help_texts import command_of, help_text, listed_commands, lost_arguments
from tests.released.release import HERE

pytestmark = pytest.mark.slow

LINES = [
    "hunt store-sequential --seeds 20 --model linearizable",
    "judge history.edn",
    "prepare",
    "reconcile --every 2",
    "simulate --recording access.log.gz --set strategy.name=least_connections",
    "simulate one-slow-server --seed 7 --set strategy.name=peak_ewma --json",
]
"""Command lines from the released README."""


def test_first_release_options_still_exist():
    before, now = json.loads((HERE / "dea996b" / "kept.json").read_bytes())["commands"], commands()
    assert before.keys() <= now.keys()
    assert [(name, word) for name, flags in before.items() for word, words in flags.items() if now[name].get(word) != words] == []


@copies(since="fccde2f", quick=WITH_ONE_ARCHIVE)
def test_released_commands_and_options_still_exist(release):
    texts = {file.stem: file.read_text(encoding="utf-8") for file in (release.folder / "help").glob("*.txt")}
    listed = listed_commands(texts.pop("distviz"))
    before = {command_of(text): text for text in texts.values()}
    assert "run" in listed and listed <= before.keys() and listed <= listed_commands(help_text("distviz"))
    assert {command: lost_arguments(text, help_text(command)) for command, text in before.items()} == {command: [] for command in before}


def test_documented_command_lines_parse():
    for name, *words in (line.split() for line in LINES):
        assert load_command_class(get_commands()[name], name).create_parser("manage.py", name).parse_args(words)


@copies(since="fccde2f", quick=WITH_ONE_ARCHIVE)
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
