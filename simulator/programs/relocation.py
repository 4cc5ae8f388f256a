"""Adapts the paths of a command to a node's directory. One that the node's copy includes leads there, and any other to the original."""

import os
import re
from pathlib import Path

from simulator.programs.local_files import LocalFiles, is_output_link

SEARCH_PATHS = ("PATH", "PYTHONPATH", "CLASSPATH", "NODE_PATH", "RUBYLIB", "PERL5LIB", "LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH")
SCRIPT_SUFFIXES = (
    *(".py", ".pyz", ".js", ".mjs", ".cjs", ".ts", ".rb", ".pl", ".php", ".lua", ".sh"),
    *(".go", ".jar", ".java", ".kts", ".scala", ".clj", ".dll", ".exs", ".hs", ".ml", ".jl"),
)
_SEPARATORS = re.compile(r"([=:,]|^@)")


def is_script(word: str) -> bool:
    """Whether an argument is code for an interpreter, and so part of the program."""
    if word.endswith(SCRIPT_SUFFIXES):
        return True
    if not (os.path.isfile(word) and os.access(word, os.R_OK)):
        return False
    with open(word, "rb") as file:
        return file.read(2) == b"#!"


def relocate_command(argv: tuple[str, ...], files: LocalFiles, directory: Path) -> tuple[str, ...]:
    """A script is treated like the program, however its path is spelled."""
    program, *arguments = argv
    relocated = [relocate_program(program, files, directory)]
    for word in arguments:
        if os.path.isfile(word) and is_script(word):
            relocated.append(relocate_program(os.path.join(os.curdir, word), files, directory))
        else:
            relocated.append(relocate_argument(word, files))
    return tuple(relocated)


def relocate_program(program: str, files: LocalFiles, directory: Path) -> str:
    """The node runs its own copy, so that paths built from the program's location stay in `directory` too."""
    if os.sep not in program:
        return program
    folder, name = os.path.split(program)
    path, target = os.path.relpath(os.path.join(os.path.realpath(folder), name)), os.path.relpath(os.path.realpath(program))
    if not files.includes(target):  # such as the interpreter of a virtual environment
        return os.path.abspath(program)
    return str(directory / (path if files.includes(path) else target))


def relocate_argument(word: str, files: LocalFiles) -> str:
    """An argument may also hold paths, as in --config=a.json or the class path build:lib/*."""
    return "".join(_relocate_parts(word, files))


def originals_in(word: str, files: LocalFiles) -> list[str]:
    """The paths in an argument that lead out of the node's directory."""
    return [path for path in map(os.path.expanduser, _relocate_parts(word, files)) if os.path.isabs(path)]


def relocate_search_paths(argv: tuple[str, ...], files: LocalFiles) -> dict[str, str]:
    """The variables that list folders of code. Java, and Python with -m or -c, search the working directory without being told to."""
    paths = {name: os.environ[name].split(os.pathsep) for name in SEARCH_PATHS if os.environ.get(name)}
    paths.setdefault("CLASSPATH", [os.curdir])
    if os.path.basename(argv[0]).startswith(("python", "pypy")) and {"-m", "-c"} & set(argv):
        paths.setdefault("PYTHONPATH", []).insert(0, os.curdir)
    return {
        name: os.pathsep.join(entry if files.includes(entry) else os.path.abspath(entry) for entry in entries)
        for name, entries in paths.items()
    }


def paths_in(argument: str) -> list[str]:
    """The paths that an argument may hold."""
    return [argument, *_SEPARATORS.split(argument)]


def names_in(argument: str) -> list[str]:
    """The entries of the working directory that an argument may name."""
    return [_first_name(path) for path in paths_in(argument)]


def _relocate_parts(word: str, files: LocalFiles) -> list[str]:
    parts = [word] if os.path.exists(word) else _SEPARATORS.split(word)
    return [os.path.join(os.getcwd(), part) if _needs_original(part, files) else part for part in parts]


def _needs_original(word: str, files: LocalFiles) -> bool:
    """A bare word may be a subcommand that only shares its name with a file, so it must not change."""
    first = _first_name(word)
    is_relative_path = ("/" in word or "." in word) and not os.path.isabs(word)
    return is_relative_path and os.path.exists(first) and not (files.includes(word) or is_output_link(first))


def _first_name(path: str) -> str:
    return path.removeprefix("./").partition("/")[0] or path
