"""What a log's methods and long responses mean behind each proxy."""

from io import BytesIO

import pytest

from simulator.importers import logs, proxies
from simulator.inputs.replayed_log import NO_ROUTES
from simulator.inputs.simulation_inputs import Inputs, Options, combined
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.recordings.baseline import baseline_of
from tests.importers.logs.shop_logs import CONFIGS, EXPORT, ORDER, PAGE, Row, read_setup, write_log

pytestmark = pytest.mark.slow

NGINX = "upstream app { server 10.0.0.1; server 10.0.0.2; } server { location / { proxy_pass http://app; proxy_read_timeout 2s; } }"
HAPROXY = "backend app\n  mode http\n  timeout server 2s\n  server a 10.0.0.1:80\n  server b 10.0.0.2:80\n"
CADDY = ":80 {{\n  reverse_proxy 10.0.0.1:80 10.0.0.2:80 {{\n    lb_retries 1\n    {}\n  }}\n}}\n"
TRAEFIK = "http:\n  services:\n    app:\n      loadBalancer:\n        servers:\n          - url: http://10.0.0.1\n"
METHODS = ["GET"] * 12 + ["PUT"] * 4 + ["DELETE"] * 2 + ["POST", "PURGE"]


def read_log(rows: list[str]) -> logs.Recording:
    text = "time,method,duration_ms,status\n" + "".join(f"{at}.5,{row}\n" for at, row in enumerate(rows))
    return logs.read(BytesIO(text.encode()), "log", servers=2)


def apply(text: str, log: logs.Recording, scenario: dict | None = None) -> dict:
    return proxies.apply(proxies.read(BytesIO(text.encode()), "proxy"), scenario or logs.scenario(log), log)


@pytest.fixture(scope="module")
def mixed() -> logs.Recording:
    return read_log([f"{method},10,200" for method in METHODS])


@pytest.mark.parametrize(
    ("text", "share"),
    [
        (NGINX, 0.1),
        (TRAEFIK, 0.1),
        (HAPROXY, 0.3),
        (CADDY.format(""), 0.4),
        (CADDY.format("lb_retry_match method GET PUT"), 0.2),
        (HAPROXY + "  http-request disable-l7-retry unless METH_GET\n", 0.4),
    ],
    ids=["nginx", "traefik", "haproxy", "caddy", "caddy with a matcher", "haproxy with a rule"],
)
def test_share_is_what_this_proxy_does_not_repeat(mixed, text, share):
    assert apply(text, mixed)["config"]["non_idempotent_share"] == share


def test_share_follows_a_change_of_proxy(mixed):
    assert apply(NGINX, mixed, apply(CADDY.format(""), mixed))["config"]["non_idempotent_share"] == 0.1


def test_share_that_the_user_states_stays(mixed):
    scenario = logs.scenario(mixed)
    scenario["config"]["non_idempotent_share"] = 0.77
    assert apply(HAPROXY, mixed, scenario)["config"]["non_idempotent_share"] == 0.77


@pytest.mark.parametrize("text", [NGINX, HAPROXY], ids=["nginx", "haproxy"])
@pytest.mark.parametrize(("row", "limit_ms"), [("GET,5000,200", 2000), ("GET,1900,200", None), ("GET,2001,504", None)])
def test_only_a_success_beyond_the_timeout_shows_streaming(text, row, limit_ms):
    log = read_log(["GET,10,200"] * 19 + [row])
    assert apply(text, log)["config"].get("streamed_above_ms") == limit_ms


def test_baseline_has_the_streamed_responses():
    setup = proxies.read(BytesIO(NGINX.encode()), "proxy")
    text = "time,duration_ms\n" + "".join(f"{10 * at}.5,{5000 if at == 7 else 10}\n" for at in range(20))
    log = logs.read(BytesIO(text.encode()), "log", current=setup.current())
    baseline = baseline_of(parse(proxies.apply(setup, logs.scenario(log), log)), log).options
    assert baseline.streamed_above_ms == baseline.retries.try_timeout_ms == 2000


SHOP = [PAGE] * 2 + [ORDER] + [EXPORT] * 4


def import_shop(rows: list[Row], is_split: bool = True) -> tuple[logs.Recording, ScenarioDocument]:
    setup = read_setup(CONFIGS["nginx"], "app")
    log = logs.read(BytesIO(write_log("nginx", rows).encode()), "log", current=setup.current() if is_split else None)
    return log, parse(proxies.apply(setup, logs.scenario(log), log))


def describe_classes(document: ScenarioDocument) -> set[tuple[object, ...]]:
    routes, classes = document.options.list_routes(), document.options.classes
    return {(routes[kind.route].retries.try_timeout_ms, kind.method, kind.non_idempotent_share, kind.streamed_above_ms) for kind in classes}


@pytest.mark.parametrize("is_split", [True, False], ids=["read with the configuration", "read before"])
def test_each_route_and_method_is_a_class_and_the_busiest_route_is_the_main_one(is_split):
    _, document = import_shop(SHOP * 5, is_split)
    assert document.options.retries.try_timeout_ms == 9000
    assert describe_classes(document) == {(9000, "GET", 0, None), (2000, "GET", 0, None), (2000, "POST", 1, None)}


def test_one_route_and_method_needs_no_class():
    config = import_shop([EXPORT] * 20)[1].options
    assert (config.retries.try_timeout_ms, config.routes, config.classes) == (9000, [], [])


def test_streams_are_judged_by_their_own_route_also_in_the_baseline():
    log, document = import_shop(SHOP * 5 + [EXPORT._replace(ms=5000), ORDER._replace(ms=3000)])
    expected = {(9000, "GET", 0, None), (2000, "GET", 0, None), (2000, "POST", 1, 2000)}
    assert describe_classes(document) == describe_classes(baseline_of(document, log)) == expected
    assert document.options.streamed_above_ms is None


def test_classes_that_the_user_has_changed_stay_and_get_their_routes():
    log, _ = import_shop(SHOP * 5)
    scenario = logs.scenario(log)
    scenario["config"]["classes"] = [{"endpoint": "POST /cart", "priority": 5}, {}]
    config = parse(proxies.apply(read_setup(CONFIGS["nginx"], "app"), scenario, log)).options
    assert [(kind.priority, config.list_routes()[kind.route].retries.try_timeout_ms) for kind in config.classes] == [(5, 2000), (0, 9000)]


def test_a_stored_log_keeps_its_routes_only_while_the_file_has_them():
    log, document = import_shop(SHOP * 5)
    reordered = read_setup(CONFIGS["nginx"].replace("location /static/ { root /srv; }", "location /a/ { proxy_pass http://app; }"), "app")
    assert proxies.check_routes(log, document.proxy, read_setup(CONFIGS["nginx"], "app")) is log
    again = parse(proxies.apply(reordered, document.document(), proxies.check_routes(log, document.proxy, reordered)))
    assert again.proxy.names.routes == document.proxy.names.routes and again.options.retries.try_timeout_ms == 9000


def test_a_method_is_repeated_or_not_by_its_own_route():
    config = CONFIGS["caddy"].replace("10.0.0.2:80\n", "10.0.0.2:80 {\n lb_retries 1\n lb_retry_match method GET PUT\n }\n", 1)
    setup, rows = read_setup(config, "10.0.0.1:80"), [row._replace(method="PUT") for row in (PAGE, PAGE, EXPORT)]
    log = logs.read(BytesIO(write_log("caddy", rows * 10).encode()), "log", current=setup.current())
    classes = parse(proxies.apply(setup, logs.scenario(log), log)).options.classes
    assert [(kind.route, kind.non_idempotent_share) for kind in classes] == [(0, 1), (1, 0)]


def test_another_log_without_the_configuration_takes_the_main_route():
    (_, document), (other, _) = import_shop(SHOP * 5), import_shop(SHOP * 6, is_split=False)
    inputs = combined(Options(), Inputs(document), other, None)
    assert (inputs.document.options.classes, inputs.document.recordings()) == ([], [other.key]) and NO_ROUTES in inputs.log.warnings
