"""The lines to change for connect timeouts, retries by status, POSTs, passive checks and cookies read back as the wanted options."""

import shutil
import subprocess

import pytest

from simulator.importers import proxies
from simulator.importers.proxies.comparison import behaviour
from simulator.importers.proxies.derivation import nested
from simulator.importers.proxies.go_proxies import passive_checks
from simulator.importers.proxies.haproxy.observing import ejection
from simulator.importers.proxies.scenario import config_of
from simulator.scenarios.document import merged, parse
from simulator.systems.load_balancer.config import HealthChecks
from tests.importers.proxies.failure_samples import SESSION, caddy, envoy, haproxy, nginx, traefik
from tests.importers.proxies.reading import applied, edited, edited_yaml, read
from tests.importers.proxies.real_syntax import check_with_program
from tests.importers.proxies.wanted_changes import CLIENTS

pytestmark = pytest.mark.slow

ALL, GATEWAY = [500, 501, 502, 503, 504], [502, 503, 504]
RESETS = ["timeout", "crashed", "refused"]
UNSENT = ["refused", "no_server", "overflow"]
STICKY = {"strategy": {"name": "sticky_cookie", "first": "round_robin"}}
OBSERVED = ejection(HealthChecks()) | {"outliers.statuses": [500, *GATEWAY]}
CHECKED = "default-server check observe layer7"
ONLY_GET = "retry_policy: {retry_on: 5xx, retriable_request_headers: [{name: ':method', exact_match: GET}]}"
MATCH = "lb_retries 2\nlb_retry_match {\nmethod GET POST # any\n}\nlb_retry_match `{rp.status_code} == 500`"
EJECTS = "fail_duration 9s\nunhealthy_status 429 500\nunhealthy_status 502"


def retries(**values):
    return {f"retries.{name}": value for name, value in values.items()}


def age(seconds):
    return {"sessions.max_age_s": seconds}


CASES = [
    (nginx(), retries(connect_timeout_ms=300)),
    (nginx(), retries(statuses=[500, 502], idempotent_only=False)),
    (nginx("proxy_next_upstream http_500 http_429 non_idempotent;"), retries(idempotent_only=True)),
    (nginx("proxy_next_upstream error http_500;"), retries(statuses=[503], retry_on=["rejected"])),
    (haproxy("timeout connect 5s"), retries(connect_timeout_ms=2000)),
    (haproxy(), retries(connect_timeout_ms=200, wait_ms=200) | {"queue.timeout_ms": 900}),
    (haproxy(), retries(statuses=[500, 501], idempotent_only=True)),
    (haproxy("retry-on 500\n  http-request disable-l7-retry unless METH_GET"), retries(idempotent_only=False)),
    (haproxy("retry-on conn-failure 500\n  http-request disable-l7-retry"), retries(statuses=[502])),
    (haproxy("default-server check"), OBSERVED | {"outliers.consecutive": 3}),
    (haproxy("default-server check"), OBSERVED | {"outliers.statuses": []}),
    (haproxy(CHECKED), {"outliers.consecutive": 7}),
    (haproxy(CHECKED), {"outliers.on": False}),
    (haproxy(), STICKY | age(60)),
    (haproxy("dynamic-cookie-key k\n  cookie ID insert maxlife 1h dynamic"), age(30)),
    (haproxy("dynamic-cookie-key k\n  cookie ID insert maxlife 1h dynamic"), age(None)),
    (envoy(), retries(connect_timeout_ms=250)),
    (envoy(), retries(retries=2, statuses=ALL, idempotent_only=True)),
    (envoy(), retries(retries=2, statuses=[500, *GATEWAY])),
    (envoy("retry_policy: {retry_on: 5xx}"), retries(statuses=[500], retry_on=["refused"])),
    (envoy("retry_policy: {retry_on: retriable-status-codes, retriable_status_codes: [429, 500]}"), retries(statuses=[502])),
    (envoy(ONLY_GET), retries(idempotent_only=False)),
    (envoy(), {"outliers.on": True, "outliers.statuses": GATEWAY, "outliers.consecutive": 8}),
    (envoy(cluster="outlier_detection: {enforcing_consecutive_gateway_failure: 100}"), {"outliers.consecutive": 8}),
    (envoy(filters=SESSION), age(30)),
    (envoy(filters=SESSION), {"strategy": {"name": "sticky_cookie", "first": "least_connections"}}),
    (envoy(filters=SESSION), {"strategy": {"name": "random"}}),
    (caddy(), retries(connect_timeout_ms=500)),
    (caddy("transport http {\ndial_timeout 1s\n}"), retries(connect_timeout_ms=500, try_timeout_ms=900)),
    (caddy("lb_retries 2"), retries(idempotent_only=False)),
    (caddy("lb_retries 2"), retries(statuses=[500, 502])),
    (caddy(MATCH), retries(statuses=[504], retry_on=UNSENT)),
    (caddy(MATCH), retries(statuses=[], idempotent_only=True)),
    (caddy(), passive_checks(3, 5000) | {"outliers.window_ms": 5000, "outliers.statuses": [500]}),
    (caddy(EJECTS), {"outliers.statuses": ALL}),
    (caddy(EJECTS), {"outliers.statuses": []}),
    (caddy(), STICKY | age(60)),
    (caddy("lb_policy cookie"), age(60)),
    (caddy("lb_policy cookie {\nmax_age 1h\n}"), age(None)),
    (traefik(), retries(connect_timeout_ms=500)),
    (traefik(timeouts="dialTimeout: 2s"), retries(connect_timeout_ms=None)),
    (traefik(), retries(statuses=[500, 501], idempotent_only=False)),
    (traefik(retry="status: ['500'], retryNonIdempotentMethod: true"), retries(idempotent_only=True)),
    (traefik(), STICKY | age(60)),
    (traefik("sticky: {cookie: {maxAge: 45}}"), age(None)),
]


def changed(text, wish):
    """The wanted options, the changes, and the file with them."""
    document = applied(text, CLIENTS)
    wanted = merged(document.config, nested(wish))
    changes = proxies.lines_to_change(document, wanted, read(text))
    return wanted, changes, (edited_yaml if changes.product == "envoy" else edited)(text, changes.edits)


@pytest.mark.parametrize(("text", "wish"), CASES, ids=range(len(CASES)))
def test_the_edited_file_gives_the_wanted_options(text, wish):
    wanted, changes, new = changed(text, wish)
    assert changes.exact and changes.edits, changes.text()
    assert behaviour(applied(new, CLIENTS).options) == behaviour(config_of(wanted))
    assert new.count("429") == text.count("429")  # a status that is not simulated stays
    stored = proxies.lines_to_change(applied(text, CLIENTS), wanted)
    assert stored.exact and [edit.line for edit in stored.edits] == [edit.line for edit in changes.edits]


@pytest.mark.proof
@pytest.mark.parametrize("product", ["nginx", "haproxy", "caddy"])
def test_the_real_program_accepts_the_edited_files(product, tmp_path):
    if not shutil.which(product):
        pytest.skip(f"{product} is not installed")
    temporary = "".join(f"{kind}_temp_path temp;" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    for new in (changed(text, wish)[2] for text, wish in CASES if read(text).product == product):
        if product == "nginx":
            check_with_program(product, f"pid nginx.pid; events {{}} http {{ access_log off; {temporary} {new} }}", tmp_path)
        elif product == "haproxy":
            check_with_program(product, f"frontend f\n  mode http\n  bind 127.0.0.1:18080\n  default_backend pool\n{new}", tmp_path)
        else:
            (tmp_path / "Caddyfile").write_text(new)
            command = [shutil.which("caddy"), "adapt"]
            result = subprocess.run(command, cwd=tmp_path, env={"HOME": str(tmp_path)}, capture_output=True, check=False, timeout=60)
            assert result.returncode == 0, (new, result.stderr)


@pytest.mark.parametrize(
    ("text", "wish", "note"),
    [
        (nginx(), retries(statuses=[501]), "retries.statuses"),
        (nginx(), retries(statuses=[503]), "both or neither"),
        (haproxy("timeout connect 5s"), retries(connect_timeout_ms=200), "retries.wait_ms"),
        (haproxy("cookie ID prefix dynamic"), age(60), "sessions.max_age_s"),
        (traefik("passiveHealthCheck: {}"), {"outliers.statuses": [500]}, "outliers.statuses"),
    ],
    ids=range(5),
)
def test_what_the_proxy_cannot_separate_is_named(text, wish, note):
    changes = changed(text, wish)[1]
    assert not changes.exact and note in changes.text()


def as_stored_earlier(text, **words):
    """The scenario of a release that knew none of these options. `words` are the directives that it stored with less detail."""
    document = applied(text, CLIENTS).document()
    for options in (document["config"], document["proxy"]["options"]):
        options.pop("sessions", None)
        for group in ("retries", "outliers"):
            later = ("statuses", "idempotent_only", "connect_timeout_ms", "window_ms")
            options[group] = {name: value for name, value in options[group].items() if name not in later}
    for name in ("shedding", "scaling", "zones", "fan_out"):
        del document["proxy"]["options"][name]
    for directive in document["proxy"]["directives"]:
        directive["words"] = words.get(directive["words"][0], directive["words"])
    return parse(document)


@pytest.mark.parametrize("text", dict.fromkeys(text for text, _ in CASES), ids=lambda _: "")
def test_a_scenario_of_an_earlier_release_has_nothing_to_change(text):
    document = as_stored_earlier(text, dial_timeout=["dial_timeout", "…"], lb_retry_match=["lb_retry_match"])
    changes = proxies.lines_to_change(document, document.config)
    assert changes.exact and not changes.edits, changes.text()


def test_a_line_rewritten_for_such_a_scenario_keeps_what_was_not_read():
    document = as_stored_earlier(nginx("proxy_next_upstream error http_500;"))
    changes = proxies.lines_to_change(document, merged(document.config, nested(retries(retry_on=RESETS))))
    assert changes.exact and [edit.add for edit in changes.edits] == ["proxy_next_upstream error timeout http_500;"]
