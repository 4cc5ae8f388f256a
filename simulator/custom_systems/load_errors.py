"""Maps an exception from custom code to a file, a line and a one-sentence message."""

import re
from collections.abc import Iterator
from pathlib import Path
from traceback import walk_tb
from types import FrameType
from typing import NamedTuple

from simulator.custom_systems.files import is_inside, name_of
from simulator.custom_systems.limits import WatchdogTimeout
from simulator.engine.actor import Node
from simulator.engine.clock import text_s
from simulator.engine.custom.node_warnings import NodeError
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

MAX_TEXT_LENGTH = 300
COMPILED = re.compile(r'File "([^"]+)", line (\d+)')
"""The source location in a Numba error message."""


class LoadError(NamedTuple):
    """An error that makes `module` unusable. `file` is relative to the folder, and `text` is the source line."""

    module: str
    file: str
    line: int
    text: str
    message: Phrase

    def sentence(self) -> Phrase:
        """The location and the message as one sentence."""
        facts = {"file": self.file, "line": self.line, "said": self.message, "text": self.text}
        return Phrase(N_("{file}, line {line}: {said} Source line: {text}") if self.text else N_("{file}, line {line}: {said}"), **facts)

    def mistake(self) -> Mistake:
        """The error for a request that needs this module."""
        return Mistake("system", self.sentence(), status=409)


def locate_error(error: BaseException, folder: Path, sources: dict[str, list[str]], module: str = "") -> LoadError | None:
    """Locate `error` in the folder, or return None if no custom code raised it. `sources` has each file's lines as loaded."""
    found = _syntax(error, folder) or _frame(error, folder) or _compiled(error, folder)
    if found is None:
        return None
    path, line, message = found
    return error_at(folder, Path(path), line, message, sources.get(path), module)


def error_at(folder: Path, path: Path, line: int, message: Phrase, source: list[str] | None = None, module: str = "") -> LoadError:
    """An error at a given line. `source` overrides the file's content, which may have changed since it was loaded."""
    lines = source if source is not None else _lines(path)
    text = lines[line - 1].strip()[:MAX_TEXT_LENGTH] if 0 < line <= len(lines) else ""
    return LoadError(module or name_of(path), str(path.relative_to(folder)), line, text, message)


def line_of(path: Path, name: str) -> int:
    """The first line of a Python or JSON file that defines `name`, or 1."""
    definition = re.compile(rf'^\s*(class |def )?"?{re.escape(name)}"?\s*[:(=]')
    return next((number for number, line in enumerate(_lines(path), 1) if definition.match(line)), 1)


def error_message(error: BaseException) -> Phrase:
    """The message of the exception itself, without a location."""
    if isinstance(error, NodeError):
        return Phrase(error.template, **error.values)
    if isinstance(error, WatchdogTimeout):
        return Phrase(N_("Stopped after {seconds} s. Check for an infinite loop."), seconds=f"{error.seconds:g}")
    text = " ".join(str(error).split())[:MAX_TEXT_LENGTH]
    return Phrase("{error}.", error=f"{type(error).__name__}: {text}".rstrip(".: "))


def _lines(path: Path) -> list[str]:
    try:
        return path.read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        return []


def _syntax(error: BaseException, folder: Path) -> tuple[str, int, Phrase] | None:
    if not isinstance(error, SyntaxError) or not is_inside(error.filename or "", folder):
        return None
    return str(error.filename), error.lineno or 1, Phrase("{error}.", error=f"{type(error).__name__}: {error.msg}")


def _frame(error: BaseException, folder: Path) -> tuple[str, int, Phrase] | None:
    """The innermost traceback frame in the folder, with the handler that was running."""
    frames = [(frame, line) for frame, line in walk_tb(error.__traceback__) if is_inside(frame.f_code.co_filename, folder)]
    if not frames:
        return None
    frame, line = frames[-1]
    return frame.f_code.co_filename, line, _in_handler(error, [outer for outer, _line in frames])


def _in_handler(error: BaseException, frames: list[FrameType]) -> Phrase:
    for frame in frames:
        first = frame.f_code.co_varnames[:1]
        node = frame.f_locals.get(first[0]) if first else None
        if isinstance(node, Node) and hasattr(node, "cluster"):
            return Phrase(
                N_("{error} Raised in {handler} on {node} at {time}."),
                error=error_message(error),
                handler=frame.f_code.co_name,
                node=node.id,
                time=text_s(node.cluster.now_ns),
            )
    return error_message(error)


def _compiled(error: BaseException, folder: Path) -> tuple[str, int, Phrase] | None:
    for path, line in COMPILED.findall(str(error)):
        if is_inside(path, folder):
            return path, int(line), error_message(error)
    return None


def distinct_errors(errors: dict[str, LoadError]) -> Iterator[LoadError]:
    """The errors without duplicates. A broken file also breaks every module that imports it."""
    yield from {(problem.file, problem.line): problem for problem in errors.values()}.values()
