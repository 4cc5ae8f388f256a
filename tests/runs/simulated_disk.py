"""Disks that tests can fill without being root."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.db import DEFAULT_DB_ALIAS, connections

from simulator.runs.disk import space
from simulator.runs.disk.reserve import MB, Disk
from simulator.runs.disk.sqlite import base

RESERVE = 2 * MB


class SimulatedDisk:
    """A folder that is reported as a file system of 16 MB. Nothing enforces that size."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.foreign = folder, 0

    @property
    def free(self) -> int:
        """Negative if more was written than fits."""
        return 8 * RESERVE - self.foreign - sum(file.stat().st_size for file in self.folder.iterdir())

    def fill(self) -> None:
        """Another program takes all free space."""
        self.foreign += self.free

    def statvfs(self, _path: str) -> os.statvfs_result:
        """In blocks of one byte."""
        return os.statvfs_result((1, 1, 8 * RESERVE, max(self.free, 0), max(self.free, 0), 0, 0, 0, 0, 255))


@pytest.fixture
def small_disk(tmp_path, monkeypatch, django_db_blocker) -> Iterator[SimulatedDisk]:
    """The default connection goes to a file on a simulated disk, with one table, `blobs`."""
    disk, before = SimulatedDisk(tmp_path), connections[DEFAULT_DB_ALIAS]
    monkeypatch.setattr(os, "statvfs", disk.statvfs)
    monkeypatch.setattr(base, "CHECK_S", 0)
    database = connections[DEFAULT_DB_ALIAS] = base.DatabaseWrapper(before.settings_dict | {"NAME": str(tmp_path / "db")})
    try:
        with django_db_blocker.unblock():
            database.cursor().execute("CREATE TABLE blobs (data BLOB)")
            yield disk
    finally:
        database.close()
        connections[DEFAULT_DB_ALIAS] = before


@pytest.fixture
def leave(monkeypatch):
    """leave(share) makes the usual test database seem to have that share of the reserve available. Waiting for more takes no time."""
    monkeypatch.setattr(space, "sleep", lambda _seconds: None)

    def leave_available(share: float) -> None:
        monkeypatch.setattr(space, "measure", lambda: Disk("/nowhere/db", int(share * RESERVE), RESERVE))
        monkeypatch.setattr(space, "available_bytes", lambda disk: disk.free)

    return leave_available
