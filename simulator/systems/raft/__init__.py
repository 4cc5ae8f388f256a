"""Raft: a replicated log with a strong leader (D. Ongaro, J. Ousterhout, In Search of an Understandable Consensus
Algorithm, USENIX ATC 2014; D. Ongaro, Consensus: Bridging Theory and Practice, Stanford 2014).

Modelled: elections with randomised timeouts, pre-vote, log replication and repair with conflict hints, the commit
rule (figure 8), membership changes one server at a time, snapshots, reads by log, read index and lease, sessions.
Left out: joint consensus, snapshots in chunks, sessions that expire, leadership transfer but for its last message.

messages    what is said          log            pure functions of snapshot and log
election    5.2, 5.4.1, 9.6       replication    5.3, 5.4.2         state_machine  section 7 and 8
membership  dissertation, 4       reads          dissertation, 6.4  server         all of it in one node
client      clients and the administrator                            properties     figure 3, over history
"""

from simulator.engine.action import ActionRefused, ActionSpec, Param, node_action
from simulator.engine.actor import Node
from simulator.engine.measure import Measure
from simulator.engine.protocol import actors
from simulator.engine.system import LogFields
from simulator.engine.words import N_
from simulator.parts import costs
from simulator.parts.forced_writes import unused_writeback
from simulator.systems.raft.client import Administrator, Client
from simulator.systems.raft.comparison import CLIENT_MEASURES
from simulator.systems.raft.config import TWINS, Config
from simulator.systems.raft.election import LEADER
from simulator.systems.raft.findings import FINDINGS
from simulator.systems.raft.history import history
from simulator.systems.raft.messages import MESSAGES
from simulator.systems.raft.properties import PROPERTIES
from simulator.systems.raft.server import Server
from simulator.systems.raft.story import STORY
from simulator.systems.raft.suspects import list_suspects

_KEY = Param("key", N_("Key"), "x", pattern="[a-z]{1,10}")

ACTIONS = (
    node_action("stand", N_("Start an election"), "server", N_("{target} starts an election"), shortcut="e"),
    ActionSpec("exclude", N_("Remove from the configuration"), "server", (), "", shortcut="-",
               done=N_("the admin client requests that {target} be removed from the configuration")),
    ActionSpec("include", N_("Add to the configuration"), "server", (), "", shortcut="+",
               done=N_("the admin client requests that {target} be added to the configuration")),
    node_action("write", N_("Write"), "client", N_("{target} writes {key} = {value}"),
                _KEY, Param("value", N_("Value"), "1", pattern=r"[\w.-]{1,20}"), shortcut="v"),
    node_action("read", N_("Read"), "client", N_("{target} reads {key}"), _KEY, shortcut="g"),
)


def _change(how: str):
    def ask(world, server) -> None:
        administrator = world.of("administrator")[0]
        if administrator.state != "up":
            raise ActionRefused("target", N_("The admin node is {state}."), state=administrator.state)
        world.own_action(administrator, "change", {"how": how, "server": server.id})

    return ask


def _servers(world) -> list:
    return [node for node in world.of("server") if node.state != "removed"]


def _leaders(world) -> int:
    """Servers that believe they lead: a paused one still does."""
    return sum(server.standing == LEADER and server.state != "down" for server in _servers(world))


def _lag(world) -> int | None:
    """By how many applied entries the slowest server is behind the fastest; one that is down falls behind too."""
    applied = [server.last_applied for server in _servers(world)]
    return max(applied) - min(applied) if applied else None


def _metrics(world) -> list[tuple]:
    """Elections of the whole run. Contested: more than one candidate in the same term."""
    past = history(world)
    contested = sum(len(candidates) > 1 for candidates in past.candidates.values())
    return [
        ("elections", N_("Terms with a candidate"), len(past.candidates), ""),
        ("contested", N_("Terms with more than one candidate"), contested, ""),
        ("leaders", N_("Terms with a leader"), len(past.leaders), ""),
        ("committed", N_("Committed entries"), len(past.committed.entries), ""),
    ]


def estimate(config: Config, duration_ns: int, _inputs: dict) -> float:
    """Events of heartbeats and of the clients' operations, at least."""
    beats = costs.heartbeat_events(config, duration_ns, config.servers, config.heartbeat_ms, config.election_timeout_max_ms)
    return beats + costs.client_events(config, duration_ns, config.clients, config.think_ms, config.client_timeout_ms)


@actors(
    title=N_("Raft"),
    summary=N_("Servers elect a leader, which appends client commands to a replicated log. All servers apply them in the same order."),
    config=Config,
    estimate=estimate,
    parse_estimate=costs.unknown,
    actions=ACTIONS,
    roles={"server": N_("Server"), "client": N_("Client"), "administrator": N_("Admin node")},
    sources=(
        "D. Ongaro, J. Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC 2014",
        "D. Ongaro, Consensus: Bridging Theory and Practice, dissertation, Stanford University 2014",
        "D. Ongaro, Bug in single-server membership changes, raft-dev, 10 July 2015",
    ),
    modelled=(
        N_("Elections with randomised timeouts; votes and terms are persisted before replying; pre-vote."),
        N_("AppendEntries with the consistency check and conflict hints; the commit rule illustrated by figure 8 of the Raft paper."),
        N_("Snapshots and InstallSnapshot; a server cannot send entries that it has compacted."),
        N_("Single-server membership changes, with catch-up rounds for a new server; servers ignore candidates while they are in "
           "contact with a leader."),
        N_("Reads through the log, by read index, or with a leader lease that assumes bounded clock drift."),
        N_("Clients that retry until they get a response, and sessions that deduplicate the retries."),
    ),
    left_out=(
        N_("Joint consensus: here the configuration changes one server at a time."),
        N_("Chunked snapshots: here the whole snapshot is sent in one message, with the same network delay as any other message."),
        N_("Leadership transfer: only its final step is modelled, as an action that makes a server start an election immediately."),
        N_("Session expiry and client registration: here a client's name identifies its session."),
        N_("Batching and pipelining: here a follower gets the next entries after acknowledging the previous ones, or with a heartbeat."),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=("election", "heartbeat", "snapshot", "catch_up", "think", "retry", "change", "again"),
    properties=PROPERTIES,
    twins=TWINS,
    findings=FINDINGS,
    ignored_settings=unused_writeback(),
    hue=("term",),
    status=("standing",),
    committed=("commit_index",),
    cards={"server": ("term", "commit_index", "log"), "client": ("current", "asking", "attempt"), "administrator": ("changes", "out")},
    logs={"server": LogFields("log", compacted="snapshot.last_index")},
    points={
        "voted": N_("has voted but not sent its reply"),
        "elected": N_("has won an election but not announced it"),
        "appended": N_("has appended a command but not replicated it"),
        "committed": N_("has committed an entry but not announced it"),
    },
    gauges={
        "leaders": (N_("Leaders"), "", _leaders),
        "term": (N_("Highest term"), "", lambda world: max((server.term for server in _servers(world)), default=None)),
        "lag": (N_("Apply lag of the slowest server (entries)"), "", _lag),
    },
    metrics=_metrics,
    client_measures=CLIENT_MEASURES,
    suspects=list_suspects,
    measures=(Measure("metrics.committed", better=1, grows=True), Measure("metrics.elections", better=-1, grows=True),
              Measure("metrics.contested", better=-1, grows=True), Measure("metrics.leaders", grows=True)),
    joins={"server": Server},
    performs={"exclude": _change("remove"), "include": _change("add")},
    refuses={"restart_wiped": N_("Raft requires stable storage: a server that has lost its disk must rejoin as a new member. Remove it "
                                 "and add another.")},
    check_nodes=False, plain_values=True,
)
def cast(config) -> dict[str, type[Node]]:
    """The servers, the clients, and the administrator."""
    roles = ((Server, config.servers), (Client, config.clients), (Administrator, 1))
    return {f"{role.role}-{number}": role for role, count in roles for number in range(count)}
