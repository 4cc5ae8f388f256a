"""The part of a traceback that is in a folder of custom systems."""

from traceback import extract_tb, format_list

from simulator.custom_systems import folder
from simulator.custom_systems.files import is_inside
from simulator.engine.custom.node_warnings import NodeError
from simulator.terminal.command import FAILED, INVALID_INPUT


def custom_traceback(error: BaseException) -> list[str]:
    """A sentence with the file and line, then the custom code's frames. Empty if custom code did not cause `error`."""
    sentence, loaded = folder.custom_error_message(error), folder.current()
    if sentence is None:
        return []
    frames = [frame for frame in extract_tb(error.__traceback__) if loaded and is_inside(frame.filename, loaded.path)]
    return [str(sentence), *"".join(format_list(frames)).splitlines()]


def choose_exit_code(error: BaseException) -> int:
    """The code that `error` has in a pipe, where no traceback is shortened. A misuse of the node API is invalid input."""
    return INVALID_INPUT if isinstance(error, NodeError) else FAILED
