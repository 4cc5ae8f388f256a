"""Paxos: nodes that may crash and messages that may be lost, and yet one value is chosen.

L. Lamport, "The part-time parliament", ACM TOCS 16(2), 1998, and "Paxos made simple", 2001, of which
this is sections 2.2 to 2.5, with the paper's words. Quorums of different sizes for the two phases:
H. Howard, D. Malkhi, A. Spiegelman, "Flexible Paxos", OPODIS 2016.

Left out: a distinguished learner, and the election of a distinguished proposer (2.4): proposers compete,
and chance in their waiting times settles it. `multi_paxos` has a leader.
"""

from simulator.engine.action import ActionSpec, Param
from simulator.engine.measure import Measure
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.forced_writes import unused_writeback
from simulator.parts.run_totals import run_totals
from simulator.systems.paxos.comparison import CLIENT_MEASURES
from simulator.systems.paxos.config import TWINS, Config
from simulator.systems.paxos.findings import FINDINGS
from simulator.systems.paxos.properties import PROPERTIES
from simulator.systems.paxos.roles import (
    Accept, Accepted, Acceptor, Ask, Chosen, Learner, Preempted, Prepare, Promise, Proposer, Server, Urge)
from simulator.systems.paxos.story import STORY
from simulator.systems.paxos.suspects import list_suspects

PROPOSE = ActionSpec(
    "propose", N_("Propose a value"), "proposer|server", states=("up",), otherwise=N_("{target} is {state} and cannot receive requests."),
    params=(Param("value", N_("Value"), "C", pattern="[A-Za-z0-9_.-]{1,20}"),), done=N_("a client of {target} proposes {value}"))


def metrics(world) -> list[tuple]:
    """What the summary tells beside the usual."""
    ghost = world.ghost
    since = ghost.get("chosen_ns")
    return [
        ("chosen_ms", N_("Time to choose a value"), None if since is None else since / 1e6, "ms"),
        ("values", N_("Values chosen"), len(ghost.get("chosen", ())), ""),
        ("numbers", N_("Ballots used for proposals"), run_totals(world)["ballots"], ""),
        ("learned", N_("Nodes that learned the value"), _learned(world), ""),
    ]


def _learned(world) -> int:
    return sum(getattr(node, "learned", None) is not None for node in world.ordered)


def _highest(world) -> int:
    return run_totals(world)["highest"]


@actors(
    title=N_("Paxos"),
    summary=N_("Proposers compete and acceptors vote. Despite message loss and crashes, at most one value is chosen."),
    config=Config,
    actions=(PROPOSE,),
    roles={"proposer": N_("Proposer"), "acceptor": N_("Acceptor"), "learner": N_("Learner"), "server": N_("Server")},
    sources=(
        "L. Lamport, The part-time parliament, ACM TOCS 16(2), 1998",
        "L. Lamport, Paxos made simple, 2001",
        "H. Howard, D. Malkhi, A. Spiegelman, Flexible Paxos: quorum intersection revisited, OPODIS 2016",
    ),
    modelled=(
        N_("Both phases, with promises and votes persisted before they are sent."),
        N_("Roles on separate nodes, or co-located on every server."),
        N_("Competing proposers, with a fixed retry interval or randomised backoff."),
        N_("Learners that missed messages: they poll the acceptors and, if that does not reveal the chosen value, request a new proposal."),
        N_("Flexible Paxos: different quorum sizes for the two phases."),
        N_("Acceptors and proposers that lose their disks."),
    ),
    left_out=(
        N_("Election of a distinguished proposer: here timing determines which proposer wins."),
        N_("A distinguished learner: here acceptors notify all learners."),
        N_("Agreement on more than one value: see Multi-Paxos."),
        N_("Byzantine acceptors, and reconfiguration (adding or replacing acceptors)."),
    ),
    messages=(Prepare, Promise, Accept, Accepted, Preempted, Ask, Urge, Chosen),
    story=STORY,
    timers=("client", "retry", "ask"),
    properties=PROPERTIES,
    twins=TWINS,
    findings=FINDINGS,
    ignored_settings=unused_writeback(),
    hue=("ballot", "promised"),
    status=("phase",),
    committed=(),
    cards={"proposer": ("ballot", "value", "promises"), "acceptor": ("promised", "accepted"), "learner": ("reports", "learned"),
           "server": ("promised", "accepted", "learned")},
    points={
        "promised": N_("has a quorum of promises but has not sent Accept"),
        "asked": N_("has sent Accept to the acceptors"),
    },
    gauges={
        "learned": (N_("Nodes that know the value"), "", _learned),
        "highest": (N_("Highest ballot"), "", _highest),
    },
    metrics=metrics,
    client_measures=CLIENT_MEASURES,
    suspects=list_suspects,
    measures=(Measure("metrics.chosen_ms", better=-1), Measure("metrics.values"), Measure("metrics.learned", better=1),
              Measure("metrics.numbers", better=-1, grows=True)),
    check_nodes=False, plain_values=True,
)
def cast(config: Config) -> dict:
    """The nodes, in order: each role on nodes of its own, or all on each server."""
    if config.together:
        return {f"server-{n}": Server for n in range(config.acceptors)}
    counts = ((Proposer, config.proposers), (Acceptor, config.acceptors), (Learner, config.learners))
    return {f"{role.role}-{n}": role for role, count in counts for n in range(count)}
