"""A file's sticky sessions are simulated whatever the scenario's population, and a patch leaves their lines alone."""

import pytest

from simulator.importers import proxies
from simulator.inputs.simulation_inputs import Options, read_inputs
from simulator.scenarios.document import configured, parse
from simulator.scenarios.recordings.prediction import predict
from tests.importers.logs import proxy_logs
from tests.importers.proxies.failure_samples import SESSION, caddy, envoy, traefik
from tests.importers.proxies.patching import fix_config, patch_file
from tests.importers.proxies.reading import applied, import_without_cookie, read, scenario
from tests.python_api.fix_cases import write_proxy_files

pytestmark = pytest.mark.slow

HAPROXY = "backend app\n mode http\n cookie SRV insert indirect\n server a a:80 cookie w1\n server b b:80 cookie w2\n"
NGINX = "upstream app {\n sticky cookie SRV;\n server a:80;\n server b:80;\n}\nserver {\n location / {\n proxy_pass http://app;\n }\n}\n"
FILES = {
    "haproxy": (HAPROXY, "cookie SRV insert indirect\n"),
    "stick table": ("backend app\n mode http\n stick-table type ip size 1k\n stick on src\n server a a:80\n", "stick on src\n"),
    "nginx": (NGINX, "sticky cookie SRV;"),
    "envoy": (envoy(filters=SESSION), "stateful_session"),
    "caddy": (caddy("lb_policy cookie SRV {\nfallback round_robin\n}"), "lb_policy cookie SRV {"),
    "traefik": (traefik("sticky: {cookie: {name: SRV}}"), "sticky: {cookie: {name: SRV}}"),
}


def list_assumed(document):
    return [finding.values["count"] for finding in document.proxy.report if finding.reason == "assumed_clients"]


def check_patch(document, name, folder, *remedies):
    text, kept = FILES[name]
    config = fix_config(document, *remedies)
    patched = patch_file(document, config, read(text), folder).decode()
    assert kept in patched and "SERVERID" not in patched
    return config


@pytest.mark.parametrize("name", FILES)
@pytest.mark.parametrize(("before", "after"), [(0, None), (0, 400), (50, None), (50, 0)])
def test_a_patch_keeps_the_cookie(name, before, after, tmp_path):
    document = applied(FILES[name][0], scenario(sources={"population": before}))
    if after is not None:
        document = configured(document, document.config | {"sources": {"population": after}})
    assert check_patch(document, name, tmp_path, "more servers")["strategy"]["name"] == "sticky_cookie"


@pytest.mark.parametrize("name", FILES)
@pytest.mark.parametrize("population", [0, 400])
@pytest.mark.parametrize("remedy", ["more servers", "two choices"])
def test_a_patch_keeps_a_cookie_that_a_stored_scenario_does_not_simulate(name, population, remedy, tmp_path):
    stored = import_without_cookie(FILES[name][0])
    assert stored.proxy.reports("not_sticky")
    check_patch(configured(stored, stored.config | {"sources": {"population": population}}), name, tmp_path, remedy)


@pytest.mark.parametrize("name", ["haproxy", "stick table"])
def test_turning_on_sticky_sessions_that_the_file_has_changes_no_line(name):
    stored = import_without_cookie(FILES[name][0])
    wanted = stored.config | {"strategy": {"name": "sticky_cookie", "first": "round_robin"}, "sources": {"population": 400}}
    assert "cookie" not in "".join(edit.add for edit in proxies.lines_to_change(stored, wanted).edits)


@pytest.mark.parametrize(
    ("arrivals", "count"),
    [({"law": "poisson", "rate_per_s": 30}, 300), ({"law": "poisson", "rate_per_s": 0.1}, 20), ({"law": "closed", "clients": 7}, 7)],
)
def test_clients_are_assumed_only_for_sticky_sessions(arrivals, count):
    document = applied(HAPROXY, scenario(arrivals=arrivals))
    assert [document.options.sources.population] == list_assumed(document) == [count]
    assert list_assumed(applied(HAPROXY, document.document())) == [count]
    plain = parse(proxies.apply(read("backend app\n server a a:80\n"), document.document()))
    assert plain.options.sources.population == 0 and not list_assumed(plain)


def test_a_log_gets_returning_clients_unless_their_number_is_set(tmp_path):
    config, log = write_proxy_files(tmp_path)
    config.write_text(HAPROXY)
    files = {"proxy_config": str(config), "recording": str(log), "workers": 1}
    inputs = read_inputs(Options(**files))
    assert inputs.document.options.strategy.name == "sticky_cookie"
    assert list_assumed(inputs.document) == [pytest.approx(10 * inputs.log.rows / (inputs.log.span_ns / 1e9), abs=1)]
    chosen = read_inputs(Options(**files, pairs=["sources.population=77"])).document
    assert (chosen.options.strategy.name, chosen.options.sources.population, list_assumed(chosen)) == ("sticky_cookie", 77, [])


@pytest.mark.parametrize(("logged", "is_doubted"), [("random", False), ("round_robin", True)])
def test_a_log_that_queues_like_sticky_sessions_gets_its_prediction(logged, is_doubted, tmp_path):
    config, log = write_proxy_files(tmp_path)
    (tmp_path / "pool.conf").write_text((tmp_path / "pool.conf").read_text().replace("{", "{ sticky cookie SRV;"))
    log.write_bytes(proxy_logs.nginx_log(proxy_logs.serve(proxy_logs.traffic(6000, 10, seed=1), proxy_logs.Setup(4, strategy=logged))))
    inputs = read_inputs(Options(proxy_config=str(config), recording=str(log), workers=1))
    prediction = predict(inputs.document, inputs.recordings)
    notes = " ".join(prediction.notes)
    assert prediction.figures and "keys" not in notes and ("Sticky sessions" in notes) == is_doubted
    assert is_doubted or prediction.figures["mean_ms"].value == pytest.approx(prediction.logged["mean_ms"], rel=0.1)
