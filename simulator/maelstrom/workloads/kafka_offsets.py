"""Finds wrong committed offsets, which Maelstrom does not check.

A consumer that starts again commits lower offsets, and a node may keep either the highest or the latest. Both are accepted. So are 0 or a
negative offset for a key without a commit, a failed commit that took effect for some keys, and a node that lags behind the others.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import Verdict
from simulator.maelstrom.values import excerpt, shortened
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import Sentence, completed_at, counterexample, precedes, sentence

MIN_MISSED = 3
LISTED = N_("{node} listed the committed offset {offset} for key {key} at {time}")
OMITTED = N_("{node} listed no committed offset for key {key} at {time}")
UNCOMMITTED = N_("{observation}, but no client had committed that offset.")
SKIPPING = N_("{observation}, but no client had committed that offset. A consumer that resumes there skips the record at offset {offset}.")
LOST = N_("Lost commit: {observation}, but it had acknowledged a commit of offset {offset} at {time}.")
WENT_BACK = N_("A committed offset went back: {observation}, but it had listed {offset} at {time}.")
UNSHARED = N_(
    "{observation}, but {node} had acknowledged a commit of offset {offset} at {time}. No node ever listed an offset that was committed "
    "only on another node."
)


class Entry(NamedTuple):
    """An offset that a poll committed or an assign was told. None: the reply left out the key."""

    record: Record
    key: str
    offset: int | None


class CommittedOffsets:
    """The requests `commit_offsets` and `list_committed_offsets`, which the history leaves out."""

    def __init__(self) -> None:
        self._open: dict[int, Mapping[str, int | None]] = {}
        self._commits: dict[str, list[Entry]] = {}
        self._listings: dict[str, list[Entry]] = {}

    def note(self, client: int, offsets: Mapping[str, int | None]) -> None:
        """The client's open operation commits these offsets, or was told them."""
        self._open[client] = offsets

    def ended(self, client: int, record: Record) -> None:
        """See Workload."""
        entries = self._commits if record.f == "poll" else self._listings
        for key, offset in self._open.pop(client, {}).items():
            entries.setdefault(key, []).append(Entry(record, key, offset))

    def skipping(self, history: Sequence[Record]) -> list[Verdict]:
        """The first listed offset that lies beyond a record that no commit covers.

        The specification allows any lower one, including Kafka's convention of the next offset to read.
        """
        sends: dict[str, list[Entry]] = {}
        for record in history:
            match record:
                case Record(f="send", outcome="ok", key=str(key), result=int(offset)):
                    sends.setdefault(key, []).append(Entry(record, key, offset))
        for listing, sources in self._with_sources():
            if not sources and (skipped := self._skipped(listing, sends.get(listing.key, []))):
                fact = sentence(SKIPPING, observation=_about(LISTED, listing), offset=excerpt(skipped.offset, 40))
                return [counterexample("skipping_offset", fact, listing.record, [skipped.record], {listing.record.id: _quoted(listing)})]
        return []

    def warnings(self) -> list[Verdict]:
        """One warning of each kind at most."""
        found: dict[str, Verdict] = {}
        for listing, sources in self._with_sources():
            if not sources and (listing.offset or 0) > 0:
                found.setdefault(UNCOMMITTED, _warning("uncommitted_offset", UNCOMMITTED, listing))
            elif LOST not in found and (newer := self._forgotten(listing, sources)):
                found[LOST] = _warning("lost_commit", LOST if newer.record.f == "poll" else WENT_BACK, listing, newer)
        return [*found.values()]

    def unshared(self, lag_ns: int) -> list[Verdict]:
        """A warning if each node knows only its own commits, even after `lag_ns`."""
        missed: list[tuple[Entry, Entry]] = []
        for listing, sources in self._with_sources():
            node = listing.record.node
            if (listing.offset or 0) > 0 and all(source.record.node != node for source in sources):
                return []
            missed += [
                (listing, commit)
                for commit in self._commits.get(listing.key, ())
                if commit.record.node != node and (commit.record.completed_ns or 0) + lag_ns < listing.record.invoked_ns
                if _supersedes(commit, listing, sources)
            ][:1]
        return [_warning("unshared_commits", UNSHARED, *missed[0])] if len(missed) >= MIN_MISSED else []

    def _with_sources(self) -> Iterator[tuple[Entry, list[Entry]]]:
        """The listed offsets, except those that an open operation commits."""
        for key, listings in self._listings.items():
            pending = [offsets[key] for offsets in self._open.values() if key in offsets]
            yield from ((listing, self._sources(listing)) for listing in listings if listing.offset not in pending)

    def _sources(self, listing: Entry) -> list[Entry]:
        """The commits that it may have come from."""
        commits = self._commits.get(listing.key, ())
        return [commit for commit in commits if commit.offset == listing.offset and not precedes(listing.record, commit.record)]

    def _skipped(self, listing: Entry, sends: list[Entry]) -> Entry | None:
        """A record below the listed offset, and above all that clients may have committed by then."""
        committed = [commit.offset for commit in self._commits.get(listing.key, ()) if not precedes(listing.record, commit.record)]
        committed += [offsets.get(listing.key) for offsets in self._open.values()]
        highest = max((offset for offset in committed if offset is not None), default=-1)
        return next((send for send in sends if highest < (send.offset or 0) < (listing.offset or 0)), None)

    def _forgotten(self, listing: Entry, sources: list[Entry]) -> Entry | None:
        """A newer offset that the same node had acknowledged or listed."""
        for entry in (*reversed(self._commits.get(listing.key, [])), *self._listings[listing.key]):
            if entry.record.node == listing.record.node and _supersedes(entry, listing, sources):
                # What a lagging node listed first may be the older commit.
                commits = [entry] if entry.record.f == "poll" else self._sources(entry)
                if commits and all(precedes(source.record, commit.record) for source in sources for commit in commits):
                    return entry
        return None


def _supersedes(entry: Entry, listing: Entry, sources: list[Entry]) -> bool:
    """Whether `entry` is both higher and later than what was listed after it."""
    return (
        (entry.offset or 0) > max(0, listing.offset or 0)
        and precedes(entry.record, listing.record)
        and all(precedes(source.record, entry.record) for source in sources)
    )


def _warning(model: str, template: str, listing: Entry, newer: Entry | None = None) -> Verdict:
    fact = _about(template, newer) if newer else sentence(template)
    fact["values"]["observation"] = _about(OMITTED if listing.offset is None else LISTED, listing)
    entries = [listing, newer] if newer else [listing]
    excerpts = {entry.record.id: _quoted(entry) for entry in entries}
    return counterexample(model, fact, listing.record, [entry.record for entry in entries], excerpts)


def _quoted(entry: Entry) -> str:
    request, key = "commit_offsets" if entry.record.f == "poll" else "list_committed_offsets", excerpt(entry.key, 40)
    return f"{request} without {key}" if entry.offset is None else f"{request} {{{key}: {excerpt(entry.offset, 40)}}}"


def _about(template: str, entry: Entry) -> Sentence:
    record = entry.record
    return sentence(template, node=record.node, key=shortened(entry.key), offset=excerpt(entry.offset, 40), time=completed_at(record))
