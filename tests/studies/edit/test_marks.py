"""The editor marks the line of an error, and greys only lines on which no simulation depends."""

import re
from pathlib import Path

import pytest

from simulator.importers.proxies.edits.versions import Version
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.editor.marks import describe_marks, locate_error
from simulator.studies.edit.request import read_request
from simulator.studies.edit.variants import Variant
from tests.importers.proxies import go_samples, nginx_folder, patch_samples

pytestmark = pytest.mark.slow

PROXIES = Path(nginx_folder.__file__).parent
SITE = "server {\n  gzip on;\n  location / {\n    proxy_pass http://shop;\n  }\n}\n"
NGINX = {"etc/nginx.conf": nginx_folder.MAIN, "etc/conf.d/pool.conf": nginx_folder.UPSTREAM, "etc/sites-enabled/shop.example.com": SITE}
DUMP = "".join(f"# configuration file /{path.replace('etc/', 'etc/nginx/')}:\n{text}\n" for path, text in NGINX.items())
HAPROXY = {
    "haproxy.cfg": "defaults\n  mode http\nfrontend web\n  bind :80\n  default_backend shop\n",
    "shop.example.com.cfg": "backend shop\n  option forwardfor\n  server a 10.0.0.1:80\n  server b 10.0.0.2:80\n",
}
CADDY = {
    "Caddyfile": "import sites/*\nimport more/*\n",
    "sites/shop.example.com.caddy": ":80 {\n  encode gzip\n  reverse_proxy a:80 b:80\n}\n",
}
TRAEFIK = {"traefik.yml": "log:\n  level: INFO\nentryPoints:\n  web:\n    address: ':80'\n", "shop.example.com.yml": go_samples.TRAEFIK}
ENVOY = {"envoy.yaml": (PROXIES / "samples/envoy.yaml").read_text()}
SINGLE = {
    **go_samples.FILES,
    **patch_samples.SAMPLES,
    **{
        f"{path.parent.name}/{path.name}": path.read_text()
        for folder in ("samples", "corpus")
        for path in sorted((PROXIES / folder).iterdir())
    },
}


def read(files):
    baseline = Baseline(Version(files), None, read_request({}))
    return baseline, Variant(baseline, baseline.version)


def list_grey(files):
    return {path: lines for path, lines in describe_marks(read(files)[1])["marks"]["grey"].items() if lines}


def depends_on(text, numbers):
    """Whether deleting these lines, or changing their numbers, changes what is simulated."""
    baseline, base = read({"file": text})
    for change in (lambda line: "", lambda line: re.sub(r"(?<![\w.])\d+", lambda found: str(int(found[0]) + 7), line)):
        lines = [change(line) if number in numbers else line for number, line in enumerate(text.split("\n"), 1)]
        if Variant(baseline, Version({"file": "\n".join(lines)})).signatures != base.signatures:
            return True
    return False


@pytest.mark.parametrize(
    ("files", "path", "line"),
    [
        (NGINX, "etc/nginx.conf", 3),
        (NGINX, "etc/sites-enabled/shop.example.com", 4),
        ({"dump.txt": DUMP}, "dump.txt", 18),
        (HAPROXY, "haproxy.cfg", 2),
        (HAPROXY, "shop.example.com.cfg", 3),
        (CADDY, "Caddyfile", 2),
        (CADDY, "sites/shop.example.com.caddy", 3),
        (TRAEFIK, "shop.example.com.yml", 4),
        ({"shop.toml": go_samples.TRAEFIK_TOML}, "shop.toml", 3),
        (ENVOY, "envoy.yaml", 5),
    ],
)
def test_an_error_is_at_its_path_and_line(files, path, line):
    lines = files[path].split("\n")
    lines[line - 1] = "\tkey: value" if path.endswith(("yml", "yaml")) else '"' + lines[line - 1]
    version = Version(files | {path: "\n".join(lines)})
    with pytest.raises(Mistake) as raised:
        version.read()
    assert locate_error(raised.value, version) == (path, line)


def test_an_error_of_the_whole_configuration_has_no_line():
    version = Version({"nginx.conf": "events {}\n"})
    with pytest.raises(Mistake) as raised:
        version.read()
    assert locate_error(raised.value, version) is None


@pytest.mark.parametrize(
    ("files", "grey"),
    [
        (NGINX, {"etc/sites-enabled/shop.example.com": [2]}),
        ({path: text.replace("\n", "\r\n") for path, text in NGINX.items()}, {"etc/sites-enabled/shop.example.com": [2]}),
        ({"dump.txt": DUMP}, {"dump.txt": [15]}),
        (HAPROXY, {"shop.example.com.cfg": [2]}),
        (CADDY, {"sites/shop.example.com.caddy": [2]}),
        (TRAEFIK, {"traefik.yml": [1, 2]}),
    ],
)
def test_grey_lines_are_named_by_their_paths(files, grey):
    assert list_grey(files) == grey


@pytest.mark.parametrize("line", ["gzip on; proxy_read_timeout 1s;", "proxy_read_timeout 60s;", "map $uri $pool {\ngzip shop;\n}"])
def test_a_line_that_can_matter_is_not_grey(line):
    assert list_grey({"nginx.conf": f"{nginx_folder.UPSTREAM}\n{SITE.replace('gzip on;', line)}"}) == {}


@pytest.mark.soak_except(*patch_samples.SAMPLES)
@pytest.mark.parametrize("name", SINGLE)
def test_no_simulation_depends_on_a_grey_line(name):
    assert not depends_on(SINGLE[name], list_grey({"file": SINGLE[name]}).get("file", ()))


def test_that_check_notices_a_line_that_matters():
    assert depends_on(f"{SITE.replace('gzip on;', 'proxy_read_timeout 1s;')}{nginx_folder.UPSTREAM}", [2])
