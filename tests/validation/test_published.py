"""docs/validation.md and validation.json say the same, and list every case. The page is read as text, not with the code that wrote it."""

import re
from pathlib import Path
from statistics import median

import pytest

from simulator.scenarios import validation
from simulator.systems.load_balancer.config.presets import PRESETS
from tests.validation import first_results, store
from tests.validation.cases import LOGGED, REPLAYS, SERIES, SETUPS

PAGE = (Path(__file__).resolve().parents[2] / "docs" / "validation.md").read_text(encoding="utf-8")
ROWS = [line.strip("| ").split(" | ") for line in PAGE.splitlines() if line.startswith("| ")]
CASES = {cells[0]: cells for cells in ROWS if cells[0] in SETUPS}
REPLAYED = [CASES.get(setup.name) for setup in REPLAYS]
PREDICTED = [cells for name, cells in CASES.items() if cells not in REPLAYED and name not in LOGGED]


def error(cell: str) -> float:
    return abs(int(re.search(r"([\d,]+) %\**$", cell)[1].replace(",", ""))) / 100


def matching(rows: list[list[str]]) -> int:
    return sum(cells[-1] == "yes" for cells in rows)


def test_every_case_has_a_row():
    assert CASES.keys() == SETUPS.keys()


def test_the_headline_counts_the_rows():
    start = next(index for index, cells in enumerate(ROWS) if cells[0] == "Against the real proxy") + 1
    results = [cells[2].partition(" (")[0] for cells in ROWS[start : start + 4]]
    covered = sum("**(" not in cells[2] + cells[3] for cells in PREDICTED)
    trust = [cells[4] for cells in CASES.values() if cells not in REPLAYED]
    assert results == [
        f"{matching(REPLAYED)} of {len(REPLAYED)}",
        f"{matching(PREDICTED)} of {len(PREDICTED)}",
        f"{covered} of {len(PREDICTED)}",
        f"{trust.count('**yes**')} of {len(trust) - trust.count('no')}",
    ]


@pytest.mark.parametrize("proxy", ["nginx", "haproxy", "caddy", "traefik"])
def test_the_product_shows_what_the_page_says(proxy):
    shown = validation.measured_error(proxy)
    replayed, predicted = ([cells for cells in rows if SETUPS[cells[0]].proxy == proxy] for rows in (REPLAYED, PREDICTED))
    assert (shown.cases, shown.within) == (len(replayed), matching(replayed))
    assert (shown.predictions or 0, shown.predictions_within or 0) == (len(predicted), matching(predicted))
    assert shown.errors == pytest.approx(
        {"p50": median(error(cells[3]) for cells in replayed), "p99": median(error(cells[4]) for cells in replayed)}, abs=0.006
    )  # the page has whole percents
    assert f"{shown.product} {shown.version}" in PAGE
    assert f"in {shown.within} of {shown.cases} setups" in shown.sentence


def test_the_first_result_of_the_held_out_faults_stays_published():
    assert list(first_results.load()) == [setup.name for setup in SERIES["held_out_faults"]]
    assert "| 7 of 8 (87 %) match, all but h-traefik-unreachable-checks (failed 81 / 98) |" in PAGE


def test_the_held_out_results_are_those_of_their_sections():
    held_out = PAGE.partition("\n## Held-out results\n")[2].partition("\n## ")[0]
    (patches,) = re.findall(r"(\d+ of \d+) meet both", PAGE.partition("### Held-out setups")[2].partition("###")[0])
    agreeing = sum(map(int, re.findall(r"^\| (?:NGINX|HAProxy) [\d.]+ \| (\d+) of 40", PAGE, re.M)))
    first = {cells[0]: [cell.strip("*") for cell in cells] for cells in reversed(ROWS)}
    ranges = [first[f"`{name}`, held out"][2] for name in ("datasette", "verdaccio")]
    hits = first["`helpdesk`, held out"][1].partition(" (")[0]
    assert [figure for figure in (patches, f"{agreeing} of 80", *ranges, hits) if f"| {figure} " not in held_out] == []


def test_raft_and_edge_show_what_the_page_says():
    (raft,), (edge,) = validation.measured_errors("raft"), validation.measured_errors("edge")
    p50, _mean, p90 = (error(cells[-1]) for cells in ROWS if cells[0] == store.ETCD)
    assert raft.errors == pytest.approx({"p50": p50, "p90": p90}, abs=0.006)
    assert edge.errors["largest"] == pytest.approx(max(error(cells[-1]) for cells in ROWS if cells[0] == store.MOSQUITTO), abs=0.006)
    assert "etcd" in raft.sentence and "Mosquitto" in edge.sentence


def test_presets_that_were_not_measured_say_so():
    unmeasured = {preset.key for preset in PRESETS if validation.statement(preset.key).startswith("Not validated")}
    assert unmeasured == {"envoy", "alb", "nlb"}
    assert all(validation.measured_error(key) is None for key in unmeasured)


@pytest.mark.proof
@pytest.mark.parametrize("step", [pytest.param(6, id="some"), pytest.param(1, id="all", marks=pytest.mark.soak)])
def test_every_case_was_measured_as_it_is_defined(step):
    measurements = store.load()
    assert measurements.keys() == {*SETUPS, store.ETCD, store.MOSQUITTO}
    for name, setup in list(SETUPS.items())[::step]:
        assert measurements[name]["fingerprint"] == setup.fingerprint(), name
        assert [run["sent"] for run in measurements[name]["runs"]] == [len(setup.requests())] * setup.runs, name
    assert {file.name for file in store.FOLDER.glob("*.xz")} == {f"{name}.log.xz" for name in LOGGED}
