"""What a finished search has decided, as JSON.

A later release may take another course, and would then ask for measurements that a stored search does not have. With its conclusion, such
a search still opens with the fixes that it found.
"""

from typing import NotRequired, TypedDict, cast

from simulator.studies.fix.search.course import Found, Outcome, search
from simulator.studies.fix.search.evidence import Evidence, Losses
from simulator.studies.fix.search.necessity import Need, NeedKind
from simulator.studies.fix.tasks import CONCLUSION, Results


class _StoredNeed(TypedDict):
    change: str
    kind: NeedKind
    tests: list[int]


class _StoredRival(TypedDict):
    candidate: list[str]
    test: int


class Conclusion(TypedDict):
    """A fix is the list of its changes in their order, which a database would not keep for the keys of an object. Empty: no such fix.

    rejected: the harmful candidates that release 0.5.0 showed in place of an alternative.
    """

    settings: list[_StoredNeed]
    servers: list[_StoredNeed]
    alternative: NotRequired[list[_StoredNeed]]
    rejected: NotRequired[list[_StoredRival]]


def conclude(results: Results) -> Conclusion:
    """The result of CONCLUSION. results: those of a finished search."""
    outcome = search(results)
    assert not outcome.tasks, "the search has finished"
    return Conclusion(
        settings=_write_fix(outcome.settings), servers=_write_fix(outcome.servers), alternative=_write_fix(outcome.alternative)
    )


def read_outcome(results: Results, losses: Losses | None = None) -> Outcome:
    """The conclusion if there is one, or else the outcome of the search so far."""
    if CONCLUSION not in results:
        return search(results, losses)
    stored = cast(Conclusion, results[CONCLUSION])
    rejected = [(tuple(rival["candidate"]), rival["test"]) for rival in stored.get("rejected", ())]
    settings, servers, alternative = map(_read_fix, (stored["settings"], stored["servers"], stored.get("alternative", [])))
    return Outcome(Evidence(results), settings, servers, alternative, rejected, progress=1.0)


def _write_fix(found: Found | None) -> list[_StoredNeed]:
    if found is None:
        return []
    assert found.needs is not None, "a finished search has confirmed its fixes"
    return [_StoredNeed(change=key, kind=found.needs[key].kind, tests=[*found.needs[key].tests]) for key in found.candidate]


def _read_fix(stored: list[_StoredNeed]) -> Found | None:
    needs = {need["change"]: Need(need["kind"], tuple(need["tests"])) for need in stored}
    return Found(tuple(needs), needs) if needs else None
