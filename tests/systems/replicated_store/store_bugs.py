"""The planted bugs of the replicated store, with the designs and options that expose them."""

from tests.systems.replicated_store.stores import DESIGNS, NETWORK, ROUGH, rough

SEEDS = range(1, 41)


def only(*faults: str, rate_per_s: float = 6, mean_duration_ms: float = 400) -> dict:
    """A nemesis that injects only these faults."""
    return {"nemesis": ROUGH["nemesis"] | {"faults": list(faults), "rate_per_s": rate_per_s, "mean_duration_ms": mean_duration_ms}}


CUT = {"keys": 1, "think_ms": 5, "read_share": 0.8, **only("partition", "isolate")}
TALK = {"sessions": "sticky", "clients": 4}
DIRTY = {"keys": 1, "think_ms": 4, "read_share": 0.85, **TALK, "network": NETWORK | {"loss": 0.3}, **only("crash", rate_per_s=5),
         "replication": DESIGNS["chain"] | {"resend_ms": 400, "heartbeat_ms": 8}}
CALM = {"keys": 12, "read_share": 0.8, "think_ms": 20, "write_until_s": 0.5, "network": NETWORK | {"loss": 0},
        "nemesis": ROUGH["nemesis"] | {"until_share": 0.3}, "replication": DESIGNS["last_write_wins"] | {"anti_entropy_s": None}}
LOSSY = {"keys": 1, "think_ms": 10, "read_share": 0.7, "network": NETWORK | {"loss": 0.25},
         "replication": DESIGNS["abd"] | {"resend_ms": 120}}

CAUGHT = [
    # bug, design, further options, the violated invariant, the model that its histories violate (None: only the invariant shows the bug)
    ("quorum_is_not_one", "abd", {}, "reads_are_fresh", "linearizable"),
    ("quorum_is_not_one", "consensus_log", {}, "acknowledged_writes_are_stored", None),
    ("quorum_is_not_one", "strict_quorums", {}, "reads_are_fresh", "linearizable"),
    ("acknowledges_before_storing", "abd", {"network": NETWORK}, "acknowledged_writes_are_stored", "linearizable"),
    ("acknowledges_before_storing", "consensus_log", {}, "acknowledged_writes_are_stored", "linearizable"),
    ("acknowledges_before_storing", "sequential", {}, "acknowledged_writes_are_stored", None),
    ("acknowledges_before_storing", "causal", {}, "acknowledged_writes_are_stored", None),
    ("acknowledges_before_storing", "last_write_wins", {}, "acknowledged_writes_are_stored", None),
    ("acknowledges_before_storing", "synchronous", {}, "acknowledged_writes_are_stored", "linearizable"),
    ("acknowledges_before_storing", "chain", {}, "acknowledged_writes_are_stored", "linearizable"),
    ("reads_without_checking", "consensus_log", CUT | TALK, "reads_are_fresh", "linearizable"),
    ("reads_without_checking", "chain", DIRTY, "reads_are_fresh", "linearizable"),
    ("missing_fence", "semi_synchronous", CUT, "no_split_brain", None),
    ("missing_fence", "synchronous", CUT | TALK | {"think_ms": 8}, "no_split_brain", "linearizable"),
    ("missing_fence", "chain", CUT, "no_split_brain", "linearizable"),
    ("reads_do_not_write_back", "abd", LOSSY, "reads_are_fresh", "linearizable"),
    ("does_not_wait_for_dependencies", "causal", {}, "dependencies_come_first", "causal"),
    ("forgets_sessions", "sequential", {"sessions": "roaming"}, "causes_are_seen", "sequential"),
    ("forgets_sessions", "causal", {"sessions": "roaming"}, "causes_are_seen", "causal"),
    ("read_repair_is_missing", "last_write_wins", CALM, "read_repair_mends", None),
    ("hints_go_before_they_arrive", "last_write_wins", {"replicas": 5}, "hints_are_kept", None),
]
OF_TRANSACTIONS = [("lets_go_before_the_decision", "serializable"), ("reads_the_latest", "snapshot"),
                   ("commits_without_checking", "snapshot"), ("reads_before_the_decision", "read_committed")]
"""Bug, and the isolation level that it violates."""


def config(design: str, more: dict, seed: int) -> dict:
    """The config of a row of CAUGHT, without the bug."""
    return rough(design, seed) | more


def duration_s(more: dict) -> float:
    """The length of a run of a row of CAUGHT."""
    return 1.6 if more is CALM else 0.8
