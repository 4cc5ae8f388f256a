"""Deployed mode, which is the default of the settings: nothing to complain about, everything over TLS."""

import json
import os
import re
import subprocess
import sys
import urllib.request

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command

from distviz import environment as settings_from
from tests.stack import ROOT, Stack, alive, family, wait_until

IMPORT = re.compile(r"""^(?:import|export)\b(?:[^"';]*\bfrom)?\s*["']([^"']+)["'];""", re.MULTILINE)


@pytest.fixture(scope="module")
def deployed(tmp_path_factory):
    """A folder, and the environment of somebody who deploys: nothing set but where the data lies."""
    var = tmp_path_factory.mktemp("deployed")
    names = ("DISTVIZ_OPEN", "SECRET_KEY", "REDIS_URL", "DATABASE_URL", "DJANGO_SETTINGS_MODULE", "ALLOWED_HOSTS")
    return var, {name: value for name, value in os.environ.items() if name not in names} | {"DISTVIZ_VAR": str(var)}


@pytest.mark.proof
def test_check_deploy_is_clean(deployed):
    answer = subprocess.run([sys.executable, "manage.py", "check", "--deploy", "--fail-level", "WARNING"], cwd=ROOT, env=deployed[1],
                            capture_output=True, text=True, timeout=600)
    assert answer.returncode == 0, answer.stderr
    assert "no issues" in answer.stdout


@pytest.mark.proof
def test_other_hosts_of_the_domain_are_locked_only_on_demand(deployed):
    show = "from distviz import settings as s; print(s.SECURE_HSTS_SECONDS, s.SECURE_HSTS_INCLUDE_SUBDOMAINS, s.SECURE_HSTS_PRELOAD, s.SILENCED_SYSTEM_CHECKS)"
    chosen = {"DISTVIZ_HSTS_S": "60", "DISTVIZ_HSTS_SUBDOMAINS": "1", "DISTVIZ_HSTS_PRELOAD": "1"}
    said = [subprocess.run([sys.executable, "-c", show], cwd=ROOT, env=deployed[1] | more, capture_output=True, text=True, check=True).stdout
            for more in ({}, chosen)]
    assert said == ["31536000 False False ['security.W005', 'security.W021']\n", "60 True True []\n"]


@pytest.mark.django_db
def test_no_migration_is_missing():
    call_command("makemigrations", "--check", "--dry-run")


@pytest.mark.parametrize(("read", "name", "value", "words"), [
    (settings_from.flag, "DISTVIZ_OPEN", "yes", "DISTVIZ_OPEN must be 0 or 1"),
    (lambda name: settings_from.number(name, 20), "DISTVIZ_LEASE_S", "0", "DISTVIZ_LEASE_S must be a positive integer"),
    (lambda name: settings_from.redis(name, ""), "REDIS_URL", "amqp://a", "REDIS_URL must begin with redis:// or rediss://"),
    (lambda name: settings_from.database(os.environ[name], ROOT), "DATABASE_URL", "mysql://a/b", "DATABASE_URL must begin with postgres:// or sqlite://")])
def test_a_setting_that_is_wrong_is_named(monkeypatch, read, name, value, words):
    monkeypatch.setenv(name, value)
    with pytest.raises(ImproperlyConfigured, match=words):
        read(name)


@pytest.mark.proof
def test_logs_come_as_json_on_demand_an_exception_whole_in_one_line():
    code = """
import logging, django; django.setup()
try:
    1 / 0
except ZeroDivisionError:
    logging.getLogger("simulator.runs").exception("run %s failed", 7)
"""
    environment = os.environ | {"DJANGO_SETTINGS_MODULE": "distviz.settings", "DISTVIZ_LOG_JSON": "1"}
    said = subprocess.run([sys.executable, "-c", code], cwd=ROOT, env=environment, capture_output=True, text=True, timeout=300).stderr
    line, = map(json.loads, said.splitlines())
    assert (line["level"], line["logger"], line["message"]) == ("ERROR", "simulator.runs", "run 7 failed")
    assert line["time"] and line["exc_info"].startswith("Traceback") and line["exc_info"].endswith("ZeroDivisionError: division by zero")


def test_a_database_of_its_own():
    found = settings_from.database("postgres://me:p%40ss@db.example:5433/dist?sslmode=require", ROOT)
    assert (found["USER"], found["PASSWORD"], found["HOST"], found["PORT"]) == ("me", "p@ss", "db.example", "5433")
    assert found["NAME"] == "dist" and found["OPTIONS"] == {"sslmode": "require"}
    assert settings_from.database("sqlite:////tmp/x.sqlite3", ROOT)["NAME"] == "/tmp/x.sqlite3"


class Stay(urllib.request.HTTPRedirectHandler):
    """Goes nowhere else: a redirect is an error."""

    def redirect_request(self, *_):
        return None


@pytest.fixture(scope="module")
def deployed_stack(deployed):
    """The product as it is deployed, started from nothing."""
    stack = Stack(deployed[0], DISTVIZ_OPEN="", DISTVIZ_BEHIND_PROXY="1", ALLOWED_HOSTS="127.0.0.1").start()
    yield stack
    stack.stop()


@pytest.fixture
def running(deployed_stack):
    """That product, started again if a test has stopped it."""
    return deployed_stack if deployed_stack.runs() else deployed_stack.start()


def ask(running, path, body=None, **headers):
    """The answer to a stranger who comes through the proxy that ends TLS."""
    request = urllib.request.Request(running.url + path, body, {"X-Forwarded-Proto": "https"} | headers)
    return urllib.request.build_opener(Stay).open(request, timeout=120)


@pytest.mark.proof
@pytest.mark.stack
def test_pages_come_over_tls_alone_with_a_strict_policy(running):
    with pytest.raises(urllib.error.HTTPError) as sent_away:
        ask(running, "/", **{"X-Forwarded-Proto": "http"})
    sent_away.value.close()
    assert sent_away.value.headers["Location"].startswith("https://")
    with ask(running, "/") as page:
        text, headers = page.read().decode(), page.headers
    assert "max-age=31536000" in headers["Strict-Transport-Security"]
    assert "script-src 'self'" in headers["Content-Security-Policy"] and "unsafe" not in headers["Content-Security-Policy"]
    assert re.search(r"/static/distviz/main\.[0-9a-f]{12}\.js", text)
    assert_hashed(running.var / "staticfiles" / "distviz")


@pytest.mark.proof
@pytest.mark.stack
def test_a_probe_needs_neither_tls_nor_the_name_of_the_site(running):
    probe = urllib.request.Request(running.url + "/healthz", headers={"Host": "10.0.0.7"})

    def healthy():
        try:
            with urllib.request.urlopen(probe, timeout=60) as answer:
                return json.load(answer) == {"database": True, "broker": True, "worker": True, "disk": True}
        except urllib.error.HTTPError as missing:
            assert missing.code == 503
            missing.close()
    wait_until(healthy, what="a worker that answers", every_s=0.2)
    with pytest.raises(urllib.error.HTTPError) as closed:
        ask(running, "/metrics")
    closed.value.close()
    assert closed.value.code == 404, "numbers are for those who have the token"


@pytest.mark.proof
@pytest.mark.stack
def test_a_stranger_looks_but_starts_nothing(running):
    with ask(running, "/accounts/login/") as page:
        token = re.search(r"csrftoken=(\w+)", page.headers["Set-Cookie"])[1]
    said = {"Cookie": f"csrftoken={token}", "X-CSRFToken": token, "Referer": f"{running.url.replace('http:', 'https:')}/"}
    with pytest.raises(urllib.error.HTTPError) as refused:
        ask(running, "/api/runs/", json.dumps({"scenario": "calm"}).encode(), **{"Content-Type": "application/json"}, **said)
    assert refused.value.code == 403
    assert "CSRF" not in (told := json.load(refused.value)["error"]), told


@pytest.mark.proof
@pytest.mark.stack
def test_a_probe_for_another_host_gets_400_and_one_line(running):
    with pytest.raises(urllib.error.HTTPError) as refused:
        ask(running, "/", Host="10.0.0.7")
    refused.value.close()
    assert refused.value.code == 400
    wait_until(lambda: running.said("10.0.0.7"), what="the line")
    ask(running, "/accounts/login/").close()
    assert sum("10.0.0.7" in line for line in running.lines) == 1 and not running.said("Traceback")


@pytest.mark.proof
@pytest.mark.stack
def test_ctrl_c_leaves_no_process(running):
    wait_until(lambda: running.pids()["worker"] and len(running.pool()) == 3, what="the worker")
    everybody = family(running.process.pid)
    assert len(everybody) >= 7
    running.stop()
    assert running.process.returncode == 0
    wait_until(lambda: not any(map(alive, everybody)), what="everybody to be gone")


def assert_hashed(folder) -> None:
    """Every import in a hashed module names a hashed module that is there."""
    modules = list(folder.rglob("*.????????????.js"))
    assert len(modules) > 20
    for module in modules:
        for name in IMPORT.findall(module.read_text()):
            assert re.search(r"\.[0-9a-f]{12}\.js$", name), f"{module.name} imports {name} by its plain name"
            assert (module.parent / name).exists(), f"{module.name} imports {name}, which is not there"
