"""Records the functions, classes and constants that a release offers, and finds those that a caller can no longer use as before.

    .venv/bin/python -m tests.released.signatures tests/released/NAME

Run it at the release. It records the `distviz` package, and the names in the copy's manual and generated skeletons. The records
of 0.1.0 to 0.3.0 have internal names too.
"""

import inspect
import json
import lzma
import os
import re
import sys
from collections.abc import Iterator
from functools import reduce
from importlib import import_module
from inspect import Parameter
from pathlib import Path
from tempfile import TemporaryDirectory

import django

import distviz
from tests.released.release import unpack

FILE = "signatures.json.xz"

Parameters = list[str] | None
"""As in a `def`, such as ["a", "b=", "*", "c="]; a dataclass has its fields. None for a name that is not called."""


def offered(text: str) -> dict[str, Parameters]:
    """The names that `text` imports or lists, and the members that it mentions, as "module:name" or "module:Class.method"."""
    found, words = {}, set(re.findall(r"\w+", text))
    for module, name in sorted(set(_documented(text))):
        found |= {path: parameters for path, parameters in _described(module, name) if re.split("[:.]", path)[-1] in words}
    return found


def python_api() -> dict[str, Parameters]:
    """The names of `import distviz` and the public members of its classes, inherited ones included."""
    return {path: parameters for name in distviz.__all__ for path, parameters in _described("distviz", name)}


def incompatibility(name: str, before: Parameters) -> str | None:
    """Why a use of `name` that was valid with the parameters `before` fails now or means something else; None if none does."""
    module, _, path = name.partition(":")
    try:
        value = reduce(getattr, path.split("."), import_module(module))
    except (ImportError, AttributeError):
        return "it is gone"
    if before is None:
        return None
    try:
        return changed_call(before, inspect.signature(value))
    except (TypeError, ValueError):
        return "it cannot be called"


def changed_call(before: list[str], now: inspect.Signature) -> str | None:
    """Compare the positions of the parameters, and try the longest and the shortest call."""
    names = [word.removesuffix("=") for word in before]
    positional = names[: names.index("*")] if "*" in names else names
    current = [name for name, parameter in now.parameters.items() if parameter.kind <= Parameter.POSITIONAL_OR_KEYWORD]
    if current[: len(positional)] != positional:
        return f"its positional parameters were {positional} and are {current}"
    try:
        now.bind(*positional, **dict.fromkeys(names[len(positional) + 1 :]))
        now.bind(
            *(name for name in positional if name in before), **{name: None for name in names[len(positional) + 1 :] if name in before}
        )
    except TypeError as error:
        return str(error)
    return None


def recorded(folder: Path) -> dict[str, Parameters]:
    """The signatures in the small copy of a release."""
    return json.loads(lzma.decompress((folder / FILE).read_bytes()))


def _documented(text: str) -> Iterator[tuple[str, str]]:
    """(module, name) in import statements, in the table of names to import, and in prose."""
    for module, names in re.findall(r"^from (simulator\.[\w.]+) import ([\w, ]+)", text, re.MULTILINE):
        yield from ((module, name.strip()) for name in names.split(","))
    for line in text.splitlines():
        for module in re.findall(r"`(simulator\.[\w.]+|distviz\.asgi|distviz\.celery)`", line):
            yield from ((module, name) for name in re.findall(r"`(\w+)`", line) if hasattr(import_module(module), name))


def _described(module: str, name: str) -> Iterator[tuple[str, Parameters]]:
    value = getattr(import_module(module), name)
    members = inspect.getmembers(value) if inspect.isclass(value) else []
    for path, inner in [(name, value), *((f"{name}.{member}", inner) for member, inner in members if member[0] != "_")]:
        is_called = inspect.isfunction(inner) or inspect.ismethod(inner)
        yield f"{module}:{path}", _words(inspect.signature(inner)) if is_called else None


def _words(signature: inspect.Signature) -> list[str]:
    def of_kind(*kinds) -> list[str]:
        return [one.name + "=" * (one.default is not one.empty) for one in signature.parameters.values() if one.kind in kinds]

    keywords = of_kind(Parameter.KEYWORD_ONLY)
    return of_kind(Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD) + ["*"] * bool(keywords) + keywords


def main(folder: Path) -> None:
    """Write the signatures of the current code into its small copy."""
    os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"
    django.setup()
    with TemporaryDirectory() as scratch:
        copy = unpack(folder, Path(scratch)).folder
        text = "\n".join(file.read_text(encoding="utf-8") for file in [*copy.glob("manual/**/*.md"), *copy.glob("extensions/*.py")])
    kept = {name: parameters for name, parameters in (offered(text) | python_api()).items() if not incompatibility(name, parameters)}
    (folder / FILE).write_bytes(lzma.compress(json.dumps(kept, separators=(",", ":")).encode()))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
