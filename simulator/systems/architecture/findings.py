"""What the report of a run says about an architecture: successful attacks, a default timeout, and unknown or nearly used limits."""

from collections.abc import Iterator

from simulator.engine.clock import MS
from simulator.engine.findings import Count, Duration, Findings, FinishedRun, Observation, Origin, Share, Text
from simulator.engine.words import N_
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.mechanisms import observe_mechanisms
from simulator.systems.architecture.options.links import Link
from simulator.systems.architecture.options.unconfirmed import list_unconfirmed
from simulator.systems.architecture.options.unknown_limits import GROUPS, UNRECORDED, has_unrecorded_limits, unknown_limits
from simulator.systems.architecture.results.result_types import read_summary

NEARLY_FULL, MARGIN = 0.8, 0.05
"""Above this utilisation, an error of MARGIN in the service times changes a result noticeably."""
LIMIT_OPTIONS = {"threads": "threads", "connection_pool": "pool_size", "cores": "cores"}
"""By the resource of a bottleneck."""
UTILISED = (*LIMIT_OPTIONS, "concurrency", "deliveries")
"""The resources whose utilisation is proportional to the service times."""
COUNTS = (
    Count("forged", "failure", (N_("{count} spoofed response accepted"), N_("{count} spoofed responses accepted"))),
    Count("changed", "failure", (N_("{count} tampered message accepted"), N_("{count} tampered messages accepted"))),
    Count("lying", "failure", (N_("{count} forged value read"), N_("{count} forged values read"))),
    Count("stolen", "failure", (N_("{count} request served with a stolen token"), N_("{count} requests served with stolen tokens"))),
    Count("twice", "failure", (N_("{count} duplicate side effect"), N_("{count} duplicate side effects"))),
)


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The mechanisms that were at work, then a default timeout."""
    yield from observe_mechanisms(run)
    yield from observe_default_timeout(run)


def observe_default_timeout(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Calls time out on a link that the scenario does not list, so its user cannot see the timeout."""
    summary = read_summary(run.raw)
    details = summary.get("bottleneck_details")
    name = (summary.get("bottleneck_sentence_values") or {}).get("failing")
    if not (name and details and details["resource"] in ("slow", "network")):
        return
    if any(link.target == name for link in run.options.links):
        return
    timeout_ms = Link.model_fields["timeout_ms"].default
    claim = Text(N_("calls to {name} have the default link timeout of {time}"), name=name, time=Duration(timeout_ms * MS))
    detail = Text(N_("To change it, add a link with its own timeout_ms."))
    yield Observation("default_timeout", "note", claim, [detail], evidence={"component": name, "timeout_ms": timeout_ms})


def find_conditions(run: FinishedRun[Config]) -> Iterator[Text]:
    """Calls that an import made up, and limits that an earlier release did not look for."""
    if list_unconfirmed(run.options.parts):
        yield Text(N_("calls that the import guessed"))
    if _has_unrecorded_limits(run):
        yield Text(N_("unknown limits assumed to be high enough"))


def find_warnings(run: FinishedRun[Config]) -> Iterator[Text]:
    """Those limits, and little headroom."""
    if _has_unrecorded_limits(run):
        yield Text(UNRECORDED)
    yield from _warn_of_utilisation(run)


def has_unknown_limits(config: Config, origin: Origin) -> bool:
    """With lower bounds or without."""
    return bool(unknown_limits(config)) or has_unrecorded_limits(config, origin.is_calibrated, origin.has_examined_limits)


def _has_unrecorded_limits(run: FinishedRun[Config]) -> bool:
    return has_unrecorded_limits(run.options, run.origin.is_calibrated, run.origin.has_examined_limits)


def _warn_of_utilisation(run: FinishedRun[Config]) -> Iterator[Text]:
    """For a run that sustains an open-loop load. In a closed loop, slower responses reduce the load."""
    details = read_summary(run.raw).get("bottleneck_details")
    if not (details and details["resource"] in UTILISED and run.raw["stable"] and run.raw["served"]):
        return
    share, component = details["utilisation"], str(details["component"])
    if share <= NEARLY_FULL or any(clients.arrivals.law == "closed" for clients in run.options.clients):
        return
    template = (
        N_("At {share} utilisation of {name}, latency is sensitive to small errors: 5 % more service time means {more}, 5 % less {less}.")
        if share * (1 + MARGIN) < 1
        else N_("At {share} utilisation of {name}, 5 % more service time would exceed its capacity.")
    )
    now, more, less = (Share(share * factor, 0) for factor in (1, 1 + MARGIN, 1 - MARGIN))
    option = LIMIT_OPTIONS.get(details["resource"])
    yield Text(template, name=Text(GROUPS[option], names=component) if option else component, share=now, more=more, less=less)


FINDINGS = Findings(
    counts=COUNTS, observe=observe, conditions=find_conditions, warnings=find_warnings, has_unknown_limits=has_unknown_limits
)
