"""Patching pools at once gives them the same settings as patching them one after the other."""

import re
from contextlib import suppress

import pytest

from simulator.importers.proxies import MAIN, parse_files
from simulator.importers.proxies.patching import several_pools, versions
from simulator.importers.proxies.patching.patch import Patcher
from simulator.importers.proxies.patching.several_pools import PoolFix, patch_pools
from simulator.scenarios.mistake import Mistake
from tests.bench._features.inputs import write_haproxy, write_traefik
from tests.importers.proxies.large_files import make_caddyfile, make_envoy, make_nginx
from tests.importers.proxies.patching import REMEDIES, fix_config, import_file
from tests.importers.proxies.reading import read

pytestmark = pytest.mark.slow

SHARED_INCLUDE = """
# configuration file /etc/nginx/nginx.conf:
events {}
http {
  upstream p0 {
    server a0:80;
    server b0:80;
  }
  upstream p1 {
    server a1:80;
    server b1:80;
  }
  server {
    location /a/ {
      include common.conf;
      proxy_pass http://p0;
    }
    location /b/ {
      include common.conf;
      proxy_pass http://p1;
    }
  }
}

# configuration file /etc/nginx/common.conf:
proxy_connect_timeout 9s;

""".lstrip()
FILES = {
    "nginx": make_nginx(3, 6),
    "nginx with workers": "worker_processes 4;\n" + make_nginx(3, 6, 2),
    "nginx with a shared include": SHARED_INCLUDE,
    "haproxy": write_haproxy(3, 0),
    "caddy": make_caddyfile(3, 6),
    "envoy": make_envoy(3, 6),
    "traefik": write_traefik(3, 0),
}
NAMES = list(REMEDIES)
ALL = [*((remedy,) for remedy in NAMES), *zip(NAMES, NAMES[7:], NAMES[14:], strict=False)]
"""The remedies that the pools of one patch take in turn."""
MIXED = [("connect timeout",), ("least connections", "ejection", "queue"), ("retries", "health checks", "more servers")]


def list_fixes(text, *remedies):
    """The pools take these remedies in turn. One that the proxy lacks is left out."""
    fixes = []
    for index, pool in enumerate(read(text).list_pools()):
        document = import_file(text, pool.upstream)[0]
        with suppress(Mistake):
            fixes.append(PoolFix(pool.upstream, document, fix_config(document, remedies[index % len(remedies)])))
    return fixes


def patch(text, fixes):
    try:
        return patch_pools(fixes, read(text), "proxy.conf")
    except Mistake as error:
        return error.sentence


@pytest.mark.parametrize("name", ["nginx", "haproxy", "caddy", "envoy"])
def test_the_files_are_parsed_twice_for_any_number_of_independent_pools(name, monkeypatch):
    fixes, parsed = list_fixes(FILES[name], "least connections"), []
    monkeypatch.setattr(versions, "parse_files", lambda files, root: parsed.append(files[MAIN]) or parse_files(files, root))
    assert (len(fixes), patch(FILES[name], fixes).notes, len(parsed)) == (3, [], 2)


@pytest.mark.proof
@pytest.mark.soak_except("nginx-mixed", "haproxy-mixed", "traefik-mixed")
@pytest.mark.parametrize("choices", [pytest.param(MIXED, id="mixed"), pytest.param(ALL, id="all", marks=pytest.mark.soak)])
@pytest.mark.parametrize("name", FILES)
def test_the_settings_are_those_of_one_pool_after_the_other(name, choices, monkeypatch):
    cases = [fixes for remedies in choices if (fixes := list_fixes(FILES[name], *remedies))]
    write_all, settings = Patcher.write_all, []

    def note_settings(patcher, files, *rest):
        settings.append(patcher._derive_all(files))
        return write_all(patcher, files, *rest)

    def patch_all():
        results = [patch(FILES[name], fixes) for fixes in cases]
        return [getattr(result, "notes", result) for result in results]

    monkeypatch.setattr(Patcher, "write_all", note_settings)
    notes, count = patch_all(), len(settings)
    monkeypatch.setattr(several_pools._Series, "_count_independent", lambda _series, _targets: 1)
    assert notes == patch_all()
    assert settings[:count] == settings[count:] and count >= len(choices) / 3


def test_pools_that_are_patched_at_once_give_their_new_blocks_different_names(monkeypatch):
    site = "  server {{\n    listen 808{0};\n    location / {{\n      proxy_pass http://10.0.0.{0}:80;\n    }}\n  }}\n"
    text = "events {}\nhttp {\n" + "".join(map(site.format, (1, 2, 3))) + "}\n"
    counts = []
    add = several_pools._Series.add
    monkeypatch.setattr(several_pools._Series, "add", lambda series, targets: counts.append(len(targets)) or add(series, targets))
    names = re.findall(rb"upstream (\S+) \{", patch(text, list_fixes(text, "more servers")).diff)
    assert (counts, len(names), len(set(names))) == ([3], 3, 3)
