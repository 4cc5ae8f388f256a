"""The options of Raft, each default with its source."""

from typing import Annotated, Literal, Union

from pydantic import Field

from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, Option, not_below, quantity

PAPER = "Ongaro and Ousterhout, USENIX ATC 2014"
DISSERTATION = "Ongaro, Consensus: bridging theory and practice, 2014"

TWINS = {
    "vote_is_not_persisted": N_("Votes are not persisted: after a restart, a server may vote again in the same term."),
    "votes_for_shorter_logs": N_("A server votes for any candidate, even one whose log lacks committed entries."),
    "counts_itself_twice": N_("A candidate counts its own vote twice."),
    "commits_entries_of_old_terms": N_("A leader commits entries from earlier terms as soon as a majority has them (figure 8 of the "
                                       "Raft paper)."),
    "takes_entries_without_checking": N_("A follower appends entries without checking that the preceding entry matches the leader's."),
    "reads_without_asking": N_("A leader serves reads without confirming that it is still the leader."),
    "lease_is_too_long": N_("Lease reads use the maximum election timeout as the lease duration instead of the minimum."),
    "forgets_sessions": N_("A command that a client retries is applied again."),
    "changes_two_servers_at_once": N_("A membership change starts before the previous one is committed."),
}


class LogReads(Option, title=N_("Through the log")):
    __doc__ = N_("A read is a log entry, like a write.")

    name: Literal["log"] = "log"


class ReadIndex(Option, title=N_("Read index")):
    __doc__ = N_("The leader records its commit index, confirms its leadership with a majority, and serves the read from its state "
                 "machine.")

    name: Literal["read_index"] = "read_index"


class Lease(Option, title=N_("Lease")):
    __doc__ = N_("After a round of heartbeats, the leader serves reads locally until the earliest time at which another leader could be "
                 "elected. This assumes bounded clock drift.")

    name: Literal["lease"] = "lease"
    drift_bound: float = quantity(1.1, N_("Clock drift bound"), ge=1, le=10,
                                  about=N_("The maximum ratio between the speeds of two clocks. The lease is shortened by this factor."))


Reading = Annotated[Union[LogReads, ReadIndex, Lease], Field(discriminator="name")]


class Config(ActorConfig, title=N_("Raft")):
    __doc__ = N_("Servers that replicate a log, clients that read and write, and an admin client for membership changes.")

    servers: int = quantity(5, N_("Servers"), ge=2, le=25, source=PAPER + ", 5.1",
                            about=N_("Servers in the initial configuration. Five servers tolerate two failures."))
    clients: int = quantity(2, N_("Clients"), ge=0, le=50)
    election_timeout_min_ms: float = quantity(
        150.0, N_("Minimum election timeout"), "ms", ge=1, le=3_600_000, source=PAPER + ", 5.2 and 9.3",
        about=N_("A follower starts an election if it does not hear from a leader within the election timeout. Each timeout is chosen "
                 "at random between the minimum and the maximum."))
    election_timeout_max_ms: float = quantity(300.0, N_("Maximum election timeout"), "ms", ge=1, le=3_600_000, source=PAPER + ", 5.2 and 9.3")
    heartbeat_ms: float = quantity(75.0, N_("Heartbeat interval"), "ms", ge=0.1, le=3_600_000,
                                   source=PAPER + ", 9.3",
                                   about=N_("The measurements in the Raft paper use a heartbeat interval of half the minimum election "
                                            "timeout."))
    pre_vote: bool = quantity(False, N_("Pre-vote"), source=PAPER, about=N_(
        "A server checks that it could win before starting an election, so a partitioned server does not disrupt the cluster when it "
        "rejoins (Raft dissertation, 9.6)."))
    check_quorum: bool = quantity(True, N_("Leader steps down without a majority"), source=DISSERTATION + ", 6.2", about=N_(
        "CheckQuorum: a leader that has not heard from a majority for the maximum election timeout steps down, so that clients try "
        "another server."))
    no_op: bool = quantity(True, N_("No-op entry at the start of a term"), source=PAPER + ", 8", about=N_(
        "A new leader appends a no-op entry. Committing it also commits the entries from earlier terms."))
    entries_per_message: int = quantity(100, N_("Maximum entries per message"), ge=1, le=10_000)
    snapshot_after: int = quantity(100, N_("Snapshot threshold (entries)"), ge=2, le=1_000_000,
                                   about=N_("When its log reaches this length, a server writes a snapshot and discards the entries it "
                                            "covers."))
    snapshot_ms: float = quantity(10.0, N_("Snapshot write time"), "ms", ge=0, le=3_600_000, about=N_(
        "The server keeps running while the snapshot is written."))
    reads: Reading = Field(ReadIndex(), title=N_("Reads"), description=N_("How the leader prevents stale reads."),
                           json_schema_extra={"unit": "", "source": DISSERTATION + ", 6.4"})
    think_ms: float | None = quantity(100.0, N_("Mean time between operations"), "ms", ge=0.1, le=86_400_000, about=N_(
        "Think time between a response and the next request, exponentially distributed. Empty: clients send requests only when an "
        "action triggers them."))
    write_share: float = quantity(0.5, N_("Writes"), ge=0, le=1, about=N_("Fraction of operations that are writes; the rest are reads."),
                                  when="think_ms!=null")
    keys: int = quantity(3, N_("Keys"), ge=1, le=26)
    client_timeout_ms: float = quantity(200.0, N_("Client retry interval"), "ms", ge=1, le=3_600_000,
                                        about=N_("A client that gets no response within this time sends the same command to another "
                                                 "server."))
    retry_pause_ms: float = quantity(30.0, N_("Backoff when there is no leader"), "ms", ge=1, le=3_600_000,
                                     about=N_("How long a client waits before retrying when a server replies that it does not know the "
                                              "leader."))
    give_up_ms: float = quantity(2000.0, N_("Client deadline"), "ms", ge=1, le=86_400_000,
                                 about=N_("After this time the client gives up, and the outcome is unknown: the operation may have "
                                          "taken effect, or may do so later."))
    change_every_s: float | None = quantity(None, N_("Membership change interval"), "s", ge=0.001, le=86_400, about=N_(
        "How often the admin client removes a server or adds one back. Empty: only on request."))
    faulty: Literal["none", *TWINS] = quantity("none", N_("Planted bug"), about=N_("Disables one of the protocol's rules."))

    _longest_is_not_shorter = not_below(
        "election_timeout_max_ms", "election_timeout_min_ms", N_("The maximum election timeout must not be less than the minimum."))
