"""A configuration that is a folder, an archive or several uploaded files."""

import io
from pathlib import Path

import pytest

from simulator.importers import proxies
from simulator.importers.proxies.included_files import MAX_FILES
from simulator.importers.proxies.patching.patch import make_patch
from simulator.inputs.simulation_inputs import read_proxy_setup
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.nginx_folder import MAIN, SITE, SITES, UPSTREAM
from tests.importers.proxies.patching import fix_config, run_patch, write_files
from tests.importers.proxies.uploading import import_setup, upload_flat, upload_zip

pytestmark = pytest.mark.slow

CADDY_SITE = "shop.example {\n\treverse_proxy 10.0.0.1:80 10.0.0.2:80 {\n\t\tlb_policy round_robin\n\t}\n}\n"
SERVICE = (
    "http:\n  services:\n    shop:\n      loadBalancer:\n        servers:\n"
    "          - url: http://10.0.0.1:80\n          - url: http://10.0.0.2:80\n"
)
FOLDERS = {
    "nginx": ({"nginx.conf": MAIN, **SITES, "ssl/key.pem": "secret"}, "conf.d/pool.conf", "sites-enabled/shop"),
    "nginx sites": (SITES | {"conf.d/pool.conf.bak": UPSTREAM}, "conf.d/pool.conf", "sites-enabled/shop"),
    "haproxy": (
        {
            "haproxy.cfg": "defaults\n  mode http\n  timeout server 7s\n",
            "conf.d/20-shop.cfg": "backend shop\r\n  balance roundrobin\r\n  server a 10.0.0.1:80\r\n  server b 10.0.0.2:80\r\n",
            "conf.d/10-web.cfg": "frontend web\n  bind :80\n  default_backend shop",
        },
        "conf.d/20-shop.cfg",
    ),
    "caddy": ({"Caddyfile": "import sites/*\n", "sites/shop": CADDY_SITE}, "sites/shop"),
    "caddy sites": ({"about.caddy": "about.example {\n\tfile_server\n}\n", "shop.caddy": CADDY_SITE}, "shop.caddy"),
    "traefik": (
        {
            "routers.yml": "http:\n  routers:\n    web:\n      rule: PathPrefix(`/`)\n      service: shop\n",
            "more/services.yml": SERVICE,
            "compose.yml": "services:\n  traefik:\n    image: traefik\n",
        },
        "more/services.yml",
        "routers.yml",
    ),
}


@pytest.mark.parametrize("name", FOLDERS)
def test_a_folder_its_archive_and_its_files_are_one_configuration(name, tmp_path):
    files = FOLDERS[name][0]
    write_files(tmp_path, files)
    setups = [read_proxy_setup(str(tmp_path), None), upload_zip(files), upload_flat(files)]
    assert [len(setup.selection.addresses) for setup in setups] == [2, 2, 2]
    assert setups[0].derive().options == setups[1].derive().options == setups[2].derive().options
    assert setups[0].product == name.split()[0]
    if setups[0].product in ("nginx", "haproxy"):
        assert setups[0].derive().options["retries.try_timeout_ms"] == 7000


@pytest.mark.parametrize("is_upload", [False, True])
@pytest.mark.parametrize("name", FOLDERS)
def test_a_patch_applies_to_the_files_of_the_folder(name, is_upload, tmp_path):
    files, *changed = FOLDERS[name]
    write_files(tmp_path, files)
    setup = upload_zip(files) if is_upload else read_proxy_setup(str(tmp_path), None)
    document = import_setup(setup)
    config = fix_config(document, "two choices", "retries")
    run_patch(make_patch(document, config, setup, "main").diff, tmp_path)
    assert sorted(path for path, text in files.items() if (tmp_path / path).read_bytes() != text.encode()) == changed
    after = import_setup(read_proxy_setup(str(tmp_path), None)).config
    assert (after["strategy"], after["retries"]) == (config["strategy"], config["retries"])


def test_places_name_the_file_and_its_own_line():
    setup = upload_zip(FOLDERS["haproxy"][0])
    document = import_setup(setup)
    places = {directive.words[0]: (directive.file, directive.line) for directive in document.proxy.directives}
    assert (places["balance"], places["frontend"]) == (("conf.d/20-shop.cfg", 2), ("conf.d/10-web.cfg", 1))
    assert ("conf.d/20-shop.cfg", [2]) in [(found.file, found.lines) for found in document.proxy.report]
    (edit,) = proxies.lines_to_change(document, fix_config(document, "least connections"), setup).edits
    assert (edit.file, edit.line, edit.remove) == ("conf.d/20-shop.cfg", 2, "balance roundrobin")


@pytest.mark.parametrize(("more", "is_reported"), [({"conf.d/": ""}, False), ({}, True)])
def test_an_empty_folder_in_an_archive_hides_nothing(more, is_reported):
    files = {"": "", "nginx.conf": MAIN, "sites-enabled/shop": UPSTREAM + SITE, "snippets/proxy.conf": "gzip on;"}
    assert import_setup(upload_zip(files | more)).proxy.reports("not_included") == is_reported


def test_a_route_names_its_file():
    uploads = [(Path(name).name, io.BytesIO(text.encode())) for name, text in SITES.items()]
    _, configuration = proxies.parse_files(*proxies.unpack_uploads(uploads))
    (route,) = configuration.list_routes()
    assert (route.file, route.line) == ("shop", 3)


@pytest.mark.parametrize(
    ("files", "words"),
    [
        ({"a.conf": UPSTREAM, "b.conf": "\nserver { listen 80 }"}, "b.conf, line 2"),
        ({"a.yml": SERVICE, "b.yml": "http:\n  routers: [\n"}, "b.yml: Invalid YAML at line 3"),
        ({"a.conf": UPSTREAM, "b.cfg": "backend b\n  server a 10.0.0.1:80\n"}, "a.conf, b.cfg"),
        ({"a.conf": MAIN, "b.conf": MAIN}, "a.conf, b.conf"),
        ({"nginx.conf.j2": UPSTREAM, "readme": "words"}, "templates: nginx.conf.j2"),
        ({"a.txt": "words", "b.txt": ""}, "None of these"),
        ({"a/x.conf": UPSTREAM, "b/x.conf": UPSTREAM}, "x.conf"),
        ({f"{number}.conf": "" for number in range(MAX_FILES + 1)}, "2,000 files"),
    ],
)
def test_a_refusal_names_its_cause(files, words):
    with pytest.raises(Mistake, match=words):
        upload_flat(files)


@pytest.mark.parametrize("send", [upload_zip, upload_flat])
def test_an_upload_never_reads_the_disk(send, tmp_path):
    write_files(tmp_path, {"more.conf": "server 10.0.0.3:80;"})
    includes = f"include {tmp_path}/more.conf; include ..{tmp_path}/more.conf; include {tmp_path}/*.conf;"
    setup = send(SITES | {"conf.d/pool.conf": UPSTREAM.replace("}", f"{includes}\n}}")})
    assert len(setup.selection.addresses) == 2
    assert "pool_not_read" in {found.reason for found in setup.selection.findings}
