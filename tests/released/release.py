"""Unpacks the data and documents of a release into one layout, and reads them without any code of the product."""

import json
import lzma
import shutil
import sqlite3
import tarfile
import zlib
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import UUID

HERE = Path(__file__).resolve().parent
SHARED = HERE.parents[2] / "shared" / "released"
RELEASES = ["dea996b", "fccde2f", "6212eb7e", "5c6fa7dc", "94263520", "cbe23456"]
"""Oldest first. Each has a small copy in a folder of this name, and may have a large archive in SHARED."""

LAST = RELEASES[-1]
"""Programs must keep working if they follow the manual of this release. Of the others, only the data must."""

VISITOR, LOCAL = "visitor", "local"
"""The browser session of `kept.json`, and the user of single-user mode. All other owners are named after their account."""

TABLES = {
    "runs": "runs_run",
    "comparisons": "runs_comparison",
    "hunts": "runs_hunt",
    "experiments": "runs_experiment",
    "recordings": "runs_recording",
    "scenarios": "runs_scenario",
    "challenges": "runs_challenge",
    "assignments": "runs_assignment",
}
"""By the name of their collection in the REST API."""

UNFINISHED_DIGESTS = {"fccde2f": ["c8ff2fc1", "1d0cff70", "5e59b0cd"], "6212eb7e": ["31a8b70e", "d5767614", "a02a4c9f", "c5e8c757"]}
"""Digest prefixes with which the unfinished runs of a large archive end under its own engine. Later archives hold them."""


@dataclass(frozen=True)
class Release:
    """An unpacked copy. `kept` is its kept.json; `runs` has the id and digest of each run that has a `NAME.run.json`."""

    name: str
    folder: Path
    kept: dict
    runs: dict[str, dict]

    @property
    def database(self) -> Path:
        """The database with the schema of the release. Tests work on copies of it."""
        return self.folder / "var" / "db.sqlite3"

    @property
    def engine(self) -> str:
        return self.document("branch.run")["engine_version"]

    @property
    def author(self) -> str:
        """The owner of `runs`, the hunt and the experiments. Only a copy made in single-user mode lists the visitor's runs apart."""
        return LOCAL if "runs_of_visitor" in self.kept else VISITOR

    @property
    def unfinished(self) -> dict[str, str]:
        """{id: prefix of the final digest} of the runs that were queued or half done."""
        return dict(zip(self.kept.get("unfinished_of_student", ()), self.kept.get("unfinished_digests", ()), strict=True))

    @property
    def unfinished_experiments(self) -> list[str]:
        """The ids of the student's stress test and search for a fix that were half done."""
        return [self.kept[name] for name in ("unfinished_stress_test", "unfinished_fix") if name in self.kept]

    def document(self, name: str) -> dict:
        return json.loads((self.folder / f"{name}.json").read_bytes())

    def documents(self, kind: str) -> dict[str, dict]:
        """{NAME: content} of every `NAME.kind.json`; there is at least one."""
        names = sorted(file.name.removesuffix(f".{kind}.json") for file in self.folder.glob(f"*.{kind}.json"))
        assert names, f"the copy has no {kind} document"
        return {name: self.document(f"{name}.{kind}") for name in names}

    def rows(self, query: str, *values) -> list[dict]:
        return rows(self.database, query, *values)

    def has_migration(self, number: str) -> bool:
        """Whether the release had this migration of `runs`, such as "0018"."""
        return bool(self.rows("SELECT 1 FROM django_migrations WHERE app = 'runs' AND name LIKE ?", f"{number}%"))

    def owners(self) -> list[str]:
        accounts = [name for name, account in self.kept.get("accounts", {}).items() if "token" in account]
        return list(dict.fromkeys([self.author, VISITOR, *accounts]))

    def owner_key(self, owner: str) -> str | None:
        """The `session_key` of the rows of an owner without an account."""
        return {VISITOR: self.kept["session"], LOCAL: "local"}.get(owner)

    def rows_of(self, owner: str, table: str) -> list[dict]:
        """The rows that `owner` has in a table; none if the release lacks the table."""
        if not self.rows("SELECT 1 FROM sqlite_master WHERE name = ?", table):
            return []
        key = self.owner_key(owner)
        where = "session_key = ?" if key else "owner_id = (SELECT id FROM auth_user WHERE username = ?)"
        return self.rows(f"SELECT * FROM {table} WHERE {where}", key or owner)

    def owned(self, owner: str, collection: str) -> dict[str, dict]:
        """{id or key: row} of what `owner` has in a collection."""
        return {row.get("key") or str(UUID(row["id"])): row for row in self.rows_of(owner, TABLES[collection])}

    def experiments(self, owner: str, questions: bool = False) -> list[str]:
        """The ids of the grids and sizings, or else of the questions, which are stored in the same table, like all in `others`."""
        others = [id for name in ("repeats", "stress_tests", "fixes") for id in self.kept.get(name, {}).values()]
        others += self.unfinished_experiments
        plans = {id: json.loads(row["plan"]) for id, row in self.owned(owner, "experiments").items() if id not in others}
        return [id for id, plan in plans.items() if ("question" in plan) == questions]

    def finished_runs(self, owner: str, extensions: bool = False) -> dict[str, dict]:
        """The finished runs of built-in systems and strategies, or else those of extensions."""
        return {
            id: row
            for id, row in self.owned(owner, "runs").items()
            if row["state"] == "done" and ("+" in row.get("engine_version", "")) == extensions
        }

    def segments(self, run: dict) -> list[bytes]:
        """The stored payloads of a run (its row), including those that it shares with other runs."""
        found = {}
        for first, holder in json.loads(run["lineage"]):
            stored = self.rows("SELECT number, payload FROM runs_segment WHERE run_id = ? AND number >= ?", UUID(holder).hex, first)
            found |= {row["number"]: row["payload"] for row in stored}
        return [found[number] for number in range(run["segment_count"])]


def rows(database: Path, query: str, *values) -> list[dict]:
    with closing(sqlite3.connect(database)) as connection:
        connection.row_factory = sqlite3.Row
        return [dict(row) for row in connection.execute(query, values)]


def name_of(source: Path) -> str:
    """The name of a small copy, such as "fccde2f", or of a large archive, such as "shared-fccde2f"."""
    return f"shared-{source.name.removesuffix('.tar.xz')}" if source.suffix == ".xz" else source.name


def unpack(source: Path, folder: Path) -> Release:
    """Unpack a small copy (a folder) or a large archive into `folder`."""
    if source.is_file():
        kept = _unpack_large(source, folder)
    elif (source / "files.tar.xz").exists():
        kept = _unpack_small(source, folder)
    else:
        kept = _unpack_first(source, folder)
    named = kept.get("runs") or json.loads((folder / "runs.json").read_bytes())
    release = Release(name_of(source), folder, kept, {name: run for name, run in named.items() if "digest" in run})
    _reset_deadlines(release)
    return release


def convert_segments(database: Path, convert) -> None:
    """Replace every payload by `convert(payload)`. Small copies hold them uncompressed, which lets xz remove what they share."""
    with closing(sqlite3.connect(database)) as connection, connection:
        connection.create_function("converted", 1, convert)
        connection.execute("UPDATE runs_segment SET payload = converted(payload)")


def compress_segment(content: bytes) -> bytes:
    """With the zlib level of the releases: make.py checks that this restores the stored bytes."""
    return zlib.compress(content, 1)


def _extract(archive: Path, folder: Path) -> None:
    with tarfile.open(archive) as packed:
        packed.extraction_filter = getattr(tarfile, "data_filter", None)  # missing before Python 3.11.4
        packed.extractall(folder)


def _unpack_large(archive: Path, folder: Path) -> dict:
    _extract(archive, folder)
    if (folder / "kept.json").exists():
        return {"unfinished_digests": UNFINISHED_DIGESTS.get(archive.name.split(".")[0])} | json.loads((folder / "kept.json").read_bytes())
    return {"session": rows(folder / "var" / "db.sqlite3", "SELECT session_key FROM runs_hunt")[0]["session_key"]}


def _unpack_small(source: Path, folder: Path) -> dict:
    _extract(source / "files.tar.xz", folder)
    convert_segments(folder / "var" / "db.sqlite3", compress_segment)
    return json.loads((source / "kept.json").read_bytes())


def _unpack_first(source: Path, folder: Path) -> dict:
    """The small copy of the first release has one xz file per document, and one queued run with the scenario of `traffic`."""
    (folder / "var").mkdir()
    for file in source.glob("*.xz"):
        (folder / ("var/db.sqlite3" if file.stem == "data.sqlite3" else file.stem)).write_bytes(lzma.decompress(file.read_bytes()))
    shutil.copytree(source / "extensions", folder / "extensions")
    kept = json.loads((source / "kept.json").read_bytes())
    return kept | {"unfinished_of_student": [kept["waiting"]], "unfinished_digests": [kept["runs"]["traffic"]["digest"]]}


def _reset_deadlines(release: Release) -> None:
    """Make the copy independent of today's date: sessions and tokens are valid, assignments are open, leases have expired."""
    now = datetime.now(UTC).replace(tzinfo=None, microsecond=0)
    future, past = str(now + timedelta(days=14)), str(now - timedelta(days=1))
    deadlines = [
        ("django_session", "expire_date", future),
        ("accounts_token", "expiry", future),
        ("runs_assignment", "due", future),
        ("runs_run", "lease_until", past),
        ("runs_experiment", "lease_until", past),
        ("runs_chunk", "lease_until", past),
    ]
    with closing(sqlite3.connect(release.database)) as connection, connection:
        tables = {name for (name,) in connection.execute("SELECT name FROM sqlite_master")}
        for table, column, moment in deadlines:
            if table in tables:
                connection.execute(f"UPDATE {table} SET {column} = ? WHERE {column} IS NOT NULL", [moment])
