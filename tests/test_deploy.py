"""The files in deploy/ fit the product, and a backup brings everything back."""

import os
import re
import shutil
import subprocess
import sys

import pytest
import yaml

from tests.postgres import Postgres
from tests.stack import ROOT

FOLDER = ROOT / "deploy"
UNITS = sorted((FOLDER / "systemd").glob("*.service"))
MANUAL = (ROOT / "docs/deploy.md").read_text(encoding="utf-8")


def units():
    """{name: {key: last value}} of every service."""
    return {path.stem: dict(re.findall(r"^(\w+)=(.*)$", path.read_text(encoding="utf-8"), re.MULTILINE)) for path in UNITS}


def test_units_and_containers_start_what_the_manual_names():
    services = yaml.safe_load((FOLDER / "compose.yaml").read_text(encoding="utf-8"))["services"]
    for process in ("web", "worker", "reconciler"):
        unit = units()[f"distviz-{process}"]["ExecStart"].removeprefix("/opt/distviz/bin/")
        assert unit.replace("127.0.0.1", "0.0.0.0") == services[process]["command"]
        assert unit.replace("distviz reconcile", "manage.py reconcile") in MANUAL


def test_whatever_ends_is_started_again():
    services = yaml.safe_load((FOLDER / "compose.yaml").read_text(encoding="utf-8"))["services"]
    assert {unit["Restart"] for unit in units().values()} == {"always"}
    assert {name for name, service in services.items() if service["restart"] != "unless-stopped"} == {"prepare"}


def test_every_setting_is_one_that_the_manual_explains():
    container = yaml.safe_load((FOLDER / "compose.yaml").read_text(encoding="utf-8"))["services"]["web"]["environment"]
    named = {line.partition("=")[0] for line in (FOLDER / "distviz.env").read_text(encoding="utf-8").splitlines() if "=" in line}
    assert {name for name in named | set(container) if f"| `{name}` |" not in MANUAL} == set()


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd is not installed here")
def test_systemd_understands_the_units(tmp_path):
    for path in (FOLDER / "systemd").iterdir():
        text = path.read_text(encoding="utf-8").replace("User=distviz", "User=root")
        (tmp_path / path.name).write_text(re.sub(r"/opt/distviz/bin/\w+", "/bin/true", text), encoding="utf-8")
    said = subprocess.run(["systemd-analyze", "verify", *tmp_path.iterdir()], check=False, capture_output=True, text=True)
    assert (said.returncode, said.stderr) == (0, "")


STEPS = """
import django
from django.core.management import CommandError, call_command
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
def test_a_backup_brings_everything_back(database, tmp_path):
    server = Postgres().start() if database == "PostgreSQL" else None
    (tmp_path / "secret_key").write_text("x" * 50)
    environment = os.environ | {
        "DISTVIZ_VAR": str(tmp_path), "DISTVIZ_OPEN": "0", "DJANGO_SETTINGS_MODULE": "distviz.settings", "PYTHONPATH": str(ROOT),
        "DATABASE_URL": server.url if server else "", "PATH": f"{server.binaries if server else ''}:{os.environ['PATH']}"}
    try:
        said = subprocess.run([sys.executable, "-c", STEPS], check=False, cwd=tmp_path, env=environment, capture_output=True,
                              text=True, input="no\n")
    finally:
        if server:
            server.remove()
    lines = said.stdout.splitlines()
    assert said.returncode == 0, said.stderr
    assert "refused: monday.backup is there already." in lines and "refused: Nothing was changed." in said.stdout
    assert ("refused: pg_restore: " if server else "refused: secret_key is not a backup of this kind of database: ") in said.stdout
    assert lines[-1] == "there are ada admin"
