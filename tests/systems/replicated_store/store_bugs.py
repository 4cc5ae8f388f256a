"""The planted bugs of the replicated store, with the designs and conditions that expose them.

The conditions are harsh enough for about one seed in five or more, so that 40 seeds still suffice when the random draws change.
"""

from typing import NamedTuple

from tests.systems.replicated_store.stores import DESIGNS, NETWORK, ROUGH, rough

SEEDS = range(1, 41)


class Conditions(NamedTuple):
    """Options that replace those of `rough`, the length of a run, and its actions."""

    options: dict
    duration_s: float = 0.8
    actions: tuple = ()

    def config(self, design: str, seed: int) -> dict:
        """The config of a run without the bug."""
        return rough(design, seed) | self.options


def only(*faults: str, rate_per_s: float = 6, mean_duration_ms: float = 400) -> dict:
    """A nemesis that injects only these faults."""
    return {"nemesis": ROUGH["nemesis"] | {"faults": list(faults), "rate_per_s": rate_per_s, "mean_duration_ms": mean_duration_ms}}


ONE_KEY = {"keys": 1, "sessions": "sticky", "client_timeout_ms": 40}
NO_FAULTS = {"network": NETWORK | {"loss": 0}, "nemesis": {"rate_per_s": 0}}
MAJORITY = ",".join(["replica-1", "replica-2", "master-0", *(f"client-{n}" for n in range(1, 8))])

USUAL = Conditions({})
ROAMING = Conditions({"sessions": "roaming"})
SLOW_DISKS = Conditions({"disk": {"fsync_ms": 40}, "read_share": 0.7, **only("crash", rate_per_s=30, mean_duration_ms=15)})
PARTITIONS = Conditions(
    ONE_KEY | {"clients": 6, "think_ms": 15, "read_share": 0.8, **only("partition", rate_per_s=8, mean_duration_ms=250)}, 1.6
)
PRIMARY_ISOLATED = Conditions(
    ONE_KEY | NO_FAULTS | {"clients": 8, "think_ms": 25, "read_share": 0.93, "client_timeout_ms": 30},
    actions=((100, "partition", "", {"groups": f"replica-0,client-0|{MAJORITY}"}),),
)
HEAD_LOST = Conditions(
    ONE_KEY
    | NO_FAULTS
    | {"clients": 4, "think_ms": 4, "read_share": 0.85, "replication": DESIGNS["chain"] | {"resend_ms": 400, "heartbeat_ms": 8}},
    actions=((100, "cut", "replica-0->replica-1"), (200, "crash", "replica-0")),
)
RARE_GOSSIP = Conditions(
    {
        "sessions": "sticky",
        "keys": 3,
        "think_ms": 4,
        "read_share": 0.7,
        "client_timeout_ms": 20,
        "network": NETWORK | {"loss": 0.1},
        "replication": DESIGNS["causal"] | {"gossip_ms": 300},
        **only("cut", rate_per_s=4),
    }
)
CALM = Conditions(
    {
        "keys": 12,
        "read_share": 0.8,
        "think_ms": 20,
        "write_until_s": 0.5,
        "network": NETWORK | {"loss": 0},
        "nemesis": ROUGH["nemesis"] | {"until_share": 0.3},
        "replication": DESIGNS["last_write_wins"] | {"anti_entropy_s": None},
    },
    1.6,
)
LOSSY = Conditions(
    {"keys": 1, "think_ms": 10, "read_share": 0.7, "network": NETWORK | {"loss": 0.25}, "replication": DESIGNS["abd"] | {"resend_ms": 120}}
)

CAUGHT = [
    # bug, design, conditions, the violated invariant, the model that its histories violate (None: only the invariant shows the bug)
    ("quorum_is_not_one", "abd", USUAL, "reads_are_fresh", "linearizable"),
    ("quorum_is_not_one", "consensus_log", USUAL, "acknowledged_writes_are_stored", None),
    ("quorum_is_not_one", "strict_quorums", USUAL, "reads_are_fresh", None),  # not linearizable even without the bug
    ("acknowledges_before_storing", "abd", SLOW_DISKS, "acknowledged_writes_are_stored", "linearizable"),
    ("acknowledges_before_storing", "consensus_log", SLOW_DISKS, "acknowledged_writes_are_stored", "linearizable"),
    ("acknowledges_before_storing", "sequential", USUAL, "acknowledged_writes_are_stored", None),
    ("acknowledges_before_storing", "causal", USUAL, "acknowledged_writes_are_stored", None),
    ("acknowledges_before_storing", "last_write_wins", USUAL, "acknowledged_writes_are_stored", None),
    ("acknowledges_before_storing", "synchronous", SLOW_DISKS, "acknowledged_writes_are_stored", "linearizable"),
    ("acknowledges_before_storing", "chain", SLOW_DISKS, "acknowledged_writes_are_stored", "linearizable"),
    ("reads_without_checking", "consensus_log", PARTITIONS, "reads_are_fresh", "linearizable"),
    ("reads_without_checking", "chain", HEAD_LOST, "reads_are_fresh", "linearizable"),
    ("missing_fence", "semi_synchronous", PARTITIONS, "no_split_brain", None),
    ("missing_fence", "synchronous", PRIMARY_ISOLATED, "no_split_brain", "linearizable"),
    ("missing_fence", "chain", PARTITIONS, "no_split_brain", "linearizable"),
    ("reads_do_not_write_back", "abd", LOSSY, "reads_are_fresh", "linearizable"),
    ("does_not_wait_for_dependencies", "causal", RARE_GOSSIP, "dependencies_come_first", "causal"),
    ("forgets_sessions", "sequential", ROAMING, "causes_are_seen", "sequential"),
    ("forgets_sessions", "causal", ROAMING, "causes_are_seen", "causal"),
    ("read_repair_is_missing", "last_write_wins", CALM, "read_repair_mends", None),
    ("hints_go_before_they_arrive", "last_write_wins", Conditions({"replicas": 5}), "hints_are_kept", None),
]
FURTHER = {
    ("reads_without_checking", "consensus_log"): ["no_split_brain"],
    ("acknowledges_before_storing", "consensus_log"): ["one_leader_an_epoch"],
    ("missing_fence", "semi_synchronous"): ["one_leader_an_epoch"],
}
"""(bug, design) -> invariants that the bug can violate without the one in CAUGHT."""
OF_TRANSACTIONS = [
    ("lets_go_before_the_decision", "serializable"),
    ("reads_the_latest", "snapshot"),
    ("commits_without_checking", "snapshot"),
    ("reads_before_the_decision", "read_committed"),
]
"""Bug, and the isolation level that it violates."""
