"""Reading Caddyfiles and Traefik's dynamic configuration."""

import json
import re

import pytest
import yaml

from simulator.importers import proxies
from simulator.importers.proxies.reasons import REASONS
from simulator.scenarios import play
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.go_samples import CADDY, FILES, TRAEFIK, TRAEFIK_COMPOSED, TRAEFIK_TOML
from tests.importers.proxies.reading import applied, drop_names, option, read, scenario, servers, statuses

pytestmark = pytest.mark.slow


def site(*lines, to="a:1 b:1"):
    return "\n".join([":80 {", f"reverse_proxy {to} {{", *lines, "}", "}"])


def service(*lines, middleware="compress: {}"):
    return "\n".join(
        [
            f"http:\n  routers: {{r: {{service: s, middlewares: [m]}}}}\n  middlewares: {{m: {{{middleware}}}}}",
            "  services:\n    s:\n      loadBalancer:\n        servers: [{url: 'http://a', weight: 2}, {url: 'http://b'}]",
            *(f"        {line}" for line in lines),
        ]
    )


def reasons(text, upstream=None, root=None):
    setup = read(text, upstream, root)
    return {found.reason for found in setup.origin(setup.derive()).report}


CADDY_OPTIONS = {
    "strategy.name": "least_connections",
    "retries.retries": 2,
    "retries.within_ms": 5000,
    "retries.wait_ms": 100,
    "retries.try_timeout_ms": 90_000,
    "health.interval_ms": 10_000,
    "health.timeout_ms": 2000,
    "health.fall": 3,
    "health.rise": 2,
    "outliers.consecutive": 4,
    "outliers.base_ejection_ms": 30_000,
}
TRAEFIK_OPTIONS = {
    "strategy.name": "traefik_round_robin",
    "retries.retries": 2,
    "retries.retry_on": ["refused"],
    "retries.wait_ms": 50,
    "retries.backoff_ms": 100,
    "retries.try_timeout_ms": 90_000,
    "health.interval_ms": 10_000,
    "health.timeout_ms": 2000,
    "health.fall": 1,
    "breakers.max_requests": 50,
    "rate_limit.rate_per_s": 10,
    "rate_limit.burst": 20,
}


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (CADDY, CADDY_OPTIONS),
        (TRAEFIK, TRAEFIK_OPTIONS),
        (TRAEFIK_TOML, TRAEFIK_OPTIONS),
        (site(), {"strategy.name": "random", "retries.retries": 0, "health.on": False, "retries.try_timeout_ms": None}),
        (site("lb_try_duration 1s"), {"retries.retries": 10, "retries.wait_ms": 250, "retries.within_ms": 1000}),
        (site("lb_try_duration 30s", to="a:1"), {"retries.retries": 10, "retries.wait_ms": 3000}),
        (site("transport http {", "keepalive 4s", "}"), {"keep_alive.idle_timeout_s": 4, "keep_alive.pool_size": 32}),
        (service(), {"keep_alive.idle_timeout_s": 90, "keep_alive.pool_size": 200}),
        (site("health_port 81"), {"health.on": True, "health.interval_ms": 30_000, "health.timeout_ms": 5000}),
        (site("health_interval 1s", "max_fails 2"), {"health.on": False, "outliers.on": False}),
        (site("dynamic a web 80", "health_uri /", to=""), {"health.on": False}),
        (site("lb_policy cookie {", "fallback least_conn", "}"), {"strategy.first": "least_connections"}),
        ("localhost\nphp_fastcgi unix//run/php.sock {\nread_timeout 1.5s\n}", {"retries.try_timeout_ms": 1500}),
        ("(p) {\nreverse_proxy {args[:]} {\n{block}\n}\n}\na {\nimport p x y {\nlb_retries 3\n}\n}", {"retries.retries": 3}),
        ("&(p) {\nreverse_proxy x {\nlb_retries 3\n}\n}\na, \nb {\nrespond /x <<E\n}\nE 200\ninvoke p\n}", {"retries.retries": 3}),
        (service("passiveHealthCheck: {}"), {"outliers.consecutive": 1, "outliers.base_ejection_ms": 10_000}),
        (
            service(middleware="retry: {attempts: 2, status: ['502-503']}"),
            {"retries.retry_on": ["crashed", "refused", "rejected", "no_server"]},
        ),
        (service(middleware="rateLimit: {average: 5}"), {"rate_limit.rate_per_s": None}),
        (service(middleware="inFlightReq: {amount: 5, sourceCriterion: {ipStrategy: {depth: 1}}}"), {"breakers.max_requests": None}),
        ("tcp: {services: {s: {loadBalancer: {healthCheck: {}, servers: [{address: 'a:1'}]}}}}", {"health.connect_only": True}),
    ],
)
def test_options(text, expected):
    document = applied(text)
    assert {path: option(document, path) for path in expected} == expected


def test_servers():
    assert servers(applied(CADDY), "max_connections") == [50] * 3
    assert read(site("to {$MORE:c:1 d:1}", to="/x* a:81-83")).selection.logged_as == ["a:81", "a:82", "a:83", "c:1", "d:1"]
    weighted = read(site("lb_policy weighted_round_robin 3 0")).derive().servers
    assert [(server.weight, server.disabled) for server in weighted] == [(3, False), (1, True)]
    assert [[server.weight for server in read(service(f"strategy: {name}")).derive().servers] for name in ("wrr", "p2c")] == [
        [2, 1],
        [1, 1],
    ]
    stable, _, canary, spare = read(TRAEFIK_COMPOSED).derive().servers
    assert canary.weight / (2 * stable.weight + canary.weight) == 0.05 and spare.backup and spare.unchecked and not canary.backup


def test_a_cookie_needs_returning_clients():
    for text in (site("lb_policy cookie"), service("sticky: {cookie: {}}")):
        assert applied(text, scenario(sources={"population": 9})).options.strategy.name == "sticky_cookie"
        assert "not_sticky" in reasons(text) and applied(text).proxy.reports("assumed_clients")


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (site("lb_retries {$N}"), "unreadable"),
        (site("lb_retries {$N:1}"), "variable_default"),
        (site(to="{$UPSTREAMS}"), "variable_address"),
        (site("import elsewhere"), "not_imported"),
        (site("lb_weight 3"), "unknown"),
        (site("lb_policy weighted_round_robin 1 2 3"), "weight_count"),
        (site("fail_duration 1s", "unhealthy_latency 1s"), "not_modelled"),
        (site() + "\n:81 {\nreverse_proxy a:1 b:1 {\nlb_retries 1\n}\n}", "other_route"),
        (service(middleware="circuitBreaker: {expression: x}"), "not_modelled"),
        (service(middleware="rateLimit: {average: 5}"), "per_client"),
        (service("serversTransport: t@docker"), "defined_elsewhere"),
        (service("healthCheck: {interval: '{{ env \"I\" }}'}"), "unreadable"),
        (service().replace("service: s", "service: t"), "no_router"),
        (TRAEFIK_COMPOSED.replace("interval: 5s", "interval: 9s", 1), "other_service"),
    ],
)
def test_warnings(text, reason):
    assert reason in reasons(text) and REASONS[reason].warns


def test_caddy_skips_a_full_server_only_at_its_request_count():
    """At max_conns_per_host, a hung server keeps getting its share of the requests."""
    queued = site("transport http {", "max_conns_per_host 2", "}")
    assert applied(queued).options == applied(site()).options
    assert "still_chosen" in reasons(queued) and REASONS["still_chosen"].warns
    assert servers(applied(site("unhealthy_request_count 2")), "max_connections") == [2, 2]


def test_upstreams_are_chosen_by_name():
    assert read(CADDY, "198.51.100.9:9000").derive().options["strategy"] == {"name": "random"}
    assert len(read(TRAEFIK_COMPOSED, "stable").derive().servers) == 2
    with pytest.raises(Mistake, match="Choose one of: a:1, b:1"):
        read("x {\nreverse_proxy a:1\n}\ny {\nreverse_proxy b:1\n}", "c:1")


def test_files_are_imported_only_from_below_the_root(tmp_path):
    (root := tmp_path / "caddy").mkdir()
    (root / "retry.caddy").write_text("lb_retries {args[0]}")
    (tmp_path / "outside").write_text("lb_policy first")
    text = site("import /etc/caddy/*.caddy 4", "import ../outside")
    options = read(text, None, root).derive().options
    assert (options["retries.retries"], options["strategy"]) == (4, {"name": "random"})
    assert "retries.retries" not in read(text).derive().options


@pytest.mark.parametrize("name", FILES)
def test_no_secret_or_address_is_stored_and_encodings_agree(name):
    stored = json.dumps(proxies.apply(read(FILES[name]), None))
    assert not re.search(r"hunter2|secret-path|198\.51|shop\.example|/app|RETRIES", json.dumps(drop_names(parse(stored))))
    assert json.dumps(proxies.apply(read(FILES[name].replace("\n", "\r\n").encode("utf-16")), None)) == stored


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (site()[:-1], "Line 1: this block has no closing brace"),
        (site('header_up a "hunter2'), "Line 3: a quotation mark"),
        ("a { reverse_proxy b }", "Line 1: a brace"),
        ("(a) {\nimport a\n}\n" + site("import a"), "includes itself"),
        ("(s0) {\nx\n}\n" + "".join(f"(s{n + 1}) {{\nimport s{n}\nimport s{n}\n}}\n" for n in range(30)) + site("import s30"), "too large"),
        (site(to="a:1-60000"), "limited to 1,000"),
        (TRAEFIK_COMPOSED.replace("name: canary", "name: split"), "in a circle"),
        (TRAEFIK.replace("        # the newest", "{{ range $i := until 3 }}"), "Line 44: this is a template"),
        (TRAEFIK_TOML.replace("attempts = 3", "attempts = hunter2"), "Invalid TOML at line 12"),
        (TRAEFIK_TOML + "x = " + "[" * 5000 + "]" * 5000, "nested too deeply"),
    ],
    ids=lambda value: value[:25],
)
def test_errors(text, message):
    with pytest.raises(Mistake, match=message) as error:
        read(text, "shop" if "canary" in text else None)
    assert "hunter2" not in str(error.value)


# Mutation

NEUTRAL = re.compile(r"\s*(?:[}\]]|#.*|\{|\(checks\) \{|http://\S+ \{|servers \{|timeouts \{|transport http \{|[\w-]+:|\[[^=]+\])?\s*")
"""Lines that only give structure. The lines within them are mutated."""
HARMLESS = ("Authorization", "shop-headers", "reverse_proxy 198.51.100.9", "healthCheck: {}", "health_uri", "wrr")
"""Known not to affect the simulated traffic: a header's value, another upstream's address, a check's path, and defaults."""
ELSEWHERE = ("handle @api {", "routers:", "middlewares:", "serversTransports:", "[http.middlewares]", "headers:", "customRequestHeaders")
"""What is added to these does not apply to the selected upstream, or is in a middleware that is ignored as a whole."""


def _outcome(text):
    try:
        setup = read(text)
    except Mistake:
        return None, {}
    derived = setup.derive()
    missing_router = any(found.reason == "no_router" for found in setup.selection.findings)
    return (derived.options, derived.servers, setup.selection.addresses, missing_router), statuses(setup)


@pytest.mark.proof
@pytest.mark.parametrize("text", [CADDY, TRAEFIK, TRAEFIK_TOML, TRAEFIK_COMPOSED], ids=["caddy", "yaml", "toml", "composed"])
def test_no_line_is_dropped_without_a_word(text):
    """Changing or removing a line changes the options, unless the report says that the line is not simulated as it is."""
    lines, (original, reported), silent = text.replace(" # often", "").split("\n"), _outcome(text), []
    for index, line in enumerate(lines):
        if NEUTRAL.fullmatch(line) or any(part in line for part in HARMLESS):
            continue
        other_number = re.sub(r"\d+(?=\D*$)", lambda found: str(int(found[0]) + 1), line)
        other_word = re.sub(r"[A-Za-z]+(?=[^A-Za-z]*$)", "other", line)
        for mutant in {"", other_number, other_word} - {line}:
            result, after = _outcome("\n".join([*lines[:index], mutant, *lines[index + 1 :]]))
            new_rows = {number for number, found in after.items() if found - {"used"} - reported.get(number, set())}
            is_reported = reported.get(index + 1, set()) - {"used"} or new_rows
            if result == original and not is_reported:
                silent.append((line.strip(), mutant.strip()))
    assert silent == []


@pytest.mark.parametrize("text", [CADDY, TRAEFIK, TRAEFIK_TOML, TRAEFIK_COMPOSED], ids=["caddy", "yaml", "toml", "composed"])
def test_an_unknown_key_is_reported_wherever_it_is_added(text):
    lines, silent = text.split("\n"), []
    for index, line in enumerate(lines):
        if line.endswith(("{", ":")) or (line.lstrip().startswith("[") and "=" not in line):
            indent = re.match(r"[ \t-]*", lines[index + 1])[0].replace("-", " ")
            added = "surprise 1" if line.endswith("{") else f"{indent}surprise: 1" if line.endswith(":") else "surprise = 1"
            result, reported = _outcome("\n".join([*lines[: index + 1], added, *lines[index + 1 :]]))
            if result is not None and "ignored" not in reported.get(index + 2, ()) and not any(part in line for part in ELSEWHERE):
                silent.append(line.strip())
    assert silent == []


@pytest.mark.proof
def test_caddy_holds_requests_while_no_server_is_available():
    """The only server is marked down for about a second. Retries that waited only after a refusal would all fail at once."""
    outage = [{"at_ns": at * 10**9, "kind": kind, "target": "server-0"} for at, kind in ((3, "crash"), (4, "restart"))]
    base = scenario(outage, servers=[{"count": 1, "slots": 50}], arrivals={"law": "poisson", "rate_per_s": 20})
    document = applied(site("lb_try_duration 2.5s", "fail_duration 500ms", to="a:1"), base)
    impatient = with_config(document, {"retries": {"wait_always": False}})
    held, dropped = (play.simulate(each, 1, (), {})["outcomes"]["no_server"] for each in (document, impatient))
    assert held == 0 < dropped


def test_aliases_cannot_multiply_a_long_comment():
    text = f"{TRAEFIK}\nx: &a\n  k: 1\n  #{'c' * 100_000}\n  j: 1\ny: [{'*a,' * 3000}]\n"
    with pytest.raises(Mistake, match="after expansion"):
        read(text)


def test_the_example_load_fits_a_server_with_a_standby():
    document = proxies.apply(read(":80 {\nreverse_proxy a:1 b:1 {\nlb_policy first\n}\n}\n"), None)
    assert document["config"]["arrivals"]["rate_per_s"] == 13


def test_a_service_behind_a_redirect_warns():
    text = """http:
  routers: {r: {service: noop, middlewares: [https]}}
  middlewares: {https: {redirectScheme: {scheme: https}}}
  services: {noop: {loadBalancer: {servers: [{url: "http://a"}]}}}
"""
    assert "may get no requests" in "".join(read(text).warnings)


def test_a_traefik_router_that_bypasses_the_weights_warns():
    services = {name: {"loadBalancer": {"servers": [{"url": f"http://{name}"}]}} for name in "ab"}
    services["all"] = {"weighted": {"services": [{"name": "a"}, {"name": "b"}]}}

    def warnings(*targets):
        routers = {name: {"service": name} for name in targets}
        return "".join(read(yaml.safe_dump({"http": {"routers": routers, "services": services}})).report(str)["warnings"])

    assert "directly" in warnings("all", "a") and "directly" not in warnings("all")


@pytest.mark.parametrize("policy", ["random_choose 2", "random_choose 99", "least_conn"])
def test_random_choose_is_reported_as_depending_on_the_caddy_version(policy):
    assert ("caddy_sampling" in reasons(site(f"lb_policy {policy}"))) == policy.startswith("random_choose")
