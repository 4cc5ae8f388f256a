"""The status line, which the browser computes for each moment, never contradicts the report of the whole run."""

import re
from collections.abc import Iterator

import pytest

from simulator.engine.action import Action
from simulator.reports.comparison import comparison_report
from simulator.reports.model import Report, ReportFinding, Severity
from simulator.reports.run import run_report
from simulator.scenarios import library
from simulator.scenarios.document import with_config
from tests.front import status_audit
from tests.front.scenario_rows import split_seeds
from tests.front.status_cases import CASES
from tests.front.status_line import Recorded, S, lines, load, recorded
from tests.front.status_recount import BLUE, RED
from tests.reports.random_branches import random_journal

pytestmark = pytest.mark.slow

MOMENTS = 40
HOME_CRASH = [Action(19_470_000_000, "crash", "server-2")]
QUEUES = {"growing", "backlog", "overload"}
SUPPORT = {
    "Invariant violated": {"violation"},
    "Overload": QUEUES,
    "Growing backlog": QUEUES,
    "Blocked": {"blocked"},
    "Dead letters": {"dead_letters"},
    "Data loss": {"count"},
    "Lost write": {"count", "anomaly"},
    "Missing blocks": {"final_state", "passed_state"},
    "Job failed": {"job"},
}
"""For a red status, the kinds of finding of which the report must have one. Any problem supports the other red ones."""
COORDINATION = re.compile(
    r"Outage: (there is no leader|no quorum|the leader, \S+ (cannot reach a quorum|is not responding)|no master is active)"
)
"""These are about the servers. The report has a finding only if clients noticed, or if the run ends that way."""


def lasts(finding: ReportFinding) -> bool:
    """Whether it says that something is still wrong at the end."""
    is_open = finding.kind in ("growing", "no_leader", "no_metadata", "violation") or finding.evidence.get("ended") is False
    return is_open or (finding.kind in ("backlog", "final_state") and finding.severity is Severity.FAILURE)


def contradictions(report: Report, said: dict[int, dict]) -> Iterator[str]:
    """said: the status lines by time, the last one from just before the end."""
    problems = [finding for finding in report.findings if finding.severity.is_problem]
    for t_ns, line in said.items():
        wanted = QUEUES if "cannot keep up" in line["words"] else SUPPORT.get(line["label"])
        is_explained = COORDINATION.match(line["words"]) and report.assumptions
        if line["tone"] == RED and not is_explained and not any(wanted is None or finding.kind in wanted for finding in problems):
            yield f"no finding for {t_ns / S:g} s: {line['words']}"
        is_violated = any(finding.kind == "violation" and finding.at_ns <= t_ns for finding in problems)
        if is_violated != (line["label"] == "Invariant violated"):
            yield f"the violation is not that of {t_ns / S:g} s: {line['words']}"
    last = said[max(said)]
    if last["tone"] == BLUE:
        yield from (f"“{finding.title}”, but at the end: {last['words']}" for finding in problems if lasts(finding))


def status_lines(page, site, run: Recorded) -> dict[int, dict]:
    """After the warm-up, and just before the end."""
    load(page, site, run)
    start_ns, end_ns = run.result.start_ns, run.result.end_ns
    times = [*(start_ns + (end_ns - start_ns) * step // MOMENTS + 12_345 for step in range(1, MOMENTS)), end_ns - 1]
    return dict(zip(times, lines(page, times), strict=True))


def assert_consistent(page, site, run: Recorded) -> None:
    report = run_report(run.result)
    assert [*contradictions(report, status_lines(page, site, run))][:3] == [], report.headline


def with_strategy(name: str, journal: list[Action]) -> Recorded:
    return recorded(with_config(library.builtin()["one-slow-server"], {"strategy": {"name": name}}).document(), journal)


def assert_contrast_agrees(page, site, runs: list[Recorded]) -> str:
    """Returns the comparison's status line just before the end."""
    load(page, site, *runs)
    (line,) = lines(page, [runs[0].result.end_ns - 1])
    report = comparison_report({title: run.result for title, run in zip("ABCD", runs, strict=False)})
    growing, queued = (
        {"ABCD"[lane] for finding in report.findings if finding.kind in kinds for lane in finding.lanes} for kinds in ({"growing"}, QUEUES)
    )
    assert set(re.findall(r"“(\w)” cannot keep up", line["words"])) <= queued, (line["words"], report.headline)
    assert not set(re.findall(r"“(\w)” can:", line["words"])) & growing, (line["words"], report.headline)
    assert not line["words"].startswith("No lane can keep up") or len(queued) == len(runs), report.headline
    return line["words"]


@pytest.mark.proof_rows("hung database", "dead letters", "database behind threads", "function at its limit", "lost requests", "SYN flood")
@pytest.mark.parametrize("name", CASES)
def test_status_names_a_failure_and_agrees_with_its_report_and_trace(page, site, name):
    document, at_s, tone, pattern = CASES[name]
    run = recorded(document)
    assert_consistent(page, site, run)
    (line,) = lines(page, [int(at_s * S)])
    assert re.fullmatch(pattern, line["words"]) and line["tone"] == tone, line
    assert status_audit.audit(page, run)["unclear"] < status_audit.MOMENTS


def test_requests_lost_to_the_home_pages_crash_are_not_an_overload(page, site):
    runs = [with_strategy(name, HOME_CRASH) for name in ("round_robin", "peak_ewma")]
    said = [status_lines(page, site, run) for run in runs]
    reports = [run_report(run.result) for run in runs]
    assert [[*contradictions(*lane)] for lane in zip(reports, said, strict=True)] == [[], []]
    assert [*contradictions(reports[1], said[0])], "the check must notice the status lines of another run"
    assert runs[1].result.totals.failed and not any("cannot keep up" in line["words"] for line in said[1].values())
    assert assert_contrast_agrees(page, site, runs).startswith("“A” cannot keep up, “B” can:")
    assert comparison_report({"A": runs[0].result, "B": runs[1].result}).headline.startswith("B keeps up, unlike A: ")


@pytest.mark.proof
@pytest.mark.soak_except("architecture-retry-storm", "fan-out", "raft-first-election")
@pytest.mark.parametrize("key", library.builtin())
def test_status_agrees_with_the_report_after_random_actions(page, site, key):
    document = library.builtin()[key]
    assert_consistent(page, site, recorded(key, random_journal(document, document.seed)))


@pytest.mark.parametrize("seed", split_seeds(proof=[0], soak=[1, 2, 3, 4, 5]))
def test_contrast_agrees_with_the_comparison_after_random_actions(page, site, seed):
    journal = random_journal(library.builtin()["one-slow-server"], seed)
    assert_contrast_agrees(page, site, [with_strategy(name, journal) for name in ("round_robin", "peak_ewma", "least_connections")])
