"""The guide to Kubernetes shows what its commands really print."""

import re
import shlex
import subprocess
import sys

import pytest

from tests.manual_pages import ROOT, is_excerpt, page
from tests.studies.edit.manifests import INGRESS, ROUTE, SAMPLE

pytestmark = pytest.mark.proof

EXAMPLES = dict(re.findall(r"```sh\n([^`]*)\n```\n\n```text\n([^`]*)```", page("guides/kubernetes.md")))


@pytest.fixture
def run(tmp_path, monkeypatch):
    (tmp_path / "shop.yaml").write_text(SAMPLE)
    (tmp_path / "old.yaml").write_text(SAMPLE.replace(ROUTE, INGRESS))
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.delenv("COLUMNS", raising=False)

    def run(command):
        arguments = [sys.executable, "-m", *shlex.split(command)]
        return subprocess.run(arguments, cwd=tmp_path, input="", capture_output=True, encoding="utf-8", check=False)

    return run


@pytest.mark.soak_except("distviz stress shop.yaml --tests deploy")
@pytest.mark.parametrize("command", EXAMPLES)
def test_the_shown_output_is_that_of_the_shown_command(run, command):
    done = run(command)
    assert is_excerpt(EXAMPLES[command], done.stdout), done.stdout + done.stderr
