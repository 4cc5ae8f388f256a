"""Multi-Paxos: a log of commands that all servers execute in the same order, and a leader that fills it.

L. Lamport, "Paxos made simple", 2001, section 3: one instance of Paxos for each slot of the log, and phase 1
once for all of them. R. van Renesse, D. Altinbuken, "Paxos made moderately complex", ACM Computing Surveys
47(3), 2015: replicas that answer a repeated command without executing it again (section 2), and that may
forget what was decided long ago (section 4.2). Elections by timeouts as in Ongaro and Ousterhout, 2014.

Left out: roles on machines of their own, a window of slots and reconfiguration, leases.
"""

from simulator.engine.action import ActionSpec, Param
from simulator.engine.measure import Measure
from simulator.engine.protocol import actors
from simulator.engine.system import LogFields
from simulator.engine.words import N_
from simulator.parts import costs
from simulator.parts.run_totals import run_totals
from simulator.systems.multi_paxos.client import Client
from simulator.systems.multi_paxos.config import TWINS, Config
from simulator.systems.multi_paxos.findings import FINDINGS
from simulator.systems.multi_paxos.messages import (
    Accept, Accepted, Ask, Decided, Heartbeat, Preempted, Prepare, Promise, Redirect, Request, Response, State)
from simulator.systems.multi_paxos.properties import PROPERTIES
from simulator.systems.multi_paxos.server import Server
from simulator.systems.multi_paxos.story import STORY

REQUEST = ActionSpec(
    "request", N_("Send a request"), "client", states=("up",), otherwise=N_("{target} is {state} and cannot send requests."),
    params=(Param("f", N_("Operation type"), "write", choices=("write", "read")), Param("key", N_("Key"), "a", pattern="[a-z]")),
    done=N_("{target} requests: {f} {key}"))


def metrics(world) -> list[tuple]:
    """What the summary tells beside the usual."""
    totals = run_totals(world)
    commits = totals["commits"]
    return [
        ("commit_ms", N_("Mean decision latency at the leader"), totals["commit_ns"] / commits / 1e6 if commits else None, "ms"),
        ("slots", N_("Slots decided"), totals["applied"], ""),
        ("executed", N_("Commands executed"), totals["executed"], ""),
        ("repeats", N_("Client retries"), totals["retries"], ""),
    ]


def _behind(world) -> int | None:
    applied = [server.applied for server in world.of("server") if server.state != "removed"]
    return max(applied) - min(applied) if applied else None


def _leaders(world) -> int:
    return sum(server.phase == "leading" and server.state in ("up", "paused") for server in world.of("server"))


def estimate(config: Config, duration_ns: int, _inputs: dict) -> float:
    """Events of heartbeats and of the clients' operations, at least."""
    beats = costs.heartbeat_events(config, duration_ns, config.servers, config.heartbeat_ms, config.election_maximum_ms)
    return beats + costs.client_events(config, duration_ns, config.clients, config.think_ms, config.client_timeout_ms)


@actors(
    title=N_("Multi-Paxos"),
    summary=N_("A leader orders client commands in a replicated log, and every server executes them in that order."),
    config=Config,
    estimate=estimate,
    parse_estimate=costs.unknown,
    actions=(REQUEST,),
    roles={"server": N_("Server"), "client": N_("Client")},
    sources=(
        "L. Lamport, Paxos made simple, 2001, section 3",
        "R. van Renesse, D. Altinbuken, Paxos made moderately complex, ACM Computing Surveys 47(3), 2015",
        "D. Ongaro, J. Ousterhout, In search of an understandable consensus algorithm, USENIX ATC 2014 (timeouts)",
    ),
    modelled=(
        N_("Phase 1 runs once for all slots, phase 2 once per slot; promises and votes are persisted before they are sent."),
        N_("Timeout-based elections, competing candidates, and leaders isolated by a network partition."),
        N_("Gaps in the log, which a new leader fills with no-ops."),
        N_("Client retries, and deduplication so that replicas execute each command once."),
        N_("Lagging replicas, which catch up by fetching slots or installing a snapshot."),
        N_("Registers that clients read and write; reads go through the log."),
    ),
    left_out=(
        N_("Separate nodes for acceptors, replicas and leaders: here each server has all three roles."),
        N_("Leases and other read optimisations."),
        N_("Reconfiguration: adding or replacing servers."),
        N_("Command batching and a limit on the number of slots in flight."),
    ),
    messages=(Request, Response, Redirect, Prepare, Promise, Accept, Accepted, Preempted, Decided, Heartbeat, Ask, State),
    story=STORY,
    timers=("think", "answer", "election", "heartbeat"),
    properties=PROPERTIES,
    twins=TWINS,
    hue=("ballot", "promised"),
    status=("phase",),
    committed=(),
    cards={"server": ("promised", "applied", "log"), "client": ("pending", "server", "repeats")},
    logs={"server": LogFields("log", compacted="floor", accepted="accepted")},
    points={
        "elected": N_("has a quorum of promises but has not proposed yet"),
        "chosen": N_("knows that a command is chosen but has not announced it"),
    },
    findings=FINDINGS,
    gauges={
        "behind": (N_("Applied slots, fastest minus slowest server"), "", _behind),
        "leaders": (N_("Servers acting as leader"), "", _leaders),
    },
    metrics=metrics,
    measures=(Measure("metrics.slots", better=1, grows=True), Measure("metrics.executed", better=1, grows=True),
              Measure("metrics.repeats", better=-1, grows=True)),
    check_nodes=False, plain_values=True,
)
def cast(config: Config) -> dict:
    """The nodes, in order."""
    servers = {f"server-{n}": Server for n in range(config.servers)}
    return servers | {f"client-{n}": Client for n in range(config.clients)}
