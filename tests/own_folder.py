"""A custom systems folder for tests, with the manual's examples as files. Everything is unloaded from the process afterwards."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from simulator.custom_systems import folder

MANUAL = Path(__file__).resolve().parent.parent / "docs" / "guides"


def example(page: str) -> str:
    """The first Python code block on a page of the manual."""
    return re.findall(r"```python\n(.*?)```", (MANUAL / page).read_text(encoding="utf-8"), re.DOTALL)[0]


class Folder:
    """Writes files and reloads the folder, as when a user saves a file and opens a page."""

    def __init__(self, path: Path):
        self.path = path

    def save(self, name: str, text: str) -> None:
        """Write a file and reload the folder."""
        (self.path / name).write_text(text, encoding="utf-8")
        folder.refresh(self.path)

    def remove(self, name: str) -> None:
        """Delete a file and reload the folder."""
        (self.path / name).unlink()
        folder.refresh(self.path)

    def said(self) -> list[str]:
        """The load errors of the folder's files."""
        return [slip.sentence() for slip in folder.load_errors()]


@contextmanager
def opened(path: Path) -> Iterator[Folder]:
    """An empty folder that is in use until the end of the block."""
    folder.refresh(path)
    try:
        yield Folder(path)
    finally:
        for file in path.rglob("*.*"):
            if file.is_file():
                file.unlink()
        folder.refresh(path)
        folder._current.clear()
