"""What happened in a run, for the properties and the measures: history variables, kept up to date operation by operation.

They know what no node knows: every write that was acknowledged and everything that was read, by key, with the tags that
order the versions of a key. Values are unique, so a value says who wrote it.
"""

from collections import Counter, defaultdict
from dataclasses import dataclass
from typing import NamedTuple

from simulator.parts.quorum import majority
from simulator.systems.replicated_store.designs import design_of
from simulator.systems.replicated_store.messages import NEVER_WRITTEN, Tag

RUNNING = ("up", "paused")


class Acknowledged(NamedTuple):
    """A write that a client was told is done."""

    key: str
    value: object
    tag: Tag | None
    invoked_ns: int
    at_ns: int


class Past:
    """known: what each client knows, key -> the newest tag. causes: (key, tag) -> what its writer knew then.

    written: key -> tag of the newest acknowledged write. seen: the same of what was read, too. latest: key -> Acknowledged,
    the last one to be invoked. stale, missed: counts. lost: acknowledged writes that a new leader lacked. added: key -> acknowledged
    additions to a counter. ordered: whether the versions of a key have an order. ages: (ns since the last acknowledged write of the key, 1 if the read
    missed it) of reads.
    """

    def __init__(self, options):
        self.design = design_of(options)
        self.fresh, self.causal = self.design.fresh(options), self.design.causal(options)
        self.complete, self.copies = self.design.complete(options), self.design.copies(options)
        self.written: dict[str, Tag] = {}
        self.seen: dict[str, Tag] = {}
        self.latest: dict[str, Acknowledged] = {}
        self.by_value: dict[tuple, Acknowledged] = {}
        self.known: dict[str, dict[str, Tag]] = {}
        self.causes: dict[tuple, dict[str, Tag]] = {}
        self.begun: dict[int, tuple] = {}
        self.owners: dict[str, list] = {}
        self.leaders: dict[int, str] = {}
        self.epoch = (0, -1)  # the newest that has answered, and when it first had
        self.counts, self.added, self.lost = defaultdict(int), Counter(), set()
        self.ordered = options.replication.name != "transactions" and getattr(options.replication, "conflicts", "lww") == "lww"
        self.siblings = getattr(options.replication, "conflicts", "") == "siblings"
        self.ages: list[tuple[int, int]] = []
        self.clocks_moved = False
        self.up_ns: dict[int, int] = {}  # so many replicas up -> for how long
        self.up = (0, 0, None)  # since when, how many; and since when fewer than a majority
        self.looked_at = self.outcome = self.told = None

    def look(self, world) -> None:
        """Bring it up to date with the operation that has just begun or ended."""
        operation = world.operation
        self.looked_at, self.outcome, self.told = operation, operation.outcome, None
        if self.fresh == "regular":  # only then do the clocks matter
            self.clocks_moved |= any(node.skew_ns or node.drift_ppm for node in world.of("client"))
        if operation.outcome is None:
            floor = self.seen if self.fresh == "atomic" else self.written
            self.begun[operation.id] = (floor.get(operation.key, NEVER_WRITTEN), self.latest.get(operation.key), self.epoch)
        else:
            self._ended(world, operation)

    def look_who_is_up(self, world) -> None:
        """Add up how long how many replicas have been up."""
        replicas = world.of("replica")
        since_ns, before, fewer_ns = self.up if self.up_ns or self.up[0] else (0, len(replicas), None)
        self.up_ns[before] = self.up_ns.get(before, 0) + world.now_ns - since_ns
        count = sum(node.state == "up" for node in replicas)
        few = count < majority(len(replicas))
        self.up = (world.now_ns, count, (world.now_ns if fewer_ns is None else fewer_ns) if few else None)

    def _ended(self, world, operation) -> None:
        floor, latest, epoch = self.begun.pop(operation.id, (NEVER_WRITTEN, None, (0, -1)))
        if operation.outcome != "ok":
            self.counts["refused"] += 1
            return
        _number, tag, told_epoch, copies = world.nodes[operation.client]._told
        stale = False
        if operation.f == "read":
            stale = self._is_stale(operation, latest)
            self.counts["stale"] += stale
            if latest is not None:
                self.ages.append((operation.invoked_ns - latest.at_ns, 1 if stale else 0))
        missed = None if tag is None else self._learn(operation, tag)
        self.told = Ended(tag, told_epoch, copies, floor, epoch[0], stale, missed)
        if operation.f in ("write", "add"):
            self._acknowledged(world, operation, tag)
        if told_epoch is not None and told_epoch > self.epoch[0]:
            self.epoch = (told_epoch, world.now_ns)

    def _is_stale(self, operation, latest: Acknowledged | None) -> bool:
        """Whether a write had been acknowledged before the read began that had itself begun after what was read was acknowledged."""
        if latest is None or operation.result == latest.value:
            return False
        if operation.key in self.added:
            return operation.result < latest.value
        if operation.result is None:
            return True
        read = self.by_value.get((operation.key, operation.result))
        return read is not None and read.at_ns < latest.invoked_ns

    def _learn(self, operation, tag: Tag) -> Tag | None:
        """Add to what the client knows. Returns the newer version that it knew, if a read has missed one."""
        key, known, missed = operation.key, self.known.setdefault(operation.client, {}), None
        if operation.f == "read":
            if tag < known.get(key, NEVER_WRITTEN):
                missed = known[key]
            self.counts["missed"] += missed is not None
            for cause, newest in self.causes.get((key, tag), {}).items():
                if known.get(cause) is not newest:
                    _raise(known, cause, newest)
        _raise(known, key, tag)
        _raise(self.seen, key, tag)
        if operation.f == "write":
            self.causes[key, tag] = known.copy()
            _raise(self.written, key, tag)
        return missed

    def _acknowledged(self, world, operation, tag: Tag | None) -> None:
        """Of a counter, the value that counts is the sum of all acknowledged additions."""
        key = operation.key
        if operation.f == "add":
            self.added[key] += operation.value
            self.latest[key] = Acknowledged(key, self.added[key], tag, operation.invoked_ns, world.now_ns)
            return
        made = self.by_value[key, operation.value] = Acknowledged(key, operation.value, tag, operation.invoked_ns, world.now_ns)
        if key not in self.latest or self.latest[key].invoked_ns < operation.invoked_ns:
            self.latest[key] = made


def _raise(tags: dict[str, Tag], key: str, tag: Tag) -> None:
    before = tags.get(key, NEVER_WRITTEN)
    tags[key] = tag if tag >= before else before


@dataclass(slots=True)
class Ended:
    """What came of an operation that ended well. floor: what it must not be older than where reads are fresh.

    before: the newest epoch that had answered somebody before it began. missed: what its client knew and it lacks.
    """

    tag: Tag | None
    epoch: int | None
    copies: int
    floor: Tag
    before: int
    stale: bool
    missed: Tag | None


def past(world) -> Past:
    """The history of this run so far."""
    if "store" not in world.ghost:
        world.ghost["store"] = Past(world.options)
    return world.ghost["store"]


def ended(world) -> tuple:
    """(the operation, Ended) where one has just ended well, else (the operation, None)."""
    try:
        found = world.ghost["store"]
    except KeyError:
        found = past(world)
    operation = world.operation
    if found.looked_at is not operation or found.outcome != operation.outcome:  # several properties ask about one
        found.look(world)
    return operation, found.told


def owners(world, key: str) -> list:
    """The replicas that are to keep the key."""
    found = past(world)
    if key not in found.owners:
        found.owners[key] = [world.nodes[id] for id in found.design.owners(world.options, key, world.roster["replica"])]
    return found.owners[key]


def divergent(world) -> int:
    """Keys of which replicas that are to keep them, and are up or paused, hold different things."""
    stores = [node.store for node in world.playing["replica"]]
    if stores.count(stores[0]) == len(stores):
        return 0
    keys, count = {}, 0
    for store in stores:
        keys |= store
    for key in keys:
        states = [node.store.get(key) for node in owners(world, key) if node.state in RUNNING]
        count += len(states) > 1 and states.count(states[0]) < len(states)
    return count


def differ(replicas: list, key: str) -> bool:
    """Whether they hold different things of the key."""
    states = [node.store.get(key) for node in replicas]
    return len(states) > 1 and states.count(states[0]) < len(states)
