"""Remedies that the search withholds from a real site, because its files cannot show them to be safe."""

import io

import numpy as np
import pytest

from simulator.engine.clock import MS
from simulator.importers import proxies
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.fix.balancer import shapes, withholding
from simulator.studies.fix.balancer import subject as balancer
from tests.studies.fix_searches import FILES, imported, set_up
from tests.studies.stress_tables import pool

pytestmark = pytest.mark.slow


def is_offered(document, *keys, **request):
    return balancer._build_candidates(document, *set_up(document, **request)).apply(keys) is not None


def read_file(text, log=None):
    """log: a recording that the file is tested with."""
    replay = log and pool(servers=6, arrivals={"law": "recorded", "recording": log.key}, service={"law": "recorded"}).document()
    return parse(proxies.apply(proxies.read(io.BytesIO(text.encode()), "file"), replay, log))


def make_log(**facts):
    work_ns = np.random.default_rng(1).exponential(50 * MS, 3000).astype(np.int64) + 1
    return Recording("log", np.arange(3000, dtype=np.int64) * 20 * MS, work_ns, duration_ns=work_ns, **{"methods": {"GET": 3000}} | facts)


def sort_remedies(text, log=None, options=None, **request):
    """The keys on the menu, and the templates of the sentences on what is withheld."""
    document = with_config(read_file(text, log), options or {})
    _plan, setup = set_up(document, {log.key: log} if log else None, **request)
    return {item["key"] for item in setup["menu"]}, {sentence["template"] for sentence in setup["details"]["withheld"]}


@pytest.mark.parametrize("retry", ["retry_statuses", "retry_timeouts"])
def test_haproxy_gets_either_ejection_or_retries_of_responses(retry):
    plain = imported("haproxy")
    observed = with_config(plain, {"outliers": {"on": True, "statuses": [500, 502, 503, 504]}})
    assert is_offered(plain, retry) and is_offered(plain, "retry_elsewhere", "ejection")
    assert not is_offered(plain, retry, "ejection") and not is_offered(observed, retry)


def test_directives_of_a_recent_release_need_a_permission():
    changes = ("one_retry", "retry_statuses", "ejection")
    assert not is_offered(imported("traefik"), *changes)
    assert is_offered(imported("traefik"), *changes, allow=["recent_version"])
    assert is_offered(imported("traefik"), "one_retry")


def test_a_site_gets_a_shorter_response_timeout_only_with_a_permission():
    assert "attempt_timeout" not in sort_remedies(FILES["nginx"], make_log())[0]
    assert "attempt_timeout" in sort_remedies(FILES["nginx"], make_log(), allow=["short_timeouts"])[0]


@pytest.mark.parametrize(
    ("lines", "facts"), [("", {"upgrades": 6}), ("", {"event_streams": 1}), ("proxy_set_header Upgrade $http_upgrade;\n", {})]
)
def test_streams_in_the_log_or_the_file_rule_out_limits_and_shorter_timeouts(lines, facts):
    risky = {"slot_connections", "attempt_timeout"}
    assert risky <= sort_remedies(FILES["nginx"], make_log(), allow=["short_timeouts"])[0]
    text = FILES["nginx"].replace("location / {\n", f"location / {{\n{lines}")
    menu, withheld = sort_remedies(text, make_log(**facts), allow=["short_timeouts"])
    assert not menu & {*withholding.CONNECTION_LIMITS, *risky} and withheld == {withholding.HAS_STREAMS}


def test_a_log_without_methods_gets_no_retries_of_delivered_requests():
    assert "retry_statuses" in sort_remedies(FILES["nginx"], make_log())[0]
    menu, withheld = sort_remedies(FILES["nginx"], make_log(methods={}))
    assert "retry_statuses" not in menu and withheld == {withholding.UNKNOWN_METHODS}


@pytest.mark.parametrize("product", ["haproxy", "caddy", "traefik"])
def test_an_http_check_needs_a_path_from_the_user_or_the_log(product):
    menu, withheld = sort_remedies(FILES[product], make_log())
    assert "health_checks" not in menu and any("health.path" in template for template in withheld)
    assert "health_checks" in sort_remedies(FILES[product], make_log(), {"health": {"path": "/ready"}})[0]


@pytest.mark.soak_except("/healthz")
@pytest.mark.parametrize("path", ["/", "/healthz"])
def test_a_logged_path_is_checked_only_with_the_host_of_real_requests(path):
    log = make_log(health_path=path)
    assert "health_checks" not in sort_remedies(FILES["traefik"], log)[0]
    assert "health_checks" in sort_remedies(FILES["traefik"].replace("Path(`/`)", "Host(`shop.example`)"), log)[0]


def test_an_error_response_moves_a_sticky_client_only_with_a_permission():
    document = read_file(FILES["nginx"].replace(" server ", " ip_hash;\n server ", 1))
    assert document.options.strategy.name == "nginx_hash"
    assert not is_offered(document, "retry_statuses") and is_offered(document, "retry_statuses", allow=["no_affinity"])


def test_error_responses_eject_the_server_of_sticky_clients_only_with_a_permission():
    document = read_file(FILES["haproxy"] + "  cookie SRV insert indirect dynamic\n  dynamic-cookie-key key\n")
    assert document.options.strategy.name == "sticky_cookie"
    assert not is_offered(document, "tolerant_ejection") and is_offered(document, "tolerant_ejection", allow=["no_affinity"])


def test_a_connect_timeout_outlasts_a_repeated_syn():
    document = imported("nginx")
    applied = balancer._build_candidates(document, *set_up(document)).apply(["connect_timeout"])
    assert 1000 < applied.config.retries.connect_timeout_ms < 2000


def test_the_only_server_gets_no_check():
    menu, withheld = sort_remedies(":80 {\n\treverse_proxy 192.0.2.1:80\n}\n", options={"health": {"path": "/ready"}})
    assert not [key for key in menu if "health" in key or "ejection" in key] and shapes.ONLY_SERVER in withheld


@pytest.mark.soak_except("no_passive_checks")
@pytest.mark.parametrize("key", ["no_passive_checks", "many_fails", "brief_fail_timeout"])
def test_a_pool_that_keeps_trying_a_dead_host_gets_a_short_connect_timeout(key):
    assert not is_offered(imported("nginx"), key) and is_offered(imported("nginx"), "connect_timeout", key)


@pytest.mark.parametrize(("product", "key"), [("nginx", "many_fails"), ("caddy", "tolerant_ejection")])
def test_errors_are_counted_within_a_time_only_at_a_known_rate(product, key):
    menu, withheld = sort_remedies(FILES[product])
    assert key not in menu and withholding.GUESSED_RATE in withheld
    assert key in sort_remedies(FILES[product], options={"arrivals": {"rate_per_s": 20}})[0]


def test_a_site_keeps_its_ejection():
    menu, _withheld = sort_remedies(FILES["nginx"], make_log())
    assert "many_fails" in menu and "no_passive_checks" not in menu


@pytest.mark.parametrize("policy", ["first", "round_robin"])
def test_a_standby_gets_no_share_of_the_usual_traffic(policy):
    menu, withheld = sort_remedies(f":80 {{\n\treverse_proxy 192.0.2.1:80 192.0.2.2:80 {{\n\t\tlb_policy {policy}\n\t}}\n}}\n")
    assert ("least_connections" not in menu) == (shapes.FAILOVER in withheld) == (policy == "first")
