"""The curl example at the top of /api/docs/ works as it is shown."""

import html
import json
import os
import re
import shutil
import subprocess
import sys

import pytest
from django.contrib.auth import get_user_model

from simulator.web.accounts.models import Scope, Token
from tests.builtin_rows import load_builtin
from tests.released.conftest import tasks_at_once

pytestmark = pytest.mark.proof

PRELUDE = """set -eu
jq() { "$PYTHON" -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1][1:]])' "$2"; }
sleep() { exit 1; }
"""
"""jq need not be installed, and the run finishes at once."""


@pytest.mark.parametrize("mode", ["deployed", "open"])
def test_a_refused_write_leads_to_an_example_that_works(tmp_path, live_server, settings, mode):
    settings.DISTVIZ_OPEN = mode == "open"
    if not shutil.which("curl"):
        pytest.skip("curl is not installed")

    def curl(*arguments: str) -> str:
        return subprocess.run(["curl", "-s", *arguments], capture_output=True, text=True, check=True).stdout

    load_builtin()
    refusal = json.loads(curl(f"{live_server.url}/api/runs/", "-H", "Content-Type: application/json", "-d", '{"scenario": "calm"}'))
    assert f"{live_server.url}/api/docs/" in refusal["hint"]
    script = html.unescape(re.search("<pre[^>]*><code>(.*?)</code>", curl(f"{live_server.url}/api/docs/"), re.DOTALL)[1])
    _row, token = Token.objects.create(get_user_model().objects.create_user("ada"), name="script", scope=Scope.WRITE)
    environment = os.environ | {"PYTHON": sys.executable, "TMPDIR": str(tmp_path), "DISTVIZ_TOKEN": token}
    with tasks_at_once():
        subprocess.run(["sh", "-c", PRELUDE + script], cwd=tmp_path, env=environment, check=True)
    exported = json.loads((tmp_path / "run.json").read_text())
    assert (exported["seed"], exported["state"]) == (7, "done") and (tmp_path / "requests.csv").read_text().count("\n") > 100
