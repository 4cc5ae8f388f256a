"""The inside of an expanded row: its branches as a tree, its questions and experiments, and what its dialogs say."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.challenges.secret import hides_bug
from simulator.runs.my_work import changes
from simulator.runs.my_work.listing import Row, in_row, loaded, search_words
from simulator.runs.my_work.models import ON_STAGE, SAVED, Role
from simulator.runs.my_work.names import distinguish
from simulator.runs.privacy.redaction import redact
from simulator.web.my_work.entries import Entries, Entry

SECTION_SIZE = 12
MAX_DEPTH = 4


@dataclass(frozen=True, slots=True)
class Line:
    """An entry in a tree. rails: for each level, whether its line continues below this entry."""

    entry: Entry
    rails: Sequence[bool] = ()
    has_branches: bool = False


@dataclass(frozen=True, slots=True)
class Section:
    """One column of an expanded row."""

    key: str
    title: str
    lines: Sequence[Line]


@dataclass(frozen=True, slots=True)
class Details:
    """part: which SECTION_SIZE entries of each section these are, from 0. is_filtered: they are only those that match the search."""

    sections: Sequence[Section]
    part: int
    has_older: bool
    is_filtered: bool
    has_results: bool
    has_saved: bool
    standing: changes.Standing
    warnings: Sequence[str]

    @property
    def audience(self) -> str:
        """Who can see the row."""
        counts = self.standing.visibilities
        if len(counts) > 1:
            total = sum(counts.values())
            return _("Others can see {count} of its {total} entries.").format(count=total - counts.get("private", 0), total=total)
        texts = {
            "private": _("This is not shared."),
            "unlisted": _("Anyone with a link can see this."),
            "public": _("Everyone can see this."),
        }
        return next((texts[visibility] for visibility in counts), "")


def details_of(row: Row, part: int, words: str, entries: Entries, who: Who) -> Details:
    """The newest entries of each section, or older ones if `part` is above 0. A search narrows a row that has too many."""
    items = matching = in_row(row.key, who)
    for word in search_words(words) if max(row.counts.values()) > SECTION_SIZE else ():
        matching = matching.filter(words__contains=word)
    is_filtered = 0 < matching.count() < row.counts.total()
    columns = (
        ("branches", _("Runs and branches"), ON_STAGE),
        ("stress", _("Stress tests and fixes") if row.counts[Role.FIX] else _("Stress tests"), (Role.STRESS, Role.FIX)),
        ("questions", _("Questions"), (Role.QUESTION,)),
        ("experiments", _("Experiments and hunts") if row.counts[Role.HUNT] else _("Experiments"), (Role.EXPERIMENT, Role.HUNT)),
        ("saved", _("Saved"), SAVED),
    )
    sections, has_older, first = [], False, part * SECTION_SIZE
    for key, title, roles in columns:
        if any(row.counts[role] for role in roles):
            found = list((matching if is_filtered else items).filter(role__in=roles)[first : first + SECTION_SIZE + 1])
            has_older |= len(found) > SECTION_SIZE
            listed = entries.of(loaded(found[:SECTION_SIZE]))
            sections.append(Section(key, title, list(_tree([_rename_apart(entry, listed, who) for entry in listed]))))
    standing = changes.standing(row.key, who)
    shown = [section for section in sections if section.lines]
    saved = sum(row.counts[role] for role in SAVED)
    return Details(
        shown,
        part,
        has_older,
        is_filtered,
        saved < row.counts.total(),
        saved > 0,
        standing,
        [warning.say(_) for warning in standing.warnings],
    )


def contents(counts: Mapping[str, int]) -> list[str]:
    """How many items of each role a row has, in words."""
    words = {
        Role.DIAGRAM: lambda count: ngettext("%(count)s diagram", "%(count)s diagrams", count),
        Role.RUN: lambda count: ngettext("%(count)s run", "%(count)s runs", count),
        Role.COMPARISON: lambda count: ngettext("%(count)s comparison", "%(count)s comparisons", count),
        Role.BRANCH: lambda count: ngettext("%(count)s branch", "%(count)s branches", count),
        Role.QUESTION: lambda count: ngettext("%(count)s question", "%(count)s questions", count),
        Role.STRESS: lambda count: ngettext("%(count)s stress test", "%(count)s stress tests", count),
        Role.FIX: lambda count: ngettext("%(count)s search for a fix", "%(count)s searches for a fix", count),
        Role.EXPERIMENT: lambda count: ngettext("%(count)s experiment", "%(count)s experiments", count),
        Role.HUNT: lambda count: ngettext("%(count)s hunt", "%(count)s hunts", count),
        Role.SCENARIO: lambda count: ngettext("%(count)s saved scenario", "%(count)s saved scenarios", count),
        Role.RECORDING: lambda count: ngettext("%(count)s imported log", "%(count)s imported logs", count),
    }
    return [text(counts[role]) % {"count": f"{counts[role]:,}"} for role, text in words.items() if counts.get(role)]


def _rename_apart(entry: Entry, listed: Sequence[Entry], who: Who) -> Entry:
    """`entry` with the settings in its name that tell it from the others of that name, unless they could be a challenge's bug."""
    namesakes = [other.lanes[0] for other in listed if other.name == entry.name and other.item.role in ON_STAGE]
    with suppress(Mistake):  # its system is gone
        if namesakes and (settings := distinguish(entry.lanes[0], namesakes)) and not hides_bug(entry.lanes[0], who):
            return replace(entry, name=f"{entry.name} · {redact(settings, entry.lanes[0], who)}")
    return entry


def _tree(entries: Sequence[Entry]) -> Iterator[Line]:
    """Each branch below its parent, oldest first. The roots keep their order."""
    by_key = {entry.item.subject.pk: entry for entry in entries if entry.lanes}
    by_key |= {lane.pk: entry for entry in entries for lane in entry.lanes}
    children: dict[int | None, list[Entry]] = {}
    for entry in entries:
        parent = by_key.get(entry.item.subject.parent_id) if entry.item.role in ON_STAGE else None
        children.setdefault(parent.item.pk if parent else None, []).append(entry)

    def lines(entry: Entry, rails: tuple[bool, ...]) -> Iterator[Line]:
        below = sorted(children.get(entry.item.pk, []), key=lambda child: child.item.subject.created)
        yield Line(entry, rails[-MAX_DEPTH:], bool(below) and len(rails) < MAX_DEPTH)
        for child in below:
            yield from lines(child, (*rails, child is not below[-1]))

    for root in children.get(None, []):
        yield from lines(root, ())
