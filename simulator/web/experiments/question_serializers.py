"""The requests and responses of /api/questions/."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.runs import Mistake
from simulator.web.api import shapes
from simulator.web.api.schema import REPORT
from simulator.web.api.shapes import StudyFields

QUESTIONS = ("slower", "down", "size", "warm", "capacity", "recovery")
MITIGATIONS = ("retry_budget", "load_shedding")
DISTURBANCES = ("slower", "pause", "crash", "zone_fails", "isolate", "partition", "cut", "delay_link", "lose", "rate", "attack", "flush")
TONES = ("good", "warning", "bad")


class NewQuestion(s.Serializer):
    """Give exactly one of `scenario` (a key), `document` and `like` (the id of a question, whose scenario is used)."""

    scenario = s.SlugField(max_length=100, required=False, help_text=shapes.SCENARIO_KEY)
    document = shapes.Document(required=False, help_text=shapes.SCENARIO_DOCUMENT)
    like = s.UUIDField(required=False)
    question = s.ChoiceField(choices=QUESTIONS)
    component = s.CharField(
        max_length=100,
        required=False,
        allow_null=True,
        allow_blank=True,
        trim_whitespace=False,
        help_text=N_("The component in question. For a recovery map, the one to disturb, if not the scenario's last fault."),
    )
    mitigation = s.ChoiceField(choices=MITIGATIONS, required=False, allow_null=True)

    def validate(self, attrs: dict[str, object]) -> dict[str, object]:
        """The scenario has exactly one source."""
        if sum(name in attrs for name in ("scenario", "document", "like")) != 1:
            raise Mistake("scenario", N_("Give exactly one of scenario, document and like."))
        return attrs


class MapPosition(s.Serializer):
    """A cell of a recovery map."""

    load = s.FloatField()
    length_s = s.FloatField()


class QuestionRun(s.Serializer):
    """Either the index of a case of the answer, or a cell of a recovery map."""

    case = s.IntegerField(min_value=0, required=False)
    load = s.FloatField(required=False)
    length_s = s.FloatField(required=False)
    mitigated = s.BooleanField(default=False)

    def validate(self, attrs: dict[str, object]) -> dict[str, object]:
        """Only one of the two is given."""
        if attrs.keys() - {"mitigated"} not in ({"case"}, {"load", "length_s"}):
            raise Mistake("case", N_("Give either case, or load and length_s."))
        return attrs


class QuestionCase(s.Serializer):
    """One run that an answer compares."""

    title = s.CharField()
    stable = s.BooleanField()
    meets_slo = s.BooleanField()
    p99_ms = s.FloatField(allow_null=True)
    errors = s.FloatField()
    cost_per_h = s.FloatField()


class QuestionAnswer(s.Serializer):
    """`result.value` is the number in the answer. `change.config` is the diagram with the recommendation applied."""

    sentence = s.CharField()
    tone = s.ChoiceField(choices=TONES)
    result = shapes.Free()
    cases = QuestionCase(many=True)
    notes = s.ListField(child=s.CharField())
    guesses = s.CharField(allow_null=True)
    assumptions = s.ListField(child=s.CharField())
    change = shapes.Free(allow_null=True)
    certain = s.BooleanField()


class QuestionRange(s.Serializer):
    """The result of the diagram itself, and the worst and the best of it and of the variants of its guesses and unknown limits."""

    as_drawn = shapes.Free()
    pessimistic = shapes.Free()
    optimistic = shapes.Free()


class RecoveryMap(s.Serializer):
    """`drawn.rows` and `mitigated.rows` have a list of cells for each of `loads`, or null until it has been computed."""

    component = s.CharField(allow_blank=True)
    components = s.ListField(child=s.CharField())
    disturbance = s.ChoiceField(choices=DISTURBANCES)
    fault = s.CharField(allow_null=True)
    slowdown = s.FloatField()
    mitigation = s.ChoiceField(choices=MITIGATIONS)
    mitigations = s.ListField(child=s.CharField())
    load = s.FloatField()
    unit = s.ChoiceField(choices=("requests", "users"))
    capacity = s.FloatField(allow_null=True)
    loads = s.ListField(child=s.FloatField())
    lengths_s = s.ListField(child=s.FloatField())
    typical_length_s = s.FloatField()
    time_unit_s = s.FloatField()
    horizon_s = s.FloatField()
    seeds = s.IntegerField()
    drawn = shapes.Free()
    mitigated = shapes.Free()
    verdict = shapes.Free(allow_null=True)
    guesses = s.CharField(allow_null=True)
    definitions = s.ListField(child=shapes.Free())


class TaskExperiment(StudyFields):
    """What questions, repeats, stress tests and searches for a fix have in common."""

    heading = s.CharField()
    total = s.IntegerField()
    compiled = s.FloatField(allow_null=True)
    seconds = s.FloatField(allow_null=True)
    report = REPORT(allow_null=True)


class QuestionShape(TaskExperiment):
    """A question about an architecture. It is an experiment with the same id."""

    question = s.ChoiceField(choices=QUESTIONS)
    component = s.CharField(allow_null=True)
    range = QuestionRange(allow_null=True)
    answer = QuestionAnswer(allow_null=True)
    map = RecoveryMap(allow_null=True)
