"""Segments are most of a database, so no migration after the one that made them shareable copies them."""

import pytest
from django.core.management import call_command
from django.db import connection

from simulator.runs.models import Loan, Run
from tests.released.release import HERE, unpack
from tests.released.server import data_of

pytestmark = pytest.mark.proof

TABLES = ("runs_run", "runs_segment")


def places() -> dict[str, int]:
    """The root page of each table in the database file. Copying a table changes it."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT name, rootpage FROM sqlite_master WHERE type = 'table'")
        return {name: page for name, page in cursor.fetchall() if name in TABLES}


@pytest.fixture
def unopened(tmp_path, django_db_blocker):
    """The data of the first release, from before segments could be shared."""
    with django_db_blocker.unblock(), data_of(unpack(HERE / "dea996b", tmp_path).database):
        yield


def test_migrations_copy_no_tables_and_backfill_segment_references(unopened):
    call_command("migrate", "runs", "0005", verbosity=0)
    before = places()
    call_command("migrate", "runs", verbosity=0)
    assert places() == before and set(before) == set(TABLES)
    shown = {(run.pk.hex, holder.replace("-", "")) for run in Run.objects.all() for _first, holder in run.lineage if holder != str(run.pk)}
    assert shown and {(loan.run_id.hex, loan.holder_id.hex) for loan in Loan.objects.all()} == shown
