"""What the short reports of an edit share: the order of the pools, and the findings that have the same lines in one group."""

from collections.abc import Sequence
from typing import Literal, NamedTuple

from simulator.engine.words import N_
from simulator.reports.sentences import capitalised, joined, shortlist
from simulator.scenarios.mistake import Phrase
from simulator.studies.edit.model import EditCell, EditFinding, EditResult, EditRow, Place

MEASURE = N_("Requests that failed or were late")


class Group(NamedTuple):
    """Findings for which the same lines are responsible, the most important first."""

    change: Literal["better", "worse"]
    lines: tuple[Place, ...]
    findings: list[EditFinding]

    def describe(self) -> str:
        """The first finding, and the titles of the others."""
        first, *others = self.findings
        also = Phrase(N_("Also: {tests}."), tests=shortlist([other.title for other in others], 2)) if others else ""
        cause = first.cause if self.change == "worse" else ""
        return joined(Phrase(N_("{title}: {text}"), title=first.title, text=first.text), cause, first.evidence, also)


def group_findings(result: EditResult, change: Literal["better", "worse"]) -> list[Group]:
    """In the order of the findings."""
    groups: dict[frozenset[Place], Group] = {}
    for finding in result.findings:
        if finding.change == change:
            groups.setdefault(frozenset(finding.lines), Group(change, finding.lines, [])).findings.append(finding)
    return list(groups.values())


def order_rows(result: EditResult) -> list[EditRow]:
    """Pools in the order of their findings, then those with other numbers than in the base, and then the busiest."""
    ranks = {pool: rank for rank, pool in enumerate(dict.fromkeys(finding.pool for finding in result.findings))}
    return sorted(result.rows, key=lambda row: (ranks.get(row.key, len(ranks)), not any(map(has_moved, row.cells))))


def has_moved(cell: EditCell) -> bool:
    """Whether the base's value is worth showing."""
    return bool(cell.change or (cell.share and cell.before and cell.share.text != cell.before.text))


def choose_detail(result: EditResult) -> str:
    """The line below the headline, unless the report lists it further down."""
    return joined("" if result.findings or result.unsimulated else result.detail, *result.deployments)


def describe_facts(result: EditResult) -> str:
    """Those that no manifest has, which stand beside the verdict. Empty for other configurations."""
    return result.application.text if result.application else ""


def describe_conditions(result: EditResult, rows: Sequence[EditRow]) -> str:
    """The SLO and the traffic of the first row, and what was guessed for all pools."""
    if not rows:
        return ""
    conditions = Phrase(N_("{slo}. {traffic}."), slo=rows[0].slo.text, traffic=rows[0].traffic)
    if any((row.slo, row.traffic) != (rows[0].slo, rows[0].traffic) for row in rows):
        conditions = Phrase(N_("{title}: {text}"), title=rows[0].title, text=conditions)
    guessed = _list_common_guesses(result)
    inputs = Phrase(N_("Inputs: {inputs}."), inputs=shortlist(guessed)) if guessed else ""
    return joined(conditions, inputs)


def list_other_assumptions(result: EditResult) -> list[str]:
    """Those that neither `describe_conditions` nor `describe_facts` names."""
    named = set(_list_common_guesses(result))
    named |= {capitalised(each.text) for each in (result.application.inputs if result.application else ())}
    return [text for text in result.assumptions if text not in named]


def _list_common_guesses(result: EditResult) -> list[str]:
    """The inputs are those of one pool. Among the assumptions, one that another pool does not share has that pool's name."""
    return [each.text for each in result.inputs if each.is_guessed and each.text in result.assumptions]
