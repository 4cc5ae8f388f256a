"""The requests and responses of /api/stress-tests/."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.answers.stress.pool import PRODUCT_NAMES
from simulator.reports.stress.model import StressResult
from simulator.runs import Mistake
from simulator.web.api import shapes
from simulator.web.api.schema import REPORT
from simulator.web.api.typed_shapes import shape_of
from simulator.web.experiments.question_serializers import TaskExperiment

SOURCES = ("scenario", "document", "run", "comparison", "recording", "stress_test", "fix", "pool")


class StressSource(s.Serializer):
    """The scenario to test."""

    scenario = s.SlugField(max_length=100, required=False, help_text=N_("The key of a stored scenario."))
    document = shapes.Document(required=False, help_text=shapes.SCENARIO_DOCUMENT)
    run = s.UUIDField(required=False, help_text=N_("The id of a run. Its actions become the test of your own faults."))
    comparison = s.UUIDField(required=False, help_text=N_("The id of a comparison. Its first lane is your setup."))
    recording = s.SlugField(max_length=100, required=False, help_text=N_("The key of a recording to replay."))
    stress_test = s.UUIDField(required=False, help_text=N_("The id of a stress test, whose scenario is tested again."))
    fix = s.UUIDField(required=False, help_text=N_("The id of a search for a fix, whose scenario is tested without the fix."))
    pool = shapes.Free(required=False)

    def validate(self, attrs: dict[str, object]) -> dict[str, object]:
        """There is exactly one source."""
        if len(attrs) != 1:
            raise Mistake("scenario", N_("Give exactly one of scenario, document, run, comparison, recording, stress_test, fix and pool."))
        return attrs


class StressPool(s.Serializer):
    """Equal servers with Poisson arrivals and exponential service times. `workers`: the concurrent requests of each."""

    servers = s.IntegerField(min_value=2, max_value=1000)
    rate_per_s = s.FloatField()
    service_ms = s.FloatField()
    workers = s.IntegerField(default=1)
    proxy = s.ChoiceField(choices=list(PRODUCT_NAMES), required=False, allow_null=True)


class SharedChoices(StressSource):
    """What a stress test and a search for a fix both take."""

    # Only for the OpenAPI document: Pool and StressRequest validate these, as they do in every interface.
    pool = StressPool(required=False)
    tests = s.ListField(
        child=s.JSONField(), required=False, help_text=N_("The columns: keys of the suite, or objects with key, params, title and actions.")
    )
    objective = shapes.Free(required=False, allow_null=True, help_text=N_("An SLO that replaces the scenario's."))
    load = s.FloatField(default=1, help_text=N_("A factor for the scenario's load."))
    fault_s = s.FloatField(required=False, allow_null=True, help_text=N_("The duration of each fault."))
    seeds = s.IntegerField(required=False, allow_null=True)
    first_seed = s.IntegerField(default=1)


class NewStressTest(SharedChoices):
    """Give exactly one of `scenario`, `document`, `run`, `comparison`, `recording`, `stress_test`, `fix` and `pool`."""

    strategies = s.ListField(child=s.CharField(), required=False, help_text=N_("Strategies to show besides the usual ones."))
    all_strategies = s.BooleanField(default=False)
    proxy = s.ChoiceField(
        choices=list(PRODUCT_NAMES), required=False, allow_null=True, help_text=N_("Recommend only the strategies of this proxy.")
    )


class StressTable(shape_of(StressResult, "Stress")):  # type: ignore[misc]
    """The table of a stress test, also while it is incomplete. `report` and `passed` are null until all cells are done."""

    format = s.CharField()
    report = REPORT(allow_null=True)


class StressTestShape(TaskExperiment):
    """A stress test. It is an experiment with the same id. `colours` has a CSS variable for each row of a strategy."""

    stress = StressTable()
    document = shapes.Free()
    colours = s.DictField(child=s.CharField())
    counterpart = s.CharField(allow_null=True, help_text=N_("The page of your search for a fix with the same conditions."))


class StressPosition(s.Serializer):
    """The keys of a cell's row and test."""

    row = s.CharField(max_length=300, trim_whitespace=False)
    test = s.CharField(max_length=100)


class StageAtMoment(s.Serializer):
    """The page of a new run or comparison."""

    url = s.CharField()
