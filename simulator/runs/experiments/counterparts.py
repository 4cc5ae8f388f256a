"""Pairs a stress test with the search for a fix under the same conditions. They are two tabs of one page."""

from simulator.runs.access import Who, mine
from simulator.runs.experiments import fix, stress
from simulator.runs.experiments.staged import Json, hash_conditions
from simulator.runs.models import Experiment
from simulator.runs.privacy.redaction import redacted_document
from simulator.scenarios.document import parse


def get_request(row: Experiment) -> Json:
    """The StressRequest or FixRequest, as given."""
    return (fix if row.plan["kind"] == fix.KIND else stress).get_plan(row)["request"]


def find_counterpart(row: Experiment, who: Who) -> Experiment | None:
    """The latest of the viewer's own. Sharing one of the two does not share the other."""
    kind = stress.KIND if row.plan["kind"] == fix.KIND else fix.KIND
    conditions = hash_conditions(parse(redacted_document(row, who)), get_request(row))
    rows = mine(who, Experiment.objects.filter(plan__kind=kind, plan__conditions=conditions))
    found: Experiment | None = rows.only("pk").order_by("-created").first()
    return found
