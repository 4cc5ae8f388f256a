"""Turns the errors of the Python API and of custom systems into a command's one-sentence errors."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.core.management.base import CommandError

from simulator.runs import Mistake
from simulator.terminal.command import TerminalCommand


@contextmanager
def reported_errors(command: TerminalCommand) -> Iterator[None]:
    """Raise CommandError for invalid input. An exception in a custom system keeps its traceback, after a line that says where it is."""
    from simulator.engine.checked_node import NodeError
    from simulator.engine.failure import place_of
    from simulator.python_api.errors import DistvizError
    from simulator.runs.custom_systems import folder
    from simulator.runs.management.commands.simulate import ANSWERS

    try:
        yield
    except Mistake as error:
        raise CommandError(f"{error.sentence} {ANSWERS.get(error.field, '')}".strip()) from None
    except DistvizError as error:
        raise CommandError(str(error)) from None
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
