"""A release's database upgrades without loss: every row survives, and every object is readable over REST and has a page."""

import json
import re
import zlib
from hashlib import sha256
from uuid import UUID

import msgpack
import pytest

from simulator.engine.system import registered
from simulator.runs.gallery import home_choice
from simulator.runs.models import Run
from simulator.stage.run_reports import TIMELINE
from tests.released.asking import PAGES, answer, download, operations, pages
from tests.released.compare import differences
from tests.released.conftest import EVERY_COPY, FULLEST, copies
from tests.released.release import LAST, RELEASES, TABLES, rows
from tests.released.stress_files import KINDS

pytestmark = pytest.mark.slow

LISTS = ["/", "/runs/", "/hunts/", "/experiments/", "/recordings/", "/judge/", "/compare/new/", "/challenges/", "/learn/", "/classes/"]
REBUILT = ("django_migrations", "django_content_type", "auth_permission", "sqlite_sequence")
"""Django and SQLite tables that hold no user data."""

CHUNKS = ("runs_huntchunk", "runs_experimentchunk")
HUNT_LEASES = ("attempts", "turn_until", "seed_s")
"""Former tables and columns that only scheduled unfinished work. That restarts under another engine."""

SIMULATED_AGAIN = ("requests.", "messages.", "shiviz.", "chrome-trace.", "why/", "file.html")
"""Operations that simulate a run again instead of reading what is stored."""

WITH_LOGS = ["raft", "multi_paxos", "replicated_log", "two_phase_commit", "protocol-branch"]
"""Runs of a small copy whose nodes keep a log, which version 2 of a segment stores as edits."""


def objects(release, owner: str) -> dict[str, list[str]]:
    """{collection: ids or keys} in the released database, excluding unfinished runs and runs of extensions."""
    found = {collection: list(release.owned(owner, collection)) for collection in TABLES}
    return found | {
        "runs": list(release.finished_runs(owner)),
        "experiments": release.experiments(owner),
        "questions": release.experiments(owner, questions=True),
        "repeats": list(release.kept.get("repeats", {}).values()) if owner == release.author else [],
        **{kind.collection: list(release.kept.get(kind.listed, {}).values()) if owner == release.author else [] for kind in KINDS},
        "studies": list(release.kept.get("studies", {}).values()) if owner == release.author else [],
        "classes": [str(UUID(row["id"])) for row in release.rows_of(owner, "runs_courseclass")],
        "systems": ["load_balancer", "paxos"] if owner == release.author else [],
    }


def cheapest_runs(release) -> list[str]:
    """The author's load balancer run and Paxos run with the fewest events."""
    runs = release.rows(
        "SELECT id, json_extract(document, '$.system') AS system FROM runs_run WHERE system IN ('load_balancer', 'paxos') "
        "ORDER BY json_extract(summary, '$.events') DESC, id"
    )
    ids = {id.replace("-", ""): id for id in release.finished_runs(release.author)}
    return list({run["system"]: ids[run["id"]] for run in runs if run["id"] in ids}.values())


def one_of_each(release, owner: str) -> dict[str, list[str]]:
    found = {collection: ids[:1] for collection, ids in objects(release, owner).items()}
    return found | ({"runs": cheapest_runs(release), "systems": ["paxos"]} if owner == release.author else {"runs": []})


def lasting_columns(release, table: str, row: dict, reloaded: set[int]) -> dict:
    """Built-in scenarios and challenges are replaced by the current ones, but their keys are part of links.

    `reloaded` are the scenarios of extensions. `prepare` deletes them, and with them the reference from a run; the next request adds them.
    """
    if table == "runs_scenario" and row["id"] in reloaded:
        return {}
    if row.get("builtin"):
        return {"key": row["key"]}
    if table == "runs_hunt" and not release.has_migration("0019"):
        row = {column: value for column, value in row.items() if column not in HUNT_LEASES}
    if table == "runs_workitem" and not release.has_migration("0018"):  # rows that only shared a title come apart: see test_my_work.py
        row = {column: value for column, value in row.items() if column not in ("row", "category")}
    return {column: value for column, value in row.items() if not (column == "scenario_id" and value in reloaded)}


@copies(quick=RELEASES, proof=EVERY_COPY)
def test_every_stored_row_survives_the_upgrade(release, upgraded):
    names = [row["name"] for row in release.rows("SELECT name FROM sqlite_master WHERE type = 'table'")]
    tables = [name for name in names if name not in (*REBUILT, *CHUNKS)]
    assert "runs_segment" in tables
    own_systems = {file.stem for file in (release.folder / "extensions").glob("*.py")}
    scenarios = release.rows("SELECT id, json_extract(document, '$.system') AS system FROM runs_scenario WHERE builtin")
    reloaded = {row["id"] for row in scenarios if row["system"] in own_systems}
    for table in tables:
        key = release.rows("SELECT name FROM pragma_table_info(?) WHERE pk", table)[0]["name"]
        before, now = ({row[key]: row for row in rows(database, f"SELECT * FROM {table}")} for database in (release.database, upgraded))
        expected = {id: lasting_columns(release, table, row, reloaded) for id, row in before.items()}
        changed = [(id, column) for id, row in expected.items() for column in row if now.get(id, {}).get(column, ...) != row[column]]
        assert changed == [], table


@copies(quick=[], proof=["dea996b", LAST])
def test_every_object_is_listed_for_its_owner(server):
    """Lanes are reached through their comparison."""
    for owner in server.release.owners():
        for collection in TABLES:
            expected = {id for id, row in server.release.owned(owner, collection).items() if not row.get("comparison_id")}
            listed, offset = set(), 0
            while expected - listed:
                page = server.client(owner).get(f"/api/{collection}/?limit=100&offset={offset}").json()["results"]
                assert page, (owner, collection, expected - listed)
                listed, offset = listed | {row.get("id") or row["key"] for row in page}, offset + 100


@copies(quick=["dea996b", "6212eb7e"], proof=EVERY_COPY)
def test_every_run_keeps_its_digest(server):
    assert {name: server.finished(run["id"])["digest"] for name, run in server.release.runs.items()} == {
        name: run["digest"] for name, run in server.release.runs.items()
    }


@pytest.mark.parametrize("system", ["load_balancer", "architecture"])
@copies(since="6212eb7e", until="6212eb7e", large=False)
def test_a_run_without_a_timeline_gets_one_for_its_report(server, system):
    """Today's engine has another version, but computes the same trace."""
    id = next(run["id"] for run in server.release.runs.values() if run["system"] == system)
    assert TIMELINE not in Run.objects.get(pk=id).summary
    assert server.client().get(f"/api/runs/{id}/report/").status_code == 200
    assert Run.objects.get(pk=id).summary[TIMELINE]


@copies(since="fccde2f")
def test_the_copy_has_twelve_systems_and_both_segment_versions(release):
    systems = {run["system"] for run in release.runs.values()}
    built_in = systems - {"maelstrom"}  # the system of recorded programs is unlisted
    assert len(built_in) >= 12 and built_in <= registered().keys()
    versions = {msgpack.unpackb(zlib.decompress(row["payload"]))["v"] for row in release.rows("SELECT payload FROM runs_segment")}
    assert versions == {1, 2}


@copies(since="fccde2f", large=False, quick=RELEASES)
def test_rest_responses_match_release(server):
    for owner, responses in server.release.document("responses").items():
        for address, before in responses.items():
            found = differences(before, server.client(owner).get(address).json())
            if address.startswith("/api/recordings/"):  # its document is generated on request, so these texts come from the current code
                found = [path for path in found if not re.match(r"document\.(title|text|watch_for)\.", path)]
            changing = ("outdated", "due") if not server.same_engine else ("due",)  # the deadline is moved when a copy is unpacked
            assert [path for path in found if path.rpartition(".")[2] not in changing] == [], address


def check_segments(server, owner: str, id: str, run: dict) -> None:
    client, stored = server.client(owner), server.release.segments(run)
    listed = client.get(f"/api/runs/{id}/segments/").json()
    assert len(listed) == len(stored) > 0
    for number in (0, len(stored) - 1):
        assert zlib.decompress(download(client, f"{listed[number]['url']}?v=2")) == zlib.decompress(stored[number]), (id, number)


@copies(quick=["dea996b"], proof=["fccde2f", LAST])
def test_segments_are_served_as_they_were_stored(server):
    """Checks the first and last segment of every run. For a branch, the first is its parent's and the last is its own."""
    for owner in server.release.owners():
        for id, run in server.release.finished_runs(owner).items():
            check_segments(server, owner, id, run)


@copies(since="fccde2f", large=False, quick=[], proof=["fccde2f"])
def test_segments_are_converted_to_version_1_as_the_release_did(server):
    for run in (server.release.runs[name] for name in WITH_LOGS):
        listed = server.client().get(f"/api/runs/{run['id']}/segments/").json()
        served = b"".join(zlib.decompress(download(server.client(), segment["url"])) for segment in listed)
        assert sha256(served).hexdigest() == server.release.document("segments")[run["id"]], run


def check_operations(server, known: dict[str, dict], wanted=lambda address: True) -> None:
    """Exports for another kind of system are refused with 409, but each operation succeeds for some object."""
    statuses, openapi = {}, server.release.document("openapi")
    for owner, ids in known.items():
        for path, address in operations(openapi, ids):
            if wanted(address) and (owner == server.release.author or "{" in path):
                status = answer(server.client(owner), address).split()[0]
                is_declared_empty = status == "204" and status in openapi["paths"][path]["get"]["responses"]
                statuses.setdefault(path, set()).add("200" if is_declared_empty else status)
    assert {path: found for path, found in statuses.items() if found - {"200", "409"}} == {}
    may_refuse = [] if server.same_engine else ["/api/runs/{id}/why/"]  # a different engine explains only traces that it reproduces
    assert [path for path, found in statuses.items() if "200" not in found and path not in may_refuse] == []
    assert len(statuses) > 30


@copies(since="fccde2f", large=False, quick=[], proof=["fccde2f", LAST])
def test_get_endpoints_respond_for_one_object_of_each_kind(server):
    """The next test and test_exports.py cover the slow operations."""
    known = {owner: one_of_each(server.release, owner) for owner in server.release.owners()}
    check_operations(server, known, lambda address: address != "/api/scenarios/" and not any(name in address for name in SIMULATED_AGAIN))


@copies(quick=[], proof=[])
def test_get_endpoints_respond_for_every_object(server):
    """Only two runs are simulated again, and a stored run is exported in test_documents.py."""
    cheap = cheapest_runs(server.release)
    as_html = [cheap[0], *list(server.release.owned(server.release.author, "comparisons"))[:1]]
    with_a_fix = [id for name, id in server.release.kept.get("fixes", {}).items() if server.release.document(f"{name}.fix")["fixes"]]

    def wanted(address: str) -> bool:
        if "/scenario/?key=settings" in address:
            return any(id in address for id in with_a_fix)
        if "file.html" in address:
            return any(id in address for id in as_html)
        costly = any(name in address for name in (*SIMULATED_AGAIN, "series.", "history.json", "document.json"))
        return not (costly and address.startswith("/api/runs/")) or any(id in address for id in cheap)

    check_operations(server, {owner: objects(server.release, owner) for owner in server.release.owners()}, wanted)


def addresses_of(known: dict[str, list[str]]) -> list[str]:
    return [PAGES[collection].format(id) for collection, ids in known.items() if collection in PAGES for id in ids]


def one_of_each_system(release, owner: str) -> dict[str, list[str]]:
    """One run and one scenario of each system, and one object of every other kind."""
    known = objects(release, owner)
    found = {collection: ids[:1] for collection, ids in known.items()}
    for collection in ("runs", "scenarios"):
        stored = release.owned(owner, collection)
        found[collection] = list({json.loads(stored[id]["document"])["system"]: id for id in known[collection]}.values())
    return found


@copies(quick=[], proof=[*RELEASES[:-1], FULLEST])
def test_every_object_opens_over_rest(server):
    """Stress tests and searches for a fix are compared with the release's responses in their own files."""
    for owner in server.release.owners():
        known = objects(server.release, owner)
        for collection in (*TABLES, "questions", "repeats"):
            for id in known[collection]:
                assert answer(server.client(owner), f"/api/{collection}/{id}/") == "200 application/json", (collection, id)


@copies(quick=[], proof=["dea996b", "6212eb7e", FULLEST])
def test_detail_page_loads_for_each_object_kind(server):
    """The page of a system shows no stored data."""
    for owner in server.release.owners():
        for address in addresses_of(one_of_each_system(server.release, owner) | {"systems": []}):
            assert answer(server.client(owner), address) == "200 text/html", address


@copies(quick=[], proof=[])
def test_all_pages_and_their_links_load(server):
    for owner in server.release.owners():
        answers = pages(
            server.client(owner), (LISTS if owner == server.release.author else ["/runs/"]) + addresses_of(objects(server.release, owner))
        )
        assert {link: said for link, said in answers.items() if not said.startswith("200")} == {}


@copies(large=False)
def test_home_page_has_default_questions(server):
    assert home_choice.choice() == home_choice.default_choice()
    assert len(server.client().get("/").context["home"]["featured"]) == len(home_choice.default_choice().featured)
