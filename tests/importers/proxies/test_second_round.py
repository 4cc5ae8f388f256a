"""A scenario with a fix describes the patched file, so a second patch starts from that file."""

import random

import pytest

from simulator.importers.proxies.listing import list_lines
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxies.patching.record import record_patch
from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.changed_options import with_options
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.patch_samples import SAMPLES
from tests.importers.proxies.patching import REMEDIES, apply_patch, assert_reads_back, fix_config, import_file, patch_file
from tests.importers.proxies.reading import read

pytestmark = pytest.mark.slow

TEXTS = SAMPLES | {
    "nginx, workers": f"worker_processes 4;\nevents {{}}\nhttp {{\n{SAMPLES['nginx']}}}\n",
    "caddy, no block": ":80 {\n\treverse_proxy a:80 b:80\n}\n",
}
ROUNDS = 4


def use_as_setup(document, config):
    return parse(with_options(document, config).model_copy(update={"proxy": record_patch(document, config)}).document())


def list_changed(document, config):
    return sorted((line.kind, line.text.strip()) for line in list_lines(document, config) if line.kind in ("add", "remove"))


@pytest.mark.parametrize("most_rounds", [1, pytest.param(ROUNDS, marks=pytest.mark.soak)])
@pytest.mark.parametrize("name", TEXTS)
def test_a_second_round_is_that_of_the_patched_file(name, most_rounds, tmp_path):
    rng, rounds = random.Random(name), 0
    remedies = [remedy for remedy in REMEDIES if remedy != "more servers" or name in SAMPLES]
    for _ in range(ROUNDS):
        document, setup = import_file(TEXTS[name])
        try:
            first = fix_config(document, *rng.sample(remedies, 4), "two choices")
            fixed = use_as_setup(document, first)
            second = fix_config(fixed, *rng.sample(remedies, 4), "round robin")
        except Mistake:  # a writer withholds one of these changes
            continue
        patched = patch_file(document, first, setup, tmp_path)
        imported, patched_setup = import_file(patched, base=fixed.document())
        assert (list_lines(fixed, first), read_back(fixed, first)) == ([], first)
        assert read_back(imported, second) == second
        assert list_changed(fixed, second) == list_changed(imported, second)
        assert make_patch(fixed, second, patched_setup, "a").diff == make_patch(imported, second, patched_setup, "a").diff
        assert_reads_back(fixed, second, patched_setup, patch_file(fixed, second, patched_setup, tmp_path))
        with pytest.raises(Mistake, match="Apply the first patch"):
            make_patch(fixed, second, setup, "a")
        rounds += 1
        if rounds == most_rounds:
            break
    assert rounds


def test_the_patched_file_may_have_another_order_and_other_routes(tmp_path):
    document, _setup = import_file(SAMPLES["nginx"])
    fixed = use_as_setup(document, fix_config(document, "least connections", "connect timeout"))
    text = SAMPLES["nginx"].replace("    keepalive", "    least_conn;\n    keepalive")
    text = text.replace("server {", "server {\n    proxy_connect_timeout 250ms;\n    location /a {\n        proxy_pass http://shop;\n    }")
    diff = make_patch(fixed, fix_config(fixed, "round robin"), read(text), "proxy.conf").diff
    assert [line for line in diff.splitlines()[2:] if line[:1] in b"+-"] == [b"-    least_conn;"]


def test_new_servers_must_be_entered_before_a_second_patch(tmp_path):
    document, setup = import_file(SAMPLES["nginx"].replace("keepalive 8", "hash $uri consistent"))
    first = fix_config(document, "more servers")
    fixed = use_as_setup(document, first)
    second = fix_config(fixed, "connect timeout")
    with pytest.raises(Mistake, match="enter the new servers"):
        make_patch(fixed, second, read(apply_patch(document, first, setup, tmp_path)), "a")
    entered = patch_file(document, first, setup, tmp_path).replace(b"192.0.2.", b"10.0.0.")
    assert make_patch(fixed, second, read(entered), "a").diff.count(b"\n+ ") == 1
