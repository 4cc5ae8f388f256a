"""Commands create the folder of their database, and report one that they cannot use in one sentence."""

import os
import subprocess
import sys

import pytest
from django.core.exceptions import ImproperlyConfigured

from distviz import preparing
from distviz.database_errors import check_folders
from tests.stack import ROOT

pytestmark = pytest.mark.slow


def distviz(*words, **variables) -> subprocess.CompletedProcess:
    environment = os.environ | {"DJANGO_SETTINGS_MODULE": "distviz.settings"} | {name: str(value) for name, value in variables.items()}
    command = [sys.executable, "-m", "distviz", *map(str, words)]
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)


def test_prepare_creates_the_folders_of_a_deployment(tmp_path, settings, monkeypatch):
    file = tmp_path / "other" / "new" / "db.sqlite3"
    settings.DISTVIZ_OPEN, settings.STATIC_ROOT = False, tmp_path / "var" / "staticfiles"
    monkeypatch.setitem(settings.DATABASES["default"], "NAME", str(file))
    check_folders("export-site")
    assert not any(tmp_path.iterdir())
    check_folders("prepare")
    assert file.parent.is_dir() and settings.STATIC_ROOT.is_dir()
    monkeypatch.setattr(os, "access", lambda *_arguments: False)  # root may write anywhere
    with pytest.raises(ImproperlyConfigured, match=f"The folder {file.parent} is not writable"):
        check_folders("restore")


@pytest.mark.proof
@pytest.mark.parametrize(
    ("words", "var", "secret", "sentence"),
    [
        (["prepare"], "file/var", "x", "The folder {var} cannot be created: Not a directory."),
        (["prepare"], "file/var", "", "Set SECRET_KEY, or make {var}/secret_key readable and writable"),
        (["clearsessions", "--skip-checks"], "damaged", "x", "The database {var}/db.sqlite3 cannot be used: file is not a database."),
        (["clearsessions", "--skip-checks"], "missing", "x", "The database {var}/db.sqlite3 has not been prepared: run `distviz prepare`"),
        (["backup", "{var}/copy"], "empty", "x", "The database {var}/db.sqlite3 has not been prepared: run `distviz prepare`"),
    ],
)
def test_an_unusable_database_is_reported_in_one_sentence(tmp_path, words, var, secret, sentence):
    (tmp_path / "file").touch()
    (tmp_path / "empty").mkdir()
    (tmp_path / "damaged").mkdir()
    (tmp_path / "damaged" / "db.sqlite3").write_text("This is not a database. " * 10)
    var = tmp_path / var
    done = distviz(*(word.format(var=var) for word in words), DISTVIZ_VAR=var, SECRET_KEY=secret)
    assert done.returncode == 1 and done.stderr.count("\n") == 1 and done.stderr.startswith(sentence.format(var=var)), done.stderr


def test_a_start_prepares_again_if_the_sqlite_file_is_gone(tmp_path):
    file = tmp_path / "elsewhere.sqlite3"
    environment = {"DATABASE_URL": f"sqlite:///{file}"}
    (tmp_path / "distviz.py").write_text("open('elsewhere.sqlite3', 'a'); print('prepared')")  # found before the real command
    assert [preparing.prepare(tmp_path, tmp_path, environment) for _ in range(2)] == ["prepared", ""]
    file.unlink()
    assert preparing.prepare(tmp_path, tmp_path, environment) == "prepared"
