"""Common configurations whose meaning is easy to miss. The expected values come from the products' manuals and sources."""

import time

import pytest

from simulator.importers import proxies
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import applied, option, read
from tests.importers.proxies.realistic_configs import BACKEND, CASES, LIMITS, POOL, TCP_PROXY

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("text", "expected"), CASES.values(), ids=CASES)
def test_configuration_sets_options(text, expected):
    document = applied(text)
    assert {path: option(document, path) for path in expected} == expected


def test_features_that_are_off_cause_no_warning():
    text = "events {} http { proxy_cache pages;" + POOL + "location / { proxy_pass http://pool; %s } }"
    assert read(text % "proxy_cache off; mirror off;").warnings == []
    assert len(read(text % "mirror /a; mirror /b;").warnings) >= 2


def test_limit_of_a_tcp_proxy_is_written_as_max_connections():
    document = applied(TCP_PROXY + LIMITS % "max_connections: 100")
    changes = proxies.lines_to_change(document, document.config | {"breakers": document.config["breakers"] | {"max_requests": 40}})
    assert "max_connections: 40" in changes.document(str)["text"]


@pytest.mark.parametrize("line", ["server b 192.0.2.2:80", "server-template b hunter2 192.0.2.2:80"])
def test_server_in_defaults_is_an_error(line):
    with pytest.raises(Mistake, match="Line 2: a server must be in a backend"):
        read(f"defaults\n  {line}\n{BACKEND}")


def test_long_address_takes_linear_time():
    started = time.process_time()
    read("upstream pool { server " + ":1" * 100_000 + "]; }")
    assert time.process_time() - started < 5  # quadratic: over a minute
