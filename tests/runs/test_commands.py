"""The command line: versions, help without loading any system, mistyped keys, and the commands of an operator."""

import io
import subprocess
import sys

import pytest
from django.core.management import CommandError, call_command

from distviz.__main__ import COMMANDS, main
from distviz.version import asks_for_version
from simulator.inputs.errors import InputError
from simulator.runs.models import Run
from simulator.runs.scheduling import task_queue
from simulator.scenarios.files import builtin_files
from simulator.scenarios.library import builtin
from tests.runs.backdating import age
from tests.stack import ROOT

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("words", ["version", "--version", "simulate --version", "run --version", "migrate --vers", "hunt x --version"])
def test_version_reports_distviz_version(capsys, words):
    main(words.split())
    assert capsys.readouterr().out.startswith("distviz 0.")


@pytest.mark.parametrize("words", ["simulate version", "judge -- --version", "simulate --seed 2"])
def test_other_arguments_do_not_ask_for_the_version(words):
    assert not asks_for_version(words.split())


def test_keys_are_found_without_loading_the_scenarios():
    assert sorted(builtin_files()) == sorted(builtin())


@pytest.mark.parametrize("command", ["simulate", "hunt"])
def test_unknown_key_error_lists_known_keys(command):
    with pytest.raises(InputError, match=r"neither a file nor the key(?s:.*)Did you mean raft-first-election") as error:
        call_command(command, "raft-frist-election")
    assert all(key in str(error.value) for key in builtin())


@pytest.mark.proof
def test_help_and_an_unknown_key_load_no_system():
    lines = [*([name, "--help"] for name in COMMANDS if name != "run"), ["simulate", "nosuch"], ["hunt", "nosuch"]]
    program = f"""
import sys
from distviz.__main__ import main
for words in {lines}:
    try:
        main(words)
    except SystemExit:
        assert not {{"simulator.systems", "numba"}} & set(sys.modules), words
"""
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert done.stdout.count("usage: distviz ") == len(COMMANDS) - 1 and done.stderr.count("one-slow-server") == 2


@pytest.mark.parametrize("stdin", [io.StringIO(), None], ids=["empty", "closed"])
def test_restore_without_a_terminal_names_the_option(monkeypatch, stdin):
    monkeypatch.setattr(sys, "stdin", stdin)
    with pytest.raises(CommandError, match=r"Nothing was changed.*--yes"):
        call_command("restore", "monday.backup")


def test_a_backup_into_a_missing_folder_is_refused(tmp_path):
    with pytest.raises(CommandError, match="cannot be written: No such file or directory"):
        call_command("backup", tmp_path / "missing" / "monday.backup")


def test_a_single_pass_of_reconcile_deletes_old_work(run, settings, monkeypatch):
    monkeypatch.setattr(task_queue, "waiting", lambda _priority: 0)
    settings.DISTVIZ_KEEP_DAYS = 30
    age(run)
    call_command("reconcile")
    assert not Run.objects.exists()
