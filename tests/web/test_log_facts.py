"""What a stored log contributes to a stress test, a search for a fix, and a proxy configuration that is added later."""

import pytest

from tests.web import fixes, stress
from tests.web.proxy_files import HAPROXY
from tests.web.proxy_uploads import CONFIG, LOG, created, file
from tests.web.test_experiments import steps  # noqa: F401  an autouse fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

COMBINED = "".join(
    f'10.1.1.1 - - [14/Dec/2026:09:30:{at // 4:02} +0000] "{"GET" if at % 4 else "PUT"} /a HTTP/1.1" 200 2 "-" "x"\n' for at in range(200)
)


@pytest.fixture
def scenario_key(visitor) -> str:
    return created(visitor.post(LOG, {"file": file(COMBINED, "access.log")}))["scenario"]


@pytest.mark.parametrize(("kind", "compute"), [("stress", stress.compute), ("fix", fixes.compute)])
def test_log_without_durations_gets_no_verdict(visitor, scenario_key, kind, compute):
    result = compute(visitor, {"scenario": scenario_key})[kind]
    assert (result["passed"], result["rows"], result["report"]["outcome"]) == (None, [], "no verdict")
    assert result["log_lines"][0].startswith("log_format ")


def test_proxy_that_is_added_later_gets_the_methods_of_the_log(visitor, scenario_key):
    document = created(visitor.post(CONFIG, {"file": file(HAPROXY), "scenario": scenario_key}))["document"]
    assert document["config"]["non_idempotent_share"] == 0.25
