"""Serializers for challenges and assignments."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.routes import challenges
from simulator.web.api.request_serializers import serializer_of
from simulator.web.api.shapes import REVISION, SEEN_REVISION, Document


class Judging(serializer_of(challenges.Judging)):  # type: ignore[misc]
    """The fields that a submission shares with a run to check."""


class OptionChoice(s.Serializer):
    """One value of an option."""

    value = s.JSONField()
    title = s.CharField()


class ChallengeOption(s.Serializer):
    """An option that a player may change."""

    path = s.CharField()
    title = s.CharField()
    choices = OptionChoice(many=True)
    least = s.FloatField(allow_null=True)
    most = s.FloatField(allow_null=True)
    value = s.JSONField(help_text=N_("The option's initial value in this challenge."))


class MissingRule(s.Serializer):
    """A candidate for the missing rule."""

    key = s.CharField()
    sentence = s.CharField()


class ChallengeShape(s.Serializer):
    """A challenge: a setup, the allowed actions and options, and the goals."""

    key = s.CharField()
    title = s.CharField()
    text = s.CharField(allow_blank=True)
    hints = s.ListField(child=s.CharField())
    level = s.IntegerField(help_text=N_("From 1 (beginner) to 3 (advanced)."))
    system = s.CharField()
    system_title = s.CharField()
    goals = s.ListField(child=s.CharField(), help_text=N_("All goals must be met."))
    actions = s.ListField(child=s.CharField(), help_text=N_("The actions that players may apply."))
    faults = s.IntegerField(help_text=N_("Maximum number of faults that players may inject."))
    until_s = s.FloatField(allow_null=True, help_text=N_("Actions are only allowed before this simulated time."))
    options = ChallengeOption(many=True)
    answers = MissingRule(many=True)
    builtin = s.BooleanField()
    mine = s.BooleanField()
    url = s.CharField()


class NewChallenge(s.Serializer):
    """A challenge document. Its solution must pass."""

    key = s.SlugField(max_length=80, required=False, help_text=N_("Derived from the title if omitted."))
    document = Document()


class ChallengeDocumentOnly(s.Serializer):
    """A replacement document for a challenge."""

    document = Document()
    revision = s.CharField(required=False, help_text=SEEN_REVISION)


class ChallengeWithRevision(ChallengeShape):
    """One challenge."""

    revision = s.CharField(allow_null=True, help_text=REVISION)


class ChallengeFinding(s.Serializer):
    """The result for one goal or rule."""

    about = s.ChoiceField(choices=("goal", "rule"))
    met = s.BooleanField()
    sentence = s.CharField()


class ChallengeVerdict(s.Serializer):
    """The result of checking a run."""

    met = s.BooleanField(help_text=N_("Whether the challenge is solved."))
    faults = s.IntegerField()
    untouched = s.BooleanField(help_text=N_("Whether the player has yet to act or give an answer."))
    findings = ChallengeFinding(many=True)
    lesson = s.CharField(allow_blank=True)


class NewAssignment(s.Serializer):
    """Challenges for a class."""

    title = s.CharField(max_length=200)
    challenges = s.ListField(child=s.SlugField(max_length=80), min_length=1, max_length=50)
    due = s.DateTimeField(required=False, allow_null=True, default=None)


class AssignmentShape(s.Serializer):
    """An assignment. Anyone with its link can take part."""

    id = s.UUIDField()
    title = s.CharField()
    due = s.CharField(allow_null=True)
    url = s.CharField()
    mine = s.BooleanField()
    name = s.CharField(allow_blank=True, help_text=N_("The name you used for your last submission."))
    created = s.CharField()


class HandInShape(s.Serializer):
    """A submitted run."""

    challenge = s.CharField()
    name = s.CharField()
    met = s.BooleanField()
    faults = s.IntegerField()
    tries = s.IntegerField()
    late = s.BooleanField()
    created = s.CharField()
    run = s.UUIDField(allow_null=True, help_text=N_("Null if the run's owner has deleted the run."))
    url = s.CharField(allow_null=True)
    missing = s.ListField(child=s.CharField())


class WholeAssignment(AssignmentShape):
    """An assignment with your own submissions. The teacher gets all submissions."""

    challenges = s.ListField(child=s.CharField())
    hand_ins = HandInShape(many=True)


class NewHandIn(Judging):
    """A run to submit."""

    challenge = s.SlugField(max_length=80)
    name = s.CharField(
        max_length=80,
        required=False,
        allow_blank=True,
        default="",
        help_text=N_("For visitors only; signed-in users submit under their account name."),
    )
