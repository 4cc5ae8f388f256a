"""Reads the imports of the browser's modules, as far as the walls need: no parser, one pass over the text."""

import re
from dataclasses import dataclass
from pathlib import Path

from simulator.stage.browser_modules import DYNAMIC_IMPORT, IMPORT, without_comments

SCREENS = (
    "stage", "spacetime", "inspector", "history", "experiment", "hunt", "setup", "authoring", "results", "gallery", "my_work", "home", "player", "recordings", "story",
    "challenge", "course", "lesson", "sharing", "live", "engine", "site", "programs", "stress", "fix", "editor")
FLOORS = {name: number for number, floor in enumerate((
    ("lib",), ("trace",), ("marks",), ("layouts",), ("pictures",), ("controls",), SCREENS, ("systems",), ("main.js",),
)) for name in floor}

SHARED_BY_SYSTEMS = ("consensus",)
"""Folders below systems/ that belong to no single system."""

_COMPUTED_IMPORT = re.compile(r"""(?<![\w.$])import\s*\((?!"[^"\n]+"\))""")
_DOCUMENT = re.compile(r"(?<![\w$.-])document(?![\w$-])")


@dataclass(frozen=True, slots=True)
class Import:
    """One import (or re-export): the file it stands in, its line, what it names, and whether it ends in `;`."""

    file: Path
    line: int
    target: str
    closed: bool

    @property
    def path(self) -> Path:
        """The file it names, beside `file`."""
        return (self.file.parent / self.target).resolve()


def modules(root: Path) -> list[Path]:
    """Every module below `root` (static/distviz), in order."""
    return sorted(root.resolve().rglob("*.js"))


def imports(file: Path) -> list[Import]:
    """The static imports of one module, in order."""
    text = without_comments(file.read_text(encoding="utf-8"))
    return [
        Import(file, text.count("\n", 0, found.start()) + 1, found["target"], found["end"] == ";")
        for found in IMPORT.finditer(text)
    ]


def opened(file: Path) -> list[Import]:
    """The modules that one module loads when they are asked for: each `import("./path.js")`, in order."""
    text = without_comments(file.read_text(encoding="utf-8"))
    return [
        Import(file, text.count("\n", 0, found.start()) + 1, found["target"], closed=True)
        for found in DYNAMIC_IMPORT.finditer(text)
    ]


def loaded(*files: Path) -> list[Path]:
    """Every file that comes with `files`: they themselves, what they import, what that imports, each once."""
    seen: dict[Path, None] = {}
    ahead = [file.resolve() for file in files]
    while ahead:
        file = ahead.pop()
        if file not in seen:
            seen[file] = None
            ahead += [one.path for one in imports(file)]
    return list(seen)


def system_of(file: Path, root: Path) -> str | None:
    """The key of the system to which a module belongs, or None for a shared or vendored module."""
    if not file.is_relative_to(root / "systems"):
        return None
    key = file.relative_to(root / "systems").parts[0].removesuffix(".js")
    return None if key in SHARED_BY_SYSTEMS else key


def breaches(root: Path) -> list[str]:
    """Every breach of the browser's walls below `root` (static/distviz), a sentence each."""
    root = root.resolve()
    found = []
    for file in modules(root):
        found.extend(_breaches_of(file, root))
    found.extend(f"import cycle: {' -> '.join(cycle)}" for cycle in cycles(root))
    return found


def _breaches_of(file, root):
    name = file.relative_to(root)
    text = without_comments(file.read_text(encoding="utf-8"))
    if name.parts[0] not in FLOORS:
        yield f"{name}: {name.parts[0]} is no floor of the browser's house ({', '.join(FLOORS)})"
        return
    if _COMPUTED_IMPORT.search(text) and name.parts[0] != "main.js":
        yield f"{name}: dynamic import() of a computed path: hashed file names need a literal in double quotes"
    if name.parts[0] == "trace" and _DOCUMENT.search(text):
        yield f"{name}: trace/ touches document"
    for one in [*imports(file), *opened(file)]:
        yield from (f"{name}:{one.line}: {wrong}" for wrong in _wrong_with(one, root, name.parts[0]))


def _wrong_with(one, root, floor):
    if not one.closed:
        yield f"the import of {one.target} does not end in ;"
    if not one.target.startswith("."):
        yield f"{one.target} is not a relative path"
    elif not one.path.is_file():
        yield f"{one.target} does not exist"
    elif one.path.is_relative_to(root):
        other = one.path.relative_to(root).parts[0]
        if other in FLOORS and FLOORS[other] > FLOORS[floor]:
            yield f"{floor} imports {other}, which stands above it"
        elif floor == "systems" and system_of(one.path, root) not in (None, system_of(one.file, root)):
            yield f"{one.target} belongs to another system"
    elif one.path.parent != root.parent / "vendor":
        yield f"{one.target} is neither distviz's own nor a vendored library"


def cycles(root: Path) -> list[list[str]]:
    """Import cycles below `root`, each as the names along it; one per back edge.

    Dynamic imports count, because the files of a cycle cannot be named by the hash of their content.
    """
    root = root.resolve()
    edges = {file: [one.path for one in [*imports(file), *opened(file)]] for file in modules(root)}
    found, done, way = [], set(), []

    def visit(file):
        if file in way:
            found.append([str(step.relative_to(root)) for step in [*way[way.index(file):], file]])
        elif file in edges and file not in done:
            way.append(file)
            for target in edges[file]:
                visit(target)
            done.add(way.pop())

    for file in edges:
        visit(file)
    return found
