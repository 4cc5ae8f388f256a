"""A patch for HAProxy, Caddy, Traefik or Envoy reaches every route, and takes nothing away that the file has."""

import pytest
import yaml

from simulator.scenarios.withheld import Withheld
from tests.importers.proxies.patching import fix_config, import_file
from tests.importers.proxies.reading import scenario
from tests.importers.proxies.sites import caddy, envoy, haproxy, patch, traefik

pytestmark = pytest.mark.slow

GUARD = "http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE }"
WRITES = "http-request disable-l7-retry if { method POST PATCH }"
GUARDED = f"{WRITES}\n  default_backend app"
RETRY = {"retry": {"retry": {"attempts": 2}}}
CONNECTS = {"retry_policy": {"retry_on": "connect-failure", "num_retries": 1}}


@pytest.mark.parametrize(
    ("text", "spares_posts", "is_added"),
    [
        (haproxy("http-request disable-l7-retry if METH_POST"), True, True),
        (haproxy(f"http-request allow if {{ src 10.0.0.0/8 }}\n  {WRITES}"), False, True),
        (haproxy(frontend=f"{GUARDED}\nfrontend partners\n  default_backend app"), False, True),
        (haproxy(frontend=f"{GUARDED}\nfrontend partners\n  {GUARDED}"), True, True),
        (haproxy(WRITES), True, False),
        (f"listen app\n  mode http\n  {WRITES}\n  server a a:80\n", True, False),
    ],
)
def test_the_backend_itself_gets_a_complete_guard(text, spares_posts, is_added, tmp_path):
    assert import_file(text)[0].options.retries.idempotent_only == spares_posts
    patched = patch(text, tmp_path, "statuses")
    rules = [line.strip() for line in patched.rpartition("backend app")[2].splitlines() if "http-request" in line]
    assert rules[0] == (GUARD if is_added else WRITES)
    assert patched.count("disable-l7-retry") == text.count("disable-l7-retry") + is_added


@pytest.mark.parametrize(
    ("text", "remedy", "kept"),
    [
        (haproxy(), "attempt timeout", ["timeout tunnel 30s"]),
        (haproxy(defaults="timeout tunnel 1h"), "attempt timeout", []),
        (haproxy(), "connect timeout", []),
        (haproxy(server="maxconn 9"), "connect timeout", ["timeout queue 5s"]),
        (haproxy(server='maxconn "$LIMIT"'), "connect timeout", ["timeout queue 5s"]),
        (haproxy("http-request tarpit if { path /login }"), "connect timeout", ["timeout tarpit 5s"]),
        (haproxy("option httpchk", server="check inter 5s"), "health checks", ["timeout check 5s"]),
    ],
)
def test_haproxy_keeps_the_timeouts_that_follow_a_shortened_one(text, remedy, kept, tmp_path):
    lines = [line.strip() for line in patch(text, tmp_path, remedy).partition("\nbackend app")[2].splitlines()]
    assert [line for line in lines if line.startswith("timeout") and line.split()[1] not in ("server", "connect")] == kept


def test_more_retries_do_not_repeat_the_methods_that_a_guard_leaves_out(tmp_path):
    text = haproxy("retry-on all-retryable-errors\n  retries 1\n  http-request disable-l7-retry if METH_POST")
    assert [GUARD in patch(text, tmp_path, retries={"retries": retries}) for retries in (0, 2)] == [False, True]


def test_routes_that_were_simulated_as_one_must_be_alike():
    document, _setup = import_file(envoy({"/": {}, "/export": {"timeout": "60s"}}), base=scenario(classes=[{"demand": 2}]))
    with pytest.raises(Withheld):
        fix_config(document, "retries")


def test_every_caddy_handler_gets_the_lines_except_a_different_side_route(tmp_path):
    side = "reverse_proxy /healthz a:80 b:80 {\n\t\tlb_policy first\n\t}"
    text = caddy(before=side, servers="/api/* a:80 b:80") + caddy(site=":81", servers="/shop/* a:80 b:80")
    patched = patch(text, tmp_path, "least connections", "retries", "connect timeout")
    assert [patched.count(words) for words in (side, "least_conn", "lb_retries 2", "dial_timeout 250ms")] == [1, 2, 2, 2]


def test_caddy_handlers_can_share_a_snippet(tmp_path):
    text = "(common) {\n\tlb_policy round_robin\n}\n" + caddy("import common") + caddy("import common", ":81")
    patched = patch(text, tmp_path, "least connections", "retries")
    assert [patched.count(words) for words in ("least_conn", "lb_retries 2")] == [1, 2]


def test_a_side_route_does_not_decide_the_pool():
    assert import_file(caddy(before="reverse_proxy /metrics c:80 d:80", servers="a:80"))[1].upstream == "a:80"


def test_every_traefik_router_gets_a_new_middleware(tmp_path):
    text = traefik([{}, {"middlewares": ["zip"]}, {"rule": "Path(`/a`)"}], {"zip": {"compress": {}}})
    http = yaml.safe_load(patch(text, tmp_path, "retries"))["http"]
    assert [router["middlewares"] for router in http["routers"].values()] == [["pool-retry"], ["zip", "pool-retry"], ["pool-retry"]]
    assert http["middlewares"]["pool-retry"] == {"retry": {"attempts": 3}}


def test_every_traefik_router_gets_the_copy_of_a_shared_middleware(tmp_path):
    data = yaml.safe_load(traefik([{"middlewares": ["retry"]}, {"middlewares": ["retry"]}], RETRY))
    data["http"]["routers"]["blog"] = {"service": "blog", "middlewares": ["retry"]}
    data["http"]["services"]["blog"] = {"loadBalancer": {"servers": [{"url": "http://blog:80"}]}}
    routers = yaml.safe_load(patch(yaml.safe_dump(data), tmp_path, "retries", upstream="app"))["http"]["routers"]
    assert [router["middlewares"] for router in routers.values()] == [["retry"], ["retry-copy"], ["retry-copy"]]


def test_plain_attempts_retry_only_failed_connections():
    retries = fix_config(import_file(traefik())[0], "retries")["retries"]
    assert (retries["retry_on"], retries.get("statuses", [])) == (["refused"], [])


@pytest.mark.parametrize("host", [{}, CONNECTS], ids=["own policy", "inherited policy"])
def test_every_envoy_route_gets_the_lines(host, tmp_path):
    text = envoy({"/api": {}, "/healthz": {"timeout": "1s"}, "/": {}}, host)
    patched = patch(text, tmp_path, retries={"retries": 2, "retry_on": ["refused"], "idempotent_only": True})
    policies = [entry["route"].get("retry_policy") for entry in yaml.safe_load(patched)["virtual_hosts"][0]["routes"]]
    wanted = {"retry_on": "connect-failure", "num_retries": 2}
    assert policies == [wanted, None, wanted]


@pytest.mark.parametrize(("share", "conditions"), [(0, "reset"), (0.3, "connect-failure")])
def test_envoy_retries_the_failed_connections_of_posts_as_simulated(share, conditions, tmp_path):
    retries = {"retries": 1, "retry_on": ["refused", "crashed", "timeout"], "statuses": [], "idempotent_only": True}
    patched = patch(envoy(), tmp_path, retries=retries, non_idempotent_share=share)
    assert (f"retry_on: {conditions}" in patched, "retriable_request_headers" in patched) == (True, not share)


@pytest.mark.parametrize(
    ("text", "remedy", "allowed"),
    [
        (haproxy(mode="tcp"), "attempt timeout", "connect timeout"),
        (caddy(before="reverse_proxy /api/* a:80 b:80 {\nlb_policy first\n}"), "retries", None),
        (caddy(before="reverse_proxy /api/* b:80 a:80"), "retries", None),
        (caddy("import missing"), "least connections", None),
        (caddy("dynamic a shop 80", servers=""), "more servers", "retries"),
        (traefik(), "connect timeout", "retries"),
        (traefik(scheme="https"), "connect timeout", "retries"),
        (
            traefik() + "providers: {file: {filename: traefik.yml}}\nserversTransport: {maxIdleConnsPerHost: 9}\n",
            "attempt timeout",
            "retries",
        ),
        (traefik([{"middlewares": ["auth@docker"]}]), "two choices", None),
        (traefik(serversTransport="tls@kubernetescrd"), "retries", None),
        (traefik([{}, {"middlewares": ["limit"]}], {"limit": {"inFlightReq": {"amount": 9}}}), "circuit breaker", "retries"),
        (traefik([{}, {"middlewares": ["auth@docker"]}]), "retries", "two choices"),
        (envoy({"/": CONNECTS}), "statuses", "connect timeout"),
        (envoy(load_assignment={}, type="EDS"), "more servers", "least connections"),
    ],
)
def test_a_patch_is_withheld(text, remedy, allowed, tmp_path):
    document, _setup = import_file(text, "a:80" if "b:80 a:80" in text else None)
    assert fix_config(document) == document.config
    with pytest.raises(Withheld):
        fix_config(document, remedy)
    assert not allowed or patch(text, tmp_path, allowed) != text
