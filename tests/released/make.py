"""Writes a small copy of what this version stores and offers, for the tests in this folder.

    .venv/bin/python -m tests.released.make tests/released/NAME

Everything is requested over REST or the pages' forms, in single-user mode, and computed in this process, without a worker or Redis.
The result is `kept.json`, with ids, accounts and the secret key, and `files.tar.xz`, with the layout of the large archives:

    var/db.sqlite3      the database; its segments are stored uncompressed here and compressed again when it is unpacked
    runs.json           id, digest and system of the local user's runs
    NAME.KIND.json      runs, scenarios, experiments, stress tests, searches for a fix, edits and a challenge as documents
    openapi.json, help/, inputs/, exports/, extensions/
    lessons/, reports/, my_work.json
    stress/, fixes/     the responses and CSV files of stress tests; the responses, fixed scenarios and patches of searches
    edits/, studies/    the requests, Markdown and SARIF of edits; the requests, responses and raw results of studies
    browser/            the links, storage and exported work of an interactive site; the editor's link and drafts
    manual/, kit/       the manual without Internals, and what `maelstrom new` writes (small copies only)
    programs/           the files of the folder `programs` beside this one, and their output in programs/expected/
    site/               the marker and the first page of a static site (small copies only)
    components.json     components as the workbench copies them to the clipboard (small copies only)
    responses.json      {owner: {address: response}} of the REST API (small copies only)
    segments.json       {run id: SHA-256 of its segments in version 1, uncompressed} (small copies only)
    home.playback       the beginning of the playback of the home page (small copies only)

It needs Chromium. Afterwards add NAME to RELEASES in release.py. The key, passwords and tokens in a copy open nothing but that copy.
"""

import io
import json
import lzma
import os
import sqlite3
import sys
import tarfile
import zlib
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

import django

from tests.released.release import HERE, LOCAL, compress_segment, convert_segments, rows

SECRET_KEY = "public-key-of-a-small-released-copy-never-use-it-elsewhere"


def main(target: Path) -> None:
    with TemporaryDirectory() as scratch:
        var, folder = Path(scratch, "var"), Path(scratch, "copy")
        var.mkdir()
        (folder / "var").mkdir(parents=True)
        os.environ |= {"DISTVIZ_VAR": str(var), "DJANGO_SETTINGS_MODULE": "tests.settings", "COLUMNS": "120"}
        django.setup()
        from django.test import override_settings

        from tests.lessons.fixture import write_lesson
        from tests.released import make_configs, make_data, make_files, make_programs, make_stress, make_studies, server

        os.environ["DISTVIZ_LESSONS"] = str(write_lesson(folder / "lessons").parent)
        secrets = {"SECRET_KEY": SECRET_KEY, "PASSWORD_HASHERS": server.PASSWORD_HASHERS}
        with server.tasks_at_once(), override_settings(**server.SETTINGS, **server.SINGLE_USER, **secrets):
            sources = make_data.write_extensions(folder / "extensions")
            recorded = make_programs.recorded_runs(Path(scratch, "recorded"))
            with server.extensions(sources, Path(scratch, "systems")):
                kept, clients = make_data.fill(recorded)
                make_files.write(folder, kept, clients)
                make_configs.write(folder, clients[LOCAL])
                make_stress.write(folder, kept, clients[LOCAL])
                make_studies.write(folder, kept, clients[LOCAL])
        make_programs.write(folder, Path(scratch, "programs"))
        copy_database(var / "db.sqlite3", folder / "var" / "db.sqlite3")
        del kept["runs"]  # they are in runs.json
        target.mkdir(parents=True, exist_ok=True)
        (target / "files.tar.xz").write_bytes(archive(folder, forbidden=[scratch, str(HERE.parents[1])]))
        (target / "kept.json").write_text(json.dumps(kept | {"secret_key": SECRET_KEY}, indent=1) + "\n", encoding="utf-8")


def copy_database(database: Path, target: Path) -> None:
    """Copy the database into one file without free pages, with uncompressed segments."""
    stored = [row["payload"] for row in rows(database, "SELECT payload FROM runs_segment")]
    assert all(compress_segment(zlib.decompress(payload)) == payload for payload in stored), "unpacking would not restore the segments"
    convert_segments(database, zlib.decompress)
    with closing(sqlite3.connect(database)) as connection:
        connection.execute("VACUUM INTO ?", [str(target)])


def archive(folder: Path, forbidden: list[str]) -> bytes:
    """The files below `folder` as tar.xz, without owners and times. None may contain a path in `forbidden`."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as packed:
        for file in sorted(path for path in folder.rglob("*") if path.is_file() and "__pycache__" not in path.parts):
            content, entry = file.read_bytes(), tarfile.TarInfo(file.relative_to(folder).as_posix())
            assert not [path for path in forbidden if path.encode() in content], f"{entry.name} contains a path of this machine"
            entry.size, entry.mode = len(content), 0o755 if content.startswith(b"#!") else 0o644
            packed.addfile(entry, io.BytesIO(content))
    return lzma.compress(buffer.getvalue(), preset=7 | lzma.PRESET_EXTREME)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
