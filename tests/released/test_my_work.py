"""A release's rows of My work, its reports and its repeats are kept."""

from collections import Counter

import pytest

from tests.released.conftest import copies
from tests.released.my_work import read_rows, report_addresses
from tests.released.verdicts import report_differences

pytestmark = [pytest.mark.slow, copies(since="5c6fa7dc")]


def test_every_owner_keeps_their_titles(server):
    for owner, titles in server.release.document("my_work").items():
        assert Counter(row.lead.title for row in read_rows(server.client(owner))) >= Counter(titles), owner


def test_reports_keep_their_fields_and_numbers(server):
    release = server.release
    for name, address in report_addresses(release.kept, release.runs).items():
        assert report_differences(release.document(name), server.client().get(address).json()) == [], name
