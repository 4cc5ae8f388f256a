"""A release's rows of My work, its reports and its repeats are kept."""

import sqlite3
from collections import Counter
from contextlib import closing
from pathlib import Path
from uuid import UUID

import pytest

from simulator.runs.models import WorkItem
from tests.released.conftest import copies
from tests.released.my_work import read_rows, report_addresses
from tests.released.verdicts import report_differences

pytestmark = pytest.mark.slow

SINCE = "5c6fa7dc"
SUBJECTS = (
    "SELECT id, role, touched, run_id, comparison_id, experiment_id, hunt_id, scenario_id, recording_id FROM runs_workitem ORDER BY id"
)


@copies(since=SINCE, proof=[])
def test_every_owner_keeps_their_titles(server):
    for owner, titles in server.release.document("my_work").items():
        assert Counter(row.lead.title for row in read_rows(server.client(owner))) >= Counter(titles), owner


@copies(since=SINCE, until="94263520")
def test_rows_of_equal_titles_come_apart_and_lose_nothing(server, upgraded):
    before, after = (read_items(database) for database in (server.release.database, upgraded))
    assert after == before
    rows = {item.subject.pk: item.row for item in WorkItem.objects.all()}
    programs = WorkItem.objects.filter(category="program").values_list("row", flat=True)
    assert len(set(programs)) == len(programs) > 1
    for item in WorkItem.objects.exclude(category="log"):
        subject = item.subject
        plan = getattr(subject, "plan", {})
        origin = getattr(subject, "parent_id", None) or getattr(subject, "scenario_id", None) or getattr(subject, "worst_run_id", None)
        origin = UUID(plan["origin"][1]) if plan.get("origin") else origin
        assert rows.get(origin, item.row) == item.row, item
    unrelated = WorkItem.objects.filter(role="run", run__scenario=None, run__attempt=None, is_derived=False).exclude(category="log")
    setups = {item.row: item.run.document["config"] for item in unrelated}
    assert [item for item in unrelated if item.run.document["config"] != setups[item.row]] == []


def read_items(database: Path) -> list[tuple]:
    with closing(sqlite3.connect(database)) as connection:
        return connection.execute(SUBJECTS).fetchall()


@copies(since=SINCE, proof=[])
def test_reports_keep_their_fields_and_numbers(server):
    release = server.release
    for name, address in report_addresses(release.kept, release.runs).items():
        assert report_differences(release.document(name), server.client().get(address).json()) == [], name
