"""Turns the errors of the Python API and of custom systems into a command's one-sentence errors."""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from simulator.inputs.errors import InputError
from simulator.scenarios.mistake import Mistake

ANSWERS = {
    "upstream": "Add --upstream NAME.",
    "mapping.time_unit": """Add --mapping '{"time_unit": "dmy"}' if the day comes first, or "mdy" if the month does.""",
    "mapping.duration_factor": (
        """Add --mapping '{"duration_factor": 0.001}' for milliseconds, or 1 for seconds (1e-6: microseconds, 1e-9: nanoseconds)."""
    ),
    "mapping.pattern": (
        """If it is a log, specify its line format: --mapping '{"pattern": "..."}', with log_format, log-format, LogFormat or """
        "Envoy's format string."
    ),
}
"""The option that supplies what a file leaves open, by the field of the error."""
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
def reported_errors(say: Callable[[str], None], reword: Callable[[str], str] = with_flag) -> Iterator[None]:
    """Raise InputError for invalid input. An exception in a custom system keeps its traceback, after a line that says where it is.

    reword: puts a message of the Python API in the terms of the command line.
    """
    try:
        yield
    except (InputError, BrokenPipeError):
        raise
    except Exception as error:
        from simulator.custom_systems import folder
        from simulator.engine.runtime.failure import place_of  # these are imported late, for a quicker start

        if message := _sentence(error, reword):
            raise InputError(message) from None
        if place := folder.custom_error_message(error) or place_of(error):
            say(str(place))
        raise


def _sentence(error: Exception, reword: Callable[[str], str]) -> str | None:
    """The message for an error that invalid input caused."""
    from simulator.custom_systems import folder
    from simulator.engine.custom.node_warnings import NodeError
    from simulator.engine.runtime.compiled import BackendError
    from simulator.python_api.errors import DistvizError

    if isinstance(error, Mistake):
        return f"{error.sentence} {ANSWERS.get(error.field, '')}".strip()
    if isinstance(error, DistvizError):
        return reword(str(error))
    if isinstance(error, NodeError):
        return str(folder.custom_error_message(error) or error)
    if isinstance(error, BackendError):
        return str(error)
    if isinstance(error, MemoryError):
        return "This needs more memory than is available. Reduce the load or the size of the input."
    if isinstance(error, OSError):
        return f"{error.filename}: {error.strerror}." if error.filename else str(error)
    return None
