"""A static site that a release exported is recognised, and replaced by a new export."""

import json
import shutil

import pytest

from simulator.web.course.site import Site
from tests.released.conftest import copies

pytestmark = pytest.mark.slow


@copies(since="6212eb7e", large=False)
def test_released_site_is_replaced_by_a_new_export(release, tmp_path, monkeypatch):
    """The static files and the course's pages are left out: they take seconds to write."""
    folder = shutil.copytree(release.folder / "site", tmp_path / "site")
    assert json.loads((folder / "distviz-site.json").read_bytes()) == {"format": "distviz-site/1"}
    (folder / "index.html").write_text("outdated", encoding="utf-8")
    for method in ("_copy_static", "_write_fixed_pages", "_write_exercises"):
        monkeypatch.setattr(Site, method, lambda site: None)
    Site(folder).write([], [], lambda done, total: None)
    assert "<html" in (folder / "index.html").read_text(encoding="utf-8")
