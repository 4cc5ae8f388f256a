"""Locates the files of built-in scenarios and of those that come with custom systems, without loading any system."""

from collections.abc import Collection
from pathlib import Path

from simulator.parts.plugins import folders

BUILTIN = Path(__file__).parent / "builtin"
"""One folder per system, with one JSON file per scenario. A file's name is the scenario's key."""


def builtin_files(systems: Collection[str] | None = None) -> dict[str, Path]:
    """The file of every built-in scenario by its key, those of plugins included. `systems` leaves out the folders of other systems."""
    places = [folder for folder in system_folders() if systems is None or folder.name in systems]
    return {file.stem: file for file in json_files(places + plugin_folders())}


def system_folders() -> list[Path]:
    """The folders that are named after a system. Earlier releases documented them beside `builtin`, so they are found there too."""
    beside = [folder for folder in BUILTIN.parent.iterdir() if folder != BUILTIN and not (folder / "__init__.py").exists()]
    return [folder for folder in (*sorted(BUILTIN.iterdir()), *sorted(beside)) if folder.is_dir()]


def plugin_folders() -> list[Path]:
    """The `scenarios` folder of every plugin."""
    return [folder / "scenarios" for folder in folders()]


def json_files(places: list[Path]) -> list[Path]:
    """The JSON files in `places`, in that order. Where two have the same name, the later one is meant to win."""
    return [file for place in places for file in sorted(place.glob("*.json"))]
