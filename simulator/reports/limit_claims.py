"""What the headline of a problem under load adds about its bottleneck, if that is a limit other than the CPU."""

from simulator.engine.findings import LOAD_PROBLEMS
from simulator.engine.words import N_
from simulator.reports.facts import Fact
from simulator.reports.result import Result
from simulator.scenarios.mistake import Phrase

LIMITS = {
    "threads": N_("{name} ran out of threads"),
    "connections": N_("{name} ran out of connections"),
    "max_connections": N_("{name} ran out of connections"),
    "concurrency": N_("{name} reached its concurrency limit"),
    "scaling": N_("{name} could not start execution environments fast enough"),
    "account": N_("the account concurrency limit was reached, mostly by {name}"),
    "deadlock": N_("the thread pool of {name} deadlocked"),
}
"""By the resource of a bottleneck."""
WITH_THROTTLED = N_("the account concurrency limit was reached, mostly by {name}, and {other} was throttled")


def name_limit(result: Result, worst: Fact) -> Phrase | None:
    """The limit, if its component was the bottleneck during the problem `worst`."""
    found = result.summary.get("bottleneck_details")
    period = result.timeline.get("saturated", {}).get(found["component"]) if found and result.timeline else None
    from_ns, until_ns = worst.window or (0, result.end_ns)
    is_then = period and period[0] <= until_ns and from_ns <= period[1]
    return describe_limit(result) if is_then and worst.subject in LOAD_PROBLEMS else None


def describe_limit(result: Result) -> Phrase | None:
    """A clause about the run's bottleneck; None unless it is saturated and one of LIMITS."""
    found = result.summary.get("bottleneck_details")
    if not (found and found["saturated"] and found["resource"] in LIMITS):
        return None
    name = found["component"]
    refusing = [origin["component"] for origin in result.summary.get("failure_origins", ()) if origin["reason"] == "refusals"]
    throttled = [other for other in refusing if other != name and result.metric(f"{other}_refused")]
    if found["resource"] == "account" and throttled:
        return Phrase(WITH_THROTTLED, name=name, other=throttled[0])
    return Phrase(LIMITS[found["resource"]], name=name)
