"""The worker's command in the deployment guide works in a checkout, where only the working directory makes the packages importable."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.stack import ROOT

pytestmark = pytest.mark.proof


def test_the_celery_script_finds_the_application(tmp_path):
    environment = {name: value for name, value in os.environ.items() if name not in ("PYTHONPATH", "DJANGO_SETTINGS_MODULE")}
    command = [Path(sys.executable).with_name("celery"), "--app", "distviz", "report"]
    done = subprocess.run(command, cwd=ROOT, env=environment | {"DISTVIZ_VAR": str(tmp_path)}, capture_output=True, text=True, check=False)
    assert done.returncode == 0 and "CELERY_TASK_DEFAULT_QUEUE: 'distviz'" in done.stdout, done.stderr
