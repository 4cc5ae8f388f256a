"""The API's exceptions, and the conversion of internal validation errors into them."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

from simulator.inputs.errors import InputError
from simulator.scenarios.mistake import Mistake

_ARGUMENTS = {
    "--set": "options",
    "--servers": "servers",
    "--preset": "preset",
    "--objective": "objective",
    "--sampling-rate": "sampling_rate",
    "--threads": "threads",
    "--pools": "pools",
    "--rate": "rate_per_s",
}
_FLAG = re.compile(rf"(?<!\S)({'|'.join(_ARGUMENTS)})(?![\w-])")
_IMPORT_HINT = re.compile(r"(?P<kinds> looks like (?P<noun>[\w ]+), not [\w ]+\.) Turn it into a scenario with: distviz import ")
_HINTS = {
    "upstream": "Pass upstream=NAME.",
    "mapping.time_unit": """Pass mapping={"time_unit": "dmy"} if the day comes first, or "mdy" if the month does.""",
    "mapping.duration_factor": """Pass mapping={"duration_factor": 0.001} for milliseconds, or 1 for seconds.""",
    "mapping.pattern": """If it is a log, pass its line format: mapping={"pattern": "..."}.""",
}


class DistvizError(ValueError):
    """An invalid argument, scenario or file. `field` is the dotted path of the invalid part, or "" if there is none."""

    def __init__(self, message: str, field: str = "") -> None:
        super().__init__(message)
        self.field = field


class InvariantViolation(AssertionError):
    """Raised by `assert_ok`. Its message is the full report."""


@contextmanager
def user_errors() -> Iterator[None]:
    """Convert validation errors to DistvizError. OSError and exceptions from a custom system's code pass through."""
    try:
        yield
    except Mistake as error:
        raise DistvizError(f"{_for_python(error.sentence)} {_HINTS.get(error.field, '')}".strip(), error.field) from None
    except InputError as error:
        raise DistvizError(_for_python(str(error))) from None


def _for_python(message: str) -> str:
    """The command line and the browser share these checks, so their messages name flags and uploads."""
    message = re.sub(r"(?<=for example with )warm_up_s=(\S+)\.$", r'options={"warm_up_s": \1}.', message)
    if found := _IMPORT_HINT.search(message):
        reader = "read_traces" if found["noun"] == "a trace export" else "read_compose"
        return f"{message[: found.end('kinds')]} Turn it into a scenario with distviz.{reader}(), and pass that."
    if " is neither built in nor loaded: " in message:
        message += " If it is a custom system, load its folder with load_systems()."
    return _FLAG.sub(lambda found: _ARGUMENTS[found[1]], message).replace(". Upload ", ". Use ")
