"""The entry module that compiles source files to bytecode. It runs in Pyodide, and can import only the standard library."""

import ast
import json
import marshal
from collections.abc import Callable
from importlib.util import MAGIC_NUMBER

_UNCHECKED_HASH = (1).to_bytes(4, "little") + bytes(8)  # PEP 552: valid whatever the source file's time is
_PLAIN_DECORATORS = {"property", "cached_property", "classmethod", "staticmethod", "abstractmethod", "overload", "cache"}
_post: list[Callable[[str, bytes], None]] = []


def connect(post: Callable[[str, bytes], None]) -> None:
    """Send the results to `post`."""
    _post[:] = [post]


def receive(text: str) -> None:
    """Compile a list of [path, source, optimisation level], and post each path with its .pyc file."""
    for path, source, level in json.loads(text):
        module = source if level else without_function_metadata(_without_docstring(ast.parse(source, path)))
        code = compile(module, path, "exec", dont_inherit=True, optimize=level)
        _post[0](path, MAGIC_NUMBER + _UNCHECKED_HASH + marshal.dumps(code))


def step() -> bool:
    """No work remains after `receive`."""
    return False


def without_function_metadata(module: ast.Module) -> ast.Module:
    """Remove the annotations and docstrings of functions, unless a decorator may read them. Classes keep theirs, for Pydantic.

    Python 3.14 compiles each function's annotations to a further function, which would be downloaded and loaded but never called.
    """
    for node in ast.walk(module):
        if isinstance(node, ast.FunctionDef) and {ast.unparse(decorator) for decorator in node.decorator_list} <= _PLAIN_DECORATORS:
            node.returns = None
            for argument in ast.iter_child_nodes(node.args):
                if isinstance(argument, ast.arg):
                    argument.annotation = None
            if len(node.body) > 1 and ast.get_docstring(node, clean=False):
                del node.body[0]
    return module


def _without_docstring(module: ast.Module) -> ast.Module:
    """No code reads the docstring of a module, so explaining one need not make the download larger."""
    if ast.get_docstring(module, clean=False):
        del module.body[0]
    return module
