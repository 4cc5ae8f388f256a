"""The options of atomic commit: which protocol, how many nodes, what the clients want, and how patient everybody is."""

from typing import Annotated, Literal, Union

from pydantic import Field, field_validator

from simulator.engine.words import N_
from simulator.parts.options import CHOSEN, ActorConfig, NemesisOptions, Option, quantity

R_STAR = "C. Mohan, B. Lindsay, R. Obermarck, Transaction management in the R* distributed database management system, ACM TODS 11(4), 1986"
ORACLE = N_("Oracle Database, DISTRIBUTED_LOCK_TIMEOUT: 60 s")
TPC_C = N_("In TPC-C, 10 % of orders involve more than one warehouse; here every transaction is distributed, because distributed commit "
           "is what is being studied")

TWINS = {
    "vote_is_not_forced": N_("A participant votes yes before logging its vote."),
    "decision_is_not_forced": N_("The coordinator announces its decision before logging it."),
    "decides_when_in_doubt": N_("An in-doubt participant times out and aborts unilaterally."),
    "presumes_wrongly": N_("A coordinator with no record of a transaction presumes the wrong outcome."),
    "forgets_too_early": N_("A coordinator forgets its decision before all participants have acknowledged it."),
    "majority_is_enough": N_("The coordinator commits when more than half of the votes are yes."),
    "recovers_without_locks": N_("After a restart, a participant does not reacquire the locks of its in-doubt transactions."),
}


class TwoPhase(Option, title=N_("Two-phase commit")):
    __doc__ = N_("Participants vote, and the coordinator decides and notifies them. A participant that has voted yes blocks until it "
                 "learns the decision.")

    name: Literal["two_phase"] = "two_phase"
    presume: Literal["nothing", "abort", "commit"] = quantity(
        "abort", N_("Presumed outcome"), source=R_STAR, labels={"nothing": N_("Nothing"), "abort": N_("Abort"), "commit": N_("Commit")},
        about=N_("The outcome that the coordinator reports when it has no record of a transaction. Transactions with the presumed "
                 "outcome need fewer messages and forced log writes."))
    cooperative: bool = quantity(
        True, N_("Cooperative termination"), source="P. Bernstein, V. Hadzilacos, N. Goodman, Concurrency Control and Recovery, 1987, 7.4",
        about=N_("An in-doubt participant also queries the other participants, in case one of them knows the decision."))
    read_votes: bool = quantity(
        True, N_("Read-only optimisation"), source=R_STAR,
        about=N_('A read-only participant votes "read", releases its locks and skips phase 2.'))


class ThreePhase(Option, title=N_("Three-phase commit")):
    __doc__ = N_("Adds a pre-commit phase in which participants learn that all votes were yes. It does not block when nodes crash, but "
                 "is unsafe under a network partition.")

    name: Literal["three_phase"] = "three_phase"


class PaxosCommit(Option, title=N_("Paxos Commit")):
    __doc__ = N_("Each participant's vote is decided by its own Paxos instance on 2F + 1 acceptors, so any coordinator can finish a "
                 "transaction that another coordinator started.")

    name: Literal["paxos_commit"] = "paxos_commit"
    faults: int = quantity(1, N_("Acceptor crashes tolerated"), ge=0, le=3, source="J. Gray, L. Lamport, Consensus on transaction commit, "
                                 "ACM TODS 31(1), 2006",
                           about=N_("Tolerating F crashes requires 2F + 1 acceptors."))


class OpenClients(Option, title=N_("Open loop")):
    __doc__ = N_("Transactions arrive at a fixed rate, regardless of response times.")

    law: Literal["open"] = "open"
    rate_per_s: float = quantity(20.0, N_("Rate"), "1/s", ge=0.001, le=100_000, about=N_("Transactions per second, across all clients."))
    spacing: Literal["random", "even"] = quantity(
        "random", N_("Inter-arrival times"), labels={"random": N_("Random"), "even": N_("Evenly spaced")}, about=N_("Exponential or constant inter-arrival times."))


class ClosedClients(Option, title=N_("Closed loop")):
    __doc__ = N_("Each client submits a transaction, waits for its outcome, and submits the next one after a think time.")

    law: Literal["closed"] = "closed"
    clients: int = quantity(4, N_("Clients"), ge=1, le=200)
    think_ms: float = quantity(20.0, N_("Mean time between transactions"), "ms", ge=0, le=86_400_000)


class Chance(Option, title=N_("Random crashes")):
    __doc__ = N_("How often a coordinator crashes at each of the four crash points, and how long it stays down.")

    before_prepare: float = quantity(0.0, N_("Before sending Prepare"), ge=0, le=1, about=N_("Fraction of transactions."))
    all_voted_yes: float = quantity(0.0, N_("After all yes votes"), ge=0, le=1, about=N_("Fraction of transactions."))
    decision_logged: float = quantity(0.0, N_("After logging the decision"), ge=0, le=1, about=N_("Fraction of transactions."))
    some_told: float = quantity(0.0, N_("After notifying one participant"), ge=0, le=1, about=N_("Fraction of transactions."))
    restart_after_ms: float = quantity(2000.0, N_("Restart delay"), "ms", ge=0, le=86_400_000,
                                       when="before_prepare | all_voted_yes | decision_logged | some_told")


Committing = Annotated[Union[TwoPhase, ThreePhase, PaxosCommit], Field(discriminator="name")]
Clients = Annotated[Union[OpenClients, ClosedClients], Field(discriminator="law")]


class Config(ActorConfig, title=N_("Atomic commit")):
    __doc__ = N_("Transactions that span several participants, each with its own locks and log.")

    protocol: Committing = quantity(TwoPhase(), N_("Protocol"), about=N_("How the participants reach a common decision."))
    coordinators: int = quantity(2, N_("Coordinators"), ge=1, le=8, about=N_(
        "A closed-loop client always uses the same coordinator; open-loop transactions are assigned to coordinators in round-robin "
        "order. With Paxos Commit, a coordinator can finish a transaction that another one started."))
    participants: int = quantity(4, N_("Participants"), ge=1, le=50)
    clients: Clients = quantity(ClosedClients(), N_("Clients"), about=N_("How transactions arrive."))
    transactions: int | None = quantity(None, N_("Transactions per client"), ge=1, le=1_000_000_000, about=N_("Empty: unlimited."))
    participants_per_transaction: int = quantity(
        3, N_("Participants per transaction"), ge=1, le=50, source=TPC_C, about=N_(
            "Each transaction picks this many participants at random, or all of them if there are not enough."))
    keys: int = quantity(8, N_("Keys per participant"), ge=1, le=100_000, about=N_("Fewer keys mean more lock contention."))
    keys_per_participant: int = quantity(1, N_("Keys per transaction on each participant"), ge=1, le=100)
    read_share: float = quantity(0.0, N_("Read-only fraction"), ge=0, le=1, about=N_(
        "Fraction of a transaction's participants that are read-only."))
    no_share: float = quantity(0.0, N_("Fraction voting no"), ge=0, le=1, about=N_(
        "Fraction of a transaction's participants that fail to prepare and vote no."))
    locking: Literal["ordered", "timeout"] = quantity(
        "ordered", N_("Deadlock handling"), labels={"ordered": N_("Lock ordering"), "timeout": N_("Timeout-based abort")},
        about=N_("Lock ordering: all transactions acquire their locks one participant at a time, in the same order. Timeout-based "
                 "abort: a transaction requests locks on all its participants in parallel and aborts if it waits too long for one."))
    lock_timeout_ms: float = quantity(60_000.0, N_("Lock wait timeout"), "ms", ge=0.001, le=86_400_000, source=ORACLE)
    work_timeout_ms: float = quantity(60_000.0, N_("Execution timeout"), "ms", ge=0.001, le=86_400_000,
                                      about=N_("The coordinator aborts a transaction that has not acquired all its locks within this "
                                               "time."))
    idle_timeout_ms: float = quantity(1000.0, N_("Timeout waiting for Prepare"), "ms", ge=0.001, le=86_400_000,
                                      about=N_("A participant that has not received Prepare within this time checks with the "
                                               "coordinator. If there is no response, it releases its locks."))
    vote_timeout_ms: float = quantity(1000.0, N_("Vote timeout"), "ms", ge=0.001, le=86_400_000, about=N_(
        "The coordinator aborts the transaction if it has not received all votes within this time."))
    doubt_timeout_ms: float = quantity(1000.0, N_("In-doubt timeout"), "ms", ge=0.001, le=86_400_000,
                                       about=N_("A participant that has voted yes and received no decision within this time starts "
                                                "polling for it."))
    resend_ms: float = quantity(1000.0, N_("Resend interval"), "ms", ge=0.001, le=86_400_000,
                                about=N_("A coordinator resends work requests until they complete, and its decision until it has all "
                                         "required acknowledgements."))
    client_timeout_ms: float = quantity(30_000.0, N_("Transaction timeout (client)"), "ms", ge=0.001, le=86_400_000,
                                        about=N_("After this time the client stops waiting and treats the transaction's outcome as "
                                                 "unknown."))
    crashes: Chance = Field(Chance(), title=N_("Random crashes"), json_schema_extra={"unit": "", "source": CHOSEN},
                            description=N_("How often a coordinator crashes at each of the four crash points, and how long it stays down."))
    nemesis: NemesisOptions = Field(NemesisOptions(spare="nobody"), title=N_("Nemesis"), json_schema_extra={"unit": "", "source": CHOSEN},
                                    description=N_("Injects random faults while the system runs and repairs each one after a while."))
    faulty: Literal["none", "vote_is_not_forced", "decision_is_not_forced", "decides_when_in_doubt", "presumes_wrongly",
                    "forgets_too_early", "majority_is_enough", "recovers_without_locks"] = quantity(
        "none", N_("Planted bug"), about=N_("Disables one rule of the protocol, so that you can hunt for the bug."))

    @field_validator("keys_per_participant")
    @classmethod
    def _enough_keys(cls, wanted: int, info) -> int:
        if wanted > info.data.get("keys", wanted):
            raise ValueError(N_("A transaction cannot use more keys than a participant has."))
        return wanted
