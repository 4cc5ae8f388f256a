"""The files in deploy/ match the product, and a backup restores all data."""

import json
import os
import re
import shutil
import subprocess
import sys
from urllib.parse import unquote, urlsplit

import pytest
import yaml
from django.core.exceptions import ImproperlyConfigured
from kombu.utils.url import parse_url

from distviz import environment as settings_from
from tests import postgres
from tests.postgres import Postgres
from tests.stack import ROOT

FOLDER = ROOT / "deploy"
UNITS = sorted((FOLDER / "systemd").glob("*.service"))
MANUAL = "".join((ROOT / "docs" / page).read_text(encoding="utf-8") for page in ("operations/deploy.md", "reference/settings.md"))
DOCKERFILE = (FOLDER / "Dockerfile").read_text(encoding="utf-8")
PASSWORD = "a/b+c=@d:#?%41 $e"


def units():
    """{name: {key: last value}} of every service."""
    return {path.stem: dict(re.findall(r"^(\w+)=(.*)$", path.read_text(encoding="utf-8"), re.MULTILINE)) for path in UNITS}


def test_units_and_containers_run_documented_commands():
    services = yaml.safe_load((FOLDER / "compose.yaml").read_text(encoding="utf-8"))["services"]
    for process in ("prebuild", "web", "worker", "reconciler"):
        unit = units()[f"distviz-{process}"]["ExecStart"].removeprefix("/opt/distviz/bin/")
        assert unit.replace("127.0.0.1", "0.0.0.0") == services[process]["command"]
        assert unit in MANUAL


def test_services_restart_on_exit():
    services = yaml.safe_load((FOLDER / "compose.yaml").read_text(encoding="utf-8"))["services"]
    assert {name for name, unit in units().items() if unit["Restart"] != "always"} == {"distviz-prebuild"}
    assert {name for name, service in services.items() if service["restart"] != "unless-stopped"} == {"prepare", "prebuild"}


def test_deployment_settings_are_documented():
    container = yaml.safe_load((FOLDER / "compose.yaml").read_text(encoding="utf-8"))["services"]["web"]["environment"]
    named = {line.partition("=")[0] for line in (FOLDER / "distviz.env").read_text(encoding="utf-8").splitlines() if "=" in line}
    assert {name for name in named | set(container) if f"| `{name}` |" not in MANUAL} == set()


def compose_services():
    return yaml.safe_load((FOLDER / "compose.yaml").read_text(encoding="utf-8"))["services"]


def test_the_env_file_reaches_every_process_and_no_url_holds_a_password():
    for name in ("prepare", "web", "worker", "reconciler"):
        service = compose_services()[name]
        assert [file["path"] for file in service["env_file"]] == [".env"]
        assert "$" not in service["environment"]["DATABASE_URL"] + service["environment"]["REDIS_URL"]


@pytest.mark.proof
@pytest.mark.skipif(not shutil.which("docker-compose"), reason="docker-compose is not installed here")
def test_compose_passes_on_settings_and_passwords(tmp_path):
    shutil.copy(FOLDER / "compose.yaml", tmp_path)
    (tmp_path / ".env").write_text(
        f"POSTGRES_PASSWORD='{PASSWORD}'\nREDIS_PASSWORD='{PASSWORD}'\nSECRET_KEY=k\nALLOWED_HOSTS=h\n"
        "DISTVIZ_KEEP_DAYS=90\nDISTVIZ_VAR=/elsewhere\n"
    )
    output = subprocess.check_output(["docker-compose", "--file", tmp_path / "compose.yaml", "config", "--format", "json"], text=True)
    services = json.loads(output.replace("$$", "$"))["services"]
    assert services["broker"]["command"][1:3] == ["--requirepass", PASSWORD]
    assert services["database"]["environment"]["POSTGRES_PASSWORD"] == PASSWORD
    expected = {
        "DISTVIZ_KEEP_DAYS": "90",
        "DISTVIZ_VAR": "/data",
        "DISTVIZ_DATABASE_PASSWORD": PASSWORD,
        "DISTVIZ_REDIS_PASSWORD": PASSWORD,
    }
    assert all(expected.items() <= services[name]["environment"].items() for name in ("prepare", "web", "worker", "reconciler"))


def test_password_variable_accepts_any_character(monkeypatch):
    container = compose_services()["web"]["environment"]
    for name in ("DISTVIZ_DATABASE_PASSWORD", "DISTVIZ_REDIS_PASSWORD"):
        monkeypatch.setenv(name, PASSWORD)
    monkeypatch.setenv("REDIS_URL", container["REDIS_URL"])
    assert settings_from.database(container["DATABASE_URL"], ROOT)["PASSWORD"] == PASSWORD
    url = settings_from.redis("REDIS_URL", "")
    assert (urlsplit(url).hostname, unquote(urlsplit(url).password), parse_url(url)["password"]) == ("broker", PASSWORD, PASSWORD)
    monkeypatch.setenv("REDIS_URL", "redis://:own@127.0.0.1/0")
    assert settings_from.redis("REDIS_URL", "") == "redis://:own@127.0.0.1/0"


@pytest.mark.parametrize("password", ["s3cr/et", "4711/et", "s3cr#et", "s3cr?et", "s3cr[et"])
def test_a_password_that_breaks_a_url_is_refused_and_not_shown(monkeypatch, password):
    monkeypatch.setenv("REDIS_URL", f"redis://:{password}@broker:6379/0")
    for read in (lambda: settings_from.redis("REDIS_URL", ""), lambda: settings_from.database(f"postgres://me:{password}@db/name", ROOT)):
        with pytest.raises(ImproperlyConfigured, match=r"set DISTVIZ_(REDIS|DATABASE)_PASSWORD") as error:
            read()
        assert password[:4] not in str(error.value) and error.value.__context__ is None


def test_the_password_file_is_neither_committed_nor_sent_to_the_builder():
    assert ".env" in (ROOT / ".gitignore").read_text(encoding="utf-8").split()
    first, *rules = [line for line in (ROOT / ".dockerignore").read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    copied = {source for line in re.findall(r"^COPY (.+) \S+$", DOCKERFILE, re.MULTILINE) for source in line.split()}
    assert first == "*" and copied == {rule[1:] for rule in rules if rule.startswith("!")}
    assert all((ROOT / source).exists() for source in copied) and not {".", "deploy"} & copied


def test_the_image_has_the_locked_packages_and_can_back_up_its_database():
    assert "--requirement /source/deploy/requirements.txt" in DOCKERFILE and "--no-deps /source" in DOCKERFILE
    assert f"postgresql-client-{compose_services()['database']['image'].partition(':')[2]} " in DOCKERFILE


def test_the_manual_stops_every_service_by_name():
    """`systemctl stop` waits only for the units that it is given."""
    stops = re.findall(r"^systemctl stop (.*)$", MANUAL, re.MULTILINE)
    assert stops and all(set(units()) <= set(line.split()) for line in stops)


@pytest.mark.parametrize(("version", "used"), [("17.2", True), ("13.9", False)])
def test_the_tests_prefer_an_installed_postgresql_that_is_new_enough(tmp_path, monkeypatch, version, used):
    for program in postgres.PROGRAMS:
        (tmp_path / program).write_text(f"#!/bin/sh\necho 'postgres (PostgreSQL) {version}'\n")
        (tmp_path / program).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(postgres, "VERSIONED_FOLDERS", ())
    assert postgres.installed() == (tmp_path.resolve() if used else None)


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd is not installed here")
def test_systemd_units_are_valid(tmp_path):
    for path in (FOLDER / "systemd").iterdir():
        text = path.read_text(encoding="utf-8").replace("User=distviz", "User=root")
        (tmp_path / path.name).write_text(re.sub(r"/opt/distviz/bin/\w+", "/bin/true", text), encoding="utf-8")
    said = subprocess.run(["systemd-analyze", "verify", *tmp_path.iterdir()], check=False, capture_output=True, text=True)
    assert (said.returncode, said.stderr) == (0, "")


STEPS = """
import django
from django.conf import settings
from django.core.management import CommandError, call_command
# Hashing and compressing the static files is slow, and test_deployment_users.py checks it.
settings.STORAGES["staticfiles"]["BACKEND"] = "django.contrib.staticfiles.storage.StaticFilesStorage"
django.setup()
from django.contrib.auth.models import User

def refused(*words):
    try:
        call_command(*words)
    except CommandError as sentence:
        print("refused:", sentence)

call_command("prepare")
User.objects.create(username="ada")
call_command("backup", "monday.backup")
refused("backup", "monday.backup")
User.objects.all().delete()
refused("restore", "monday.backup")
refused("restore", "--yes", "secret_key")
call_command("restore", "--yes", "monday.backup")
print("there are", *sorted(user.username for user in User.objects.all()))
"""


@pytest.mark.proof
@pytest.mark.parametrize("database", ["SQLite", pytest.param("PostgreSQL", marks=pytest.mark.proof)])
def test_backup_and_restore_round_trip(database, tmp_path):
    server = Postgres().start() if database == "PostgreSQL" else None
    (tmp_path / "secret_key").write_text("x" * 50)
    environment = os.environ | {
        "DISTVIZ_VAR": str(tmp_path),
        "DISTVIZ_OPEN": "0",
        "DJANGO_SETTINGS_MODULE": "distviz.settings",
        "PYTHONPATH": str(ROOT),
        "DATABASE_URL": server.url if server else "",
        "PATH": f"{server.binaries if server else ''}:{os.environ['PATH']}",
    }
    try:
        said = subprocess.run(
            [sys.executable, "-c", STEPS], check=False, cwd=tmp_path, env=environment, capture_output=True, text=True, input="no\n"
        )
    finally:
        if server:
            server.remove()
    lines = said.stdout.splitlines()
    assert said.returncode == 0, said.stderr
    assert "refused: monday.backup already exists." in lines and "refused: Nothing was changed." in said.stdout
    assert ("refused: pg_restore: " if server else "refused: secret_key is not a valid SQLite backup: ") in said.stdout
    assert lines[-1] == "there are ada admin"
    assert (tmp_path / "monday.backup").stat().st_mode & 0o777 == 0o600
