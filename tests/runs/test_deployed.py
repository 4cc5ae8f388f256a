"""Deployed mode, which is the default of the settings: nothing to complain about. tests/test_deployment_users.py runs it."""

import json
import os
import subprocess
import sys

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command

from distviz import environment as settings_from
from tests.stack import ROOT

pytestmark = pytest.mark.slow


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
