"""A release's searches for a fix keep their numbers, changes and verdict, and still give their scenarios and patches.

A better search or writer may change what is recomputed: the text of a patch, and the fixes of an unfinished search.
"""

import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest

import distviz
from tests.released.asking import answer, download, post
from tests.released.compare import differences
from tests.released.conftest import copies
from tests.released.outputs import search_differences
from tests.released.stress_files import POOLS_AND_ROLLOUT, PROXY_FILES, SEARCH, complete, list_addresses, list_offers, request_patch
from tests.released.verdicts import report_differences

pytestmark = pytest.mark.slow

SINCE = "94263520"
REWRITTEN = re.compile(r"(fixes\.\d+\.(lines|warnings|costs|assumptions)|report\.warnings|locks|permissions)\b")
"""The current code writes the directives and the advice, and lists what a further search could lock or allow."""

JUDGED_AGAIN = re.compile(r"check_rows\.\d+\.cells\.\d+\.(is_worse|mark)$|fixes\.\d+\.focus$")
"""Whether the stored numbers of a check count as harm, and in which test a fix helps most, follow the current rules."""

SETTINGS = ("strategy.", "retries.", "health.", "passive.", "outliers.", "deployment.")
"""The options that the released patches change, except the servers: a patch may leave new ones as comments."""


def list_fixes(release) -> list[tuple[str, str, str]]:
    """(setup, address of its search, key) of every stored fix and alternative. The small copy of 0.6.0 has no files of alternatives."""
    return [
        (name, address, fix["key"])
        for name, address in list_addresses(release.kept, SEARCH).items()
        for fix in list_offers(release.document(f"{name}.fix"))
        if (release.name, fix["key"]) != ("cbe23456", "alternative")
    ]


def find_rows(search: dict, key: str) -> list[str]:
    """With several pools, a fix has a row in each pool that it changes, such as `pool-1.settings`."""
    return [row["key"] for row in search["rows"] if row["key"].endswith(f".{key}")] or [key]


def find_changes(before: dict, now: dict) -> list[str]:
    return [path for path in report_differences(before, now) if not (REWRITTEN.match(path) or JUDGED_AGAIN.match(path))]


def apply_patch(file: Path, diff: bytes, folder: Path) -> Path:
    folder.mkdir()
    shutil.copy(file, folder)
    subprocess.run(["patch", "-s", "-p1"], input=diff, cwd=folder, check=True)
    return folder / file.name


def read_settings(file: Path) -> dict:
    """Of the first pool, if there are several."""
    options = distviz.load_scenario(distviz.read_proxy_config(file)).options
    return {path: value for path, value in options.items() if path.startswith(SETTINGS)}


@copies(since=SINCE, proof=[])
def test_results_keep_their_numbers_changes_and_verdict(server):
    for name, address in list_addresses(server.release.kept, SEARCH).items():
        before = server.release.document(f"{name}.fix")
        assert before["format"] == "distviz-fix/1" and before["is_solved"] is not None
        assert find_changes(before, server.client().get(f"{address}results.json").json()) == [], name


@copies(since=SINCE)
def test_rest_responses_keep_their_fields(server):
    for name, address in list_addresses(server.release.kept, SEARCH).items():
        before, now = server.release.document(f"fixes/{name}.response"), server.client().get(address).json()
        assert find_changes(before.pop("fix"), now["fix"]) == [], name
        assert find_changes(before, now) == [], name


@copies(since=SINCE, quick=[SINCE])
def test_fixed_scenarios_are_downloaded_and_saved_unchanged(server):
    """Only the record of the proxy's file may differ, like the patch."""
    fixes = list_fixes(server.release)
    assert len(fixes) >= 3
    for name, address, key in fixes:
        before = server.release.document(f"fixes/{name}.{key}.scenario")
        found = differences(before, json.loads(download(server.client(), f"{address}scenario/?key={key}")), verbatim=True)
        assert [path for path in found if not path.startswith("proxy.")] == [], (name, key)
        saved = post(server.client(), f"{address}scenario/", {"key": key})["document"]
        assert differences(before["config"], saved["config"], verbatim=True) == [], (name, key)


@pytest.mark.skipif(not shutil.which("patch"), reason="patch is not installed")
@copies(since=SINCE, quick=[SINCE])
def test_patches_change_the_same_settings_or_are_refused(server, tmp_path):
    fixes = [(setup, address, key) for setup, address, key in list_fixes(server.release) if setup in PROXY_FILES]
    assert len(fixes) >= 2
    for setup, address, key in fixes:
        name, file = f"{setup}.{key}", server.release.folder / "inputs" / PROXY_FILES[setup]
        released = apply_patch(file, (server.release.folder / "fixes" / f"{name}.patch").read_bytes(), tmp_path / f"released-{name}")
        response = request_patch(server.client(), address, key, file)
        if response.status_code != 200:
            of_another_file = request_patch(server.client(), address, key, released).json()["error"]
            assert response.status_code in (400, 409) and response.json()["error"] not in ("", of_another_file), name
            continue
        original = read_settings(file)
        changed = {path: value for path, value in read_settings(released).items() if original.get(path) != value}
        now = read_settings(apply_patch(file, response.content, tmp_path / f"current-{name}"))
        assert changed and differences(changed, now, verbatim=True) == [], name


def list_cells(search: dict) -> list[tuple[str, str]]:
    """(row, test) of each fix, alternative and rejected candidate."""
    cells = [(row, fix["focus"]) for fix in list_offers(search) for row in find_rows(search, fix["key"])]
    return cells + [(each["key"], each["test"]) for each in search["rejected"]]


def check_stage(server, name: str, row: str, test: str) -> None:
    address = list_addresses(server.release.kept, SEARCH)[name]
    opened = post(server.client(), f"{address}watch/", {"row": row, "test": test})
    assert answer(server.client(), opened["url"]) == "200 text/html", (name, row)


@copies(since="cbe23456", quick=[])
def test_fixes_of_pools_and_of_a_rollout_open_on_the_stage(server):
    cells = [(name, *cell) for name in POOLS_AND_ROLLOUT for cell in list_cells(server.release.document(f"{name}.fix"))]
    assert cells
    for cell in cells:
        check_stage(server, *cell)


@copies(since=SINCE, until=SINCE, large=False, quick=[], proof=[SINCE])
def test_a_rejected_candidate_opens_on_the_stage(server):
    """Later releases offer an alternative instead."""
    searches = server.release.documents("fix")
    name, rejected = next((name, each) for name, search in searches.items() for each in search["rejected"])
    check_stage(server, name, rejected["key"], rejected["test"])


@copies(since=SINCE, quick=[], proof=[])
def test_every_fix_and_rejected_candidate_opens_on_the_stage(server):
    for name, search in server.release.documents("fix").items():
        for row, test in list_cells(search):
            check_stage(server, name, row, test)


@copies(since=SINCE, quick=[], proof=[SINCE])
def test_an_unfinished_search_completes_with_a_verdict(server, tmp_path):
    before, now = server.release.document("fixes/unfinished.results"), complete(server, SEARCH, tmp_path)
    assert now["report"] and now["progress"] == 1
    assert isinstance(now["passed"], bool) and isinstance(now["is_solved"], bool)
    assert search_differences(before, now) == []


@copies(since=SINCE, large=False, quick=[], proof=[])
def test_a_stored_stress_test_or_search_starts_a_new_search(server):
    kept = server.release.kept
    for source in ({"stress_test": kept["stress_tests"]["nginx"]}, {"fix": kept["fixes"]["haproxy"]}):
        id = post(server.client(), "/api/fixes/", source | {"tests": ["none", "errors"], "locks": ["servers"]})["id"]
        assert server.client().get(f"/api/fixes/{id}/").json()["report"], source


@copies(since=SINCE, until=SINCE, quick=[], proof=[f"shared-{SINCE}"])
def test_a_fix_whose_health_check_has_no_path_still_lists_its_directives(server):
    address = list_addresses(server.release.kept, SEARCH)["haproxy"]
    for fix in server.client().get(f"{address}results.json").json()["fixes"]:
        assert fix["lines"][0]["text"].startswith("backend "), fix["lines"]
        response = request_patch(server.client(), address, fix["key"], server.release.folder / "inputs" / "haproxy.cfg")
        assert b"--set" not in response.content
