"""The command line reports an error in a system's code with its location first, then the traceback."""

import pytest
from django.core.management import call_command

from simulator.systems.raft import Server
from simulator.terminal.command import CommandError


@pytest.mark.parametrize("command", [("simulate", "--seed"), ("hunt", "--seeds=1", "--first-seed")])
def test_handler_error_reports_handler_seed_and_time(command, monkeypatch, capsys):
    def on_start(self):
        self.missing = {}["nobody"]

    monkeypatch.setattr(Server, "on_start", on_start)
    with pytest.raises(KeyError) as failed:
        call_command(command[0], "raft-first-election", *command[1:], "7")
    told = capsys.readouterr().err
    assert told.startswith("With seed 7, at 0.0") and "Server.on_start of server-" in told and "KeyError: 'nobody'" in told
    assert failed.value.__notes__ == [told.strip()], "every other traceback has it, too"


def test_usage_error_prints_no_extra_output(capsys):
    with pytest.raises(CommandError):
        call_command("simulate")
    assert capsys.readouterr().err == ""
