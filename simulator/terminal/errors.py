"""Turns the errors of the Python API and of custom systems into a command's one-sentence errors."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

from django.core.management.base import CommandError

from simulator.scenarios.mistake import Mistake
from simulator.terminal.command import TerminalCommand

_FLAGS = {
    "seeds": "--seeds",
    "first_seed": "--first-seed",
    "warm_up_s": "--warm-up",
    "axes": "--vary",
    "server": "--server",
    "token": "--token",
}
_ADVICE = {
    "pass it as token": "pass it as --token or in DISTVIZ_TOKEN",
    "Pass an API token as token": "Pass an API token as --token",
    "pass it as server": "pass it as --server",
    "leave out server": "leave out --server",
    "with load_systems()": "with --systems",
}


def with_flag(message: str) -> str:
    """A message of the Python API, with options in place of the arguments that it names."""
    for in_python, on_command_line in _ADVICE.items():
        message = message.replace(in_python, on_command_line)
    return re.sub(rf"^({'|'.join(_FLAGS)})(?= must )", lambda name: _FLAGS[name[1]], message)


@contextmanager
def reported_errors(command: TerminalCommand) -> Iterator[None]:
    """Raise CommandError for invalid input. An exception in a custom system keeps its traceback, after a line that says where it is."""
    from simulator.engine.checked_node import NodeError
    from simulator.engine.failure import place_of
    from simulator.python_api.errors import DistvizError
    from simulator.runs.management.commands.simulate import ANSWERS
    from simulator.standalone.custom_systems import folder

    try:
        yield
    except Mistake as error:
        raise CommandError(f"{error.sentence} {ANSWERS.get(error.field, '')}".strip()) from None
    except DistvizError as error:
        raise CommandError(with_flag(str(error))) from None
    except NodeError as error:
        raise CommandError(str(folder.custom_error_message(error) or error)) from None
    except BrokenPipeError:
        raise
    except OSError as error:
        raise CommandError(f"{error.filename}: {error.strerror}." if error.filename else str(error)) from None
    except Exception as error:
        if place := folder.custom_error_message(error) or place_of(error):
            command.say(str(place))
        raise
