"""Pins the outcome of each incident, misses included, to its row in docs/validation.md."""

from pathlib import Path

import pytest

import distviz
from tests.validation.incidents.cases import FAST, FIRST, FOLDER, SECOND, Facts, Incident

PAGE = (Path(__file__).resolve().parents[3] / "docs" / "validation.md").read_text(encoding="utf-8")
BY_NAME = {incident.name: incident for incident in FIRST}
BEFORE = {False: "fails", True: "**passes**"}
AFTER = {False: "**fails**", True: "passes"}
PROBE = "        readinessProbe: {httpGet: {path: /up, port: 8080}}\n"


def run_stress_test(manifest: Path, test: str, facts: Facts) -> bool:
    passed = distviz.stress(distviz.read_proxy_config(manifest), [test], traffic=facts or None, jobs=1).passed
    assert passed is not None
    return passed


def run_both(incident: Incident, folder: Path, added: Facts) -> tuple[bool, bool]:
    facts = incident.facts | added
    before = run_stress_test(folder / "before.yaml", incident.test, facts | incident.facts_before)
    return before, run_stress_test(folder / "after.yaml", incident.test, facts)


def test_the_published_count_is_that_of_the_rows() -> None:
    rows = [line for line in PAGE.splitlines() if any(f"]({incident.url}) |" in line for incident in FIRST)]
    hits = sum("| fails | passes |" in row for row in rows)
    assert f"**{hits} of {len(rows)} fail before their remedy and pass after it" in PAGE


@pytest.mark.proof
@pytest.mark.soak_except("alb-controller-1064", "groundlight-374", "van-riel", "langsmith-394", "semaphore-623")
@pytest.mark.parametrize("name", BY_NAME)
def test_the_published_outcome_is_current(name: str) -> None:
    incident = BY_NAME[name]
    before, after = run_both(incident, FOLDER / name, {})
    assert f"| [{name}]({incident.url}) | {incident.front_end} | {incident.remedy} | {BEFORE[before]} | {AFTER[after]} |" in PAGE


def find_cells(incident: Incident) -> list[str]:
    """Those of the second sample's row: with the defaults, and with a fast propagation."""
    (row,) = (line for line in PAGE.splitlines() if f"]({incident.url}) | {incident.front_end} | {incident.remedy} |" in line)
    return row.split(" | ")[3:5]


def test_the_published_counts_of_the_second_sample_are_those_of_its_rows() -> None:
    default, fast = (column.count("fails, passes") for column in zip(*map(find_cells, SECOND), strict=True))
    assert f"**{default} of 10 fail before their remedy and pass after it,** and {fast} of 10 with" in PAGE


@pytest.mark.proof
@pytest.mark.soak_except("quay-6871", "gotenberg-103")
@pytest.mark.parametrize("incident", SECOND, ids=lambda incident: incident.name)
def test_the_published_outcomes_of_the_second_sample_are_current(incident: Incident) -> None:
    if "no verdict" in find_cells(incident)[0]:
        with pytest.raises(distviz.DistvizError, match="Nodes are not simulated"):
            run_both(incident, FOLDER / incident.name, {})
        return
    outcomes = [run_both(incident, FOLDER / incident.name, added) for added in ({}, FAST)]
    assert find_cells(incident) == [f"{BEFORE[before]}, {AFTER[after]}" for before, after in outcomes]


@pytest.mark.proof
@pytest.mark.soak_except("deis-1254-added2")
@pytest.mark.parametrize(
    ("name", "added"),
    [
        ("kubernetes-43576", {"propagation_s": 2}),
        ("groundlight-374", {"propagation_s": 9}),
        ("deis-1254", {"propagation_s": 4, "startup_s": 0}),
        ("roundhouse-18", {"propagation_s": 3}),
    ],
)
def test_a_short_sleep_is_a_remedy_within_its_published_bound(name: str, added: Facts) -> None:
    assert run_both(BY_NAME[name], FOLDER / name, added) == (False, True)


@pytest.mark.soak
def test_the_longer_sleep_behind_the_alb_is_a_remedy_given_a_readiness_probe(tmp_path: Path) -> None:
    incident = BY_NAME["alb-controller-1064"]
    for manifest in (FOLDER / incident.name).iterdir():
        text = manifest.read_text(encoding="utf-8").replace("        lifecycle:", PROBE + "        lifecycle:")
        (tmp_path / manifest.name).write_text(text, encoding="utf-8")
    assert run_both(incident, tmp_path, {}) == (False, True)
