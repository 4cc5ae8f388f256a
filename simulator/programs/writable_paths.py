"""Decides where a node may write outside its own directories: to what its arguments name, and to the system's scratch folders."""

import glob
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from simulator.programs import landlock
from simulator.programs.command import Command
from simulator.programs.relocation import is_script, originals_in

SYSTEM_FOLDERS = ("/dev", "/proc", "/tmp", "/var/tmp")


def list_writable(command: Command) -> tuple[str, ...]:
    """The files and folders that all nodes may change."""
    return tuple(map(str, [*_list_scratch_folders(command), *_list_named(command)]))


@contextmanager
def reserve_new_paths(command: Command) -> Iterator[None]:
    """Create the writable paths that do not exist yet, and afterwards remove those that are still empty.

    Landlock grants rights only to what exists. The right to create a file would extend to all others in its folder.
    """
    with ExitStack() as reserved:
        if landlock.is_available() and not (command.shares_directory or command.module):
            with suppress(OSError):
                _find_cache_folder().mkdir(mode=0o700)
            scratch = _list_scratch_folders(command)
            for path in _list_named(command):
                if not any(map(path.is_relative_to, scratch)) and _create(path):
                    reserved.callback(_remove_if_empty, path)
        yield


def _list_scratch_folders(command: Command) -> list[Path]:
    """One that holds the user's work is left out whole, because Landlock cannot exempt a part of a folder."""
    program, *arguments = command.argv
    code = [program, *filter(is_script, arguments)]
    work = [os.curdir, os.path.expanduser("~"), *code, *map(os.path.dirname, code)]  # a link is in another folder than its target
    places = [Path(os.path.realpath(path)) for path in work]
    folders = [Path(os.path.realpath(folder)) for folder in (*SYSTEM_FOLDERS, _find_cache_folder())]
    free = [folder for folder in folders if not any(place.is_relative_to(folder) for place in places)]
    return [*free, Path(os.devnull)]  # /dev itself is left out for a project in /dev/shm


def _find_cache_folder() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"))


def _list_named(command: Command) -> list[Path]:
    """The root is no file of the user's choice, as in --prefix=/."""
    paths = [path for word in command.argv[1:] for path in originals_in(word, command.files) if not is_script(path)]
    return [path for path in map(Path, map(os.path.realpath, paths)) if path != path.parent]


def _create(path: Path) -> bool:
    """False if it exists, cannot be created, or is hardly meant as a file, like the route /api or the class path lib/*."""
    if len(path.parents) == 1 or glob.escape(path.name) != path.name:
        return False
    try:
        if path.suffix:
            path.touch(exist_ok=False)
        else:
            path.mkdir()
    except OSError:
        return False
    return True


def _remove_if_empty(path: Path) -> None:
    with suppress(OSError):
        if path.is_dir():
            path.rmdir()
        elif path.stat().st_size == 0:
            path.unlink()
