"""Former names of hunts and of tests of programs."""

from collections.abc import Mapping
from typing import Literal, NamedTuple

from simulator.judges.consistency.verdict import UNKNOWN
from simulator.reports import hunt, program
from simulator.reports.hunt import LONG_SCHEDULE as LONG_SCHEDULE
from simulator.reports.hunt import unchecked_reason as unchecked_reason
from simulator.reports.model import Severity
from simulator.reports.sentences import sentence
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.hunts.results import HuntJson
from simulator.scenarios.mistake import Phrase, restored

ActionFields = hunt.Step
REPLY_FIELDS = dict(echo="echo", generate="id", read="value", send="offset", poll="msgs", list_committed_offsets="offsets", txn="txn")


class Verdict(NamedTuple):
    """The result of a hunt. `caveat` counts the unchecked seeds if there are others too; otherwise it is empty."""

    outcome: Literal["violated", "passed", "unchecked"]
    sentence: str
    caveat: str = ""


def hunt_verdict(document: ScenarioDocument, found: HuntJson) -> Verdict:
    """The verdict on `found`, which is what `hunt --json` prints."""
    search = hunt.Search(document, found["model"], found, None)  # without a schedule, the only warning is the caveat
    report = hunt.hunt_report(search)
    if report.severity is Severity.UNDECIDED:
        return Verdict("unchecked", report.headline)
    return Verdict("passed" if report.severity is Severity.OK else "violated", report.headline, *report.warnings)


def schedule_advice(shrinking: hunt.Shrinking, stop_option: str = "") -> str:
    """What to do about a fault schedule that is long or may not be minimal. stop_option: not empty if the first failure ended the hunt."""
    return hunt.schedule_advice(shrinking, bool(stop_option))


def undecided_reason(summary: Mapping[str, object] | None) -> Phrase | None:
    """Why the verdict on a program is "unknown", or None if it is not."""
    if program.verdict_of(summary) != UNKNOWN:
        return None
    check = program.deciding_check(summary)
    return restored(dict(check)) if check else sentence(program.claim_of(summary or {}))
