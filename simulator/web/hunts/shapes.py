"""The shapes of Hunts and of explanations: what protocols have beside what all systems have."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.web.api import shapes
from simulator.web.api.schema import REPORT
from simulator.web.histories.shapes import MODELS


class NewHunt(shapes.FromScenario):
    """Exactly one of `scenario` (a key) and `document`. `config` overrides its options, for example `{"faulty": ...}`."""

    config = shapes.Document(required=False, help_text=N_("Overrides for the scenario's Config, such as the planted bug or the nemesis."))
    seeds = s.IntegerField(min_value=1, max_value=2**31 - 1, default=1000)
    first_seed = s.IntegerField(min_value=0, max_value=2**53 - 1, default=1)
    model = s.ChoiceField(choices=("", *MODELS), default="", help_text=N_(
        "Check the client history against this consistency model instead of checking the system's invariants."))


class SaidAction(shapes.JournalAction):
    """An action with its description."""

    said = s.CharField()


class FindingShape(s.Serializer):
    """The first invariant violation of a seed."""

    seed = s.IntegerField()
    property = s.CharField()
    at_ns = s.IntegerField()
    sentence = s.CharField()


class WorstShape(FindingShape):
    """The earliest violation in simulated time. Ties go to the lowest seed."""

    actions = SaidAction(many=True, allow_null=True, help_text=N_("All actions applied up to that time; null until the seed has been "
                                                                  "examined."))


class ShrunkShape(s.Serializer):
    """The minimised actions that still reproduce the violation with the nemesis off."""

    actions = SaidAction(many=True)
    tried = s.IntegerField()
    minimal = s.BooleanField(help_text=N_("Whether this list of actions is known to be minimal."))
    at_ns = s.IntegerField()
    sentence = s.CharField()


class HuntShape(shapes.StudyFields, shapes.SimulationFields):
    """A search over seeds for an invariant violation."""

    phase = s.ChoiceField(choices=("searching", "shrinking"), allow_null=True)
    scenario = s.CharField(allow_null=True)
    model = s.CharField(allow_blank=True, help_text=N_("The consistency model that histories are checked against; empty if the system's "
                                                       "invariants are checked."))
    wanted = s.CharField(help_text=N_("A description of what is being checked."))
    faulty = s.CharField(help_text=N_("The planted bug that was enabled, or none."))
    first_seed = s.IntegerField()
    seeds = s.IntegerField()
    violations = s.IntegerField(help_text=N_("Seeds that violated an invariant."))
    unchecked = s.IntegerField(help_text=N_("Seeds that could not be checked: the history is empty or undecided, or no invariant applies."))
    rate = s.FloatField(allow_null=True, help_text=N_("The fraction of searched seeds that violate an invariant; null until the first "
                                                      "seed has finished."))
    interval = s.ListField(child=s.FloatField(), min_length=2, max_length=2, help_text=N_(
        "The 95 % Wilson confidence interval for the violation rate."))
    properties = s.DictField(child=s.IntegerField(), help_text=N_("For each invariant, the number of seeds that violate it."))
    reached = s.DictField(child=s.IntegerField(), help_text=N_("Number of seeds that reached each coverage check (`sometimes` property)."))
    first = s.DictField(child=FindingShape(), help_text=N_("The earliest violation of each invariant."))
    earliest = FindingShape(many=True)
    worst = WorstShape(allow_null=True)
    worst_run = s.CharField(allow_null=True, help_text=N_("URL of the run with the failing seed, opened at the time of the violation."))
    shrunk = ShrunkShape(allow_null=True)
    run = s.CharField(allow_null=True, help_text=N_("URL of the run with the minimal fault schedule, opened at the time of the violation."))
    report = REPORT(allow_null=True)
    raw = shapes.Free(required=False, help_text=N_("With `?raw=true`: the stored results."))


class Reason(s.Serializer):
    """One event of an explanation."""

    event = s.IntegerField()
    at_ns = s.IntegerField()
    node = s.CharField(allow_blank=True)
    src = s.CharField(allow_null=True)
    what = s.CharField(help_text=N_("deliver, timer, start, action, write, breach or rule."))
    sentence = s.CharField()


class WhyShape(s.Serializer):
    """The causes of an event: its Lamport and vector timestamps, and a minimal slice of its causal past, oldest first."""

    event = s.IntegerField()
    at_ns = s.IntegerField()
    node = s.CharField(allow_blank=True)
    lamport = s.IntegerField()
    vector = s.DictField(child=s.IntegerField())
    slice = Reason(many=True)
    broken_rule = Reason(allow_null=True, help_text=N_("For an invariant violation: the step at which the planted bug caused a protocol "
                                                       "rule to be broken."))
    engine_version = s.CharField(help_text=N_("The current engine version, which produces the explanation. A run computed by an older "
                                              "version can be explained only if both versions give the same result."))
