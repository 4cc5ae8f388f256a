"""Puts the order of several setups into words: which is better, or why none is. Lanes, experiments and repeats share these sentences."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import product
from typing import Literal, NamedTuple

from simulator.engine.client_measure import FAILED_OR_LATE
from simulator.engine.words import N_
from simulator.judges.ordering import Scores, Standing, Verdict, is_dominated, rank, relate
from simulator.judges.thresholds import SERIOUS_REQUESTS
from simulator.reports.measures import VIOLATION, Measured
from simulator.reports.sentences import listed
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase

Trouble = Literal["", "outage", "growing", "backlog"]
WINS = {
    "outage": [
        (N_("{winner} ends the outage: {figure} instead of {other}"), N_("{winner} end the outage: {figure} instead of {other}")),
    ],
    "growing": [
        (
            N_("{winner} keeps up, unlike {loser}: {figure} instead of {other}"),
            N_("{winner} keep up, unlike {loser}: {figure} instead of {other}"),
        ),
        (N_("{winner} keeps up: {figure} instead of {other}"), N_("{winner} keep up: {figure} instead of {other}")),
    ],
    "hopeless": [
        (N_("none keeps up; {winner} leads: {figure} instead of {other}"), N_("none keeps up; {winner} lead: {figure} instead of {other}")),
    ],
    "better": [
        (N_("{winner} is better: {figure} instead of {other}"), N_("{winner} are better: {figure} instead of {other}")),
    ],
    "best": [
        (N_("{winner} is best: {figure}, against {other} for {loser}"), N_("{winner} are best: {figure}, against {other} for {loser}")),
        (N_("{winner} is best: {figure} instead of {other}"), N_("{winner} are best: {figure} instead of {other}")),
    ],
    "leads": [
        (N_("{winner} leads: {figure}, against {other} for {loser}"), N_("{winner} lead: {figure}, against {other} for {loser}")),
        (N_("{winner} leads: {figure} instead of {other}"), N_("{winner} lead: {figure} instead of {other}")),
    ],
}
"""Each for one winner, and for several that are about the same. A winner only *leads* if it is not clearly better than all others."""
BRIEF_LEADS = ((N_("{winner} leads: {figure}"), N_("{winner} lead: {figure}")), (N_("{winner} leads"), N_("{winner} lead")))
TRADE_OFFS = (
    N_("trade-off: {first} has {cost}, but {second} has {price}"),
    N_("trade-off: {second} has {gain} instead of {other}, but {price}"),
    N_("there is a trade-off between {first} and {second}"),
)


class Setup(NamedTuple):
    """A lane or a configuration. name: as it appears in a sentence. trouble: what still goes on when its run ends.

    invariant: the first that it violates, in quotation marks.
    """

    name: str
    trouble: Trouble = ""
    is_baseline: bool = False
    invariant: str = ""


class Conclusion(NamedTuple):
    """claims: clauses for the headline, the fullest first. winners: the recommended setups, or the two sides of a trade-off.

    evidence: the indices of the measures that decide.
    """

    verdict: Verdict
    claims: Sequence[str]
    winners: Sequence[int] = ()
    evidence: Sequence[int] = ()

    @property
    def outcome(self) -> str:
        """The same without its numbers."""
        return f"{self.verdict} {sorted(self.winners)}" if self.winners else str(self.verdict)


@dataclass(frozen=True)
class Contest:
    """Setups with their values. The order in which they are given does not matter."""

    setups: Sequence[Setup]
    measures: Sequence[Measured]

    @cached_property
    def scores(self) -> list[Scores]:
        """The values, for judges/ordering.py."""
        return [measured.scores for measured in self.measures]

    @cached_property
    def by_name(self) -> list[int]:
        """All setups, in an order that does not depend on the given one."""
        return sorted(range(len(self.setups)), key=lambda setup: str(self.setups[setup].name))

    @cached_property
    def standing(self) -> Standing:
        """That of the setups that can win. If all are ideal baselines, they differ in something else and so compete."""
        return rank(self.scores, [setup for setup in self.by_name if not self.setups[setup].is_baseline] or self.by_name)

    @property
    def baselines(self) -> list[int]:
        """The setups that are shown only as a bound."""
        return [setup for setup in self.by_name if setup not in self.standing.order]

    @cached_property
    def conclusion(self) -> Conclusion:
        """Which setup is better."""
        standing = self.standing
        if violators := [setup for setup in self.by_name if self.setups[setup].invariant]:
            return self._conclude_violation(violators)
        if not standing.relations:
            return self._conclude_against_baseline()
        rivals = [setup for setup in standing.others(Verdict.TRADE_OFF) if not is_dominated(self.scores, setup, standing.order)]
        if rivals:
            return self._conclude_trade_off(min(rivals, key=lambda rival: standing.relations[rival].won or 0))
        if standing.others(Verdict.BETTER):
            return self._conclude_lead()
        return self._conclude_draw()

    @cached_property
    def stars(self) -> set[tuple[int, int]]:
        """(setup, measure) of the cells that a table marks: the winners in the deciding measure. Each side of a trade-off has its own."""
        verdict, _claims, winners, evidence = self.conclusion
        if verdict is Verdict.TRADE_OFF:
            return {(setup, index) for setup, index in zip(winners, evidence, strict=True) if not self._list_ahead(index, [setup])}
        return set(product(winners, evidence)) if self.standing.relations else set()

    @property
    def concession(self) -> str:
        """A sentence about the best setup that lost in an earlier tier, but is clearly ahead in a later one; or ""."""
        leader = self.standing.leader
        rivals = self.standing.others(Verdict.BETTER) if self.conclusion.verdict is Verdict.BETTER and self.conclusion.evidence else []
        for rival, measured in product(rivals, self.measures):
            if self._is_ahead(measured, rival, leader):
                template = N_("{rival} is ahead in a lesser measure: {figure} instead of {other}.")
                return Phrase(template, rival=self.named([rival]), figure=measured.figure(rival), other=measured.text(leader))
        return ""

    def named(self, setups: Sequence[int]) -> str:
        """Their names, in the given order."""
        return listed(self.setups[setup].name for setup in setups)

    def first_measure(self, setups: Sequence[int]) -> int:
        """The measure that describes these setups best: the first in which all have a value, and not all 0."""
        known = [index for index, scores in enumerate(self.scores) if all(scores.values[setup] is not None for setup in setups)]
        known = [index for index in known if self.measures[index].measure != VIOLATION]
        return next((index for index in known if any(self.scores[index].values[setup] for setup in setups)), known[0] if known else 0)

    def _is_ahead(self, measured: Measured, setup: int, other: int) -> bool:
        """Clearly, in this measure alone."""
        return relate([measured.scores], setup, other).verdict is Verdict.BETTER

    def _list_names(self, setups: Sequence[int]) -> Iterator[str]:
        """All names, and a shorter way to put them."""
        yield self.named(setups)
        if setups[1:]:
            yield Phrase(N_("{name} and {count} more"), name=self.named(setups[:1]), count=number(len(setups) - 1))

    def _conclude_violation(self, violators: Sequence[int]) -> Conclusion:
        sound = [setup for setup in self.standing.order if setup not in violators]
        invariants = {self.setups[setup].invariant for setup in violators}
        objects = [*(invariants if len(invariants) == 1 else ()), Phrase(N_("an invariant"))]
        if not sound:
            template = N_("all violate {invariant}") if violators[2:] else N_("both violate {invariant}")
            return Conclusion(Verdict.SAME, [Phrase(template, invariant=invariant) for invariant in objects])
        template = (
            N_("{losers} violate {invariant}, unlike {winner}") if violators[1:] else N_("{losers} violates {invariant}, unlike {winner}")
        )
        claims = [
            Phrase(template, losers=losers, invariant=invariant, winner=winner)
            for losers in self._list_names(violators)
            for invariant in objects
            for winner in self._list_names(sound)
        ]
        return Conclusion(Verdict.BETTER, claims, sound)

    def _conclude_against_baseline(self) -> Conclusion:
        own, ideal = self.standing.leader, self.baselines[0]
        relation = relate(self.scores, own, ideal)
        index = next(index for index in (relation.lost, relation.won, self.first_measure([own, ideal])) if index is not None)
        values = {"name": self.named([own]), "figure": self.measures[index].figure(own), "other": self.measures[index].text(ideal)}
        claim = Phrase(N_("{name} has {figure}, against {other} for the ideal baseline"), **values)
        return Conclusion(Verdict.BETTER, [claim], [own], [index])

    def _conclude_trade_off(self, rival: int) -> Conclusion:
        leader, relation = self.standing.leader, self.standing.relations[rival]
        assert relation.won is not None and relation.lost is not None
        won, lost = self.measures[relation.won], self.measures[relation.lost]
        values = {"first": self.named([rival]), "cost": won.figure(rival), "second": self.named([leader]), "price": lost.figure(leader)}
        values |= {"gain": won.figure(leader), "other": won.text(rival)}
        if lost.measure.worse:
            values["price"] = Phrase(lost.measure.worse)
        claims = [Phrase(template, **values) for template in TRADE_OFFS]
        return Conclusion(Verdict.TRADE_OFF, claims, [leader, rival], [relation.won, relation.lost])

    def _conclude_lead(self) -> Conclusion:
        """The leader beats some setups. It wins by a measure in which only other winners have a better value, if there is one."""
        indices = self._list_won_measures()
        for index in indices:
            winners = self._list_winners(index)
            if not self._list_ahead(index, winners):
                return self._conclude_win(index, winners)
        index = indices[0]
        rival = self._list_ahead(index, self._list_winners(index))[0]
        if rival in self.standing.others(Verdict.BETTER):
            return self._conclude_split(index, rival)
        names = {"leader": self.named([self.standing.leader]), "others": self.named([rival])}
        return Conclusion(Verdict.NOISY, [Phrase(N_("it is too noisy to separate {leader} from {others}"), **names)], evidence=[index])

    def _list_won_measures(self) -> list[int]:
        """Those in which the leader beats another setup: by tier, and then by how many it beats in them."""
        counts = Counter(self.standing.relations[setup].won or 0 for setup in self.standing.others(Verdict.BETTER))
        return sorted(counts, key=lambda index: (self.scores[index].tier, -counts[index], index))

    def _find_loser(self, index: int) -> int:
        """The worst in this measure of those that the leader beats."""
        return max(self.standing.others(Verdict.BETTER), key=self.measures[index].cost)

    def _list_winners(self, index: int) -> list[int]:
        """The leader, and those that beat the loser too and are about the same as the leader, or ahead of it within the noise."""
        standing, loser = self.standing, self._find_loser(index)
        ahead = self._list_ahead(index, [standing.leader])
        level = [setup for setup in standing.others(Verdict.SAME) if not is_dominated(self.scores, setup, standing.order)]
        unbeaten = [*standing.others(Verdict.SAME), *standing.others(Verdict.NOISY)]
        close = [setup for setup in unbeaten if setup in ahead and not self._is_ahead(self.measures[index], setup, standing.leader)]
        peers = [setup for setup in standing.order if setup in level or setup in close]
        return [standing.leader, *(setup for setup in peers if relate(self.scores, setup, loser).verdict is Verdict.BETTER)]

    def _list_ahead(self, index: int, setups: Sequence[int]) -> list[int]:
        """The other ranked setups for which a table shows a better value than for the first of `setups`, the best first."""
        measured, first = self.measures[index], setups[0]
        known = [setup for setup in self.standing.order if setup not in setups and measured.scores.values[setup] is not None]
        ahead = [setup for setup in known if measured.cost(setup) < measured.cost(first) and measured.text(setup) != measured.text(first)]
        return sorted(ahead, key=measured.cost)

    def _conclude_split(self, index: int, rival: int) -> Conclusion:
        """The rival has the better value in this measure, and is clearly behind the leader in another."""
        leader, won = self.standing.leader, self.standing.relations[rival].won or 0
        measured = self.measures[index]
        values = {"first": self.named([leader]), "second": self.named([rival]), "price": self.measures[won].figure(rival)}
        values |= {"gain": measured.figure(rival), "other": measured.text(leader)}
        templates = (N_("trade-off: {second} has {gain}, against {other} for {first}, but {price}"), *TRADE_OFFS[1:])
        return Conclusion(Verdict.TRADE_OFF, [Phrase(template, **values) for template in templates], [leader, rival], [won, index])

    def _conclude_win(self, index: int, winners: Sequence[int]) -> Conclusion:
        measured, loser, is_plural = self.measures[index], self._find_loser(index), len(winners) > 1
        values = {"figure": measured.figure(*winners), "other": measured.text(loser), "loser": self.named([loser])}
        claims = [
            Phrase(forms[is_plural], winner=names, **values)
            for key in self._list_wins(winners, loser)
            for forms in WINS[key]
            for names in self._list_names(winners)
        ]
        *_longer, names = self._list_names(winners)
        briefs = [Phrase(forms[is_plural], winner=names, **values) for forms in BRIEF_LEADS]
        if harm := self._find_common_harm(self.scores[index].tier):
            order = self.standing.order
            whole = Phrase(N_("all have {harm}"), harm=harm.figure(*order))
            short = Phrase(N_("{share} failed or late"), share=harm.text(*order))
            full = Phrase(WINS["leads"][1][is_plural], winner=names, **values)
            pairs = product((full, *briefs), (whole, short))
            claims, briefs = [Phrase(N_("{first}; {second}"), first=first, second=second) for second, first in pairs], [whole]
        return Conclusion(Verdict.BETTER, [*claims, *briefs], winners, [index])

    def _find_common_harm(self, tier: int) -> Measured | None:
        """The failed or late requests, if every setup has many and only a later tier tells them apart. They matter more."""
        measured = next((measured for measured in self.measures if measured.measure == FAILED_OR_LATE), None)
        is_serious = measured and all((measured.scores.values[setup] or 0) >= SERIOUS_REQUESTS for setup in self.standing.order)
        return measured if is_serious and FAILED_OR_LATE.tier < tier else None

    def _list_wins(self, winners: Sequence[int], loser: int) -> Iterator[str]:
        """The keys of WINS that are true, the most telling first."""
        order, trouble = self.standing.order, self.setups[loser].trouble
        if all(self.setups[setup].trouble == "growing" for setup in order):
            yield "hopeless"
        elif trouble in WINS and not any(self.setups[setup].trouble for setup in winners):
            yield trouble
        if {*winners, *self.standing.others(Verdict.BETTER)} != {*order}:
            yield "leads"
        else:
            yield "best" if len(order) > len(winners) + 1 else "better"

    def _conclude_draw(self) -> Conclusion:
        order, relations = self.standing.order, self.standing.relations
        unclear = [relations[setup] for setup in order[1:] if relations[setup].verdict is not Verdict.SAME]
        differing = (index for relation in unclear for index in (relation.won, relation.lost) if index is not None)
        index = min(differing, key=lambda index: (self.scores[index].tier, index), default=self.first_measure(order))
        figure = self.measures[index].figure(*order)
        if all(self.setups[setup].trouble == "growing" for setup in order):
            template = N_("none keeps up with the load: {figure}")
        elif unclear and len({self.measures[index].text(setup) for setup in order}) == 1:
            template = N_("too noisy to tell which is better: all have {figure}")
        elif unclear:
            template = N_("too noisy to tell which is better: {figure}")
        else:
            template = N_("all are about the same: {figure}") if order[2:] else N_("both are about the same: {figure}")
        return Conclusion(Verdict.NOISY if unclear else Verdict.SAME, [Phrase(template, figure=figure)], evidence=[index])
