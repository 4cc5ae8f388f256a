"""Decides what a reply that Maelstrom's checkers accept, but a working store hardly gives, means for the verdict."""

from collections.abc import Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, Verdict
from simulator.maelstrom.workloads.base import Checked
from simulator.maelstrom.workloads.histories import extended

MODEL, TITLE = "correct_replies", N_("Replies are correct")
VIOLATIONS = (
    "existing_key_denied",
    "skipping_offset",
    "unwritten_value",
    "own_write_missed",
    "impossible_sum",
    "early_element",
    "rejected_element",
)
"""One reply contradicts the workload's specification, however stale the node may be."""
VACUOUS = ("nothing_stored", "nothing_replicated")
"""Weak isolation allows each of these stale reads, but such a history would also pass without any storage or replication."""
SENTENCES = {
    NO: N_("{sentence} Maelstrom's own checker would accept this reply."),
    UNKNOWN: N_(
        "{sentence} Maelstrom's own checker would accept these stale reads, but they do not show that the store works. "
        "If writes only take long to appear, raise --max-writes-per-key and --time-limit."
    ),
}


def with_replies_checked(checked: Checked) -> Checked:
    """`checked` with its gravest wrong reply as a check. The other kinds, which the specification permits, remain warnings."""
    if any(verdict.verdict == NO for verdict in checked.verdicts):  # the workload's own counterexample stays the only reason
        return checked
    violation = _first_of(VIOLATIONS, checked.warnings)
    found = violation or _first_of(VACUOUS, checked.warnings)
    if found is None:
        return checked
    outcome = NO if violation else UNKNOWN
    verdict = replace(extended(found, SENTENCES[outcome]), model=MODEL, verdict=outcome, more=found.more | {"anomaly": found.model})
    return replace(
        checked,
        verdicts=[*checked.verdicts, verdict],
        titles={**checked.titles, MODEL: TITLE},
        warnings=[warning for warning in checked.warnings if warning is not found],
    )


def _first_of(kinds: Sequence[str], replies: Sequence[Verdict]) -> Verdict | None:
    return next((reply for reply in replies if reply.model in kinds), None)
