"""Records the public functions, classes and constants of a release, and finds those that a caller can no longer use as before.

    .venv/bin/python -m tests.released.signatures CHECKOUT tests/released/NAME

Only what the current code still offers is recorded, which is everything if it is run at the release.
"""

import ast
import inspect
import json
import lzma
import os
import sys
from collections.abc import Iterator
from functools import reduce
from importlib import import_module
from inspect import Parameter
from pathlib import Path

import django

import distviz

FILE = "signatures.json.xz"
INTERNAL = {"kernel", "oracle", "migrations", "layout"}
"""Migrations and the internals of the compiled kernels, which no program calls."""

Parameters = list[str] | None
"""As in a `def`, such as ["a", "b=", "*", "c="]; a dataclass has its fields. None for a name that is not called."""


def offered(checkout: Path) -> dict[str, Parameters]:
    """The public names of the source in `checkout`, as "module:name" or "module:Class.method"."""
    found = {}
    for file in sorted((checkout / "simulator").rglob("*.py")):
        parts = file.relative_to(checkout).with_suffix("").parts
        if INTERNAL.isdisjoint(parts) or parts[1] in ("importers", "scenarios"):
            module = ".".join(parts).removesuffix(".__init__")
            found |= {
                f"{module}:{name}": parameters
                for name, parameters in _defined(ast.parse(file.read_bytes()).body)
                if not (file.stem == "__init__" and file.with_name(f"{name}.py").exists())
            }  # importing that module rebinds the name
    return found


def python_api() -> dict[str, Parameters]:
    """The names of `import distviz` and the public members of its classes, inherited ones included."""
    found = {}
    for name in distviz.__all__:
        value = getattr(distviz, name)
        members = {f"{name}.{member}": inner for member, inner in inspect.getmembers(value) if member[0] != "_"}
        for path, inner in ({name: value} | (members if inspect.isclass(value) else {})).items():
            found[f"distviz:{path}"] = _words(inspect.signature(inner)) if inspect.isfunction(inner) or inspect.ismethod(inner) else None
    return found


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


def _defined(body: list[ast.stmt], prefix: str = "") -> Iterator[tuple[str, Parameters]]:
    for node in body:
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and (node.name[0] != "_" or node.name == "__init__"):
            is_plain = not any(word in ast.unparse(line) for line in node.decorator_list for word in ("property", "setter", "classmethod"))
            yield prefix + node.name, _parameters(node.args) if is_plain else None
        elif isinstance(node, ast.ClassDef) and node.name[0] != "_" and not prefix:
            yield node.name, _fields(node)
            yield from _defined(node.body, f"{node.name}.")
        elif isinstance(node, ast.Assign | ast.AnnAssign) and not prefix:
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            names = [name.id for target in targets for name in ast.walk(target) if isinstance(name, ast.Name)]
            yield from ((name, None) for name in names if name[0] != "_")


def _parameters(arguments: ast.arguments) -> list[str]:
    positional = [*arguments.posonlyargs, *arguments.args]
    required = len(positional) - len(arguments.defaults)
    keywords = [one.arg + "=" * (default is not None) for one, default in zip(arguments.kwonlyargs, arguments.kw_defaults, strict=True)]
    return [one.arg + "=" * (index >= required) for index, one in enumerate(positional)] + ["*"] * bool(keywords) + keywords


def _words(signature: inspect.Signature) -> list[str]:
    def of_kind(*kinds) -> list[str]:
        return [one.name + "=" * (one.default is not one.empty) for one in signature.parameters.values() if one.kind in kinds]

    keywords = of_kind(Parameter.KEYWORD_ONLY)
    return of_kind(Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD) + ["*"] * bool(keywords) + keywords


def _fields(node: ast.ClassDef) -> Parameters:
    bases = list(map(ast.unparse, node.bases))
    if bases != ["NamedTuple"] and (bases or not any(ast.unparse(line).startswith("dataclass") for line in node.decorator_list)):
        return None
    return [
        ast.unparse(field.target) + "=" * (field.value is not None)
        for field in node.body
        if isinstance(field, ast.AnnAssign) and "init=False" not in ast.unparse(field) and "ClassVar" not in ast.unparse(field)
    ]


def main(checkout: Path, folder: Path) -> None:
    """Write the signatures of the release in `checkout` into its small copy."""
    os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"
    django.setup()
    kept = {name: parameters for name, parameters in (offered(checkout) | python_api()).items() if not incompatibility(name, parameters)}
    (folder / FILE).write_bytes(lzma.compress(json.dumps(kept, separators=(",", ":")).encode()))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
