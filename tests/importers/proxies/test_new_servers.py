"""New servers are comments, or are left out, until the user names them."""

import json
import re
from contextlib import closing

import pytest
import yaml

from simulator.importers.proxies.listing import list_lines, list_notes
from simulator.importers.proxies.patching.new_servers import COMMENTED, LEFT_OUT
from simulator.importers.proxies.patching.patch import make_patch
from tests.importers.proxies.local_proxies import Ports, check_syntax, point_at_loopback
from tests.importers.proxies.patch_samples import SAMPLES
from tests.importers.proxies.patching import apply_patch, assert_reads_back, enter_servers, fix_config, import_file, refusal
from tests.importers.proxies.reading import read

pytestmark = pytest.mark.slow

NO_LINES = {
    "caddy, weights": "reverse_proxy {\n\tto a:80\n\tto b:80\n\tlb_policy weighted_round_robin 1 2\n}\n",
    "haproxy, a template": "backend shop\n  mode http\n  server-template web 2 shop.example:80\n",
    "envoy, JSON": json.dumps(yaml.safe_load(SAMPLES["envoy"]), indent=2),
}
UNSEEN_LAYOUTS = {
    "traefik, flow style": 'providers: {}\nhttp:\n  services:\n    shop:\n      loadBalancer:\n        servers: [{url: "http://a:80"}]\n',
    "nginx, one line": "upstream shop { server a:80; }\nlocation / { proxy_pass http://shop; }\n",
}


def list_live_examples(text):
    return re.findall(r"(?m)^[^#\n]*(192\.0\.2\.\d+)", text)


@pytest.mark.parametrize("name", SAMPLES)
def test_new_servers_are_comments_that_give_the_simulated_setup(name, tmp_path):
    document, setup = import_file(SAMPLES[name])
    config = fix_config(document, "two choices", "more servers")
    after = apply_patch(document, config, setup, tmp_path)
    assert list_live_examples(after.decode()) == [] and read(after).selection.addresses == setup.selection.addresses
    entered = enter_servers(setup.files[""], after)
    assert [address[-5:] for address in read(entered).selection.addresses[-2:]] == [":8000"] * 2
    assert_reads_back(document, config, setup, entered)
    shown = "\n".join(line.text for line in list_lines(document, config) if line.kind == "add")
    assert list_live_examples(shown) == [] and shown.count("192.0.2.") == 2 and COMMENTED in list_notes(document, config)


def test_servers_on_the_line_of_a_caddy_handler_get_comments_in_its_block(tmp_path):
    document, setup = import_file("reverse_proxy a:80 b:80\n")
    config = fix_config(document, "two choices", "more servers")
    after = apply_patch(document, config, setup, tmp_path)
    assert after.count(b"# to 192.0.2.") == 2
    assert_reads_back(document, config, setup, enter_servers(setup.files[""], after))


@pytest.mark.parametrize("name", [*NO_LINES, *UNSEEN_LAYOUTS])
def test_servers_that_cannot_be_comments_are_left_out(name, tmp_path):
    text = (NO_LINES | UNSEEN_LAYOUTS)[name]
    document, setup = import_file(text)
    config = fix_config(document, "connect timeout", "more servers")
    after = apply_patch(document, config, setup, tmp_path)
    assert b"192.0.2." not in after and read(after).derive().servers == setup.derive().servers
    assert make_patch(document, config, setup, "proxy.conf").notes == [LEFT_OUT]
    assert (LEFT_OUT in list_notes(document, config)) == (name in NO_LINES)
    assert ("place" in [line.kind for line in list_lines(document, config)]) == (name in NO_LINES)
    assert "only adds servers" in refusal(text, lambda document: fix_config(document, "more servers"))


@pytest.mark.parametrize(
    ("text", "address"),
    [
        ("backend shop\n  server a shop-1\n", "192.0.2.2"),
        ("backend shop\n  server a [::1]:+1000\n", "192.0.2.2:+1000"),
        ("upstream shop {\n  server shop-1;\n}\n", "192.0.2.2"),
        ("upstream shop {\n  server unix:/run/shop.sock;\n}\n", "192.0.2.2:8080"),
        ("reverse_proxy {\n\tto https://shop-1\n}\n", "https://192.0.2.2"),
        ("http:\n services:\n  shop:\n   loadBalancer:\n    servers:\n    - url: https://bob:hunter2@a:8443/\n", "https://192.0.2.2:8443"),
    ],
)
def test_new_servers_take_the_port_of_their_neighbour(text, address, tmp_path):
    document, setup = import_file(text)
    after = apply_patch(document, fix_config(document, "more servers"), setup, tmp_path)
    assert read(enter_servers(text.encode(), after)).selection.addresses[1] == address


@pytest.mark.proof
@pytest.mark.parametrize("name", [name for name in SAMPLES if name != "envoy"])
def test_the_proxy_accepts_the_file_with_and_without_the_comments(name, tmp_path):
    with closing(Ports()) as ports:
        text = SAMPLES[name].replace("service: shop", 'service: shop\n      rule: "Path(`/`)"')
        content = point_at_loopback(text.replace('service = "shop"', 'service = "shop"\nrule = "Path(`/`)"').encode(), ports)
        document, setup = import_file(content)
        after = apply_patch(document, fix_config(document, "connect timeout", "more servers"), setup, tmp_path)
        for patched in (after, enter_servers(content, after)):
            complaints = check_syntax(setup.product, patched, tmp_path, ports)
            assert complaints == "" or (name == "haproxy" and complaints == check_syntax(name, content, tmp_path, ports))
