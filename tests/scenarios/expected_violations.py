"""The invariants that built-in scenarios violate on purpose under their own seed. A scenario that is not listed violates none.

No tool writes this table. Add a violation only if the scenario's text describes it, or it follows from what the text describes.
The planted bugs of federated-old-answer and paxos-bug do not show under their own seeds: their texts send the reader on a hunt.
"""

EXPECTED: dict[str, tuple[set[str], str]] = {
    # Limits of a correct protocol or design
    "architecture-false-payments": (
        {"nothing_false", "once"},
        "Nobody checks messages, so forged and altered calls are believed and replayed ones are paid twice.",
    ),
    "architecture-lying-replica": ({"nothing_false"}, "Readers believe a single replica, and one of four is Byzantine."),
    "architecture-outbox": ({"published"}, "Without an outbox, orders committed while the queue is down are never published."),
    "commit-heuristic-damage": ({"atomicity"}, "An operator aborts an in-doubt transaction that the coordinator has committed."),
    "commit-three-phase-cut-in-two": (
        {"atomicity", "clients_hear_the_truth"},
        "In a partition, the side with the client and the coordinator commits while the other side aborts.",
    ),
    "paxos-lost-disk": ({"agreement"}, "The only acceptor in both quorums restarts with an empty disk, so a second value is chosen."),
    "raft-lease-and-clock": ({"reads_are_never_stale"}, "An isolated leader's clock is set back, so it serves reads on an expired lease."),
    # Planted bugs
    "architecture-bug-to-find": ({"once"}, "A retry after a lost response charges the customer twice."),
    "commit-bug-to-find": (
        {"atomicity", "decisions_are_stable", "clients_hear_the_truth"},
        "The coordinator tells two participants to commit and a third to abort, so the outcome reported to the client is not true of all.",
    ),
    "edge-bug-to-find": ({"at_least_once"}, "QoS 1 readings sent into a dead uplink never reach the region."),
    "hdfs-missing-fence": (
        {"one_log", "nothing_acknowledged_is_lost"},
        "Two unfenced NameNodes write one edit log, and acknowledged files are lost.",
    ),
    "log-bug-to-find": ({"stored_once"}, "A partition fails to recognise a retried batch and stores it twice."),
    "log-group-lost-work": ({"nothing_passed_over"}, "A consumer commits offsets before processing the records, then crashes."),
    "log-group-two-owners": ({"partition_has_one_owner"}, "A new consumer gets partitions before their owners have released them."),
    "mapreduce-mean-combiner": ({"output_as_in_sequence"}, "A combiner averages averages, which gives 6 instead of 4."),
    "mapreduce-two-attempts": (
        {"each_part_once", "output_as_in_sequence"},
        "Two attempts of a reducer write to the final file, so every word is in it twice.",
    ),
    "multi-paxos-bug": (
        {"one_command_a_slot", "once_only", "fresh_answers"},
        "A slot holds two commands. As consequences, which the text does not name, a command runs twice and a response is stale.",
    ),
    "multi-paxos-stale-reads": ({"fresh_answers"}, "An isolated leader serves reads from its own store."),
    "raft-bug-to-find": ({"election_safety"}, "A server forgets its vote in a crash, and two leaders are elected in one term."),
    "raft-figure-8-broken": (
        {"leader_completeness", "no_acknowledged_write_lost", "state_machine_safety", "effects_once", "reads_are_never_stale"},
        "An entry of an old term is committed, applied and acknowledged, then overwritten, and a later read misses it.",
    ),
    "raft-stale-read": ({"reads_are_never_stale"}, "An isolated leader serves reads without confirming that it still leads."),
    "store-split-brain": ({"no_split_brain"}, "The old primary is not fenced, so two primaries acknowledge writes."),
}
"""Scenario -> (invariants, reason)."""

POSSIBLE: dict[str, tuple[set[str], str]] = {
    "paxos-lost-disk": ({"promise_kept"}, "The acceptor also loses its promises, so it may accept a lower ballot."),
}
"""The same for further violations that need another seed or more faults."""


def expected(key: str) -> set[str]:
    """The invariants that this scenario is meant to violate."""
    return EXPECTED[key][0] if key in EXPECTED else set()


def list_possible(key: str) -> set[str]:
    """The invariants that this scenario may violate under any seed, also with a nemesis."""
    return expected(key) | (POSSIBLE[key][0] if key in POSSIBLE else set())
