"""The overall verdict of a history, which the exit code of `judge`, REST and the page all report."""

from collections.abc import Mapping

from simulator.judges.consistency.verdict import MODELS, NO, UNKNOWN, YES
from simulator.judges.transactions.anomaly import MODELS as LEVELS

SESSION_GUARANTEES = ("read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads")
IMPLIED: dict[str, tuple[str, ...]] = {
    "linearizable": (*MODELS, *LEVELS),
    "sequential": ("causal", *SESSION_GUARANTEES),
    "causal": SESSION_GUARANTEES,
    "strict-serializable": LEVELS,
    "serializable": LEVELS[2:],
    "snapshot-isolation": LEVELS[4:],
    "repeatable-read": LEVELS[4:],
    "read-committed": LEVELS[5:],
}
"""If a model holds, it does not matter that these are undecided."""


def overall(verdicts: Mapping[str, str]) -> str:
    """ "no" if a model is violated; else "unknown" if none was checked or one that no other implies is undecided; else "yes"."""
    if NO in verdicts.values():
        return NO
    implied = {weaker for model, verdict in verdicts.items() if verdict == YES for weaker in IMPLIED.get(model, ())}
    undecided = any(verdict == UNKNOWN and model not in implied for model, verdict in verdicts.items())
    return UNKNOWN if undecided or not verdicts else YES
