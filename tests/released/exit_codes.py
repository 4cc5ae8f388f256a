"""Runs a command in this process, for its exit code."""

from io import StringIO

from django.core.management import call_command

from simulator.terminal.command import CommandError


def exit_code(*words: str) -> int:
    try:
        call_command(*words, stdout=StringIO(), stderr=StringIO())
    except CommandError as error:
        return error.returncode
    except SystemExit as error:
        return error.code
    return 0
