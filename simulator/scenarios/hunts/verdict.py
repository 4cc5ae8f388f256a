"""The sentences about a hunt's result that the command line and the Python API share."""

from collections.abc import Mapping
from typing import Literal, NamedTuple, cast

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.hunts.unchecked import has_invariants, unchecked_reason, unchecked_seeds
from simulator.scenarios.mistake import counted

LONG_SCHEDULE = 20
"""A minimal schedule with more actions than this is hard to read, and another seed usually has a shorter one."""


class Verdict(NamedTuple):
    """The result of a hunt. `caveat` counts the unchecked seeds if there are others too; otherwise it is empty."""

    outcome: Literal["violated", "passed", "unchecked"]
    sentence: str
    caveat: str = ""


def hunt_verdict(document: ScenarioDocument, found: Mapping[str, object]) -> Verdict:
    """The verdict on `found`, which is what `hunt --json` prints."""
    done, violations, model = cast(int, found["done"]), found["violations"], str(found["model"])
    seeds, unchecked, reason = counted(done, "seed"), unchecked_seeds(found), unchecked_reason(model)
    caveat = f"{unchecked:,} of {seeds} could not be checked: {reason}." if unchecked else ""
    if violations:
        what = f"Consistency model {model}" if model else "Invariant"
        return Verdict("violated", f"{what} violated in {violations:,} of {seeds}.", caveat)
    if unchecked == done or not (model or has_invariants(document)):
        return Verdict("unchecked", f"Nothing was checked in {seeds}: {reason}.")
    checked = counted(done - unchecked, "seed")
    return Verdict("passed", f"No violation of {model} in {checked}." if model else f"No invariant violated in {checked}.", caveat)


def schedule_advice(shrinking: Mapping[str, object], stop_option: str = "") -> str:
    """What to do about a fault schedule that is long or may not be minimal; otherwise "".

    stop_option: the caller's name for the option that ended the hunt at the first failing seed, if it did.
    """
    how = f"hunt without {stop_option}" if stop_option else "hunt over more seeds"
    remedy = f"For a shorter one, {how}: the earliest violation among many seeds usually needs fewer actions."
    if shrinking["state"] == "exhausted":
        return f"Shrinking stopped at its limit of {shrinking['tried']} attempts, so this schedule may not be minimal. {remedy}"
    if shrinking["state"] == "done" and len(cast(list[object], shrinking["actions"])) > LONG_SCHEDULE:
        return f"This schedule is long, although no single action can be removed. {remedy}"
    return ""
