"""The notes of `distviz maelstrom` on the nodes' copies of the current directory. They name the user's files, so no run stores them."""

from collections.abc import Sequence

from simulator.programs.command import Command, display_path
from simulator.programs.local_files import MAX_FILES, MAX_MB

MAX_NAMES = 5


def describe_left_out(command: Command) -> str:
    """What the copies lack, or "" if they are whole."""
    if not command.files.too_large:
        return ""
    return (
        f"Each node gets a copy of the current directory without {_list_names(command.files.too_large)}, because a copy holds at most "
        f"{MAX_FILES:,} files and {MAX_MB} MB. If the nodes need more, pass an absolute path as an argument, or use --shared-dir."
    )


def describe_copied(command: Command) -> str:
    """For a test that did not pass: state that the nodes only read looks like any other input. "" if they got only the program."""
    names = [name for name in command.files.copied if name != command.name]
    if not names:
        return ""
    return f"The nodes started with copies of your {_list_names(names)}. If one holds state from an earlier run, move it away."


def _list_names(names: Sequence[str]) -> str:
    shown = ", ".join(map(display_path, names[:MAX_NAMES]))
    return f"{shown} and {len(names) - MAX_NAMES:,} more" if len(names) > MAX_NAMES else shown
