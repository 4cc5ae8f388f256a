"""`check_system`: the conformance checks of `distviz check-system`, also for a system that is not in a folder."""

from collections.abc import Callable

from simulator import conformance
from simulator.conformance import Report
from simulator.conformance.folder import check_folder
from simulator.custom_systems import folder
from simulator.python_api.errors import user_errors
from simulator.python_api.scenarios import load_scenario


def check_system(system: str | Callable[..., object], *, seeds: int | None = None) -> Report:
    """Check a system, given by its key or its `@actors` function. `seeds` is the number of seeds of each hunt among the checks."""
    key = load_scenario(system).system
    with user_errors():
        if folder.file_of(key) is None:
            return conformance.check_system(key, seeds=seeds)
        reports = check_folder(None, [key], seeds)  # also one for each of its scenarios that was refused
    return Report(key, "system", tuple(check for report in reports for check in report.checks))
