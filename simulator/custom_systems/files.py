"""File discovery and content hashes for the folder of custom systems."""

import ast
from hashlib import sha256
from pathlib import Path

CODE_DIGITS = 6
MAX_BYTES = 1_000_000
"""The number of bytes hashed per file. Hand-written source is smaller."""


def modules(folder: Path) -> dict[str, Path]:
    """The file of each module by name: `ring.py` or `ring/__init__.py`. Names that start with _ or . are skipped."""
    found = [file for file in sorted(folder.glob("*.py")) if _is_public(file)]
    found += [file for file in sorted(folder.glob("*/__init__.py")) if _is_public(file.parent)]
    return {name_of(file): file for file in found}


def is_inside(path: str, folder: Path) -> bool:
    """Whether `path`, a file name as it appears in a code object, is `folder` or is inside it."""
    return f"{path}/".startswith(f"{folder}/")


def name_of(file: Path) -> str:
    """The name of the module in `file`."""
    return file.parent.name if file.name == "__init__.py" else file.stem


def scenarios(folder: Path) -> list[Path]:
    """The scenario files: next to the modules, or in a `scenarios` subfolder of the folder or of a package."""
    patterns = ("*.json", "scenarios/*.json", "*/scenarios/*.json")
    return [file for pattern in patterns for file in sorted(folder.glob(pattern)) if _is_public(file)]


def parts(file: Path) -> list[Path]:
    """All source files of a module or package."""
    return sorted(file.parent.rglob("*.py")) if file.name == "__init__.py" else [file]


def stamp(folder: Path) -> str:
    """A hash that changes whenever a module or scenario is added, changed or removed."""
    return _digest(folder, [*_sources(folder), *scenarios(folder)])


def mentions(folder: Path, text: bytes) -> bool:
    """Whether `text` occurs in the source of any module."""
    return any(text in _content(file) for file in _sources(folder))


def code(folder: Path, name: str) -> str:
    """A short hash of a module's source, including the modules of the folder that it imports transitively."""
    known = {name_of(file): file for file in sorted([*folder.glob("*.py"), *folder.glob("*/__init__.py")])}
    used = [name]
    for module in used:  # the list grows during iteration
        used += [other for part in parts(known[module]) for other in _imported(part) if other in known and other not in used]
    return _digest(folder, [part for dependency in sorted(set(used)) for part in parts(known[dependency])])[:CODE_DIGITS]


def _sources(folder: Path) -> list[Path]:
    return [*sorted(folder.glob("_*.py")), *(part for file in modules(folder).values() for part in parts(file))]


def _content(file: Path) -> bytes:
    try:
        with file.open("rb") as content:
            return content.read(MAX_BYTES)
    except OSError:  # an editor may be replacing the file
        return b""


def _is_public(path: Path) -> bool:
    return path.name[0] not in "_."


def imported_modules(nodes: list[ast.AST]) -> list[str]:
    """The top-level modules that these syntax nodes import, ignoring relative imports."""
    plain = [alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names]
    named = [node.module for node in nodes if isinstance(node, ast.ImportFrom) and node.module and not node.level]
    return list(dict.fromkeys(name.partition(".")[0] for name in (*plain, *named)))


def _imported(file: Path) -> list[str]:
    try:
        return imported_modules(list(ast.walk(ast.parse(file.read_bytes()))))
    except (SyntaxError, ValueError, OSError):
        return []


def _digest(folder: Path, files: list[Path]) -> str:
    found = sha256()
    for file in files:
        text = _content(file)
        found.update(f"{file.relative_to(folder)} {len(text)}\n".encode() + text)
    return found.hexdigest()
