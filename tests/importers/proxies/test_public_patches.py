"""Patches for public configurations apply, pass the proxy's own check wherever the original does, and read back as simulated.

The files are kept beside the repository.
"""

import io
from contextlib import closing, suppress
from pathlib import Path

import pytest

from simulator.importers import proxies
from simulator.importers.proxies.listing import list_lines
from simulator.scenarios.document import parse
from simulator.scenarios.withheld import Withheld
from simulator.studies.fix.study import FixStudy
from tests.importers.proxies.local_proxies import Ports, check_syntax, point_at_loopback
from tests.importers.proxies.patching import REMEDIES, assert_reads_back, fix_config, import_file, patch_file
from tests.importers.proxies.reading import read
from tests.studies.computing import compute_all, plan_study

FOLDER = Path(__file__).resolve().parents[4] / "shared" / "samples" / "fix-configs"
ABSENT = pytest.param(None, marks=pytest.mark.skip(reason="shared/samples/fix-configs is not here"))
FILES = [pytest.param(path, id=path.name) for path in sorted(FOLDER.glob("*__*"))] or [ABSENT]
TOGETHER = [
    ("two choices", "statuses", "attempt timeout", "more servers"),
    ("least connections", "retries", "connect timeout", "checks and ejection", "no max_fails"),
    tuple(REMEDIES),
]


@pytest.fixture
def ports():
    with closing(Ports()) as reserved:
        yield reserved


def find_largest_upstream(content):
    return max(proxies.upstreams(io.BytesIO(content), "proxy.conf"), key=lambda name: len(read(content, name).selection.addresses))


def check_patches(document, setup, configs, folder, ports):
    """By the name of a config, what is wrong with its patch."""
    complaints, faults = check_syntax(setup.product, setup.files[""], folder, ports), {}
    for name, config in configs.items():
        try:
            patched = patch_file(document, config, setup, folder)
            assert_reads_back(document, config, setup, patched)
            assert check_syntax(setup.product, patched, folder, ports) in ("", complaints)
        except (AssertionError, ValueError) as error:
            if "only adds servers" not in str(error):
                faults[name] = str(error)[:600]
    print(f"{len(configs)} patches, {len(faults)} faults. The original: {complaints or 'accepted'}")
    return faults


@pytest.mark.proof
@pytest.mark.parametrize(
    ("product", "text"),
    [
        ("nginx", "fastcgi_next_upstream http_502;"),
        ("haproxy", "backend a\n  retry-on 599"),
        ("caddy", "http://127.0.0.1:1\nreverse_proxy {\nlb_retries many\n}"),
        ("traefik", "http: {middlewares: {a: {retry: {atempts: 2}}}}"),
        ("traefik", 'http: {routers: {a: {rule: "Path(`/`)", service: missing}}}'),
    ],
)
def test_the_check_notices_an_invalid_file(product, text, tmp_path, ports):
    assert check_syntax(product, text.encode(), tmp_path, ports) not in ("", "The file was not loaded.")


@pytest.mark.proof
@pytest.mark.parametrize("path", FILES)
def test_every_kind_of_change_is_patched(path, tmp_path, ports):
    content = point_at_loopback(path.read_bytes(), ports)
    document, setup = import_file(content, find_largest_upstream(content))
    configs = {}
    for names in [*zip(REMEDIES), *TOGETHER]:
        with suppress(Withheld):
            configs[names] = fix_config(document, *names)
    changed = {names: config for names, config in configs.items() if list_lines(document, config)}
    assert len(changed) >= 6
    assert check_patches(document, setup, changed, tmp_path, ports) == {}


@pytest.mark.soak
@pytest.mark.parametrize("path", FILES)
def test_the_fixes_that_the_search_finds_are_patched(path, tmp_path, ports):
    content = point_at_loopback(path.read_bytes(), ports)
    setup = read(content, find_largest_upstream(content))
    document = parse(proxies.apply(setup, None))
    study = plan_study(FixStudy, document, {"seeds": 3})
    configs = {fix.key: fix.config for fix in study.conclude(compute_all(study)).fixes if fix.lines}
    assert check_patches(document, setup, configs, tmp_path, ports) == {}
