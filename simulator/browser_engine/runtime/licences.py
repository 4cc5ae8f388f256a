"""The licences of everything in the engine. Wheels bring their own; Pyodide's package has none, so licence_texts/ holds those."""

import json
from pathlib import Path

from simulator.browser_engine.runtime import downloads
from simulator.browser_engine.runtime.pins import PYODIDE, PYTHON, WHEELS

TEXTS = Path(__file__).with_name("licence_texts")
_INDEX = "README.txt"


def licence_files() -> dict[str, bytes]:
    """The texts and their index, by path in `engine/`."""
    files = {path.name: path.read_bytes() for path in sorted(TEXTS.glob("*.txt"))}
    rows = []
    for pin in WHEELS:
        wheel = downloads.files_of(pin)
        texts = [f"==== {name} ====\n\n".encode() + wheel[path] for path in wheel if (name := path.partition(".dist-info/licenses/")[2])]
        assert texts, f"{pin.file} has no licence"
        files[f"{pin.name}.txt"] = b"\n\n".join(texts)
        files |= {f"{pin.name}-crates.txt": _crates(wheel[path]) for path in wheel if path.endswith(".cyclonedx.json")}
        rows.append(f"  {pin.name} {pin.version}: {pin.name}.txt")
    files[_INDEX] = files[_INDEX].decode().format(pyodide=PYODIDE.version, python=PYTHON, wheels="\n".join(rows)).encode()
    return {f"licences/{name}": text for name, text in files.items()}


def _crates(bill_of_materials: bytes) -> bytes:
    rows = ["From the wheel's bill of materials, which includes build tools. Rust's standard library is MIT OR Apache-2.0.\n"]
    for crate in json.loads(bill_of_materials)["components"]:
        licences = ", ".join(licence["expression"] for licence in crate["licenses"])
        rows.append(f"{crate['name']} {crate['version']}: {licences}. {crate.get('author', '')}".rstrip())
    return "\n".join([*rows, ""]).encode()
