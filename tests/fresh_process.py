"""Runs a program or a command in a new interpreter."""

import json
import os
import subprocess
import sys

from tests.test_tidy import ROOT

COMMAND = """
import atexit, json, runpy, sys
atexit.register(lambda: print("\\n" + json.dumps(sorted(sys.modules))))
sys.argv = sys.argv[1:]
runpy.run_path(sys.argv[0], run_name="__main__")
"""


def python(program: str, *arguments: str, **variables: str) -> str:
    """The output of a new process that has none of the variables that Django's setup leaves behind."""
    inherited = {name: value for name, value in os.environ.items() if name not in ("DJANGO_SETTINGS_MODULE", "OPENBLAS_NUM_THREADS", "TZ")}
    done = subprocess.run(
        [sys.executable, "-c", program, *arguments], cwd=ROOT, env=inherited | variables, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def command(*words: object, script: str = "distviz/__main__.py", **variables: str) -> tuple[str, set[str]]:
    """The output of a command, and the modules that it has imported."""
    output, _newline, modules = python(COMMAND, script, *map(str, words), **variables).rstrip().rpartition("\n")
    return output, set(json.loads(modules))
