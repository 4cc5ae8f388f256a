"""The notes of `distviz maelstrom` on the nodes' copies of the current directory. They name the user's files, so no run stores them."""

import re
from collections.abc import Mapping, Sequence

from simulator.programs.command import Command, display_path
from simulator.programs.local_files import MAX_FILES, MAX_MB

MAX_NAMES = 5
DENIED_WRITE = (
    "A node's log shows a permission error. A node may write only to its own directory, its $TMPDIR and the paths that its arguments name. "
    "Pass the file or its folder as an argument, or use --shared-dir."
)
MISSING_FILE = (
    "A node's log shows a missing file. Each node runs in a directory of its own, so a relative path finds only what was copied there. "
    "Pass the file's path as an argument, or use --shared-dir."
)
_HINTS = {
    DENIED_WRITE: re.compile(
        r"permission ?denied|access ?denied|not permitted|EACCES|cross-device|(readonly|open) database", re.IGNORECASE
    ),
    MISSING_FILE: re.compile(r"no ?such ?file|file ?not ?found|ENOENT", re.IGNORECASE),
}


def describe_left_out(command: Command) -> str:
    """What the copies lack, or "" if they are whole."""
    if not command.files.too_large:
        return ""
    return (
        f"Each node gets a copy of the current directory without {_list_names(command.files.too_large)}, because a copy holds at most "
        f"{MAX_FILES:,} files and {MAX_MB} MB. If the nodes need more, pass an absolute path as an argument, or use --shared-dir."
    )


def suggest_file_cause(command: Command, tails: Mapping[str, str]) -> str:
    """How the nodes' directories may explain a test that did not pass, or "". `tails` has each node's last log lines."""
    if command.shares_directory or command.module:
        return ""
    hints = (hint for hint, error in _HINTS.items() if any(map(error.search, tails.values())))
    return next(hints, "") or _describe_copied(command)


def _describe_copied(command: Command) -> str:
    """State that the nodes only read looks like any other input. "" if they got only the program."""
    names = [name for name in command.files.copied if name != command.name]
    if not names:
        return ""
    return f"The nodes started with copies of your {_list_names(names)}. If one holds state from an earlier run, move it away."


def _list_names(names: Sequence[str]) -> str:
    shown = ", ".join(map(display_path, names[:MAX_NAMES]))
    return f"{shown} and {len(names) - MAX_NAMES:,} more" if len(names) > MAX_NAMES else shown
