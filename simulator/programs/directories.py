"""Gives each node a working directory that is new in each run and survives the node's kills."""

import os
import re
import shutil
import tempfile
from contextlib import suppress
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

from simulator.programs.command import Command
from simulator.programs.local_files import FileUse, LocalCopies
from simulator.programs.process_groups import scratch_directory

VARIABLE = "DISTVIZ_NODE_DIR"
KEPT = "node-files"
SEARCH_PATHS = ("PATH", "PYTHONPATH", "CLASSPATH", "NODE_PATH", "RUBYLIB", "PERL5LIB", "LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH")
MAX_SCRIPT = 8000
_SEPARATORS = re.compile(r"([=:,]|^@)")
_MISSING_FILE = re.compile(r"no such file|not ?found|cannot find|can't open|no module named", re.IGNORECASE)


class Launch(NamedTuple):
    """How to start a node's process. `environment` has only what changes."""

    argv: tuple[str, ...]
    cwd: str | None
    environment: dict[str, str]


class NodeDirectories:
    """The directories of one run. `use` is known once they are removed."""

    def __init__(self, command: Command) -> None:
        self._command = command
        self._root: Path | None = None
        self._copies: dict[str, LocalCopies] = {}
        self.use = FileUse()

    def path(self, node: str) -> Path:
        """The node's directory, which is created on first use."""
        self._root = self._root or Path(tempfile.mkdtemp(dir=scratch_directory()))
        (self._root / node).mkdir(exist_ok=True)
        return self._root / node

    def launch(self, node: str) -> Launch:
        """The command, in a form whose relative paths still lead to the user's files."""
        directory, (program, *arguments) = self.path(node), self._command.argv
        if self._command.shares_directory:
            _detach_output_links()
            self._add_local_files(node)
            return Launch(self._command.argv, None, {VARIABLE: str(directory)})
        for name in _named_by_script(program):
            _link(name, directory)
        argv = (os.path.abspath(program) if os.sep in program else program, *(_argument(word, directory) for word in arguments))
        self._add_local_files(node)
        return Launch(argv, str(directory), _search_paths(argv) | dict.fromkeys((VARIABLE, "PWD"), str(directory)))

    def remove(self, kept: Path | None = None) -> None:
        """Delete them all. What the nodes wrote is saved in `kept`, where it replaces the files of an earlier attempt."""
        if self._root is None:
            return
        if kept:
            shutil.rmtree(kept, ignore_errors=True)
        while self._copies:
            node, copies = self._copies.popitem()
            directory = self.path(node)
            with suppress(PermissionError):  # the node has made its directory read-only
                copies.withdraw(self.use)
            if kept and os.listdir(directory):
                kept.mkdir(exist_ok=True)
                shutil.move(directory, kept / node, copy_function=_copy_regular_file)
        shutil.rmtree(self._root, ignore_errors=True)
        self._root = None

    def _add_local_files(self, node: str) -> None:
        if node not in self._copies:
            directory = self.path(node)
            self._copies[node] = LocalCopies(self._command.local_files or (), directory, directory.parent / ".copies" / node)


def paths_in(argument: str) -> list[str]:
    """The paths that an argument may hold."""
    return [argument, *_SEPARATORS.split(argument)]


def names_in(argument: str) -> list[str]:
    """The entries of the working directory that an argument may name."""
    return [_first_name(path) for path in paths_in(argument)]


def is_output_link(name: str) -> bool:
    """Whether `name` leads to what the nodes of an earlier test wrote; see output_files.py."""
    return os.path.islink(name) and Path(os.readlink(name)).parent.parent.name == KEPT


def misses_a_local_file(stderr: str) -> bool:
    """Whether a node's log reports as missing a relative path that exists, or whose folder does, in the user's directory."""
    words = (word for line in stderr.splitlines() if _MISSING_FILE.search(line) for word in re.findall(r"[\w./-]*\w", line))
    paths = (os.path.normpath(word) for word in words if not os.path.isabs(word))
    return any(os.path.exists(path) or os.path.exists(f"{path}.py") or os.path.isdir(os.path.dirname(path)) for path in paths)


def _detach_output_links() -> None:
    """Replace them by copies. Nodes in the user's directory would otherwise overwrite what an earlier test has saved."""
    for link in Path().glob("*"):
        if is_output_link(link.name):
            saved = link.resolve()
            link.unlink()
            if saved.is_dir():
                shutil.copytree(saved, link)
            elif saved.exists():
                shutil.copy2(saved, link)


def _copy_regular_file(source: str, target: str) -> None:
    """A socket or a pipe has no content, and cannot be copied to another file system."""
    if os.path.isfile(source):
        shutil.copy2(source, target)


def _first_name(path: str) -> str:
    return path.removeprefix("./").partition("/")[0] or path


def _argument(word: str, directory: Path) -> str:
    """An argument may also hold paths, as in --config=a.json or the class path build:lib/*."""
    return "".join(_relocated(part, directory) for part in ([word] if os.path.exists(word) else _SEPARATORS.split(word)))


def _relocated(word: str, directory: Path) -> str:
    first = _first_name(word)
    if os.path.isabs(word) or not os.path.exists(first) or is_output_link(first):
        return word
    if "/" in word or "." in word:
        return os.path.join(os.getcwd(), word)
    _link(word, directory)  # a bare word may be a subcommand that only shares its name with a file, so it must not change
    return word


def _named_by_script(program: str) -> list[str]:
    """The files and folders of the user's directory that a shell script passes to the command on its last line."""
    with suppress(OSError), open(program, encoding="utf-8", errors="replace") as file:
        first, _newline, rest = file.read(MAX_SCRIPT).strip().partition("\n")
        words = re.findall(r"(?<![^\s\"'=:])(?:\./)?(\w[\w.-]*)", rest.rpartition("\n")[2]) if re.match(r"#!.*sh\b", first) else []
        return [word for word in words if os.path.exists(word) and not is_output_link(word)]
    return []


def _link(name: str, directory: Path) -> None:
    with suppress(FileExistsError):
        (directory / name).symlink_to(os.path.abspath(name))


def _search_paths(argv: tuple[str, ...]) -> dict[str, str]:
    """With absolute entries. Java, and Python with -m or -c, search the working directory without being told to."""
    paths = {name: os.environ[name].split(os.pathsep) for name in SEARCH_PATHS if os.environ.get(name)}
    paths.setdefault("CLASSPATH", ["."])
    is_python = os.path.basename(argv[0]).startswith(("python", "pypy"))
    if is_python and {"-m", "-c"} & set(argv):
        paths.setdefault("PYTHONPATH", []).insert(0, ".")
    variables = {name: os.pathsep.join(map(os.path.abspath, entries)) for name, entries in paths.items()}
    own_options = takewhile(lambda word: word.startswith("-"), argv[1:])
    if is_python and {"-m", "-c"} & set(own_options):
        variables["PYTHONSAFEPATH"] = "1"  # or its imports would count as the node listing its directory
    return variables
