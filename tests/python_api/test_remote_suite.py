"""A server of another version is reported in one sentence, whether it lacks the route or sends another format."""

import pytest
from pydantic import TypeAdapter

from simulator.python_api.errors import DistvizError
from simulator.python_api.remote_client import Client, ServerError
from simulator.python_api.remote_stress import STRESS_TEST
from simulator.python_api.remote_suite import RemoteSuite
from simulator.scenarios.document import FORMAT, parse

MISMATCH = "does not return the stress tests that this version of distviz reads: install the same version on both"
TEXTS = TypeAdapter(dict[str, str])


class RefusingClient(Client):
    """Refuses every request with one status, and sends nothing."""

    def __init__(self, status):
        super().__init__("https://distviz.example", None)
        self.status = status

    def request(self, *_arguments, **_options):
        raise ServerError("Refused.", status=self.status)


@pytest.mark.parametrize(("status", "message"), [(404, MISMATCH), (413, "Refused.")])
def test_only_a_missing_route_means_another_version(status, message):
    with RefusingClient(status) as client, pytest.raises(DistvizError, match=message):
        RemoteSuite(client, STRESS_TEST, "stress tests").run(parse({"format": FORMAT, "system": "load_balancer"}), {}, {})


@pytest.mark.parametrize("sent", [{"format": "distviz-stress/2"}, {"format": "distviz-stress/1", "title": 1}])
def test_a_result_needs_the_known_format_and_fields(sent):
    with RefusingClient(500) as client:
        suite = RemoteSuite(client, STRESS_TEST, "stress tests")
        assert suite.read_result({"format": "distviz-stress/1"}, TEXTS, "distviz-stress/1") == {"format": "distviz-stress/1"}
        with pytest.raises(DistvizError, match=MISMATCH):
            suite.read_result(sent, TEXTS, "distviz-stress/1")
