"""The requests and responses of /api/questions/."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.runs import Mistake
from simulator.studies.question.exports.question_json import AnswerJson, MapJson, Range
from simulator.web.api import shapes
from simulator.web.api.schema import REPORT
from simulator.web.api.typed_shapes import shape_of

QUESTIONS = ("slower", "down", "size", "warm", "capacity", "recovery")
MITIGATIONS = ("retry_budget", "load_shedding")
QuestionRange, QuestionAnswer, RecoveryMap = (shape_of(kind, "Question") for kind in (Range, AnswerJson, MapJson))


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


class TaskExperiment(shapes.StudyFields):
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
