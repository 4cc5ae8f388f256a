"""The studies that a release started through /api/studies/ keep their state and raw results, and their requests are still accepted."""

from unittest.mock import patch

import pytest

from distviz.celery import app
from simulator.runs.models import Experiment
from tests.released.asking import post
from tests.released.compare import differences
from tests.released.conftest import copies

pytestmark = [pytest.mark.slow, copies(since="cbe23456")]


def test_a_study_keeps_its_state_and_raw_results(server):
    for key, id in server.release.kept["studies"].items():
        status, results = (server.release.document(f"studies/{key}.{part}") for part in ("response", "results"))
        assert status["state"] == "done" and results["results"], key
        assert differences(status, server.client().get(f"/api/studies/{id}/").json()) == [], key
        assert differences(results, server.client().get(f"/api/studies/{id}/results/").json()) == [], key


def test_the_request_of_a_study_is_still_accepted(server):
    for key in server.release.kept["studies"]:
        with patch.object(app, "send_task"):
            started = post(server.client(), "/api/studies/", server.release.document(f"studies/{key}.request"))
        assert started["stored_as"] == server.release.document(f"studies/{key}.response")["stored_as"], key
        Experiment.objects.filter(pk=started["id"]).delete()  # an owner may have only two unfinished ones
