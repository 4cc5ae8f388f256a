"""Gets a setup's default patch from the command `distviz fix`, as a user would."""

import re
import subprocess
import sys
import tempfile
from pathlib import Path

from tests.validation.patches.cases import Case
from tests.validation.patches.deployment import prepare_files
from tests.validation.patches.run import run_case
from tests.validation.patches.setups import LOG, ROOT, Setup
from tests.validation.patches.store import Series
from tests.validation.rig.programs import RigError

NO_PATCH = "There is no patch."
INVALID_INPUT = 2
SEARCH_S = 1800


def search(setup: Setup) -> Series:
    """The patch, or the reason for its absence; without runs."""
    if not (setup.folder / LOG).exists():
        raise RigError(f"{setup.name} has no log. Run: python -m tests.validation.patches record {setup.name}")
    with tempfile.TemporaryDirectory() as folder:
        patch = Path(folder, "fix.patch")
        inputs = ["--proxy-config", setup.folder / setup.file, "--recording", setup.folder / LOG]
        inputs += ["--upstream", setup.upstream] if setup.upstream else []
        command = [sys.executable, "-m", "distviz", "fix", *inputs, "--patch", patch]
        result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=SEARCH_S)
        if result.returncode not in (0, 1, INVALID_INPUT) or "Traceback (most recent call last)" in result.stderr:
            raise RigError(f"distviz fix crashed on {setup.name}: {result.stderr[-2000:]}")
        if patch.exists():
            return read_patch(setup, patch)
    refusal = " ".join(result.stderr.replace(f"{setup.folder}/", "").split())
    return Series(setup.take_fingerprint(), failure=f"Refused: {refusal}" if result.returncode == INVALID_INPUT else NO_PATCH)


def read_patch(setup: Setup, file: Path) -> Series:
    """Its comments are kept apart from its diff, so that new wording needs no new runs."""
    comments, diff = re.fullmatch(r"(?s)((?:#[^\n]*\n)*)(.*)", file.read_bytes().decode()).groups()
    return Series(setup.take_fingerprint(), diff, [line.lstrip("# ") for line in comments.splitlines()], "" if diff else NO_PATCH)


def find_start_failure(setup: Setup, diff: str) -> str:
    """Why the patch does not apply or the real proxy rejects it. Empty if it starts."""
    nothing = Case(duration_s=0)
    run_case(setup, prepare_files(setup), nothing, "start")  # a fault of the machine must not count against the patch
    try:
        run_case(setup, prepare_files(setup, diff), nothing, "start")
    except RigError as error:
        return " ".join(str(error).split())
    return ""
