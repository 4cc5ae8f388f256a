"""Custom systems and strategies added to a copy of the project: those that manage.py generates, and the manual's examples."""

import ast
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command

from tests.systems.manual_examples import EXAMPLES, ROOT, STRATEGIES, SYSTEMS, placed
from tests.test_tidy import long_functions, undocumented, untidy_lines, unused_imports

MANAGE = """
import io, json, sys
import django
from django.core.management import call_command

django.setup()

def said(line):
    text = io.StringIO()
    call_command(*line.split(), stdout=text)
    return text.getvalue()

print(json.dumps([said(line) for line in sys.argv[1:]]))
"""


def ran(folder: Path, *command: str) -> str:
    """Run Python in the copy and return its stdout. It must succeed."""
    done = subprocess.run(
        [sys.executable, *command], cwd=folder, capture_output=True, text=True, check=False, env=os.environ | {"PYTHONPATH": str(folder)}
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def managed(folder: Path, *lines: str) -> list[str]:
    """The output of each of these manage.py commands, all run in one process in the copy."""
    return json.loads(ran(folder, "-c", MANAGE, *lines))


@pytest.fixture(scope="module")
def copy(tmp_path_factory):
    """A copy of the project with a new system, a new strategy and the manual's examples."""
    folder = tmp_path_factory.mktemp("copy")
    for part in ("simulator", "distviz", "tests", "templates"):  # includes the compiled files
        shutil.copytree(ROOT / part, folder / part)
    for part in ("manage.py", "pyproject.toml"):
        shutil.copy2(ROOT / part, folder / part)
    for source in EXAMPLES:
        (folder / placed(source)).write_text(source, encoding="utf-8")
    managed(folder, "new-system my-system", "new-strategy my-strategy")
    return folder


@pytest.mark.proof
def test_new_system_keeps_invariant_and_hunt_finds_planted_bug(copy):
    hunt = "hunt my-system-first --seeds 20 --json"
    bug = f"{hunt} --set faulty=number_is_not_persisted"
    run, sound, faulty = map(json.loads, managed(copy, "simulate my-system-first --json", hunt, bug))
    assert not run["breaches"] and all(run["reached"].values())
    assert sound["violations"] == 0
    assert faulty["properties"] == {"each_number_once": 20}


@pytest.mark.soak
def test_custom_code_passes_conformance_tests(copy):
    files = [f"tests/systems/test_{name}.py" for name in ("conformance", "fault_matrix", "cards")]
    own = "my_system or token_ring or server_texts or marked and load_balancer"
    elsewhere = "check_system_finds_nothing"  # tests/conformance/test_command.py runs check-system on the same two systems
    said = ran(copy, "-m", "pytest", "-q", *files, "tests/test_texts.py", "-k", f"({own}) and not {elsewhere}")
    assert int(re.search(r"(\d+) passed", said)[1]) > 80


@pytest.mark.proof
def test_custom_code_passes_lint(copy):
    own = [copy / placed(source) for source in EXAMPLES] + [copy / SYSTEMS / "my_system.py", copy / STRATEGIES / "my_strategy.py"]
    assert len(own) >= 4
    for file in own:
        source = file.read_text(encoding="utf-8")
        found = [look(source) for look in (undocumented, unused_imports, untidy_lines, long_functions)]
        assert found == [[], [], [], []], file.name
        assert max(map(len, source.splitlines())) <= 140
        assert ast.get_docstring(ast.parse(source))


@pytest.mark.parametrize(
    ("command", "name", "word"),
    [
        ("new-system", "raft", "already"),
        ("new-system", "two-phase-commit", "already"),
        ("new-system", "two words", "is not a valid module name"),
        ("new-system", "class", "Python keyword"),
        ("new-strategy", "round-robin", "already"),
        ("new-strategy", "1st", "is not a valid module name"),
    ],
)
def test_invalid_name_is_rejected_with_one_line_error(command, name, word):
    with pytest.raises(CommandError, match=rf"^[^\n]*{word}[^\n]*\.$"):
        call_command(command, name)
