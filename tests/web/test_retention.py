"""With a retention period, My work shows when a run will be deleted, and a button or a REST call keeps it."""

import re

import pytest

from simulator.runs.models import Run
from tests.web.conftest import DOCUMENT
from tests.web.my_work import expanded

pytestmark = pytest.mark.slow


def test_my_runs_shows_expiry_until_run_is_kept(visitor, settings):
    settings.DISTVIZ_KEEP_DAYS, settings.DISTVIZ_QUOTA_MB = 30, 500
    run = visitor.post("/api/runs/", {"document": DOCUMENT}, content_type="application/json").json()
    Run.objects.update(state="done", created="2026-03-01T12:00Z", trace_bytes=7 * 2**20)
    page = re.sub(r"\s+", " ", expanded(visitor))
    assert "deleted after 30 days, unless you keep or share them" in page and "use 7 of 500 MB" in page
    assert "deleted from March 31, 2026 unless you keep or share them" in page and "data-keep" in page
    kept = visitor.patch(f"/api/runs/{run['id']}/", {"kept": True}, content_type="application/json")
    assert kept.json()["kept"] and not run["kept"]
    assert "data-keep" not in expanded(visitor)


def test_no_notice_without_retention(visitor):
    visitor.post("/api/runs/", {"document": DOCUMENT}, content_type="application/json")
    page = expanded(visitor)
    assert "Saved as you go" in page and "data-keep" not in page and " MB" not in page


def test_empty_patch_is_rejected(visitor):
    run = visitor.post("/api/runs/", {"document": DOCUMENT}, content_type="application/json").json()
    answer = visitor.patch(f"/api/runs/{run['id']}/", {}, content_type="application/json")
    assert answer.status_code == 400 and answer.json()["field"] == "visibility"
