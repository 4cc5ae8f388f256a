"""The entry module that compiles source files to bytecode. It runs in Pyodide, and can import only the standard library."""

import json
import marshal
from collections.abc import Callable
from importlib.util import MAGIC_NUMBER

_UNCHECKED_HASH = (1).to_bytes(4, "little") + bytes(8)  # PEP 552: valid whatever the source file's time is
_post: list[Callable[[str, bytes], None]] = []


def connect(post: Callable[[str, bytes], None]) -> None:
    """Send the results to `post`."""
    _post[:] = [post]


def receive(text: str) -> None:
    """Compile a list of [path, source, optimisation level], and post each path with its .pyc file."""
    for path, source, level in json.loads(text):
        code = compile(source, path, "exec", dont_inherit=True, optimize=level)
        _post[0](path, MAGIC_NUMBER + _UNCHECKED_HASH + marshal.dumps(code))


def step() -> bool:
    """No work remains after `receive`."""
    return False
