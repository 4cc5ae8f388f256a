"""The options with which `import` and `ask` read traces, a Compose file or Kubernetes manifests."""

from argparse import _ActionsContainer
from collections.abc import Mapping
from typing import TYPE_CHECKING, cast

from simulator.scenarios.mistake import Mistake
from simulator.terminal.arguments import texts
from simulator.terminal.command import CommandError

if TYPE_CHECKING:
    from simulator.importers.diagram.common import ImportedScenario

IMPORT_FLAGS = {"cores": "--cores", "threads": "--threads", "pools": "--pools", "sampling_rate": "--sampling-rate", "rate": "--rate"}
"""By the name of each option, which is also the field of its errors."""


def add_import_options(parser: _ActionsContainer) -> None:
    """Declare them in a parser or in one of its groups."""
    parser.add_argument(
        "--cores",
        action="append",
        default=[],
        metavar="N|SERVICE=N",
        help=("the cores of one service, or of all whose cores the file does not state; repeatable"),
    )
    parser.add_argument(
        "--threads",
        action="append",
        default=[],
        metavar="N|SERVICE=N",
        help="for traces: the threads or workers of each instance of one service, or of all; repeatable",
    )
    parser.add_argument(
        "--pools",
        "--pool",
        action="append",
        default=[],
        metavar="N|SERVICE=N",
        help="for traces: the connection pool size of each calling instance, to databases or as in 'orders->payments=4'; repeatable",
    )
    parser.add_argument("--sampling-rate", metavar="FRACTION", help="for traces: the fraction of requests traced, e.g. 0.1 or 10%%")
    parser.add_argument("--rate", type=float, metavar="N", help="for Compose files and manifests: the load in requests per second")


def import_files(names: list[str], options: Mapping[str, object]) -> "ImportedScenario":
    """The scenario for the named files. Traces are calibrated by simulating, so kernels must be allowed to compile."""
    from simulator.inputs.import_inputs import imported  # not for --help: it loads every system

    cores, threads, pools = (", ".join(texts(options, name)) or None for name in ("cores", "threads", "pools"))
    try:
        return imported(names, cores, cast(str | None, options["sampling_rate"]), cast(float | None, options["rate"]), threads, pools)
    except Mistake as error:
        raise CommandError(f"{IMPORT_FLAGS[error.field]}: {error.sentence}" if error.field in IMPORT_FLAGS else error.sentence) from None
