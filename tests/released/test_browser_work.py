"""The links, browser storage and exported work of a release's interactive site still open."""

from operator import itemgetter

import pytest

from simulator.runs.models import Run
from tests.released.asking import post
from tests.released.browser_modules import evaluate
from tests.released.compare import differences
from tests.released.conftest import copies

pytestmark = pytest.mark.slow

SINCE = "5c6fa7dc"
LOAD = {
    "local-storage": "for (const [key, text] of Object.entries(given)) localStorage.setItem(key, text);",
    "work": "await work_transfer.importWork(new File([JSON.stringify(given)], 'work.json'));",
}
FOLLOW = """
globalThis.document = { querySelectorAll: () => [] };
return new Promise(code_link.followLinks);
"""


@copies(since=SINCE, quick=[], proof=[SINCE])
def test_run_links_open_with_their_digests(server):
    for name, link in server.release.document("browser/links").items():
        made = post(server.client(), "/open/runs/", {"link": link["fragment"].removeprefix("#run=")})
        ids = Run.objects.filter(comparison=made["id"]).order_by("lane").values_list("pk", flat=True) or [made["id"]]
        assert ([server.finished(id)["digest"] for id in ids] == link["digests"]) == server.same_engine, name


@copies(since=SINCE)
def test_code_link_opens_with_its_program(release):
    link = release.document("browser/code-link")
    assert evaluate(["programs/code_link"], FOLLOW, url=link["url"]) == {"program": link["program"]}


@pytest.mark.parametrize("source", LOAD)
@copies(since=SINCE)
def test_stored_and_exported_work_is_read_whole(release, source):
    before = release.document("browser/work")
    now = evaluate(["site/work_transfer"], f"{LOAD[source]} return work_transfer.storedWork();", release.document(f"browser/{source}"))
    by_link = itemgetter("link")
    assert differences(sorted(before["runs"], key=by_link), sorted(now["entries"], key=by_link), verbatim=True) == []
    for part in ("programs", "progress"):
        assert before[part] and differences(before[part], now[part], verbatim=True) == []
    assert now["unreadable"] == {}
