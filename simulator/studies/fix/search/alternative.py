"""The alternative: settings that help more than any harmless fix, but make something else worse. Only the user can choose it."""

from collections.abc import Iterable

from simulator.studies.fix.search.evidence import Evidence
from simulator.studies.fix.search.loss import measure_benefit
from simulator.studies.fix.tasks import Candidate, Phase


def choose_rival(evidence: Evidence, finalists: Iterable[Candidate], fix: Candidate) -> Candidate | None:
    """The best of those that help more than `fix`, whatever their harm."""
    rivals = [rival for rival in finalists if helps_more(evidence, "search", rival, fix)]
    return max(rivals, key=lambda rival: measure_benefit(evidence, "search", rival), default=None)


def helps_more(evidence: Evidence, phase: Phase, rival: Candidate, fix: Candidate) -> bool:
    """Whether it passes more tests, or as many and halves the failed or late requests of one that is certain to happen."""
    evidence.require(phase, [rival, fix], evidence.goals)
    gained = len(evidence.list_passed(phase, rival)) - len(evidence.list_passed(phase, fix))

    def is_eased(test: int) -> bool:
        with_fix, with_rival = (evidence.get(phase, row, test) for row in (fix, rival))
        return evidence.is_first(test) and not with_fix.passes and with_rival.share < with_fix.share / 2

    return gained > 0 or (gained == 0 and any(map(is_eased, evidence.goals)))
