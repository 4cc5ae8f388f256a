"""The registry of systems: a system's module registers it, and there is nothing else to edit."""

from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field
from importlib import import_module
from typing import Any, NamedTuple

from simulator.engine.action import ActionSpec
from simulator.engine.client_measure import ClientMeasure
from simulator.engine.cost import NODES_AT_MOST
from simulator.engine.findings import Findings
from simulator.engine.measure import Measure
from simulator.engine.custom.hot_reload import target_registry
from simulator.engine.preset import Preset
from simulator.engine.suspect import Suspect

_systems: dict[str, "System"] = {}
_modules: dict[str, str] = {}
"""The module of each built-in system by its key. It is imported when that system is first asked for."""
_unlisted: dict[str, "System"] = {}
UNLISTED_MODULES = {"maelstrom": "simulator.maelstrom.system"}
"""Systems that are found by their key but not offered, because they have no scenarios of their own."""
ALIASES = dict(studied="experiment_metrics", usual="default_axes", wrong="error_metrics", losing="lose_servers", planted_bugs="twins")
"""Documented keywords whose fields have another name."""


class LogFields(NamedTuple):
    """The fields in which a node keeps a log whose entries have the same index at every node.

    entries:   holds the log: a list of records with an `index`, or records by the number of their slot.
    compacted: says up to which index entries are dropped, or replaced by a snapshot; a dotted path leads into a record. "": none ever are.
    accepted:  holds entries that are not decided yet, by their slot. "": there is none.
    """

    entries: str
    compacted: str = ""
    accepted: str = ""


class Admission(NamedTuple):
    """What a run will need, for the limits on its size.

    estimate: estimate(config, duration_ns, inputs) -> requests or events to expect, for budgets. 0: only running it shows that.
    parse_estimate: the estimate of an earlier release, where `estimate` has grown since. Stored documents are parsed again, so `parse`
              refuses only what both find too large. None: the same as `estimate`.
    costs:    costs(config, duration_ns, inputs) -> Costs (engine/cost.py): memory and time that a run needs at least.
    overload: overload(config, duration_ns, inputs) -> the offered load over the capacity, at least. 0: unknown.
    node_count: node_count(config) -> about how many nodes there are, where that may be too many to list; None: there are few.
    """

    estimate: Callable = lambda _config, _duration_ns, _inputs: 0.0
    parse_estimate: Callable | None = None
    costs: Callable | None = None
    node_count: Callable | None = None
    overload: Callable = lambda _config, _duration_ns, _inputs: 0.0

    def too_many_nodes(self, config) -> bool:
        """Whether `config` has more nodes than can be simulated."""
        return self.node_count is not None and self.node_count(config) > NODES_AT_MOST


class Experiments(NamedTuple):
    """How a system is run over many seeds and option values.

    replicate: replicate(config, seed, order) -> Replication (engine/replication.py), for Experiments of latencies under load.
    lose_servers: lose_servers(config, path, count) -> Actions as documents that take `count` of the servers counted at `path` from the very
              beginning; None where `path` is no number of servers.
    settles:  settles(config) -> whether the system comes to a steady state if nothing is done to it.
    loads:    dotted paths of the Config's options that say how much load there is, the more the larger; * stands for any place of a list.
    service_time_ms: service_time_ms(config, inputs) -> the mean time of a request in the idle system, for systems under load.
    experiment_metrics: keys of those metrics that an Experiment estimates over many seeds, the most telling first; (): it has no such Experiments.
    default_axes: an option with many choices -> the names of those that are tried first, where to try all takes long. With
              `experiment_metrics`: an option's path -> the values that the form of an Experiment begins with.
    """

    replicate: Callable | None = None
    lose_servers: Callable | None = None
    settles: Callable = lambda _config: True
    loads: tuple[str, ...] = ()
    service_time_ms: Callable | None = None
    experiment_metrics: tuple[str, ...] = ()
    default_axes: Mapping[str, tuple[Any, ...]] = {}

    def is_load(self, path: str) -> bool:
        """Whether the option at `path` says how much load there is."""
        steps = path.split(".")
        return any(len(wanted) == len(steps) and all(one in ("*", step) for one, step in zip(wanted, steps, strict=True))
                   for wanted in (load.split(".") for load in self.loads))


class Reporting(NamedTuple):
    """What a run measures, and how runs are checked and compared.

    measures: what of the summary tells two runs apart, the most telling first (engine/measure.py).
    client_measures: the few that decide which setup is better, the most telling first (engine/client_measure.py); (): those of any protocol.
    is_baseline: is_baseline(config) -> whether the setup is an ideal that nobody can deploy. It is shown as a bound, and never wins.
    findings: what the report of a run says about this system in particular (engine/findings.py).
    suspects: suspects(config) -> the mechanisms that may cause a problem, each with the change to try (engine/suspect.py).
    gauges:     name -> (title, unit, function of the cluster): read after every change, so without side effects; None: unknown.
    metrics:    metrics(cluster) -> [(key, title, value, unit)]: what the summary tells beside the usual.
    output:     output(cluster) -> what the run has computed, as JSON of a bounded size: `output` of the summary.
    error_metrics: keys of those metrics that count what clients were answered wrongly; they lead where runs are compared.
    timed:      the operations whose latency counts, where clients do others that take as long as they want; (): all.
    unjudged:   why the judges of consistency have nothing to say of its clients' operations, a sentence; "": they have.
    quorums:    quorums(config) -> parts.legs.Quorums by which keys are written and read where that alone decides how stale reads
                are; None elsewhere.
    """

    measures: tuple[Measure, ...] = ()
    client_measures: tuple[ClientMeasure, ...] = ()
    is_baseline: Callable | None = None
    findings: Findings = Findings()
    suspects: Callable[..., Iterable[Suspect]] = lambda _config: ()
    gauges: Mapping[str, tuple] = {}
    metrics: Callable | None = None
    output: Callable | None = None
    error_metrics: tuple[str, ...] = ()
    timed: tuple[str, ...] = ()
    unjudged: str = ""
    quorums: Callable | None = None


class Actors(NamedTuple):
    """The nodes of a system whose kernel is "actors" rather than "traffic": their rules, and how Actions apply to them.

    cast:       cast(config) -> {node's id: its Node class}, in order.
    messages:   the classes of its messages; timers: the names of its timers.
    properties: what must always and must sometimes be so (engine/properties.py).
    twins:      what Config.faulty can be beside "none": its key and a sentence that says which rule is missing.
    check_nodes: whether the fields of a node are checked after every event (engine/custom/checked_cluster.py). Built-in systems turn it
                off for speed and leave that to their tests; their nodes cannot have a field called `state`.
    plain_values: whether no field or note ever holds an Enum, NaN or infinity, and no handler deletes a field. The trace is then
                recorded and hashed faster (engine/tracing/fast_json.py).
    named_nodes: whether the ids of its nodes are free names instead of <role>-<n>. It cannot have `joins` then.
    points:     named points at which an Action can crash a node, with a title each.
    joins:      role -> Node class, or joins(config) -> Node class, for roles that may be joined while it runs; the class says what
                the node is called.
    renamed:    renamed(config) -> what a role was called in earlier versions -> what it is called now: Actions may use either.
    performs:   kind -> function(cluster, **params) -> values, for Actions of its own done to the whole system, or
                function(cluster, node, **params) where the Action has a role, for what others do about a node that may be down.
    refuses:    kinds of faults that make no sense here, each with the reason.
    disturbed:  disturbed(cluster), called before an Action is done: what the system reckons instead of sending is brought up to date.
    role_targets: the kinds of Action whose target may name a role in place of a node, or of an end of a link.
    """

    cast: Callable | None = None
    messages: tuple[type, ...] = ()
    timers: tuple[str, ...] = ()
    properties: tuple = ()
    twins: Mapping[str, str] = {}
    check_nodes: bool = True
    plain_values: bool = False
    named_nodes: bool = False
    points: Mapping[str, str] = {}
    joins: Mapping[str, type | Callable] = {}
    renamed: Callable[[Any], Mapping[str, str]] = lambda _config: {}
    performs: Mapping[str, Callable] = {}
    refuses: Mapping[str, str] = {}
    disturbed: Callable | None = None
    role_targets: tuple[str, ...] = ()


class Display(NamedTuple):
    """How the stage shows the nodes and messages of the actor kernel.

    story:      in which words "Why?" tells of its messages, timers and Actions (engine/tracing/narration.py); {}: which fields changed.
    times:      the fields, of messages, nodes and what they hold, that hold times in ns though no _ns ends their names.
    hue:        the fields, of messages and nodes, that hold a ballot or a term.
    status:     the fields of nodes that say in a word what a node is doing ("leader"); its card shows the first that holds a text.
    committed:  the fields of nodes that say up to which index its log is committed. Both: (): there is none; None: nothing is
                declared, and cards go by usual names (standing, status, phase, mode, state; commit_index, committed, commit).
    cards:      role -> fields of its nodes, the most telling first: cards show the first three of them that a node has, and the
                inspector all others. A role that is not named shows as many of its fields as there is room for.
    logs:       role -> LogFields: the picture shows the logs of its nodes side by side. How far one is committed, `committed` says;
                where that is (), all that a log holds is.
    sample:     how many messages and timers a Segment holds at most, where fewer than usual will do (engine/recording.py); 0: as usual.
    """

    story: Mapping[str, tuple] = {}
    times: tuple[str, ...] = ()
    hue: tuple[str, ...] = ()
    status: tuple[str, ...] | None = None
    committed: tuple[str, ...] | None = None
    cards: Mapping[str, tuple[str, ...]] = {}
    logs: Mapping[str, LogFields] = {}
    sample: int = 0


@dataclass(frozen=True, slots=True)
class System:
    """A kind of distributed system that can be simulated. `define_system` makes one.

    config:   a pydantic model; its JSON Schema drives forms, REST and the fidelity sheet.
    build:    build(config, seed, cut, inputs, header) -> Simulation.
    left_out: what the model leaves out, a sentence each.
    presets:  options of the Config under a name, such as a product's defaults.
    compiled:   whether its nodes are rows of a kernel of its own, and no Node classes.
    ignored_settings: ignored_settings(config) -> (sentence, values) for each setting that has no effect; users see them as warnings.
    replays_program: whether a run replays the recording of a user's program, which fixes its options, seed and actions.
    cache:      what the kernel works out once for all runs.
    """

    key: str
    title: str
    summary: str
    config: Any
    actions: tuple[ActionSpec, ...]
    build: Callable
    roles: Mapping[str, str]
    sources: tuple[str, ...]
    modelled: tuple[str, ...]
    left_out: tuple[str, ...]
    admission: Admission
    experiments: Experiments
    reporting: Reporting
    actors: Actors
    display: Display
    presets: tuple[Preset, ...] = ()
    kernel: str = "traffic"
    compiled: bool = False
    ignored_settings: Callable = lambda _config: ()
    replays_program: bool = False
    cache: dict = field(default_factory=dict, init=False, repr=False, compare=False)

    def __repr__(self) -> str:
        return f"System({self.key!r})"

    @property
    def has_experiments(self) -> bool:
        """Whether Experiments can be made of it: of latencies under load, or of its `experiment_metrics`."""
        return self.experiments.replicate is not None or bool(self.experiments.experiment_metrics)


PARTS = {"admission": Admission, "experiments": Experiments, "reporting": Reporting, "actors": Actors, "display": Display}


def define_system(**keywords) -> System:
    """A System from keywords that name its own fields or those of its parts."""
    values = {ALIASES.get(name, name): value for name, value in keywords.items()}
    parts = {name: part(**{key: values.pop(key) for key in part._fields if key in values}) for name, part in PARTS.items()}
    return System(**values, **parts)


def enlist(one: System) -> None:
    """Offer a System."""
    module = _modules.get(one.key)
    if module and f"{one.build.__module__}.".startswith(f"{module}."):
        known = _systems  # also if it is a custom system that imports it
    elif (known := target_registry(_systems)) is _systems:
        find_system(one.key)  # a built-in system keeps its name, whether or not it has been imported
    if one.key in known:
        raise AssertionError(f"two systems are called {one.key}")
    known[one.key] = one


def enlist_unlisted(unlisted: System) -> None:
    """Make a system known to `find_system`, but not to `registered`. A listed system with the same key takes precedence."""
    _unlisted[unlisted.key] = unlisted


def exchange(gone: Container[str], new: Mapping[str, System]) -> None:
    """Offer `new` systems in the place of those that are `gone`, all at once."""
    global _systems
    _systems = {key: one for key, one in _systems.items() if key not in gone} | dict(new)


def registered() -> dict[str, System]:
    """Every System by key. This imports all built-in ones; `find_system` imports only one."""
    for key in _modules:
        find_system(key)
    return dict(sorted(_systems.items()))


def find_system(key: str) -> System | None:
    """The System called `key`, or None if there is none. Imports no other system."""
    if key not in _systems and key in _modules:
        import_module(_modules[key])
    if key not in _systems and key in UNLISTED_MODULES:
        import_module(UNLISTED_MODULES[key])
    return _systems.get(key) or _unlisted.get(key)


def system_named(key: str) -> System:
    """The same as `find_system`, but raises KeyError."""
    if (found := find_system(key)) is None:
        raise KeyError(key)
    return found


def system_keys() -> list[str]:
    """The keys of all systems, sorted, without importing any."""
    return sorted({*_systems, *_modules})


def register_modules(modules: Mapping[str, str]) -> None:
    """Declare the modules that define the built-in systems, by key."""
    _modules.update(modules)
