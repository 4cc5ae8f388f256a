"""Keeps what a custom node has written to its disk, although the disk stores values by reference and the node may mutate them."""

from collections.abc import Callable, Container, Iterable

from simulator.engine.actor import Node
from simulator.engine.custom.containers import CONTAINERS
from simulator.engine.custom.mutable_parts import changed, restore
from simulator.engine.custom.snapshots import Snapshot, snapshot_after

MAX_WRITES_WATCHED = 8
"""For each field. An overloaded disk has any number of writes queued, and each costs a comparison after every event."""


class WrittenValues:
    """The values on the disk of one node. When one is mutated the disk gets a copy, and a restart rolls the value itself back.

    `constants` are never copied. `on_mutation(name, snapshot)` gets a snapshot only if it is that of the field's latest write.
    """

    def __init__(self, node: Node, constants: Iterable[object], on_mutation: Callable[[str, Snapshot | None], None]) -> None:
        self._node, self._constants, self._on_mutation = node, constants, on_mutation
        self._snapshots: dict[str, list[Snapshot]] = {}
        """By field, with that of the latest write last."""
        self._originals: dict[tuple[str, int], tuple[object, Snapshot]] = {}
        """By field and id: each copy that the disk was given, with the snapshot of the value that was written. Oldest first."""

    def writing(self, name: str, value: object) -> None:
        """The disk is about to keep `value`."""
        earlier = self._snapshots.get(name, [])
        latest = snapshot_after(earlier[-1] if earlier else None, value)
        if latest in earlier and not latest.exact:  # a rollback must not undo a change that == missed
            earlier, latest = earlier[:-1], Snapshot(value, value)
        stored = self._stored(name) if any(each.mutable for each in earlier) else ()
        others = [each for each in earlier if each is not latest and each.mutable and id(each.value) in stored]
        self._snapshots[name] = [*others[1 - MAX_WRITES_WATCHED :], latest]

    def protect(self) -> None:
        """Wherever the disk refers to a value that has changed since it was written, give it a copy of what was written."""
        for name, snapshots in self._snapshots.items():
            for snapshot in [each for each in snapshots if each.modified]:
                self._on_mutation(name, snapshot if snapshot is snapshots[-1] else None)
                snapshots[snapshots.index(snapshot)] = snapshot.refreshed()
                self._copy(name, snapshot)

    def detach(self, mutated: Container[str]) -> None:
        """Copy now each container on the disk that the node is likely to mutate: a plain dict only if its field has been `mutated`."""
        for name, snapshots in self._snapshots.items():
            value = self._node.disk.holds.get(name)
            if value is snapshots[-1].value and isinstance(value, CONTAINERS) and (name in mutated or type(value) is not dict):
                self._copy(name, snapshots[-1])

    def release(self) -> None:
        """Let the disk refer to the node's own values again, and forget them."""
        for (name, _id), (copy, original) in self._originals.items():
            for values in self._holders(name, copy):
                values[name] = original.value
        self._snapshots, self._originals = {}, {}

    def roll_back(self) -> None:
        """Give the disk the written objects themselves, as they were then, so that the restored fields share what they shared.

        What another node holds too is left as it is, and so is what an unmodified field has written since.
        """
        node, disk = self._node, self._node.disk
        written = {name: original for (name, _id), (copy, original) in self._originals.items() if disk.holds.get(name) is copy}
        if written:
            others = [vars(other) for other in node.cluster.ordered if other is not node]
            held = [*others, *(value for name, value in disk.holds.items() if name not in written)]
            spared = Snapshot(held, held).parts
            latest = {key: part for original in written.values() for key, part in original.parts.items() if key not in spared}
            restore(reversed(changed(latest).values()))  # a set hashes its items, so they come first
            disk.holds = disk.holds | {name: original.value for name, original in written.items()}
        self._originals = {}

    def restarted(self) -> None:
        """The fields hold the disk's values again, which may be older than the last write."""
        self._snapshots = {name: [Snapshot(value, value)] for name, value in self._node.disk.holds.items()}

    def _copy(self, name: str, snapshot: Snapshot) -> None:
        if not (holders := self._holders(name, snapshot.value)):
            return
        written = snapshot.preserved(self._constants)
        self._snapshots[name].insert(0, written)
        for values in holders:
            values[name] = written.value
        if written.value is not snapshot.value:
            _earlier_copy, original = self._originals.pop((name, id(snapshot.value)), (None, snapshot))
            self._originals[name, id(written.value)] = written.value, original
            stored = self._stored(name)
            self._originals = {key: kept for key, kept in self._originals.items() if key[0] != name or key[1] in stored}

    def _holders(self, name: str, value: object) -> list[dict[str, object]]:
        found = [values for values in self._writes() if values.get(name) is value]
        for _at_ns, before, written in reversed(self._node.disk.history or ()):
            shown = [values for values in (before, written) if values and values.get(name) is value]
            if not shown:
                break
            found += shown
        return found

    def _stored(self, name: str) -> set[int]:
        return {id(values.get(name)) for values in self._writes()}

    def _writes(self) -> list[dict[str, object]]:
        disk = self._node.disk
        return [disk.holds, disk.buffer, *(values for _done_ns, values, _then in disk.pending)]
