"""A folder of one's own systems for tests: the examples of the manual as files, and nothing of them left in this process afterwards."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from simulator.runs.custom_systems import folder

MANUAL = Path(__file__).resolve().parent.parent / "docs" / "guides"


def example(page: str) -> str:
    """The first program on a page of the manual."""
    return re.findall(r"```python\n(.*?)```", (MANUAL / page).read_text(encoding="utf-8"), re.DOTALL)[0]


class Folder:
    """Files that are written and then looked at, as a person does who saves one and opens a page."""

    def __init__(self, path: Path):
        self.path = path

    def save(self, name: str, text: str) -> None:
        """Write a file, and have this process look."""
        (self.path / name).write_text(text, encoding="utf-8")
        folder.refresh(self.path)

    def remove(self, name: str) -> None:
        """Take a file away, and have this process look."""
        (self.path / name).unlink()
        folder.refresh(self.path)

    def said(self) -> list[str]:
        """What is wrong with its files."""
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
