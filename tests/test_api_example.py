"""A refused write leads to the curl example at the top of /api/docs/, which works as it is shown."""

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

pytestmark = [pytest.mark.proof, pytest.mark.skipif(not shutil.which("curl"), reason="curl is not installed")]

NO_WAITING = "sleep() { exit 1; }\n"
"""The run finishes at once, so a script that waits would do so forever."""
STAND_IN_FOR_JQ = """jq() { "$PYTHON" -c 'import json, sys
body, (field, *otherwise) = json.load(sys.stdin), sys.argv[1][1:].split(" // ")
sys.exit(json.dumps(body)) if otherwise and field not in body else print(body.get(field))' "$2"; }
"""


def curl(*arguments: str) -> str:
    return subprocess.run(["curl", "-s", *arguments], capture_output=True, text=True, check=True).stdout


def run_example(site: str, folder: os.PathLike[str], token: str) -> subprocess.CompletedProcess[str]:
    """Run the page's first block as if it were pasted into a shell, which does not stop at an error."""
    script = html.unescape(re.search("<pre[^>]*><code>(.*?)</code>", curl(f"{site}/api/docs/"), re.DOTALL)[1])
    prelude = NO_WAITING + ("" if shutil.which("jq") else STAND_IN_FOR_JQ)
    environment = os.environ | {"PYTHON": sys.executable, "TMPDIR": str(folder), "DISTVIZ_TOKEN": token}
    with tasks_at_once():
        return subprocess.run(["sh", "-c", prelude + script], cwd=folder, env=environment, capture_output=True, text=True, check=True)


@pytest.mark.parametrize("mode", ["deployed", "shared", "single-user"])
def test_a_refused_write_leads_to_an_example_that_works(tmp_path, live_server, settings, mode):
    settings.DISTVIZ_OPEN = mode != "deployed"
    settings.DISTVIZ_SINGLE_USER = mode == "single-user"
    load_builtin()
    refusal = json.loads(curl(f"{live_server.url}/api/runs/", "-H", "Content-Type: application/json", "-d", '{"scenario": "calm"}'))
    assert f"{live_server.url}/api/docs/" in refusal["hint"]
    assert ("Authorization: Bearer" if mode == "deployed" else "X-CSRFToken") in refusal["hint"]

    _row, token = Token.objects.create(get_user_model().objects.create_user("ada"), name="script", scope=Scope.WRITE)
    assert run_example(live_server.url, tmp_path, token if mode == "deployed" else "").stderr == ""
    exported = json.loads((tmp_path / "run.json").read_text())
    assert (exported["seed"], exported["state"]) == (7, "done") and (tmp_path / "requests.csv").read_text().count("\n") > 100


def test_the_example_ends_with_the_hint_if_its_token_is_invalid(tmp_path, live_server, settings):
    settings.DISTVIZ_OPEN = False
    printed = run_example(live_server.url, tmp_path, "revoked").stderr
    assert "Invalid token" in printed and f"Create an API token at {live_server.url}/accounts/" in printed
