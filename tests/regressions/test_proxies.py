"""Proxy configurations that were misread, or rejected for the wrong reason."""

import pytest

import distviz
from tests.regressions import CASES


@pytest.mark.parametrize(("upstream", "timeout_ms", "retries"), [("app", 3000, False), ("reports", 300_000, True)])
def test_upstream_named_by_a_variable_gets_its_own_settings(upstream, timeout_ms, retries):
    config = distviz.read_proxy_config(CASES / "dropped/nginx-set-variable.conf", upstream)
    options = distviz.load_scenario(config).options
    assert options["retries.try_timeout_ms"] == timeout_ms
    assert (options["retries.retries"] > 0) is retries


@pytest.mark.parametrize(("name", "product"), [("Caddyfile", "Caddy"), ("traefik-dynamic.yml", "Traefik")])
def test_product_is_recognised(name, product):
    summary = distviz.read_proxy_config(CASES / "dropped" / name).summary
    assert (summary["product_name"], summary["servers"]) == (product, 2)


def test_template_is_rejected_as_such():
    with pytest.raises(distviz.DistvizError, match="Line 3: this is a template"):
        distviz.read_proxy_config(CASES / "dropped/nginx-placeholder-line.conf")
