"""The part of a traceback that is in a folder of custom systems."""

from traceback import extract_tb, format_list

from simulator.custom_systems import folder
from simulator.custom_systems.files import is_inside


def custom_traceback(error: BaseException) -> list[str]:
    """A sentence with the file and line, then the custom code's frames. Empty if custom code did not cause `error`."""
    sentence, loaded = folder.custom_error_message(error), folder.current()
    if sentence is None:
        return []
    frames = [frame for frame in extract_tb(error.__traceback__) if loaded and is_inside(frame.filename, loaded.path)]
    return [str(sentence), *"".join(format_list(frames)).splitlines()]
