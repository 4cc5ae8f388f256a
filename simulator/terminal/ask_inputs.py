"""Reads the diagram that the command line of `ask` describes: a scenario, or a file that has to be imported first."""

from collections.abc import Mapping
from pathlib import Path

from simulator.custom_systems.keys import custom_scenario
from simulator.inputs.simulation_inputs import Inputs, Options, combined, named_inputs, read_log
from simulator.inputs.wrong_files import find_kind, is_architecture
from simulator.python_api.scenarios import Scenario
from simulator.scenarios.document import parse
from simulator.scenarios.files import builtin_files
from simulator.terminal.command import CommandError
from simulator.terminal.import_options import IMPORT_FLAGS, import_files
from simulator.terminal.process import flags

HEAD_BYTES = 4 * 2**20


def read_diagram(name: str, options: Mapping[str, object]) -> Scenario:
    """The scenario with all options applied."""
    given = Options(name, **{key: options[key] for key in ("pairs", "objective", "seed", "recording", "mapping")})  # type: ignore[arg-type]
    if is_import(name, options):
        base = Inputs(parse(dict(import_files([name], options))))
    else:
        base = named_inputs(name)
        if unused := [flag for option, flag in IMPORT_FLAGS.items() if flags(options, option)]:
            raise CommandError(f"{unused[0]} applies to a file that is imported, and {name} is a scenario. Change it with --set.")
    log = read_log(given.recording, given) if given.recording else None
    return Scenario(combined(given, base, log, None))


def is_import(name: str, options: Mapping[str, object]) -> bool:
    """Whether `name` is for the importer, which also explains the files that it cannot read.

    A pipe cannot be examined, so it is a scenario unless an import option is given.
    """
    path = Path(name)
    if name in builtin_files() or custom_scenario(name) or not (name == "-" or path.exists()):
        return False
    if not path.is_file():
        return path.is_dir() or bool(flags(options, *IMPORT_FLAGS))
    kind = find_kind(path)
    return is_architecture(kind) if kind else not _may_be_scenario(path)


def _may_be_scenario(path: Path) -> bool:
    """Also true for one that lacks its format, has it at the end, or is in UTF-16."""
    with path.open("rb") as file:
        head = file.read(HEAD_BYTES).replace(b"\0", b"")
    return b'"distviz-' in head or b'"system"' in head
