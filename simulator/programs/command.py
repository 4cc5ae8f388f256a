"""The command that starts a node, as the user gave it on the command line."""

import os
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from simulator.inputs.errors import InputError
from simulator.programs.local_files import NO_FILES, LocalFiles, choose_local_files

DEFAULT_MEMORY_MB = 2048
MAX_NAME = 100
WASM_MAGIC = b"\0asm"


class ProgramError(InputError):
    """A test cannot be run. The message is for the user."""


@dataclass(frozen=True)
class Command:
    """`name` is for display, and has no directory in it. `memory_mb` limits each node with its child processes.

    shares_directory: the nodes run in the user's directory instead of their own.
    """

    argv: tuple[str, ...]
    name: str
    memory_mb: int = DEFAULT_MEMORY_MB
    shares_directory: bool = False
    module: str = ""
    """The SHA-256 of a WebAssembly module, which runs instead of a process; see wasi/."""
    files: LocalFiles = NO_FILES
    """What each node's own directory starts with."""


def is_module(program: str) -> bool:
    """Whether `program` is a WebAssembly file."""
    path = os.path.expanduser(program)
    if not (os.path.isfile(path) and os.access(path, os.R_OK)):
        return False
    with open(path, "rb") as file:
        return file.read(len(WASM_MAGIC)) == WASM_MAGIC


def display_name(path: str) -> str:
    """The `name` of a command."""
    return display_path(os.path.basename(path))


def display_path(path: str) -> str:
    """A path that is safe to print and to store."""
    return "".join(character if character.isprintable() else "?" for character in path)[:MAX_NAME]


def find_command(program: str, arguments: Sequence[str] = (), memory_mb: int = DEFAULT_MEMORY_MB, copies_files: bool = True) -> Command:
    """The command for a file or, if there is none of that name, a program on the PATH. No shell is involved."""
    path = Path(os.path.expanduser(program))
    on_path = None if os.path.exists(path) or os.sep in program else shutil.which(program)
    if not on_path:
        _check(program, path)
    script = next((word for word in arguments if on_path and os.path.isfile(word)), program)  # as in --bin python3 node.py
    name = display_name(script)
    return Command(
        (on_path or os.path.abspath(path), *arguments), name, memory_mb, files=choose_local_files() if copies_files else NO_FILES
    )


def _check(program: str, path: Path) -> None:
    if not os.path.exists(path):
        first, _space, rest = program.partition(" ")
        hint = f" Pass a program's arguments separately: --bin {first} -- {rest}" if rest and shutil.which(first) else ""
        raise ProgramError(f"--bin: {program} does not exist.{hint}")
    if any(path.glob("*.go")) if path.is_dir() else path.suffix == ".go" and not os.access(path, os.X_OK):
        raise ProgramError(f"--bin: {program} is Go source code. Compile it first, or use --go {program}")
    if path.is_dir():
        raise ProgramError(f"--bin: {program} is a folder. Name the executable file.")
    if not os.access(path, os.X_OK):
        raise ProgramError(f"--bin: {program} is not executable. Compile it first, or run chmod +x on it if it is a script.")
    if path.is_file() and os.access(path, os.R_OK):
        with path.open("rb") as file:
            _check_first_line(program, file.readline(500))


def _check_first_line(program: str, line: bytes) -> None:
    if not line.startswith(b"#!"):
        return
    if line.endswith(b"\r\n"):
        raise ProgramError(f"--bin: {program} has Windows line endings, so its #! line names no interpreter. Save it with LF line endings.")
    interpreter = os.fsdecode(next(iter(line[2:].split()), b""))
    if not os.path.exists(interpreter):
        raise ProgramError(f"--bin: the #! line of {program} names {interpreter or 'nothing'}, which does not exist.")
