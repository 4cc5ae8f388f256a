"""The Python API, which `import distviz` exposes. It needs no server, database or broker, and does not set up Django.

scenarios.py turns a key, file, document or custom system into a Scenario; readers.py and architectures.py import other formats. runs.py,
comparisons.py, experiments.py, stress_tests.py, edits.py, fixes.py, questions.py and hunts.py validate their arguments (arguments.py), have
the layers below compute, and return result objects with tables (tables.py). Runs and comparisons also have a playable stage (stage.py).
checks.py checks histories. The layers below decide all verdicts, and errors.py converts validation errors to DistvizError.

A study becomes a Job (job.py), which studies.py has computed on local cores (local_runner.py, pool.py) or on a server (remote_runner.py).
The result does not depend on where the work runs or how it is divided.

Each name is imported on first use, so that importing this package costs nothing.
"""

from importlib import import_module

_MODULES = {
    "errors": ("DistvizError", "InvariantViolation"),
    "tables": ("Table",),
    "scenarios": ("Scenario", "load_scenario", "load_systems", "list_scenarios"),
    "runs": ("Run", "Violation", "simulate"),
    "comparisons": ("Comparison", "compare"),
    "experiments": ("Experiment", "experiment"),
    "stress_tests": ("stress",),
    "stress_results": ("Stress",),
    "edits": ("stress_edit",),
    "edit_results": ("EditStress",),
    "fixes": ("fix",),
    "fix_results": ("FixSearch",),
    "questions": ("ask", "list_questions"),
    "question_results": ("Answer",),
    "hunts": ("Hunt", "hunt"),
    "checks": ("Check", "check"),
    "conformance": ("check_system",),
    "readers": ("Log", "ProxyConfig", "read_log", "read_proxy_config"),
    "architectures": ("read_traces", "read_compose"),
}
_HOMES = {name: module for module, names in _MODULES.items() for name in names}

__all__ = sorted(_HOMES)  # noqa: PLE0605


def __getattr__(name: str) -> object:
    if name not in _HOMES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"{__name__}.{_HOMES[name]}"), name)
