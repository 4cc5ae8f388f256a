"""The commands for `--bin node.wasm` and `--go DIR`. With `optimize`, compiling takes seconds longer, which pays in long tests."""

import os
from collections.abc import Callable, Sequence
from pathlib import Path

from simulator.programs.command import Command, display_name
from simulator.programs.wasi.go_build import build


def module_command(program: str, arguments: Sequence[str], memory_mb: int, optimize: bool = False) -> Command:
    """The command for a module's file. Raises ProgramError."""
    return _command("--bin", program, Path.read_bytes, arguments, memory_mb, optimize)


def go_command(package: str, arguments: Sequence[str], memory_mb: int, optimize: bool = False) -> Command:
    """Build a Go program, and return its command. Raises ProgramError."""
    return _command("--go", package, build, arguments, memory_mb, optimize)


def _command(
    flag: str, given: str, content_of: Callable[[Path], bytes], arguments: Sequence[str], memory_mb: int, optimize: bool
) -> Command:
    from simulator.programs.wasi.module import load  # imports wasmtime

    path = Path(os.path.expanduser(given))
    absolute, module = os.path.abspath(path), load(content_of(path), f"{flag}: {given}", optimize)
    return Command((absolute, *arguments), display_name(absolute), memory_mb, module=module)
