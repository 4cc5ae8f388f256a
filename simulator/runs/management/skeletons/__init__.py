"""Generates new systems and strategies from the templates in this folder."""

import re
from keyword import iskeyword
from pathlib import Path
from string import Template

from django.core.management.base import CommandError

import simulator
from simulator.engine.system import registered
from simulator.parts.balancing.strategies import strategies
from simulator.scenarios.library import builtin_index

TEMPLATES = Path(__file__).parent
ROOT = Path(simulator.__file__).parent
MAX_NAME_LENGTH = 40


def new_system(name: str, own: Path | None = None) -> tuple[str, list[Path]]:
    """Write a system and its first scenario into the package, or into the folder `own`. Returns the scenario's key and the files.

    Raises CommandError if the name is invalid or taken.
    """
    key = module_name(name)
    scenario = f"{key.replace('_', '-')}-first"
    folder, module = own or ROOT / "scenarios" / "builtin" / key, (own or ROOT / "systems") / f"{key}.py"
    if key in registered() or (folder.exists() and not own) or module.exists() or scenario in builtin_index():
        raise CommandError(f"A system or scenario named {key} already exists: choose another name.")
    facts = {"key": key, "title": title_of(key)}
    return scenario, [
        write_template(module, "system.py.txt", facts),
        write_template(folder / f"{scenario}.json", "scenario.json.txt", facts),
    ]


def new_strategy(name: str, own: Path | None = None) -> tuple[str, list[Path]]:
    """Write a strategy into the package, or into `own`. Returns its key and file. Raises CommandError for an unusable name."""
    key = module_name(name)
    module = (own or ROOT / "parts/balancing/strategies") / f"{key}.py"
    if key in strategies() or module.exists():
        raise CommandError(f"A strategy named {key} already exists: choose another name.")
    facts = {"key": key, "title": title_of(key), "name": "".join(part.capitalize() for part in key.split("_"))}
    return key, [write_template(module, "strategy.py.txt", facts)]


def module_name(name: str) -> str:
    """`name` as a module name, with hyphens replaced by underscores. Raises CommandError if it is invalid."""
    key = name.replace("-", "_")
    if not re.fullmatch(r"[a-z][a-z0-9]*(_[a-z0-9]+)*", key) or len(key) > MAX_NAME_LENGTH:
        raise CommandError(
            f"{name!r} is not a valid module name: use lower-case letters, digits and hyphens, "
            f"starting with a letter, up to {MAX_NAME_LENGTH} characters."
        )
    if iskeyword(key):
        raise CommandError(f"{key} is a Python keyword: choose another name.")
    return key


def title_of(key: str) -> str:
    """The display title: "my_system" -> "My system"."""
    return key.replace("_", " ").capitalize()


def write_template(file: Path, template: str, facts: dict[str, str]) -> Path:
    """Write a new file from a template. Raises FileExistsError if it exists."""
    text = Template((TEMPLATES / template).read_text(encoding="utf-8")).substitute(facts)
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("x", encoding="utf-8") as new:
        new.write(text)
    return file
