"""Registers the system `maelstrom`, which only replays recordings. It is not listed with the built-in systems."""

from collections.abc import Mapping
from typing import cast

from simulator.engine.clock import MAX_NS, S
from simulator.engine.measure import Measure
from simulator.engine.properties import Breach, Property
from simulator.engine.simulation import Plan, plan
from simulator.engine.system import define_system, enlist_unlisted
from simulator.engine.totals import MEASURES
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.maelstrom import endpoints, results
from simulator.maelstrom.config import CLIENT, MAELSTROM, SERVER, SERVICE, WORKLOADS, Config
from simulator.maelstrom.entries import RecordingError
from simulator.maelstrom.faults import ACTIONS, PERFORMS
from simulator.maelstrom.outputs import Programs
from simulator.maelstrom.recording import ProgramRecording
from simulator.maelstrom.result_types import Output
from simulator.maelstrom.simulation import RESULTS, VERDICT, MaelstromRun
from simulator.maelstrom.workloads import INVARIANTS

KEY = "maelstrom"
EVENTS_PER_OPERATION = 3
"""Its arrival, the request and the reply. What the program sends is not known beforehand."""
MODELLED = (
    N_("Each node is a process that exchanges JSON messages on standard input and output, as in Maelstrom."),
    N_("Clients, services, latency and faults are simulated. Clients have no latency, and faults do not affect them or the services."),
    N_(
        "A run is a recording of what the processes wrote. In real time, the cause of a message is its request if it is a reply, "
        "and otherwise assumed to be the node's latest input."
    ),
)
LEFT_OUT = (
    N_("Disks: a restarted process receives init again, and keeps only what it has stored in a service or a file."),
    N_("A node's state is shown only if it reports it. Large values are shortened, and a flood of log lines is thinned out."),
)
NO_PROGRAM = N_("A scenario cannot start a program. Run yours with distviz maelstrom test, and open or import the run that it saves.")


def start_run(config: Config, seed: int, programs: Programs, check: bool) -> MaelstromRun:
    """A test without a trace, which its caller advances until it ends. check: see MaelstromRun."""
    return MaelstromRun(SYSTEM, config, seed, plan(MAX_NS), {}, False, programs, check)


def _build(
    options: Config, seed: int, cut: Plan, inputs: Mapping[str, object], header: Mapping[str, object], keep: bool = True
) -> MaelstromRun:
    recording = inputs.get(options.recording or "")
    if not isinstance(recording, ProgramRecording):
        raise RecordingError(NO_PROGRAM)
    programs = recording.replay(options, seed, cut.duration_ns, header["actions"])
    return MaelstromRun(SYSTEM, options, seed, cut, header, keep, programs)


def _estimate(config: Config, duration_ns: int, _inputs: Mapping[str, object]) -> float:
    return 0.0 if config.recording else EVENTS_PER_OPERATION * config.rate_per_s * min(config.time_limit_s, duration_ns / S)


def _properties() -> tuple[Property, ...]:
    def invariant(key: str, group: str, sentence: str, when: tuple[str, tuple[str, ...]] | None = None) -> Property:
        return Property(key, sentence, (VERDICT,), lambda world: cast(Breach | None, world.ghost.get(group)), True, when)

    of_workloads = [invariant(name.replace("-", "_"), results.WORKLOAD, INVARIANTS[name], ("workload", (name,))) for name in WORKLOADS]
    return (
        invariant("protocol", results.PROTOCOL, N_("The program follows the protocol and does not crash.")),
        *of_workloads,
        invariant("progress", results.PROGRESS, N_("Each kind of operation succeeds at least once.")),
        invariant("availability", results.AVAILABILITY, N_("Availability meets its target, if one is set.")),
        invariant("targets", results.TARGETS, N_("Messages per operation and stable latencies meet their targets, if any are set.")),
    )


def _output(world: World[Config]) -> Output | None:
    found = world.ghost.get(RESULTS)
    return found.document() if isinstance(found, results.Results) else None


def _metrics(world: World[Config]) -> list[tuple[str, str, float | None, str]]:
    output = _output(world)

    def figure(*path: str) -> float | None:
        value: object = output
        for name in path:
            value = value.get(name) if isinstance(value, dict) else None
        return value if isinstance(value, (int, float)) else None

    rows = [
        ("msgs_per_op", N_("Messages per operation"), figure("net", "servers", "msgs_per_op"), ""),
        ("availability", N_("Availability"), figure("operations", "ok_fraction"), "share"),
    ]
    if world.options.workload in ("broadcast", "g-set"):
        rows += [
            ("stable_median_ms", N_("Median stable latency"), figure("stable_latency_ms", "0.5"), "ms"),
            ("stable_max_ms", N_("Maximum stable latency"), figure("stable_latency_ms", "1"), "ms"),
        ]
    if not world.options.deterministic:
        rows.append(("host_lag_p99_ms", N_("Host lag, p99"), figure("host_lag_ms", "p99"), "ms"))
    return rows


SYSTEM = define_system(
    key=KEY,
    title=N_("Your own program"),
    summary=N_("Your own program under one of Maelstrom's workloads."),
    config=Config,
    actions=ACTIONS,
    build=_build,
    estimate=_estimate,
    roles={SERVER: N_("Nodes"), CLIENT: N_("Clients"), SERVICE: N_("Services")},
    sources=(f"{MAELSTROM}: the protocol, workloads and services (Kingsbury, jepsen.io)",),
    modelled=MODELLED,
    left_out=LEFT_OUT,
    kernel="actors",
    cast=endpoints.cast,
    timers=endpoints.TIMERS,
    properties=_properties(),
    performs=PERFORMS,
    metrics=_metrics,
    measures=(*MEASURES, *(Measure(f"metrics.{name}", better=-1) for name in ("msgs_per_op", "stable_median_ms", "stable_max_ms"))),
    output=_output,
    check_nodes=False,
    named_nodes=True,
    replays_program=True,
)
enlist_unlisted(SYSTEM)
