"""Asks for the editor's patch as the page does, and applies it with the real programs."""

from base64 import b64decode, b64encode
from collections.abc import Mapping
from pathlib import Path
from tempfile import mkdtemp

from simulator.studies.edit.editor.session import Session
from tests.importers.proxies.patching import run_patch

PROGRAMS = (("git", "apply"), ("patch", "-p1", "--fuzz=0", "--batch"))
COMMENTS = {"utf-8": "Genève 商店", "utf-16le": "上海 é", "utf-16be": "上海 é", "gb18030": "商店 €", "windows-1252": "Genève €"}
"""By encoding, a text that it can hold. In UTF-16, one byte of 上 is that of a line feed."""


def bring(text: str, encoding: str = "utf-8") -> dict[str, str]:
    """A file as the page describes it."""
    content = {} if encoding.startswith("utf") else {"content": b64encode(text.encode(encoding)).decode()}
    return {"text": text, "encoding": encoding, **content}


def ask_patch(brought: Mapping[str, object], files: Mapping[str, str]) -> bytes:
    (reply,) = Session().answer("patch", {"brought": brought, "files": files})
    return b64decode(reply["patch"]["content"])


def apply_patch(patch: bytes, files: Mapping[str, bytes], scratch: Path) -> dict[str, bytes]:
    """The files after the patch, on which Git and `patch` must agree."""
    results = []
    for program in PROGRAMS:
        folder = Path(mkdtemp(dir=scratch))
        for path, content in files.items():
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / path).write_bytes(content)
        if patch:
            run_patch(patch, folder, program)
        results.append({path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()})
    assert results[0] == results[1]
    return results[0]


def read_plain(content: bytes, encoding: str) -> str:
    """The text as the editor shows it."""
    return content.decode(encoding).removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")
