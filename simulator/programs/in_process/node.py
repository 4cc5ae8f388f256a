"""One life of a node, from its start to its crash, without a process.

It has its own main module, adapter, `random`, `logging`, standard streams and working directory. The nodes share other modules.
"""

import io
import linecache
import os
import random
import sys
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache, cached_property
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType
from typing import NamedTuple, NoReturn, Protocol, cast

from simulator.programs.directories import VARIABLE
from simulator.scenarios import exercises

ADAPTER = "distviz_node"
OWN_MODULES = ("__main__", ADAPTER, "random", "logging", "logging.config", "logging.handlers")
"""A handler of `logging` keeps the stream of the node that made it, so each node imports that package for itself."""
NEEDS_ADAPTER = "In the browser, a program must create a distviz_node.Node and end with node.run()."


class SourceError(NamedTuple):
    """An uncaught exception, and the innermost line of the program that led to it."""

    line: int
    message: str


@dataclass
class Program:
    """A program's text. Its nodes set `error` to their first one, and `printed` if they write to standard output."""

    name: str
    source: str
    error: SourceError | None = None
    printed: bool = False

    @cached_property
    def code(self) -> CodeType:
        """Raises SyntaxError."""
        return _compiled(self.source, self.name)


class PythonNode:
    """`log` gets what the program writes to either stream. `status` is its exit status once it has ended."""

    def __init__(self, program: Program, directory: str, log: Callable[[str], None]) -> None:
        self._program, self._directory, self._log = program, directory, log
        self._modules = {name: ModuleType(name) for name in ("random", ADAPTER, "__main__")}
        self._system = {"stdin": _Stream(log), "stdout": _Stream(self._print), "stderr": _Stream(log), "argv": [program.name]}
        self._adapter: _Adapter | None = None
        self.status: int | None = None

    def step(self, line: bytes) -> bytes:
        """The adapter's output for one line of input. The first input starts the program."""
        with self._as_current():
            try:
                adapter = self._adapter = self._adapter or self._load()
                adapter._receive(line)
                written = "".join(adapter._output).encode()
                adapter._output.clear()
                return written
            except SystemExit as ending:
                self.status = (ending.code or 0) % 256 if isinstance(ending.code, int | None) else 1
                self._log("" if isinstance(ending.code, int | None) else f"{ending.code}\n")
            except BaseException as error:
                self.status = 1
                self._report(error)
        return b""

    def _load(self) -> "_Adapter":
        for name, code in _libraries().items():
            exec(code, vars(self._modules[name]))
        self._modules[ADAPTER].Node.run = _serve
        main = self._modules["__main__"]
        main.__file__ = self._program.name
        try:
            exec(self._program.code, vars(main))
        except _Serving as serving:
            return serving.adapter
        self._log(f"{NEEDS_ADAPTER}\n")
        raise SystemExit

    @contextmanager
    def _as_current(self) -> Iterator[None]:
        """The host restores the directory and the environment, when the test ends."""
        if os.environ.get(VARIABLE) != self._directory:
            os.chdir(self._directory)
            os.environ[VARIABLE] = self._directory
        system = {name: getattr(sys, name) for name in self._system}
        modules = _take_modules()
        vars(sys).update(self._system)
        sys.modules.update(self._modules)
        try:
            yield
        finally:
            vars(sys).update(system)
            self._modules = _take_modules()
            sys.modules.update(modules)

    def _print(self, text: str) -> None:
        self._program.printed = True
        self._log(text)

    def _report(self, error: BaseException) -> None:
        """The traceback begins in the program: the frames of the host and the adapter before it would only distract."""
        name, described = self._program.name, traceback.TracebackException.from_exception(error)
        own = [index for index, frame in enumerate(described.stack) if frame.filename == name]
        line = described.stack[own[-1]].lineno if own else None
        if isinstance(error, SyntaxError) and error.filename == name:
            line = error.lineno
        frames = described.stack[own[0] :] if own else [frame for frame in described.stack if frame.filename == f"{ADAPTER}.py"]
        described.stack[:] = [frame for frame in frames if frame.filename != _serve.__code__.co_filename]
        self._log("".join(described.format()))
        if line and not self._program.error:
            self._program.error = SourceError(line, [*described.format_exception_only()][-1].strip()[:400])


class _Adapter(Protocol):
    """What `run` uses of the kit's Node."""

    _output: list[str]

    def _receive(self, line: bytes) -> None: ...


class _Serving(BaseException):
    """Leaves the program at `node.run()`, where a process would wait for input."""

    def __init__(self, adapter: _Adapter) -> None:
        super().__init__()
        self.adapter = adapter


class _Stream(io.TextIOBase):
    def __init__(self, write: Callable[[str], None]) -> None:
        self._write = write

    def write(self, text: str) -> int:
        self._write(text)
        return len(text)

    def read(self, size: int | None = -1) -> NoReturn:
        raise OSError(f"Standard input cannot be read. {NEEDS_ADAPTER}")

    readline = read


def _take_modules() -> dict[str, ModuleType]:
    return {name: sys.modules.pop(name) for name in OWN_MODULES if name in sys.modules}


def _serve(adapter: _Adapter) -> NoReturn:
    raise _Serving(adapter)


@cache
def _libraries() -> dict[str, CodeType]:
    """The modules of which each node has its own copy."""
    adapter = Path(exercises.__file__).parent / "kit" / "python" / f"{ADAPTER}.py"
    generator = cast(SourceFileLoader, random.__spec__.loader).get_code("random")
    assert generator
    return {"random": generator, ADAPTER: _compiled(adapter.read_text(encoding="utf-8"), adapter.name)}


def _compiled(source: str, name: str) -> CodeType:
    linecache.cache[name] = (len(source), None, [f"{line}\n" for line in source.split("\n")], name)  # for tracebacks
    return compile(source, name, "exec", dont_inherit=True, optimize=0)
