"""With NGINX, Caddy and Envoy, neither a pool's report nor the choice of a route takes longer in a larger file."""

import sys

import pytest

from simulator.importers.proxies.log_routing import LogRouting
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.routing import Request
from tests.importers.proxies.large_files import make_caddyfile, make_envoy, make_nginx


def count_calls(action):
    """After a first run, which may fill caches."""
    action()
    calls, before = [], sys.getprofile()
    sys.setprofile(lambda *_: calls.append(None))
    try:
        action()
    finally:
        sys.setprofile(before)
    return len(calls)


def measure(product, text):
    configuration = PRODUCTS[product].parse(text, None, {})
    pool, request = configuration.names()[0], Request("s0.example.com", "/r0/x")
    assert [route.pool for route in configuration.choose_route(request).routes] == [pool]
    return count_calls(lambda: configuration.select(pool, 0)), count_calls(lambda: configuration.choose_route(request))


@pytest.mark.slow
@pytest.mark.soak_except("nginx-make_nginx-False", "nginx-make_nginx-True", "caddy-make_caddyfile-False", "caddy-make_caddyfile-True")
@pytest.mark.parametrize("has_sites", [False, True])
@pytest.mark.parametrize(("product", "make"), [("nginx", make_nginx), ("caddy", make_caddyfile), ("envoy", make_envoy)])
def test_the_work_does_not_grow_with_the_file(product, make, has_sites):
    small, large = (measure(product, make(pools, 2 * pools, pools if has_sites else 1)) for pools in (110, 330))
    assert large[0] < 1.5 * small[0]
    assert large[1] < 1.5 * small[1]


@pytest.mark.slow
def test_the_settings_of_all_routes_of_a_pool_take_linear_time():
    def count(routes):
        configuration = PRODUCTS["caddy"].parse(make_caddyfile(1, routes), None, {})

        def read_all():
            routing = LogRouting("caddy", configuration)
            assert len({routing.find_settings("a0:80", position) for position in range(routes)}) == 1

        return count_calls(read_all)

    assert count(80) < 2.5 * count(40)
