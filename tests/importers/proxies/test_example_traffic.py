"""The traffic of a configuration that comes without a log, and how its numbers are stated."""

import pytest

import distviz
from simulator.inputs.errors import InputError
from simulator.inputs.simulation_inputs import Options, read_inputs
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.pool_documents import list_pools
from simulator.scenarios.traffic_facts import find_guesses, read_facts, state_traffic
from tests.importers.proxies.reading import import_pool, write_nginx

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("servers", "rate_per_s"),
    [
        ([""], 13),
        (["", ""], 13),
        (["", "backup"], 13),
        (["weight=100", ""], 13),
        (["", "", "", ""], 40),
        (["weight=5", "", ""], 16),
        (["max_conns=100", "max_conns=100"], 13),
        (["max_conns=1", "max_conns=1"], 3.3),
    ],
)
def test_the_busiest_server_is_a_third_busy_after_another_is_lost(servers, rate_per_s):
    document = import_pool(*servers)
    assert find_guesses(document) == {"rate_per_s": rate_per_s, "service_ms": 100, "workers": 4}
    assert {group.speed for group in document.options.servers} == {1}


@pytest.mark.parametrize(
    ("stated", "guesses"),
    [
        ({"workers": 12}, {"rate_per_s": 40, "service_ms": 100}),
        ({"service_ms": 1000}, {"rate_per_s": 1.3, "workers": 4}),
        ({"rate_per_s": 1}, {"service_ms": 100, "workers": 4}),
        ({"rate_per_s": 199}, {"service_ms": 100, "workers": 60}),
        ({"rate_per_s": 200, "workers": 3}, {"service_ms": 5}),
        ({"rate_per_s": 200, "workers": 3, "service_ms": 80}, {}),
    ],
)
def test_the_other_numbers_are_guessed_to_fit_the_stated_ones(stated, guesses):
    document = state_traffic(import_pool("", ""), stated)
    assert (find_guesses(document), read_facts(document.options)) == (guesses, stated | guesses)


def test_a_number_stays_stated_even_if_it_equals_the_guess():
    document = state_traffic(state_traffic(import_pool("", ""), {"workers": 4}), {"rate_per_s": 200})
    assert set(find_guesses(document)) == {"service_ms"} and read_facts(document.options)["workers"] == 4


def test_an_edited_option_is_no_guess():
    assert set(find_guesses(with_config(import_pool("", ""), {"arrivals": {"rate_per_s": 5}}))) == {"service_ms", "workers"}


def test_only_example_traffic_can_be_stated():
    with pytest.raises(Mistake) as refusal:
        state_traffic(parse(distviz.load_scenario("calm").to_dict()), {"workers": 2})
    assert refusal.value.field == "traffic"
    with pytest.raises(InputError, match=r"^--rate "):
        read_inputs(Options("calm", rate=5))


def test_flags_and_arguments_state_the_same(tmp_path):
    path = tmp_path / "nginx.conf"
    path.write_text(write_nginx("", ""))
    stated = {"rate_per_s": 20, "service_ms": 30, "workers": 2}
    document = read_inputs(Options(proxy_config=str(path), rate=20, service_time=30, workers=2)).document
    assert read_facts(document.options) == stated
    assert distviz.load_scenario(distviz.read_proxy_config(path), traffic=stated).to_dict() == document.document()
    with pytest.raises(InputError, match=r"^--service-time "):
        read_inputs(Options(proxy_config=str(path), service_time=0))


def test_stated_numbers_reach_every_pool(tmp_path):
    path = tmp_path / "nginx.conf"
    path.write_text(
        "upstream a { server a:80; server b:80; }\nupstream b { server c:80; }\n"
        "server { location / { proxy_pass http://a; } location /b/ { proxy_pass http://b; } }\n"
    )
    by_flag = read_inputs(Options(proxy_config=str(path), workers=7)).document
    by_argument = distviz.load_scenario(distviz.read_proxy_config(path), traffic={"workers": 7}).to_dict()
    assert [read_facts(parse(pool).options)["workers"] for pool in list_pools(by_flag)] == [7, 7]
    assert by_argument == by_flag.document()
