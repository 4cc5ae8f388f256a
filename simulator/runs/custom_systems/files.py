"""What lies in a folder of one's own systems, and which code a module is made of."""

import ast
from hashlib import sha256
from pathlib import Path

CODE_DIGITS = 6
BYTES_AT_MOST = 1_000_000
"""Of one file: what is larger was not written by hand."""


def modules(folder: Path) -> dict[str, Path]:
    """The file of each module by its name: `ring.py`, or `ring/__init__.py`. Names with a _ or a . before them are left out."""
    found = [file for file in sorted(folder.glob("*.py")) if _shown(file)]
    found += [file for file in sorted(folder.glob("*/__init__.py")) if _shown(file.parent)]
    return {name_of(file): file for file in found}


def lies_in(path: str, folder: Path) -> bool:
    """Whether `path` is the folder or something in it, as Python names the files of its code."""
    return f"{path}/".startswith(f"{folder}/")


def name_of(file: Path) -> str:
    """What the module in `file` is called."""
    return file.parent.name if file.name == "__init__.py" else file.stem


def scenarios(folder: Path) -> list[Path]:
    """The files of Scenarios: beside the modules, or in a folder `scenarios`, there or in a package."""
    patterns = ("*.json", "scenarios/*.json", "*/scenarios/*.json")
    return [file for pattern in patterns for file in sorted(folder.glob(pattern)) if _shown(file)]


def parts(file: Path) -> list[Path]:
    """All files of a module: of a package those below it, too."""
    return sorted(file.parent.rglob("*.py")) if file.name == "__init__.py" else [file]


def stamp(folder: Path) -> str:
    """Another one whenever a module or a Scenario has changed, come or gone."""
    helpers = [file for file in sorted(folder.glob("_*.py"))]
    files = [*helpers, *(part for file in modules(folder).values() for part in parts(file)), *scenarios(folder)]
    return _digest(folder, files)


def code(folder: Path, name: str) -> str:
    """Some hex digits that stand for the code of a module, with that of all modules of the folder which it imports."""
    known = {name_of(file): file for file in sorted([*folder.glob("*.py"), *folder.glob("*/__init__.py")])}
    used = [name]
    for one in used:  # it grows meanwhile
        used += [other for part in parts(known[one]) for other in _imported(part) if other in known and other not in used]
    return _digest(folder, [part for one in sorted(set(used)) for part in parts(known[one])])[:CODE_DIGITS]


def _shown(path: Path) -> bool:
    return path.name[0] not in "_."


def _imported(file: Path) -> list[str]:
    """The modules that a file names in its imports, without the package that it is in; none where it cannot be parsed."""
    try:
        nodes = list(ast.walk(ast.parse(file.read_bytes())))
    except (SyntaxError, ValueError, OSError):
        return []
    plain = [one.name for node in nodes if isinstance(node, ast.Import) for one in node.names]
    named = [node.module for node in nodes if isinstance(node, ast.ImportFrom) and node.module and not node.level]
    return list(dict.fromkeys(name.partition(".")[0] for name in (*plain, *named)))


def _digest(folder: Path, files: list[Path]) -> str:
    found = sha256()
    for file in files:
        try:
            with file.open("rb") as content:
                text = content.read(BYTES_AT_MOST)
        except OSError:  # an editor is just putting another one in its place
            text = b""
        found.update(f"{file.relative_to(folder)} {len(text)}\n".encode() + text)
    return found.hexdigest()
