"""GFS as the paper has it: leases, record append, versions, garbage, the log; and many runs in which everything breaks."""

from collections import Counter

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.scenarios.document import parse
from simulator.systems.sharded_files.gfs.measures import master, replicas, states
from simulator.systems.sharded_files.gfs.messages import Chunk, FindChunks, Piece
from simulator.systems.sharded_files.gfs.regions import DEFINED, INCONSISTENT, PADDING, UNDEFINED, mingled_writes, regions
from simulator.systems.sharded_files.gfs.space import Entry, Space, applied, replayed
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.quick import outcome
from tests.systems.sharded_files.running import breaches, built, metrics, played

EVERYTHING = ["crash", "pause", "isolate", "partition", "cut", "slow", "slow_disk", "delay_link", "lose", "duplicate_link"]
QUIET = {"think_ms": None, "stagger_ms": 0, "network": {"delay": {"law": "constant", "delay_ms": 1.0}}, "files": 1, "size": {"law": "constant", "mb": 10.0}}


def quiet(racks: int = 3, nodes: int = 2, **design) -> dict:
    """One file of one chunk, and clients that do what they are told."""
    return QUIET | {"design": {"name": "gfs", **design}, "racks": racks, "nodes_per_rack": nodes}


def rough(seed: int, faulty: str = "none") -> dict:
    """Four chunkservers, two or three replicas, everything a thousand times quicker than in life, and everything breaks."""
    return {
        "design": {"name": "gfs", "replication": 2 + seed % 2, "chunk_mb": 4.0, "lease_s": 0.06, "heartbeat_s": 0.015, "dead_after_s": 0.06,
                   "upkeep_s": 0.02, "keep_deleted_s": 0.02, "clone_mb_s": 2000.0, "checkpoint_after": 8, "apply_ms": 12.0, "retry_ms": 10.0, "tries": 2},
        "racks": 2, "nodes_per_rack": 2, "files": 2, "size": {"law": "constant", "mb": 3.0}, "append_mb": 1.0, "network_mb_s": 1e6, "think_ms": 2.0,
        "clients": 2, "stagger_ms": 2, "client_timeout_ms": 100.0, "mix": {"create": 0.03, "write": 0.1, "append": 0.75, "read": 0.1, "delete": 0.02},
        "faulty": faulty, "nemesis": {"rate_per_s": 40, "faults": EVERYTHING, "mean_duration_ms": 35},
        "network": {"loss": 0.02, "duplicate": 0.02, "reorder": 0.1, "reorder_ms": 8.0}}


SPAN_S = 0.11


class Bench:
    """A quiet run that is told what to do."""

    def __init__(self, config: dict, duration_s: float = 2000.0):
        self.run = built(config, 1, duration_s)
        self.world = self.run.cluster

    def until(self, seconds: float) -> "Bench":
        """Let time go on."""
        self.run.advance(round(seconds * S))
        return self

    def act(self, kind: str, target: str = "", **params) -> "Bench":
        """An Action now."""
        self.run.apply(Action(self.run.now_ns, kind, target, params))
        return self

    def append(self, mb: float = 4.0, client: str = "client-0") -> "Bench":
        """A client appends to the file."""
        return self.act("append", client, file="f0", mb=mb)

    @property
    def lease(self):
        """The master's lease of the only chunk."""
        return master(self.world)._leases[0]

    def outcomes(self) -> list[str]:
        """How the operations so far ended."""
        return [operation.outcome for operation in self.world.operations]

    def kinds(self) -> dict[str, int]:
        """Messages sent so far, by class."""
        return self.world.sent_kinds()


# The log (2.6)


def test_the_state_is_a_checkpoint_and_the_log_since():
    entries = (Entry("create", "a"), Entry("chunk", "a", 0), Entry("told", handle=0, number=1), Entry("version", handle=0, number=1),
               Entry("create", "b"), Entry("chunk", "b", 1), Entry("delete", "a", number=77), Entry("create", "a"), Entry("purge", ".a.77"))
    whole = replayed(Space(), entries)
    assert list(whole.files) == ["b", "a"] and whole.files["a"].chunks == () and list(whole.versions) == [1] and whole.following == 2
    for cut in range(len(entries)):
        assert replayed(replayed(Space(), entries[:cut]), entries[cut:]) == whole
    assert applied(replayed(Space(), entries[:7]), Entry("create", "c")).files[".a.77"].deleted_ns == 77


def test_a_master_that_crashed_has_its_state_again_and_learns_where_chunks_are_from_heartbeats():
    bench = Bench(quiet(checkpoint_after=7)).until(5)
    for second in range(5, 45, 2):
        bench.act("create", "client-1", file=f"n{second}", mb=70.0).until(second + 2)
    before = master(bench.world)._space
    assert len(before.files) == 21 and all(file.chunks for file in before.files.values())
    bench.act("crash", "master-0").until(60).act("restart", "master-0").until(70)
    assert master(bench.world)._space == before and len(master(bench.world).entries) < 7
    assert all(len(master(bench.world).up_to_date(handle)) == 3 for handle in before.versions)
    assert not breaches(bench.run)


# Leases (3.1)


def test_a_lease_lasts_60_s_and_is_extended_with_heartbeats_while_it_is_used():
    bench = Bench(quiet()).until(5).append().until(6)
    first = bench.lease
    assert 59 * S < first.until_ns - bench.run.now_ns < 60 * S
    for second in range(10, 200, 10):
        bench.append(1.0).until(second)
    assert bench.lease.version == first.version and bench.lease.until_ns > 240 * S, "one lease all the time"
    bench.until(330).append().until(331)
    assert bench.lease.version > first.version, "nobody used it: it was over"
    assert bench.outcomes() == ["ok"] * len(bench.outcomes())


def test_a_lease_is_waited_out_before_another_replica_becomes_primary():
    bench = Bench(quiet()).until(5).append().until(6)
    first = bench.lease
    bench.act("isolate", first.primary).until(7).append().until(60)
    assert bench.lease == first and not master(bench.world).up_to_date(0) == (), "the old one may still think that it is primary"
    bench.until(75)
    assert bench.outcomes()[-1] == "ok" and bench.world.operations[-1].completed_ns > first.until_ns
    assert {"another_primary", "a_clone"} <= set(bench.world.telling.reached) and not breaches(bench.run)


def test_a_lease_that_is_given_back_need_not_be_waited_out():
    """A secondary is gone: the client reports it, the master takes the lease back and leaves the secondary out under a new version."""
    bench = Bench(quiet()).until(5).append().until(6)
    first = bench.lease
    bench.act("crash", first.secondaries[0]).append().until(20)
    assert bench.outcomes() == ["ok", "ok"] and bench.kinds()["LeaseRevoked"] >= 1
    assert master(bench.world)._space.versions[0].current > first.version and first.secondaries[0] not in master(bench.world).up_to_date(0)


def test_a_master_that_was_restarted_grants_no_lease_for_60_s():
    bench = Bench(quiet()).until(5).append().until(6)
    old = bench.lease
    bench.act("crash", "master-0").until(8).act("restart", "master-0").act("isolate", old.primary).append().until(67)
    assert 0 not in master(bench.world)._leases
    bench.until(72)
    assert bench.outcomes()[-1] == "ok" and bench.world.operations[-1].completed_ns > 68 * S and not breaches(bench.run)


def test_a_lease_request_that_cannot_be_granted_is_dropped_and_those_for_other_chunks_stay_queued():
    bench = Bench(quiet() | {"files": 2}).until(1)
    node = bench.world.node = master(bench.world)
    request = FindChunks(1, "mutate", "f0", 0, -1)
    node.grant("client-0", request, 0)
    node._where = {0: node._where[0]}  # no replica of chunk 1 is known
    node.grant("client-1", FindChunks(1, "mutate", "f1", 0, -1), 1)
    assert node._waiting == {0: (("client-0", request),)} and list(node._raising) == [0]


# Data flow (3.2)


@pytest.mark.parametrize("replication", [1, 3, 5])
def test_data_takes_its_time_once_however_long_the_chain(replication):
    """B / T + R L: 12.5 MB at 125 MB/s are 100 ms, each hop of the chain is 1 ms more."""
    bench = Bench(quiet(replication=replication)).until(5).append(1.0).until(6).append(12.5).until(8)
    took_ms = bench.run.cluster.telling.latencies_ns[-1] / MS
    # chain and answer to the client: R + 1 ms; request, apply, applied, answer: 4 ms (2 without secondaries)
    assert took_ms == pytest.approx(100 + replication + 1 + (4 if replication > 1 else 2), abs=0.01)


def test_each_passes_data_on_to_the_nearest():
    client = Bench(quiet(racks=3, nodes=3)).world.nodes["client-0"]
    assert client._chain(("chunkserver-8", "chunkserver-0", "chunkserver-6", "chunkserver-1")) == ("chunkserver-0", "chunkserver-1", "chunkserver-8", "chunkserver-6")


# Record append (3.3), regions (2.7)


def test_a_record_that_does_not_fit_pads_the_chunk_on_all_replicas_and_goes_to_the_next():
    bench = Bench(quiet(chunk_mb=16.0)).until(5).append(4.0).until(6).append(4.0).until(8)
    file = master(bench.world)._space.files["f0"]
    first, second = (replicas(bench.world, handle) for handle in file.chunks)
    assert [piece.kind for piece in first[0].pieces] == ["write", "record", "padding"] and first[0].mb == 16.0
    assert len(first) == len(second) == 3 and len({chunk.pieces for chunk in first}) == 1
    assert [piece.kind for piece in second[0].pieces] == ["record"] and states(bench.world)[PADDING] == 2.0


def test_a_record_whose_append_failed_at_one_replica_is_appended_again():
    """A secondary loses the order of the primary: the region is inconsistent, and the others have the record twice."""
    bench = Bench(quiet()).until(5).append().until(6)
    lease = bench.lease
    bench.act("append", "client-0", file="f0", mb=4.0).until(6 + 4 / 125 + 0.0045)  # the data is with all of them, the order on its way
    bench.act("cut", f"{lease.primary}->{lease.secondaries[0]}").until(8).act("heal").until(20)
    assert bench.outcomes() == ["ok", "ok"] and not breaches(bench.run)
    assert metrics(bench.run)["twice"] >= 1 and metrics(bench.run)["retried"] >= 1
    found = states(bench.world)
    assert found[INCONSISTENT] >= 4.0 and found[DEFINED] == 10.0 + 4.0 + 4.0
    assert "a_record_twice" in bench.world.telling.reached


def chunk(*pieces) -> Chunk:
    """A replica with such pieces: (n, kind, offset, mb, id)."""
    return Chunk(1, tuple(Piece((1, n), *rest) for n, *rest in pieces), max(offset + mb for _n, _kind, offset, mb, _id in pieces))


A, B = (1, "write", 0.0, 4.0, "c0.1/0"), (2, "write", 2.0, 4.0, "c1.1/0")


def test_table_1_a_write_alone_is_defined():
    assert regions([chunk(A)] * 3) == [(0.0, 4.0, DEFINED)]
    assert regions([chunk(A, B)] * 3) == [(0.0, 2.0, DEFINED), (2.0, 6.0, DEFINED)], "one after the other"


def test_table_1_concurrent_writes_are_consistent_but_undefined():
    """Two writes over the same two chunks, in one order here and in the other there: neither is to be seen as a whole."""
    here = chunk((1, "write", 0.0, 4.0, "c0.1/0"), (2, "write", 0.0, 4.0, "c1.1/0"))
    there = chunk((1, "write", 0.0, 4.0, "c1.1/1"), (2, "write", 0.0, 4.0, "c0.1/1"))
    mingled = mingled_writes([here, there], lambda name: name.split("/")[0])
    assert regions([here] * 3, mingled) == regions([there] * 3, mingled) == [(0.0, 4.0, UNDEFINED)]
    same = chunk((1, "write", 0.0, 4.0, "c0.1/1"), (2, "write", 0.0, 4.0, "c1.1/1"))
    assert mingled_writes([here, same], lambda name: name.split("/")[0]) == ()


def test_table_1_a_failure_is_inconsistent():
    assert regions([chunk(A), chunk(A), chunk(B)]) == [(0.0, 2.0, INCONSISTENT), (2.0, 4.0, INCONSISTENT), (4.0, 6.0, INCONSISTENT)]


def test_table_1_record_appends_are_defined_interspersed_with_inconsistent():
    tried, again = (1, "record", 0.0, 1.0, "c0.1"), (2, "record", 1.0, 1.0, "c0.1")
    padding = (3, "padding", 2.0, 6.0, "")
    found = regions([chunk(tried, again, padding), chunk(tried, again, padding), chunk(again, padding)])
    assert found == [(0.0, 1.0, INCONSISTENT), (1.0, 2.0, DEFINED), (2.0, 8.0, PADDING)]


# Versions, garbage, clones (4.3 to 4.5)


def test_a_replica_that_missed_a_lease_is_stale_and_is_collected():
    bench = Bench(quiet(replication=3)).until(5).append().until(6)
    away = bench.lease.secondaries[0]
    bench.act("crash", away).append().until(30).act("restart", away)
    assert bench.world.nodes[away].disk.holds["_c0"].version < master(bench.world)._space.versions[0].current
    bench.act("read", "client-1", file="f0").until(32)
    assert bench.outcomes() == ["ok"] * 3 and bench.world.nodes[away].chunk(0) is None and bench.world.nodes[away].collected == 1
    bench.until(60)
    assert len(master(bench.world).up_to_date(0)) == 3 and metrics(bench.run)["cloned"] >= 1
    assert {"a_stale_replica", "garbage_is_collected", "a_clone"} <= set(bench.world.telling.reached) and not breaches(bench.run)


def test_a_deleted_file_is_kept_under_a_hidden_name_and_collected_after_three_days():
    day = 86_400
    bench = Bench(quiet(heartbeat_s=3600.0, dead_after_s=20_000.0, upkeep_s=3600.0), 4 * day).until(4000)
    bench.act("delete", "client-0", file="f0").until(4001).act("read", "client-1", file="f0").until(2.9 * day)
    assert bench.outcomes() == ["ok", "fail"]
    files = master(bench.world)._space.files
    assert [name[:4] for name in files] == [".f0."] and sum(node.replicas for node in bench.world.of("chunkserver")) == 3
    bench.until(3.2 * day)
    assert master(bench.world)._space.files == {} and sum(node.replicas for node in bench.world.of("chunkserver")) == 0
    assert metrics(bench.run)["collected"] == 3


def test_chunks_that_are_furthest_from_their_goal_are_cloned_first():
    """Two chunkservers with all replicas of nothing in common but one: their chunks have one or two replicas left."""
    config = quiet(racks=3, nodes=3, clones_at_most=1) | {"files": 40}
    bench = Bench(config).until(5)
    for node in ("chunkserver-0", "chunkserver-4"):
        bench.act("crash", node)
    left = {}
    for second in range(60, 75):
        bench.until(second)
        if not left:
            live = {handle: len(master(bench.world).up_to_date(handle)) for handle in range(40)}
            left = live if min(live.values()) == 1 else {}
    urgent = [handle for handle, count in left.items() if count == 1]
    assert 0 < len(urgent) < sum(count < 3 for count in left.values())
    cloned, order = master(bench.world), []
    while len(order) < len(urgent):
        bench.until(bench.run.now_ns / S + 0.5)
        order += [handle for handle in cloned.clones if handle not in order]
    assert set(order) <= set(urgent), "those with one replica before those with two"
    bench.until(400)
    assert cloned.under_replicated == cloned.lost == 0


def test_clones_are_throttled():
    """10 MB at 6.25 MB/s: 1.6 s."""
    bench = Bench(quiet()).until(5)
    holder = next(node for node in bench.world.of("chunkserver") if node.replicas)
    bench.act("crash", holder.id)
    begun = over = None
    for tenth in range(600, 900):
        bench.until(tenth / 10)
        if begun is None and any(node.arriving for node in bench.world.of("chunkserver")):
            begun = tenth
        if begun is not None and over is None and not any(node.arriving for node in bench.world.of("chunkserver")):
            over = tenth
    assert 15 <= over - begun <= 18


# What is promised


@pytest.mark.parametrize("tried", [*proof_seeds(100, first=0), *fixed_soak_seeds(1000, first=0)])
def test_runs_in_which_everything_breaks_keep_every_promise(tried):
    reached = Counter()
    for seed in tried:
        run = played(rough(seed), seed, 2 * SPAN_S)  # a duplicated record needs a timeout and a retry
        assert not breaches(run), (seed, run.cluster.telling.breaches)
        reached.update(list(run.cluster.telling.reached))
    assert min(reached[one] for one in ("a_record_twice", "a_chunk_is_padded", "a_stale_replica", "a_clone", "another_primary", "garbage_is_collected")) >= len(tried) / 50


def test_actions_that_use_the_names_of_earlier_versions_still_find_their_nodes():
    """What is a chunkserver now was a data node, and the master a name node."""
    document = parse({"format": "distviz-scenario/1", "system": "sharded_files", "config": quiet(), "duration_s": 10, "actions": [
        {"at_ns": 1, "kind": "crash", "target": "data_node-4"}, {"at_ns": 2, "kind": "cut", "target": "name_node-0->data_node-1"},
        {"at_ns": 3, "kind": "partition", "params": {"groups": "data_node-0|name_node-0,client-0"}},
        {"at_ns": 4, "kind": "add_data_node"}, {"at_ns": 5, "kind": "pause", "target": "chunkserver-6"}]})
    assert [action.target for action in document.deeds()] == ["chunkserver-4", "master-0->chunkserver-1", "", "", "chunkserver-6"]
    assert document.deeds()[2].params == {"groups": "chunkserver-0|master-0,client-0"}
    assert outcome(document)["breaches"] == []
