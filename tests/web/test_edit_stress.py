"""The stress test of an edit over REST."""

import io
import json
import zipfile
from dataclasses import replace

import pytest
from django.apps import apps

import distviz
from simulator.runs import access
from tests.importers.proxies.nginx_folder import MAIN, SITES, write_files
from tests.studies.edit.comparing import QUICK, SHOP, write_log
from tests.studies.edit.sarif_files import read_results
from tests.web.proxy_uploads import file

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

URL = "/api/recordings/proxy-config/stress-test/"
CONDITIONS = QUICK | {"tests": ["none", "crash"], "objective": "p99 <= 800 ms", "traffic": {"workers": 4}}
BASE = {"nginx.conf": MAIN, **SITES}
EDITED = BASE | {"snippets/proxy.conf": "\nproxy_read_timeout 100ms;\n", "README.md": "Not read"}


def pack(files):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as zipped:
        for name, text in files.items():
            zipped.writestr(f"nginx/{name}", text)
    return file(archive.getvalue(), "nginx.zip")


def post(client, **fields):
    return client.post(URL, {"proxy_config": pack(EDITED), "base": pack(BASE), "conditions": json.dumps(CONDITIONS)} | fields)


def count_rows():
    return [model.objects.count() for model in apps.get_app_config("runs").get_models()]


def test_rest_gives_the_results_of_python_and_stores_nothing(visitor, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (log := tmp_path / "access.csv").write_bytes(write_log())
    found = distviz.stress_edit(write_files(tmp_path / "etc", EDITED), write_files(tmp_path / "old", BASE), log=log, jobs=1, **CONDITIONS)
    before = count_rows()
    sent = {
        output: post(visitor, log=file(write_log(), log.name), output=output, folder="etc/") for output in ("json", "markdown", "sarif")
    }
    assert sent["json"].json() == found.summary and found.summary["is_regression"]
    assert (sent["markdown"].text, sent["sarif"].text) == (found.markdown(), found.sarif())
    assert read_results(sent["sarif"].text) == [("regression", "error", "etc/snippets/proxy.conf", 2)]
    assert count_rows() == before


def test_single_files_need_no_log(visitor):
    result = post(visitor, proxy_config=file(SHOP, "new.conf"), base=file(SHOP.replace("10s", "100ms"), "old.conf")).json()
    assert (result["is_regression"], result["findings"][0]["change"], result["changed"][0]["file"]) == (False, "better", "new.conf")


@pytest.mark.parametrize(
    ("name", "content", "field"),
    [
        ("base", (SHOP + "}").encode(), "base"),
        ("base", MAIN.encode(), "base"),
        ("proxy_config", b"\0\1", "proxy_config"),
        ("log", b"nothing", "log"),
        ("conditions", "[]", "conditions"),
        ("conditions", '{"seeds": 1}', "seeds"),
        ("conditions", '{"objective": "fast"}', "objective"),
        ("output", "html", "output"),
    ],
)
def test_an_error_names_its_field(visitor, name, content, field):
    response = post(visitor, **{name: file(content) if isinstance(content, bytes) else content})
    assert (response.status_code, response.json()["field"]) == (400, field)


@pytest.mark.parametrize("limit", ["experiment_replications", "experiment_requests"])
def test_the_limits_of_the_user_apply(visitor, monkeypatch, limit):
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], **{limit: 10}))
    assert post(visitor).status_code == 413
