"""Runs a command in this process."""

from io import StringIO
from typing import NamedTuple

from django.core.management import call_command


class Finished(NamedTuple):
    exit_code: int
    output: str


def run_command(*words) -> Finished:
    output = StringIO()
    try:
        call_command(*map(str, words), stdout=output)
    except SystemExit as stop:
        return Finished(stop.code, output.getvalue())
    return Finished(0, output.getvalue())
