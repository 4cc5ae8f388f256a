"""A version in memory is read like its files on the disk, and one that lacks its included files is refused."""

from functools import partial
from pathlib import Path

import pytest

from simulator.importers.proxies.edits.versions import Version
from simulator.inputs.simulation_inputs import read_proxy_setup
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.opening import Source, read_versions
from tests.importers.proxies.go_samples import CADDY, TRAEFIK
from tests.importers.proxies.nginx_folder import MAIN, SITE, SITES, UPSTREAM, write_files
from tests.importers.proxies.uploading import upload_flat, upload_zip

pytestmark = pytest.mark.slow

SAMPLES = Path(__file__).parent / "samples"
CASES = Path(__file__).resolve().parents[4] / "shared" / "cases" / "configurations"
NGINX = {"nginx.conf": MAIN, **SITES}
WHOLE = f"{UPSTREAM}\nserver {{\n  location / {{\n    proxy_pass http://shop;\n    include tuning.conf;\n  }}\n}}\n"
CADDY_SITE = ":80 {\n\treverse_proxy a:80 b:80\n}\n"
HAPROXY = {
    "haproxy.cfg": "defaults\n  mode http\n  timeout server 7s\n",
    "conf.d/app.cfg": "backend app\n  server a a:80\n  server b b:80\n",
}
LAYOUTS = {
    "includes": NGINX,
    "absolute": NGINX | {"nginx.conf": MAIN.replace("/etc/nginx", "ROOT")},
    "link": {name.replace("-enabled", "-available"): text for name, text in NGINX.items()}
    | {"sites-enabled/shop": Path("../sites-available/shop")},
    "only available": {name.replace("-enabled", "-available"): text for name, text in NGINX.items()},
    "empty folder": {"nginx.conf": f"events {{}}\nhttp {{\ninclude conf.d/*.conf;\n{WHOLE}}}", "tuning.conf": "", "conf.d/.keep": ""},
    "same name elsewhere": {
        "a.conf": WHOLE.replace("tuning.conf;", "tuning.conf; include /opt/*.conf;"),
        "tuning.conf": "proxy_read_timeout 7s;",
    },
    "one site": {"conf.d/shop.conf": WHOLE.replace("tuning.conf", "snippets/tuning"), "snippets/tuning": "proxy_read_timeout 7s;"},
    "dump": {"all.conf": "".join(f"# configuration file /etc/nginx/{name}:\n{text}\n" for name, text in NGINX.items())},
    "haproxy": HAPROXY,
    "envoy": {"envoy.yaml": (SAMPLES / "envoy.yaml").read_text()},
    "caddy": {"Caddyfile": CADDY},
    "caddy imports": {"Caddyfile": "import ROOT/sites/*\n", "sites/shop": CADDY_SITE},
    "traefik": {"dynamic/shop.yml": TRAEFIK},
}


def describe(setup):
    """All that is simulated or reported, without the labels of files, which have the name of their folder."""
    return [
        (
            pool.upstream,
            pool.derive().options,
            pool.selection.addresses,
            sorted((row["directive"], row["note"]) for row in pool.report(str)["directives"]),
        )
        for pool in setup.list_pools()
    ]


def read_both(base, edited):
    return read_versions(*(Source(path.name, partial(read_proxy_setup, str(path), None)) for path in (base, edited)))


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_version_reads_like_its_files(tmp_path, layout):
    folder, main = write_files(tmp_path, LAYOUTS[layout]), next(iter(LAYOUTS[layout]))
    for path in [folder] if layout == "haproxy" else [folder, folder / main]:
        setup = read_proxy_setup(str(path), None)
        assert describe(Version.from_setup(setup, path.name).read()) == describe(setup)


@pytest.mark.skipif(not CASES.exists(), reason="the configurations of the shared folder are not here")
def test_the_shared_cases_read_alike():
    paths = [path for path in CASES.iterdir() if path.suffix in (".conf", ".cfg", ".Caddyfile") or "envoy" in path.name]
    assert len(paths) >= 10
    for path in paths:
        setup = read_proxy_setup(str(path), None)
        assert describe(Version.from_setup(setup, path.name).read()) == describe(setup), path


@pytest.mark.parametrize("upload", [upload_zip, upload_flat])
def test_an_upload_keeps_only_the_files_that_are_read(upload):
    setup = upload(NGINX | {"ssl/key.der": "\0\1", "README.md": "Notes"})
    version = Version.from_setup(setup, "config.zip")
    assert {Path(path).name for path in version.texts} == {Path(path).name for path in NGINX}
    assert describe(version.read()) == describe(setup)


@pytest.mark.parametrize(
    ("files", "edited", "missing"),
    [
        ({"a.conf": WHOLE, "tuning.conf": "proxy_read_timeout 7s;"}, "a.conf", "tuning.conf"),
        ({"a.conf": WHOLE.replace("tuning.conf", "*.inc"), "b.inc": "proxy_read_timeout 7s;"}, "a.conf", "b.inc"),
        (NGINX, "nginx.conf", "conf.d/"),
        ({"Caddyfile": f"import sites/*\n{CADDY_SITE}", "sites/shop": CADDY_SITE.replace(":80 {", ":81 {")}, "", "sites/shop"),
        (dict(reversed(HAPROXY.items())), "", "haproxy.cfg"),
    ],
)
def test_a_single_file_without_its_includes_is_refused(tmp_path, files, edited, missing):
    name, text = next(iter(files.items()))
    lone, whole = write_files(tmp_path / "old", {name: text}) / name, write_files(tmp_path / "new", files) / edited
    for pair, field in (((lone, whole), "base"), ((whole, lone), "proxy_config")):
        with pytest.raises(Mistake, match=missing) as caught:
            read_both(*pair)
        assert caught.value.field == field


def test_an_include_that_the_edit_drops_must_be_known(tmp_path):
    write_files(tmp_path, {"old/a.conf": WHOLE, "new/a.conf": WHOLE.replace("include tuning.conf;", "")})
    with pytest.raises(Mistake, match="missing"):
        read_both(tmp_path / "old/a.conf", tmp_path / "new/a.conf")


def test_an_edit_may_move_lines_into_a_new_file(tmp_path):
    write_files(tmp_path, {"old.conf": UPSTREAM + SITE.replace("include snippets/proxy.conf;", "")})
    base, edited = read_both(tmp_path / "old.conf", write_files(tmp_path / "new", NGINX))
    assert (len(base.texts), len(edited.texts)) == (1, 4)
