"""A note for each failing cell, at the line to change, with a remedy if one could be verified."""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import groupby
from textwrap import dedent
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.edits.differences import Line, drop_comment, list_hunks, revert
from simulator.importers.proxies.edits.paths import Paths, Position
from simulator.importers.proxies.edits.versions import Version
from simulator.reports.language import gettext
from simulator.reports.model import as_json
from simulator.reports.sentences import joined, sentence
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.cells import Outcome
from simulator.studies.edit.comparison import Comparison, Pair
from simulator.studies.edit.editor.searching import NEXT_STEP, PoolSearch, Work, state_assumptions
from simulator.studies.edit.editor.session import Body, Replies, Session
from simulator.studies.edit.editor.verifying import is_harmless, list_changed_files, measure_gain, write_options
from simulator.studies.edit.model import EditCell, EditResult
from simulator.studies.edit.suspects import Suspect
from simulator.studies.edit.variants import Variant
from simulator.studies.edit.verdict.places import list_places, name_places
from simulator.studies.edit.verdict.result import describe_comparison
from simulator.studies.edit.verdict.table import describe_outcome
from simulator.studies.fix.tasks import Candidate
from simulator.studies.stress.balancer.pods.suite import counts_drops
from simulator.studies.stress.suite import NO_FAULT

MAX_ALIKE = 2
"""Of more new lines in a row with the same first word, such as those of all servers, only the first is shown."""

_TITLE = N_("{test}: {share} fail or are late.")
_DROP_TITLE = N_("{test}: {share}.")
_GIVES = N_("Gives {share}.")
_REVERTS = N_("Reverting {lines} gives {share}.")
_NO_REMEDY = N_("No change of settings was found that helps here without doing harm elsewhere.")
_UNDECIDED = N_("No change is proposed, because this verdict depends on guessed traffic. Add a log, or state the traffic.")
_FIELD = re.compile(r"\((\w+)[^()]*\)$")
"""The cause of a Deployment's cell ends with the field that governs it."""


@dataclass(frozen=True, slots=True)
class Remedy:
    """lines: the new ones. outcome: what it gives in the note's cell, and what it assumes. files: the changed texts, by path."""

    lines: tuple[str, ...]
    outcome: str
    files: dict[str, str]


@dataclass(frozen=True, slots=True)
class Note:
    """pool, test: the keys of its cell. text: the cause. is_pending: no remedy has been searched yet."""

    pool: str
    test: str
    file: str
    line: int
    title: str
    text: str
    remedy: Remedy | None
    is_pending: bool = False


class _Proposal(NamedTuple):
    """caveats: sentences. reverted: the lines that it takes back, if it does nothing else."""

    patched: Variant
    caveats: tuple[str, ...] = ()
    reverted: str = ""


def list_notes(session: Session, comparison: Comparison) -> Body:
    """The reply {"notes"}, with those of all failing cells. They are pending until the page asks for one. comparison: a finished one."""
    writer = _Writer(session, comparison)
    notes = [replace(writer.explain(pair), is_pending=True) for pair in writer.list_failing()]
    return {"notes": as_json(notes, gettext)}


def report_note(session: Session, body: Body) -> Replies:
    """body: {"pool", "test"}, a cell of the latest edit. Replies with {"note"}, which is null unless that cell is known to fail."""
    comparison, note = session.get_comparison(), None
    if comparison.stage == "done":
        writer = _Writer(session, comparison)
        for pair in writer.list_failing():
            if (pair.pool, pair.test["key"]) == (body.get("pool"), body.get("test")):
                note = yield from writer.write(pair)
    yield {"note": as_json(note, gettext)}


class _Writer:
    def __init__(self, session: Session, comparison: Comparison) -> None:
        self._session, self._comparison, self._current = session, comparison, comparison.edited
        self._result: EditResult = describe_comparison(comparison)
        self._worse = {(pair.pool, pair.test["key"]): change for pair, change in comparison.list_changes() if change.direction == "worse"}
        self._paths = Paths(self._current.version)
        self._searches: dict[str, PoolSearch] = {}

    def list_failing(self) -> list[Pair]:
        """First the one that the page selects, then those without a fault, those that the edit made worse, drops, and the largest share."""
        scores = {(pair.pool, pair.test["key"]): self._comparison.get_outcomes(pair)[1].score for pair in self._comparison.tests}

        def rank(pair: Pair) -> tuple[bool, bool, bool, bool, float]:
            cell = pair.pool, pair.test["key"]
            return (
                cell != self._result.focus,
                cell[1] != NO_FAULT,
                cell not in self._worse,
                not counts_drops(pair.test),
                -scores[cell].share,
            )

        return sorted((pair for pair in self._comparison.tests if not scores[pair.pool, pair.test["key"]].passes), key=rank)

    def write(self, pair: Pair) -> Work[Note]:
        for proposal in self._list_reverts(pair):
            if outcome := (yield from self._verify(pair, proposal)):
                return self._offer(pair, proposal, outcome)
        if pair.pool not in self._searches:
            self._searches[pair.pool] = PoolSearch(self._session, self._current.pools[pair.pool])
            yield
        search = self._searches[pair.pool]
        yield from search.prepare()
        if (yield from search.is_undecided(pair.test["key"])):
            return self.explain(pair, Phrase(_UNDECIDED))
        return (yield from self._search(pair, search)) or self.explain(pair, joined(Phrase(_NO_REMEDY), Phrase(NEXT_STEP)))

    def explain(self, pair: Pair, reason: str = "") -> Note:
        """At the responsible line, or else at the field that the cause names, or at the start of the pool."""
        places = list_places(hunk for suspect in self._blame(pair) for hunk in suspect.hunks)
        return self._describe(pair, (places[0].file, places[0].line) if places else self._locate_cause(pair), reason, None)

    def _list_reverts(self, pair: Pair) -> Iterator[_Proposal]:
        """Each responsible line, and then all that affect the pool."""
        if (pair.pool, pair.test["key"]) not in self._worse:
            return
        groups = [each.hunks for each in self._blame(pair)]
        whole = tuple(hunk for suspect in self._comparison.list_suspects(pair.pool) for hunk in suspect.hunks)
        for hunks in dict.fromkeys([*groups, whole]):
            if patched := self._read(revert(self._current.version, hunks)):
                yield _Proposal(patched, reverted=name_places(list_places(hunks), len(patched.version.texts) > 1))

    def _search(self, pair: Pair, search: PoolSearch) -> Work[Note | None]:
        """The whole search takes longer, but gets past changes that do harm only on other seeds or with other guesses."""
        smallest = yield from search.find_smallest(pair.test["key"])
        if smallest and (note := (yield from self._try(pair, search, smallest))):
            return note
        for candidate in (yield from search.narrow_fix(pair.test["key"])):
            if candidate != smallest and (note := (yield from self._try(pair, search, candidate))):
                return note
        return None

    def _try(self, pair: Pair, search: PoolSearch, candidate: Candidate) -> Work[Note | None]:
        texts = search.describe(candidate)
        try:
            version, notes = write_options(self._current, pair.pool, texts.config)
        except Mistake as error:
            return self.explain(pair, error.sentence)
        patched = self._read(version)
        if patched is None or not (yield from search.holds_in_range(pair.test["key"], candidate)):
            return None
        proposal = _Proposal(patched, (*texts.warnings, *notes, state_assumptions(texts.assumptions)))
        outcome = yield from self._verify(pair, proposal)
        return self._offer(pair, proposal, outcome) if outcome else None

    def _verify(self, pair: Pair, proposal: _Proposal) -> Work[Outcome | None]:
        outcome = yield from self._measure(pair, proposal)
        return outcome if outcome and (yield from is_harmless(self._session, self._current, proposal.patched)) else None

    def _measure(self, pair: Pair, proposal: _Proposal) -> Work[Outcome | None]:
        if pair.pool not in proposal.patched.pools:
            return None
        return (yield from measure_gain(self._session, self._current.pools[pair.pool], proposal.patched.pools[pair.pool], pair.test))

    def _read(self, version: Version) -> Variant | None:
        with suppress(Mistake):
            return Variant(self._comparison.baseline, version)
        return None

    def _blame(self, pair: Pair) -> list[Suspect]:
        change = self._worse.get((pair.pool, pair.test["key"]))
        return [each.suspect for each in self._comparison.blame(pair, change)] if change else []

    def _offer(self, pair: Pair, proposal: _Proposal, outcome: Outcome) -> Note:
        """It stands at the first line that it replaces, or else above the first that it adds."""
        hunks = list_hunks(proposal.patched.version, self._current.version, counts_indentation=True)
        lines = [line for hunk in hunks for line in _quote(hunk.old)]
        share = describe_outcome(outcome, self._current.pools[pair.pool].planned.objective.error_budget).text
        gain = Phrase(_REVERTS, lines=proposal.reverted, share=share) if proposal.reverted else Phrase(_GIVES, share=share)
        remedy = Remedy(tuple(lines), joined(gain, *proposal.caveats), list_changed_files(self._current, proposal.patched))
        place = list_places(hunks)[0]
        return self._describe(pair, (place.file, place.line), "", remedy)

    def _locate_cause(self, pair: Pair) -> Position:
        selection, field = self._current.pools[pair.pool].edited.setup.selection, _FIELD.search(self._get_cell(pair).cause)
        pairs = sorted(zip(selection.directives, selection.originals, strict=True), key=lambda each: each[0].scope != "pool")
        if field and self._result.application:
            pairs.sort(key=lambda each: (field[1] not in each[0].words[0].split("."), each[0].words[0] != "container"))
        positions = (self._paths.locate(original.file, directive.line) for directive, original in pairs if directive.line)
        return next(filter(None, positions), (next(iter(self._current.version.texts)), 1))

    def _describe(self, pair: Pair, position: Position, reason: str, remedy: Remedy | None) -> Note:
        key, cell = pair.test["key"], self._get_cell(pair)
        test = next(test.title for test in self._result.tests if test.key == key)
        title = Phrase(_TITLE if cell.dropped is None else _DROP_TITLE, test=test, share=cell.share.text if cell.share else "")
        return Note(pair.pool, key, *position, title, joined(sentence(cell.cause) if cell.cause else "", reason), remedy)

    def _get_cell(self, pair: Pair) -> EditCell:
        column = [test.key for test in self._result.tests].index(pair.test["key"])
        return next(row for row in self._result.rows if row.key == pair.pool).cells[column]


def _quote(added: Iterable[Line]) -> Iterator[str]:
    """Without comments, and with only the indentation that they have among each other."""
    lines = dedent("\n".join(drop_comment(line.text).rstrip() for line in added)).splitlines()
    for _word, group in groupby(lines, key=lambda line: line.split()[:1]):
        alike = list(group)
        yield from alike if len(alike) <= MAX_ALIKE else (alike[0], "…")
