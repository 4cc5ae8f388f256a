"""Remedies that the search withholds from a proxy, because the real program does worse with them than the simulated one."""

import pytest

from simulator.answers.fix import balancer
from simulator.scenarios.document import with_config
from tests.scenarios.fix_searches import imported, set_up

pytestmark = pytest.mark.slow


def is_offered(document, *keys):
    return balancer._build_candidates(document, *set_up(document)).apply(keys) is not None


@pytest.mark.parametrize("retry", ["retry_statuses", "retry_timeouts"])
def test_haproxy_gets_either_ejection_or_retries_of_responses(retry):
    plain = imported("haproxy")
    observed = with_config(plain, {"outliers": {"on": True, "statuses": [500, 502, 503, 504]}})
    assert is_offered(plain, retry) and is_offered(plain, "retry_elsewhere", "ejection")
    assert not is_offered(plain, retry, "ejection") and not is_offered(observed, retry)


def test_another_proxy_gets_both():
    assert is_offered(imported("traefik"), "one_retry", "retry_statuses", "ejection")
