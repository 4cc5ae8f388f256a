"""The reserve, and what workers and commands do when the disk fills up."""

import errno
import os
import pickle
import sqlite3

import psycopg
import pytest
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection, transaction

from distviz import environment
from distviz.house import write_pids
from simulator.rendering.told import told
from simulator.runs import Mistake
from simulator.runs.disk import failures, recent, reserve, space, upkeep
from simulator.runs.disk.reserve import MB
from simulator.runs.experiments import creation
from simulator.runs.hunts import creation as hunt_creation
from simulator.runs.models import Run, Segment, State
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from simulator.runs.scheduling import leased_work
from tests.runs.batches import execute_with_hook
from tests.runs.conftest import DOCUMENT, PROTOCOL
from tests.runs.simulated_disk import RESERVE, leave, small_disk  # noqa: F401
from tests.runs.study_steps import step_experiment, step_hunt

pytestmark = pytest.mark.slow

FULL = "database or disk is full"


def insert(size: int) -> None:
    with transaction.atomic():
        connection.cursor().execute("INSERT INTO blobs VALUES (randomblob(%s))", [size])


@pytest.mark.parametrize(
    ("disk_mb", "setting", "reserve_mb", "file_mb"), [(16, None, 2, 1), (1_000_000, None, 64, 32), (1_000_000, 5000, 5000, 32)]
)
def test_reserve_fits_the_disk(monkeypatch, settings, disk_mb, setting, reserve_mb, file_mb):
    settings.DISTVIZ_DISK_RESERVE_MB = setting
    monkeypatch.setattr(os, "statvfs", lambda _path: os.statvfs_result((MB, MB, disk_mb, 1, 1, 0, 0, 0, 0, 255)))
    disk = reserve.disk_of("db")
    assert (disk.reserve, disk.file_bytes) == (reserve_mb * MB, file_mb * MB)


def test_link_is_measured_at_its_target(tmp_path):
    (tmp_path / "db").symlink_to(tmp_path / "volume" / "data")
    assert reserve.disk_of(str(tmp_path / "db")) is None
    (tmp_path / "volume").mkdir()
    assert reserve.disk_of(str(tmp_path / "db")).file == str(tmp_path.resolve() / "volume" / "data-reserve")


def test_reserve_of_zero_turns_the_checks_off(small_disk, settings, monkeypatch):  # noqa: F811
    upkeep.restore_reserve()
    monkeypatch.setenv("DISTVIZ_DISK_RESERVE_MB", "0")
    settings.DISTVIZ_DISK_RESERVE_MB = environment.optional_number("DISTVIZ_DISK_RESERVE_MB")
    upkeep.restore_reserve()
    assert (small_disk.folder / "db-reserve").stat().st_size == 0
    small_disk.fill()
    assert space.has_space()
    space.check_running_work(pytest.fail)
    insert(MB)


@pytest.mark.parametrize(("word", "usual"), [("ON", 1), ("FAST", 2)])
def test_secure_delete_is_relaxed_only_below_the_reserve(small_disk, monkeypatch, word, usual):  # noqa: F811
    def current() -> int:
        return connection.cursor().execute("PRAGMA secure_delete").fetchone()[0]

    connection.close()
    monkeypatch.setitem(connection.settings_dict, "OPTIONS", {"init_command": f"PRAGMA secure_delete={word}"})
    assert current() == usual
    small_disk.fill()
    assert current() == 2
    small_disk.foreign = 0
    assert current() == usual


def test_release_does_not_extend_a_file_that_another_process_has_shrunk(tmp_path, monkeypatch):
    disk = reserve.Disk(str(tmp_path / "db"), RESERVE, RESERVE)
    disk.restore()
    assert reserve.size_of(disk.file) == RESERVE // 2

    def wait_for_the_other_process(_file, operation):
        if operation == reserve.LOCK_EX:
            os.truncate(disk.file, 100)

    monkeypatch.setattr(reserve, "flock", wait_for_the_other_process)
    disk.release(10)
    assert reserve.size_of(disk.file) == 90


def test_check_needs_no_connection_while_there_is_space(small_disk):  # noqa: F811
    connection.close()
    space.needs_space()
    assert connection.connection is None


def test_deleting_fits_on_a_full_disk_and_makes_room(small_disk):  # noqa: F811
    upkeep.restore_reserve()
    insert(3 * MB)
    insert(1)  # reuses the WAL, which shortens it
    small_disk.fill()
    with pytest.raises(Mistake) as refusal:
        space.needs_space()
    assert refusal.value.status == 507 and space.is_writable()
    connection.cursor().execute("DELETE FROM blobs WHERE rowid = 1")
    assert small_disk.free >= 0 and space.has_space()
    assert (small_disk.folder / "db-reserve").stat().st_size < RESERVE // 2
    small_disk.foreign = 0
    upkeep.restore_reserve()
    assert (small_disk.folder / "db-reserve").stat().st_size == RESERVE // 2


def test_write_is_refused_if_its_checkpoint_would_not_fit(small_disk, monkeypatch):  # noqa: F811
    with pytest.raises(OperationalError) as failure:
        insert(9 * MB)
    assert failures.is_disk_full(failure.value) and failures.is_disk_full(pickle.loads(pickle.dumps(failure.value)))
    remembered = []
    monkeypatch.setattr(recent, "remember", remembered.append)
    failures.report(failure.value)
    insert(MB)
    assert space.has_space() and remembered == [recent.ANY]


def test_io_error_counts_only_if_the_disk_is_full(small_disk):  # noqa: F811
    assert not failures.is_disk_full(OperationalError("disk I/O error"))
    small_disk.fill()
    assert failures.is_disk_full(OperationalError("disk I/O error"))
    assert not failures.is_disk_full(OperationalError("database is locked"))


def test_exceeded_quota_releases_the_reserve_file(small_disk, monkeypatch):  # noqa: F811
    def over_quota(**_options):
        raise OSError(errno.EDQUOT, "over quota")

    upkeep.restore_reserve()
    monkeypatch.setattr(failures.tempfile, "TemporaryFile", over_quota)
    error = OperationalError("disk I/O error")
    assert failures.is_disk_full(error)
    failures.report(error)
    assert (small_disk.folder / "db-reserve").stat().st_size == RESERVE // 4


def test_postgres_error_is_recognised_in_any_language():
    with pytest.raises(OperationalError) as failure, connection.wrap_database_errors:
        raise sqlite3.OperationalError("konnte Datei nicht erweitern")
    assert not failures.is_disk_full(failure.value)
    failure.value.__cause__ = psycopg.errors.DiskFull()
    assert failures.is_disk_full(failure.value)


def test_backup_leaves_the_reserve_free(small_disk):  # noqa: F811
    insert(MB)
    small_disk.foreign = small_disk.free - RESERVE - MB // 2
    with pytest.raises(CommandError, match="Not enough disk space for the backup"):
        call_command("backup", str(small_disk.folder / "copy"))
    assert not list(small_disk.folder.glob("copy*"))
    small_disk.foreign -= MB
    call_command("backup", str(small_disk.folder / "copy"))
    assert small_disk.free >= RESERVE


def test_prepare_names_the_disk(monkeypatch):
    def full(*_arguments, **_options):
        raise OperationalError(FULL)

    monkeypatch.setattr("simulator.runs.management.commands.prepare.call_command", full)
    with pytest.raises(CommandError, match="Not enough disk space for the database"):
        call_command("prepare")


def test_supervisor_runs_without_its_pid_file(tmp_path):
    write_pids(tmp_path, {"web": 1})
    (tmp_path / "pids.json.new").mkdir()  # makes the write fail
    write_pids(tmp_path, {"web": 2})
    assert not (tmp_path / "pids.json").exists()


@pytest.mark.parametrize("sudden", [False, True])
def test_run_ends_with_its_followers_and_keeps_its_segments(db, who, leave, monkeypatch, sudden):  # noqa: F811
    monkeypatch.setattr("simulator.runs.scheduling.leased_work.DISK_CHECK_S", 0)
    leader = create_run(PROTOCOL, who)

    def fill_the_disk() -> None:
        create_run(PROTOCOL, who)
        if sudden:
            raise OperationalError(FULL)
        leave(0.7)

    execute_with_hook(leader.pk, "task", alone=False, after_batch=fill_the_disk)
    assert [(run.state, told(run.error), run.segment_count) for run in Run.objects.all()] == [(State.FAILED, space.STOPPED, 1)] * 2


def test_run_waits_for_space_with_its_lease_and_stores_nothing_meanwhile(db, who, leave, monkeypatch):  # noqa: F811
    monkeypatch.setattr(leased_work, "DISK_CHECK_S", 0)
    monkeypatch.setattr(leased_work, "HEARTBEAT_S", 0)
    run, seen = create_run(PROTOCOL, who), []

    def sleep(_seconds: float) -> None:
        seen.append((Segment.objects.count(), Run.objects.get().lease_until))
        leave(0.7 if len(seen) < 3 else 1)

    monkeypatch.setattr(space, "sleep", sleep)
    execute_with_hook(run.pk, "task", after_batch=lambda: seen or leave(0.7))
    counts, leases = zip(*seen, strict=True)
    assert counts == (1, 1, 1) and leases[0] < leases[1] < leases[2]
    assert Run.objects.get().state == State.DONE


def test_wait_outlasts_a_renewal_that_does_not_fit(leave, monkeypatch):  # noqa: F811
    def extend(_until) -> bool:
        raise OperationalError(FULL)

    monkeypatch.setattr(leased_work, "HEARTBEAT_S", 0)
    waits = []
    monkeypatch.setattr(space, "sleep", waits.append)
    leave(0)
    with pytest.raises(space.DiskFull):
        leased_work.LeaseHeartbeat(extend)()
    assert sum(waits) == space.WAIT_S


def test_accepted_run_may_use_a_part_of_the_reserve(db, who, leave):  # noqa: F811
    run = create_run(PROTOCOL, who)
    leave(0.8)
    worker.execute(run.pk, "task")
    assert Run.objects.get().state == State.DONE


def test_hunt_and_experiment_end_and_new_ones_are_refused(db, who, leave):  # noqa: F811
    def create_hunt():
        return hunt_creation.create_hunt(PROTOCOL, who, seeds=5)

    def create_experiment():
        axes = [{"path": "arrivals.rate_per_s", "values": [10, 20]}]
        return creation.create_experiment(DOCUMENT | {"duration_s": 1}, who, {"axes": axes, "seeds": 2, "warm_up_s": 0})

    started = [(create_hunt(), step_hunt, create_hunt), (create_experiment(), step_experiment, create_experiment)]
    leave(0.7)
    for row, step, create in started:
        step(row.pk, row.generation)
        row.refresh_from_db()
        assert (row.state, told(row.error)) == (State.FAILED, space.STOPPED)
        with pytest.raises(Mistake, match="out of disk space"):
            create()
