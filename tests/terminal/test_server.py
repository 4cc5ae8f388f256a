"""--server gives the output of local cores."""

import pytest

from tests.python_api.test_remote import owner, server, there  # noqa: F401  fixtures
from tests.terminal.screens import as_json, piped

pytestmark = pytest.mark.stack


@pytest.mark.proof
def test_a_hunt_and_an_experiment_on_a_server(there, monkeypatch):  # noqa: F811
    hunt = ("hunt", "paxos-bug", "--seeds", "40")
    experiment = ("experiment", "mapreduce-word-count", "--vary", "network.loss=0,0.01", "--seeds", "2")
    assert as_json(*hunt, "--server", there["server"], "--token", there["token"]) == as_json(*hunt, "--jobs", "1")
    monkeypatch.setenv("DISTVIZ_TOKEN", there["token"])
    assert piped(*experiment, "--server", there["server"]) == piped(*experiment, "--jobs", "1")
