"""Patches for an upstream that shares settings with others, which must stay as they are."""

import io
from textwrap import dedent

import pytest

from simulator.importers import proxies
from simulator.importers.proxies.patching.patch import make_patch
from tests.importers.proxies.patching import fix_config, import_file, patch_file, refusal

pytestmark = pytest.mark.slow

SHARED = {
    "caddy, subdirectives": "(slow) {\n\ttransport http {\n\t\tresponse_header_timeout 9s\n\t}\n}\n"
    + "".join(f":8{n} {{\n\treverse_proxy {name}:80 {{\n\t\timport slow\n\t}}\n}}\n" for n, name in enumerate(("blog", "shop"))),
    "caddy, a handler": "(proxy) {\n\treverse_proxy {args[0]}\n}\n:80 {\n\timport proxy blog:80\n}\n:81 {\n\timport proxy shop:80\n}\n",
    "traefik, YAML": """
        http:
          routers:
            blog: {service: blog, middlewares: [retry]}
            shop:
              service: shop
              middlewares:
                - retry@file
          middlewares:
            retry:
              retry:
                attempts: 5
          serversTransports:
            tls:
              insecureSkipVerify: true
          services:
            blog: {loadBalancer: {serversTransport: tls, servers: [{url: "http://blog:80"}]}}
            shop: {loadBalancer: {serversTransport: tls, servers: [{url: "http://shop:80"}]}}
        """,
    "traefik, TOML": "[providers.file]\n[http.middlewares.retry.retry]\nattempts = 5\n"
    + "".join(
        f'[http.routers.{name}]\nservice = "{name}"\nmiddlewares = ["retry"]\n'
        f'[[http.services.{name}.loadBalancer.servers]]\nurl = "http://{name}:80"\n'
        for name in ("blog", "shop")
    ),
    "envoy, a virtual host and an alias": """
        virtual_hosts:
        - retry_policy: {retry_on: 5xx, num_retries: 5, retriable_request_headers: [{name: ":method", exact_match: GET}]}
          routes:
          - route: {cluster: blog}
          - route: {cluster: shop}
        clusters:
        - {name: blog, lb_policy: RANDOM, connect_timeout: &connect 2s}
        - {name: shop, lb_policy: RANDOM, connect_timeout: *connect}
        """,
}


@pytest.mark.parametrize("name", SHARED)
def test_an_upstream_gets_its_own_copy_of_shared_settings(name, tmp_path):
    content = dedent(SHARED[name]).encode()
    blog, shop = proxies.upstreams(io.BytesIO(content), name)
    document, setup = import_file(content, shop)
    config = fix_config(document, "retries", "attempt timeout", "connect timeout")
    patched = patch_file(document, config, setup, tmp_path)
    assert import_file(patched, shop)[0].config == config != document.config
    assert import_file(patched, blog)[0].config == import_file(content, blog)[0].config
    assert patched.count(b"insecureSkipVerify") == 2 * content.count(b"insecureSkipVerify")


def test_the_copy_of_a_snippet_keeps_its_comment_and_leaves_the_other_route_alone(tmp_path):
    route = "\thandle /{0}/* {{\n\t\treverse_proxy {0}:80 {0}2:80 {{\n\t\t\timport common # for {0}\n\t\t}}\n\t}}\n"
    content = f"(common) {{\n\tlb_policy round_robin\n}}\n:80 {{\n{route.format('blog')}{route.format('shop')}}}\n".encode()
    document, setup = import_file(content, proxies.upstreams(io.BytesIO(content), "Caddyfile")[1])
    config = fix_config(document, "least connections")
    expected = content.replace(b"import common # for shop", b"# for shop\n\t\t\tlb_policy least_conn")
    assert patch_file(document, config, setup, tmp_path) == expected
    assert "were copied" in make_patch(document, config, setup, "Caddyfile").notes[0]


def test_a_patch_that_would_change_another_upstream_is_refused():
    content = dedent(SHARED["envoy, a virtual host and an alias"])
    assert "would also change shop" in refusal(content, lambda document: fix_config(document, "connect timeout"), upstream="blog")
