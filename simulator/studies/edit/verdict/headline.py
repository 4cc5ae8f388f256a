"""The verdict on an edit, or on the configuration while it is unchanged."""

from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports.model import Severity
from simulator.reports.sentences import counted, joined, sentence
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.studies.edit.model import EditCell, EditFinding, EditResult, EditRow
from simulator.studies.stress.balancer.pods.suite import DEPLOY
from simulator.studies.stress.suite import NO_FAULT

_TESTS = (N_("{count} test"), N_("{count} tests"))
_CHECKS = (N_("{count} check"), N_("{count} checks"))
_BETTER = N_("your edit improves {better}")
_WORSE = N_("your edit makes {worse} worse")
_BOTH = N_("your edit improves {better} and makes {worse} worse")
_INVALID_AND_WORSE = N_("your edit has a line that may be invalid, and makes {worse} worse")
_RISKS = {
    "unrouted": N_("your edit takes requests away from their pool, which is not simulated"),
    "invalid": N_("your edit has a line that may be invalid"),
}
_FINDING = N_("{title}: {text}")


class Verdict(NamedTuple):
    """claim: a clause. focus: the keys of a row and a test."""

    claim: str
    detail: str
    severity: Severity
    focus: tuple[str, str] | None


def decide_verdict(result: EditResult, is_edited: bool, is_simulated: bool) -> Verdict:
    """result: with its table and findings. is_edited: any text differs. is_simulated: the simulation of some pool differs."""
    unchanged = _judge_configuration(result)
    risky = next((part for part in result.unsimulated if part.risk), None)
    if risky and not any(finding.change == "worse" for finding in result.findings):  # a pool with fewer requests even looks better
        return Verdict(Phrase(_RISKS[risky.risk]), risky.text, Severity.WARNING, unchanged.focus)
    if result.findings:
        return _judge_changes(result)
    caveat = result.unsimulated[0].text if result.unsimulated else ""
    if is_simulated:
        severity = Severity.UNDECIDED if caveat else Severity.OK
        detail = caveat or Phrase(N_("No difference is larger than the noise."))
        return Verdict(Phrase(N_("your edit makes no test clearly better or worse")), detail, severity, unchanged.focus)
    if caveat and result.application and all(part.lines for part in result.unsimulated):  # most edits only name a new image
        return Verdict(Phrase(N_("your edit changes nothing that is simulated")), caveat, Severity.UNDECIDED, unchanged.focus)
    if caveat:
        return Verdict(Phrase(N_("the effect of your edit is not simulated")), caveat, Severity.UNDECIDED, unchanged.focus)
    if is_edited:
        claim = Phrase(N_("your edit changes only comments and formatting"))
        return Verdict(claim, sentence(unchanged.claim), Severity.OK, unchanged.focus)
    return unchanged


def _judge_changes(result: EditResult) -> Verdict:
    first = result.findings[0]
    better, worse = (_count_changed(result, change) for change in ("better", "worse"))
    if not worse:
        claim, severity = Phrase(_BETTER, better=better), Severity.OK
    else:
        claim = Phrase(_BOTH if better else _WORSE, better=better, worse=worse)
        severity = Severity.WARNING if better and first.test != NO_FAULT and not first.counts_drops else Severity.FAILURE
    shown = next((finding for finding in result.findings if not finding.is_check), None)
    focus = (shown.pool, shown.test) if shown else _judge_configuration(result).focus
    if typo := next((part.text for part in result.unsimulated if part.risk == "invalid"), ""):
        return Verdict(Phrase(_INVALID_AND_WORSE, worse=worse), joined(typo, _summarise(first)), severity, focus)
    caveat = next((part.text for part in result.unsimulated if part.risk or not worse), "")
    return Verdict(claim, joined(_summarise(first), caveat), severity, focus)


def _count_changed(result: EditResult, change: str) -> str:
    """The cells of the table, so that a reader can count them too. Checks are named only if no test shows the change."""
    findings = [finding for finding in result.findings if finding.change == change]
    if tests := sum(not finding.is_check for finding in findings):
        return counted(tests, _TESTS)
    return counted(len(findings), _CHECKS) if findings else ""


def _summarise(finding: EditFinding) -> str:
    cause = finding.cause if finding.change == "worse" else ""
    return joined(Phrase(_FINDING, title=finding.title, text=finding.text), cause, finding.evidence)


def _judge_configuration(result: EditResult) -> Verdict:
    cells = [(row, test, cell) for row in result.rows for test, cell in zip(result.tests, row.cells, strict=True) if cell.state != "none"]
    if not cells:
        return Verdict(Phrase(N_("no pool was tested")), "", Severity.UNDECIDED, None)
    row, test, worst = max(cells, key=lambda entry: _rank_cell(entry[2]))
    passed = sum(cell.state == "pass" for _row, _test, cell in cells)
    claim = Phrase(N_("your configuration passes {passed} of {count} tests"), passed=number(passed), count=number(len(cells)))
    if passed == len(cells):
        return Verdict(claim, "", Severity.OK, (row.key, test.key))
    is_said = worst.dropped is not None and test.key == DEPLOY  # in the result's `deployments`
    return Verdict(claim, "" if is_said else _name_worst(row, test.title, worst), Severity.WARNING, (row.key, test.key))


def _rank_cell(cell: EditCell) -> tuple[bool, bool, float]:
    """As in a stress test, drops are worst, and equally bad."""
    share = cell.share.value if cell.share and cell.dropped is None else None
    return cell.state != "pass", cell.dropped is not None, share or 0


def _name_worst(row: EditRow, test: str, cell: EditCell) -> str:
    title = Phrase(N_("{test} in {pool}"), test=test, pool=row.title)
    return joined(Phrase(N_("Worst: {test}."), test=title), sentence(cell.cause))
