"""Tests both ends of the version ranges in pyproject.toml: `make ranges`. Arguments: `lowest`, `highest`, or none for both.

Each end gets an environment in var/ranges, with a kernel cache of its own: Numba discards what another version of it has compiled.
"""

import os
import subprocess
import sys
from pathlib import Path

from distviz.install import WHEELS
from tests.tools.lock import ROOT, RUNTIME, TESTS, declared, pins, uv

RESOLUTIONS = {"lowest": "lowest-direct", "highest": "highest"}
NOT_NEEDED = ("schemathesis", "ruff", "mypy", "deno", "uv")
"""Test tools that the selection does not use."""

SCENARIOS = ("one-slow-server", "architecture-three-layers", "raft-first-election", "federated-first-rounds", "edge-uplink-hour")
SELECTION = (
    "tests/runs/test_broker.py",
    "tests/web/test_backpressure.py",  # private names of kombu, Daphne, Twisted and Autobahn
    "tests/web/test_live.py::test_a_socket_gets_every_segment_of_a_run_as_it_is_computed",  # all processes together
    "tests/runs/jobs/test_service.py::test_out_of_memory_run_reports_error_and_keeps_segments",
    "tests/web/test_socket.py",
    "tests/web/test_api.py",
    "tests/web/test_experiments.py::test_parquet_of_every_kind",
    "tests/web/test_operators.py",
    "tests/web/test_static_files.py",
    "tests/web/accounts/test_organisation.py",
    "tests/web/accounts/test_tokens.py",
    "tests/scenarios/test_documents.py",
    "tests/parts/test_jit.py",
    "tests/released/test_documents.py::test_scenarios_and_diagrams_are_served_and_imported_unchanged",
    *(f"tests/scenarios/test_library.py::test_the_digest_is_frozen[{key}]" for key in SCENARIOS),
)


def environment(end: str) -> Path:
    """Install one end of the ranges, and the test tools that fit it. Returns the environment's Python."""
    folder = ROOT / "var" / "ranges" / end
    python = folder / "venv" / "bin" / "python"
    subprocess.run([sys.executable, "-m", "venv", "--clear", "--without-pip", folder / "venv"], check=True)
    resolved = uv(
        "compile", "pyproject.toml", *WHEELS, "--python", python, "--resolution", RESOLUTIONS[end], "--no-header", "--no-annotate"
    )
    tools = {requirement.name for requirement in declared(TESTS)} - set(NOT_NEEDED)
    uv(
        "install",
        "--requirements",
        "-",
        *WHEELS,
        "--python",
        python,
        text="\n".join([resolved, *(str(pin) for pin in pins(TESTS) if pin.name in tools)]),
    )
    locked = {f"{pin.name}{pin.specifier}" for pin in pins(RUNTIME)}
    others = " ".join(line for line in resolved.split() if line not in locked)
    print(f"The {end} versions that differ from {RUNTIME}: {others or 'none'}", flush=True)
    return python


def passes(end: str) -> bool:
    """Whether the selection passes at one end."""
    python = environment(end)
    variables = os.environ | {"NUMBA_CACHE_DIR": str(python.parents[2] / "kernels")}
    variables.pop("DJANGO_SETTINGS_MODULE", None)  # importing distviz sets it, and it would override the settings of the tests
    command = [python, "-m", "pytest", "--quiet", "--tb=short", "--maxfail=10", *SELECTION]
    return subprocess.run(command, cwd=ROOT, env=variables, check=False).returncode == 0


if __name__ == "__main__":
    ends = sys.argv[1:] or list(RESOLUTIONS)
    if not set(ends) <= set(RESOLUTIONS):
        sys.exit(f"The ends of the ranges are {' and '.join(RESOLUTIONS)}.")
    failed = [end for end in ends if not passes(end)]
    sys.exit(f"Tests failed with the {' and the '.join(failed)} versions." if failed else 0)
